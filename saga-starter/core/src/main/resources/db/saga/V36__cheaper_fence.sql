-- Each event checks the fence twice. A session cannot change its database, so its plans may keep this id instead of reading the catalog.
create function saga_database() returns oid language sql immutable as $$
    select oid from pg_database where datname = current_database()
$$;

-- The same text as before. The planner puts this expression into its callers.
create or replace function database_run() returns text language sql stable as $$
    select concat_ws('/', extract(epoch from pg_postmaster_start_time()), saga_database(), 'recovery_fence'::regclass::oid)
$$;
