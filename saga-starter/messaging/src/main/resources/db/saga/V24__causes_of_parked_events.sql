-- Unreadable records of one topic and cause share a work order, whose aggregate_id is cause_id. Both are null for other events.
alter table parked_events add column cause text, add column cause_id uuid;

create index parked_events_by_cause on parked_events (cause_id, parked_at, "offset", id) where cause_id is not null and closed_at is null;

-- A page of the list reads only its own rows.
create index parked_events_in_order on parked_events (parked_at, "offset", id);
