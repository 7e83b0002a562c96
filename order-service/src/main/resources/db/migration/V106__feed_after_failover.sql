-- A promoted standby hands out the numbers of lost transactions again, and feed cursors may be past them already. The clock in
-- microseconds grows faster than transaction numbers, so this distance puts new orders behind every cursor.
create function move_order_feed_past_lost_orders() returns void language plpgsql set lock_timeout = '5s' as $$
declare
    ahead bigint;
begin
    lock table orders in access exclusive mode;
    update order_feed set distance = greatest(distance, (extract(epoch from clock_timestamp()) * 1000000)::bigint)
    returning distance into ahead;
    execute format(
        'alter table orders alter column placed_tx set default (pg_current_xact_id()::text::bigint + %s)::text::xid8', ahead);
end $$;
