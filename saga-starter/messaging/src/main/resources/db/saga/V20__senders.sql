-- Releases up to 0.6.0 applied the events of any sender, and programs may rely on that.
-- Each start creates day partitions of the outbox, so only a database that such a release has used has any now.
do $$
begin
    execute format(
        'alter table relay_state add column predates_sender_check boolean not null default %L',
        (select count(*) > 1 from pg_inherits where inhparent = 'outbox'::regclass));
end
$$;

-- For the statement's inbox.
create index parked_events_skipped on parked_events (event_id) where status = 'SKIPPED';
