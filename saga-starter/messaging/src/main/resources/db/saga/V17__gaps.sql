-- Events that Kafka has lost before a consumer group read them, and what became of them.
create table lane_gaps (
    id       uuid        primary key,
    lane     text        not null,
    topic    text        not null,
    cause    text        not null,
    since    timestamptz not null, -- the lane had processed all that was published before
    found_at timestamptz not null default now(),
    request  uuid        not null, -- in the repair topic
    state    text        not null
);

alter table lane_positions
    add column topic_id     text,                      -- Kafka's; null until this release has seen the row
    add column generation   bigint not null default 0, -- changes whenever the position is set instead of advanced
    add column first_offset bigint not null default 0, -- a repair has dealt with the records before it
    add column gap          uuid,                      -- the partition waits for the repair of this gap
    add column read_up_to   timestamptz;               -- all that was published before this time is processed; null if unknown

update lane_positions set read_up_to = updated_at;

-- What Kafka should have of the service's topics. One that has another id, or lacks these records, gets the outbox again.
create table outbox_topics (
    topic     text        primary key,
    topic_id  text        not null,
    kept_from bigint[]    not null, -- by partition, the first offset that is too young to expire
    noted_at  timestamptz not null default now()
);

-- When the service ran and its outbox was relayed. Only this time counts towards the retention of outbox and inbox.
create table relay_periods (
    began_at       timestamptz primary key,
    ended_at       timestamptz not null,
    relayed_before timestamptz, -- noted after the period: outbox rows from before this time ...
    relayed_at     timestamptz  -- ... were in Kafka at this one
);

insert into relay_periods (began_at, ended_at)
select 'epoch', least(greatest(updated_at, (select since from recovery_fence)),
                      (select min(created_at) from outbox where tx >= watermark))
from relay_state;

-- After a restore into empty topics, forget_topics has the whole outbox sent already.
create function forget_outbox_topics() returns trigger language plpgsql as $$
begin
    delete from outbox_topics;
    delete from lane_gaps;
    return null;
end $$;

create trigger forget_outbox_topics after insert on backup_restores execute function forget_outbox_topics();
