-- How far this database has come. The service copies each step to Kafka, so that an older copy of the database is recognized.
-- It is not part of recovery_fence, because every write reads that table, and this row changes every second.
create table recovery_progress (
    id             smallint    primary key default 1 check (id = 1),
    database       uuid        not null default gen_random_uuid(), -- the same in all copies
    run            text        not null default '',      -- of the server, at the latest step
    at             timestamptz not null default 'epoch', -- the latest step: the database has all that was committed before
    resumed_from   timestamptz not null default 'epoch', -- the latest step of earlier runs
    transactions   bigint      not null default 0,       -- that had ended on the server with the latest step
    lost_until     timestamptz,                          -- set while the database is known to lack changes up to this time
    accepted_until timestamptz not null default 'epoch'  -- the loss of anything older was accepted
) with (fillfactor = 10);

insert into recovery_progress default values;

-- Events that the service has published, and that this database lacks. They are kept for an operator, and never applied.
create table lost_events (
    id      uuid        primary key,
    topic   text        not null,
    key     text        not null,
    type    text        not null,
    at      timestamptz not null,
    payload bytea
);

-- Closes the database until its loss is accepted. Also for a caller with other evidence, such as a newer archive.
create function saga_went_back(until timestamptz) returns void language plpgsql as $$
begin
    update recovery_progress set lost_until = greatest(lost_until, until) where until > accepted_until;
    if found then
        update recovery_fence set open_for = null, compared_for = null;
    end if;
end $$;

alter table backup_restores add column topics_kept boolean not null default false;

drop trigger forget_topics on backup_restores;
create trigger forget_topics after insert on backup_restores
    for each row when (not new.topics_kept) execute function forget_topics();

drop trigger forget_outbox_topics on backup_restores;
create trigger forget_outbox_topics after insert on backup_restores
    for each row when (not new.topics_kept) execute function forget_outbox_topics();

create function forget_loss() returns trigger language plpgsql as $$
begin
    update recovery_progress set accepted_until = greatest(accepted_until, lost_until, now()), lost_until = null;
    return null;
end $$;

create trigger forget_loss after insert on backup_restores execute function forget_loss();

-- Gives up what the database lacks. The service then opens it, and reports the lost period in a work order.
create function saga_accept_loss(notice text default null) returns text language plpgsql set search_path from current as $$
begin
    perform from recovery_progress where lost_until is not null for update;
    if not found then
        return 'No loss is known, so nothing was changed.';
    end if;
    insert into backup_restores (restored_at, backup_at, notice, topics_kept)
    select greatest(now(), lost_until), since,
           coalesce(notice, format('The database went back in time. Changes between %s and %s are lost. '
                                   || 'Repeat them, then close this work order with WRITE_OFF.',
                                   to_json(date_trunc('second', greatest(since, at))) #>> '{}',
                                   to_json(date_trunc('second', lost_until) + interval '1 second') #>> '{}')),
           true
    from recovery_progress, recovery_fence;
    return 'The loss is accepted.';
end $$;

-- The standbys that neither commits nor events wait for, by their slots or else their application names; null if there is none.
-- Patroni, for one, names each slot after its standby. A physical connection has no database, and a server's archive has no standby.
create function saga_unprotected_standbys() returns text language sql stable as $$
    select string_agg(coalesce(slot_name::text, r.application_name), ', ' order by slot_name, r.application_name)
    from pg_replication_slots
         full join pg_stat_replication r on r.pid = active_pid
         left join pg_stat_activity a on a.pid = r.pid
    where coalesce(slot_type = 'physical' and not temporary and slot_name <> 'paysaga_archive',
                   a.datid is null and r.application_name <> 'pg_basebackup')
      and not array[slot_name::text]
              && regexp_split_to_array(lower(coalesce(current_setting('synchronized_standby_slots', true), '')), '[[:space:],"]+')
      and not array[slot_name::text, translate(lower(r.application_name), '-.', '__')]
              && regexp_split_to_array(translate(regexp_replace(
                     lower(current_setting('synchronous_standby_names')), '^.*[(]', ''), '-.', '__'), '[[:space:],")]+')
$$;
