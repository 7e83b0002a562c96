-- Events of the user's own services. They are kept apart from published_events, which reconciliation compares.
create table guest_events (
    order_id    uuid        not null, -- the record's key
    event_id    uuid        not null,
    topic       text        not null,
    type        text        not null,
    source      text        not null,
    at          timestamptz not null,
    recorded_at timestamptz not null default now(),
    primary key (order_id, event_id)
);

create index guest_events_recorded on guest_events (recorded_at);
