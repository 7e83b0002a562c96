-- The starter's own tables are V1 to V99.
create table shipments (
    order_id    uuid        not null,
    merchant_id text        not null,
    state       smallint    not null, -- Shipment.Status
    address     text,
    updated_at  timestamptz not null default now(),
    primary key (order_id, merchant_id)
);
