-- The events that any release of the service has had a handler for. A replica that lacks one of these handlers stores its events.
create table saga_handlers (
    name     text        primary key, -- topic/type
    added_at timestamptz not null default now()
);

-- Set on the first event of a queue that continues without an operator: on a replica with this handler, or on any if it is empty.
alter table parked_events add column awaited_handler text;

create index parked_events_held on parked_events (awaited_handler, parked_at) where awaited_handler is not null and closed_at is null;
