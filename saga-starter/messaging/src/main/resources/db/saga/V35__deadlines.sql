-- Scheduled events. A row is deleted when it is canceled, or in the transaction of its handler.
create table saga_deadlines (
    topic         text        not null,
    key           text        not null,
    name          text        not null,
    id            uuid        not null unique, -- changes when the deadline is moved, so that an event fired before has no effect
    wait_millis   bigint      not null,
    grace_seconds int         not null, -- how long events must have been delivered without a break before it fires
    due_at        timestamptz not null,
    fired         boolean     not null default false, -- its event is in the outbox
    event_type    text        not null,
    payload       bytea       not null,
    headers       jsonb       not null,
    primary key (topic, key, name)
);

-- The grace comes first, so that overdue rows are not read while they wait for it.
create index saga_deadlines_due on saga_deadlines (grace_seconds, due_at) where not fired;
