-- Each event checks the fence several times. A session never outlives its server process, and cannot change its database.
-- So its plans may keep this value.
create function saga_session_run() returns text language sql immutable as $$
    select extract(epoch from pg_postmaster_start_time()) || '/' || oid from pg_database where datname = current_database()
$$;

-- The same text as before. Unlike ||, concat leaves the table's id in a plan, which is then made again if the table is replaced.
create or replace function database_run() returns text language sql stable as $$
    select concat(saga_session_run(), '/', 'recovery_fence'::regclass::oid)
$$;
