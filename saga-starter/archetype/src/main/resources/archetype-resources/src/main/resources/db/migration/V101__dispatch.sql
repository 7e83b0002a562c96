-- The local stack's guest database may have rows of V100. They are kept, and the service does not use them.
alter table shipments rename to addressed_shipments;
alter index shipments_pkey rename to addressed_shipments_pkey;

create table shipments (
    order_id    uuid primary key,
    merchant_id text,
    country     text,
    paid        boolean     not null default false,
    refunded    boolean     not null default false, -- also in part, or only requested
    at_risk     boolean     not null default false,
    dispatched  boolean     not null default false, -- shipped, or its refund was requested
    changed_at  timestamptz not null default now()
);

create index shipments_due on shipments (changed_at) where paid and not (refunded or at_risk or dispatched);
