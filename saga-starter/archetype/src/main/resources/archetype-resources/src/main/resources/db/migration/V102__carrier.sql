update shipments set dispatched = true where refunded;

alter table shipments
    drop column refunded,
    add column amount    bigint not null default 0, -- what was paid, in minor units
    add column returned  bigint not null default 0, -- what the payer has got back, or will
    add column requested bigint,      -- the refunds that were requested and have not failed. Any value, also 0, holds the order back
    add column due_at    timestamptz, -- of the latest ShipmentDue
    add column parcel    text;

alter table shipments
    -- It is never shipped. What an open dispute has withdrawn may still come back.
    add column held_back boolean generated always as (requested is not null or returned > 0 and not at_risk) stored,
    -- It needs a ShipmentDue: to be shipped, or to be reported as held back. A full refund needs no report,
    -- unless an earlier attempt may have booked a parcel.
    add column waiting boolean generated always as (paid and not dispatched and case
        when requested is not null or returned > 0 and not at_risk then greatest(requested, returned) < amount or due_at is not null
        else not at_risk end) stored;

create index shipments_waiting on shipments (changed_at) where waiting;
