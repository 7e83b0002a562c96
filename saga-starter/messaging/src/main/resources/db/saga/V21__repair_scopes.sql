-- By request: the lost offsets and the resends so far. A replica of 0.6.0 changes only the request, which invalidates them.
alter table lane_gaps add column loss jsonb;

-- Translates lost offsets into outbox rows: a consumer that has reached these ends lacks no row below this watermark.
create table outbox_checkpoints (
    topic     text        not null,
    noted_at  timestamptz not null default clock_timestamp(),
    topic_id  text        not null,
    watermark xid8        not null,
    ends      bigint[]    not null, -- by partition
    primary key (topic, noted_at)
);

-- After a restore into another server, the earlier transaction ids prove nothing.
create function forget_checkpoints() returns trigger language plpgsql as $$
begin
    execute format('delete from %I.outbox_checkpoints', tg_table_schema);
    return null;
end $$;

create trigger forget_checkpoints after update on relay_state for each row when (new.watermark < old.watermark) execute function forget_checkpoints();
