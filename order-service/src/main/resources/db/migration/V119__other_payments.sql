alter table orders
    add column expired               boolean not null default false, -- the payer's time has run out; replaced is then true as well
    add column another_way           boolean not null default false, -- the order only records a payment outside Paysaga
    add column canceled_instructions jsonb; -- those of a canceled order, while its payment is processing. Release 0.5.0 refuses them in instructions

create or replace function track_order_reference() returns trigger language plpgsql as $$
begin
    insert into order_references
    values (new.reference, new.merchant_id, new.order_id, new.state <> 51 or new.balance_facts is not null or new.another_way)
    on conflict (reference, merchant_id, order_id) do update set open = excluded.open;
    return null;
end
$$;
