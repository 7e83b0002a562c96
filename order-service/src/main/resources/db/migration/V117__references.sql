alter table orders
    add column reference    text,
    add column waits_for    uuid,                           -- the earlier order with the reference, until OrderPlaced is published
    add column replaced     boolean not null default false, -- a newer order wants its payment page closed
    add column instructions jsonb,                          -- {"url", "expiresAt"}, while the payer of a processing payment has to act
    add constraint orders_waits_for check (waits_for is null or (reference is not null and state in (10, 50, 51))) not valid;

-- Stands for an index of the column reference. Building that would block all orders while it reads the table.
create table order_references (
    reference   text    not null,
    merchant_id text    not null,
    order_id    uuid    not null,
    open        boolean not null, -- false once the order is CANCELED, unless it has had money
    primary key (reference, merchant_id, order_id)
);

create index order_references_open on order_references (reference, merchant_id) where open;

create function track_order_reference() returns trigger language plpgsql as $$
begin
    insert into order_references values (new.reference, new.merchant_id, new.order_id, new.state <> 51 or new.balance_facts is not null)
    on conflict (reference, merchant_id, order_id) do update set open = excluded.open;
    return null;
end
$$;

create trigger track_new_reference after insert on orders
    for each row when (new.reference is not null) execute function track_order_reference();

create trigger track_ended_reference after update on orders
    for each row when (new.reference is not null and new.state = 51) execute function track_order_reference();
