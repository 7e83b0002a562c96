-- The triggers' functions. They affect only the orders in chaos_steps.orders. See Holds.java.
create schema chaos_steps;

create table chaos_steps.orders (
    id         int   primary key,
    number     bytea not null, -- identifies the order in a payload until its id is known
    order_id   text,
    delay_from text,           -- the type of the first event to delay, or * for any
    mark       text            -- the step: the id of a handled event, the type of a new one, or 'callback'
);

create table chaos_steps.delayed (like outbox, of_order int not null);

-- As in the outbox.
create function chaos_steps.tx() returns xid8 language sql set search_path from current
    as 'select (pg_current_xact_id()::text::bigint + distance)::text::xid8 from relay_state';

create table chaos_steps.reached (id int primary key, tx xid8 not null default chaos_steps.tx());

-- The beginning of the run, so that its events are found by an index.
insert into chaos_steps.reached values (0);

create function chaos_steps.concerns(o chaos_steps.orders, aggregate_id text, payload bytea) returns boolean language sql
    as 'select o.order_id = aggregate_id or position(o.number in payload) > 0';

-- Later events of the order are delayed too, so that they stay in sequence.
create function chaos_steps.delay() returns trigger language plpgsql security definer set search_path from current as $$
begin
    with held as (
        update chaos_steps.orders o set delay_from = '*'
        where delay_from in ('*', new.event_type) and chaos_steps.concerns(o, new.aggregate_id, new.payload) returning id)
    insert into chaos_steps.delayed select new.*, held.id from held;
    if found then
        return null;
    end if;
    return new;
end $$;

create function chaos_steps.forward(orders int[]) returns void language sql set search_path from current as $$
    with due as (delete from chaos_steps.delayed where orders is null or of_order = any(orders) returning *)
    insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload, headers, created_at)
    select id, aggregate_type, aggregate_id, event_type, topic, payload, headers, created_at from due order by seq
$$;

-- The lock shows the step to others before its commit, and the row afterwards.
create function chaos_steps.mark() returns trigger language plpgsql security definer set search_path from current as $$
declare
    marked int;
begin
    case tg_argv[0]
        when 'inbox' then
            select id into marked from chaos_steps.orders where mark = new.event_id::text;
        when 'outbox' then
            select id into marked from chaos_steps.orders o where mark = new.event_type and chaos_steps.concerns(o, new.aggregate_id, new.payload);
        when 'callback' then
            select id into marked from chaos_steps.orders where mark = 'callback' and order_id = new.order_id::text;
    end case;
    if marked is not null then
        perform pg_advisory_xact_lock_shared({locks}, marked);
        insert into chaos_steps.reached values (marked) on conflict do nothing;
    end if;
    return null;
end $$;

create function chaos_steps.gate() returns trigger language plpgsql set lock_timeout = 0 as $$
begin
    perform pg_advisory_xact_lock_shared({locks}, 0);
    return null;
end $$;

-- Deferred, so that the transaction has written everything when it waits.
create constraint trigger gate after insert on chaos_steps.reached initially deferred for each row execute function chaos_steps.gate();
