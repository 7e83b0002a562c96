-- It has no rows. Each transaction of an @EventHandler locks it in row share mode, and one that must run alone locks it exclusively.
-- Unlike an advisory lock, a table lock can be taken before the transaction's snapshot.
create table saga_handler_lock ();

-- The function's own setting restores the caller's lock_timeout afterwards.
create function saga_handle_alone(wait_millis bigint) returns void language plpgsql set lock_timeout = 0 as $$
begin
    perform set_config('lock_timeout', wait_millis::text, true);
    lock table saga_handler_lock in exclusive mode;
exception when lock_not_available then
    raise exception 'other handlers are still running' using errcode = 'serialization_failure';
end $$;
