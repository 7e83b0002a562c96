alter table orders_seen
    add column reference text,
    add column reason    text; -- why it was canceled

create index orders_seen_reference on orders_seen (reference, order_id desc) where reference is not null;

-- The console reads the orders that it lacks from order-service, newest first.
create table order_backfill (
    id       smallint primary key default 1 check (id = 1),
    before   uuid,                            -- the orders before it are still to be read; null at first
    complete boolean  not null default false
);

insert into order_backfill default values;

-- A replica of release 0.5.0 still deletes old orders.
create function restart_backfill() returns trigger language plpgsql set search_path from current as $$
begin
    update order_backfill set before = null, complete = false where exists (select from deleted);
    return null;
end $$;

create trigger restart_backfill after delete on orders_seen referencing old table as deleted
    for each statement execute function restart_backfill();
