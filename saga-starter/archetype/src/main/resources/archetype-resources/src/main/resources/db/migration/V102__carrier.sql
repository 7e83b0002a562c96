update shipments set dispatched = true where refunded;

alter table shipments
    drop column refunded,
    add column amount    bigint not null default 0, -- what was paid, in minor units
    add column returned  bigint not null default 0, -- what the payer has got back, or will
    add column requested bigint,      -- refunds that were requested and have not failed. Any value holds the order back for good
    add column due_at    timestamptz, -- of the latest ShipmentDue
    add column parcel    text;

alter table shipments
    -- Null if the order may be shipped.
    add column refunded bigint generated always as (greatest(requested, nullif(returned, 0))) stored,
    -- The order needs a ShipmentDue: to be shipped, or to be reported as held back. A full refund needs no report,
    -- unless an earlier attempt may have booked a parcel.
    add column waiting boolean generated always as (
        paid and not dispatched and not at_risk
        and (coalesce(greatest(requested, nullif(returned, 0)) < amount, true) or due_at is not null)) stored;

create index shipments_waiting on shipments (changed_at) where waiting;
