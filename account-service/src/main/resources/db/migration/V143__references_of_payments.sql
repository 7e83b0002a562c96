alter table payments add column order_reference text;

-- A side table, because building an index on payments would block them.
create table payment_references (
    order_id  uuid primary key,
    reference text not null,
    lookup    text not null generated always as (upper(regexp_replace(reference collate "C", '[^A-Za-z0-9]', '', 'g'))) stored
);

create index payment_references_lookup on payment_references (lookup, order_id);

create function note_reference() returns trigger language plpgsql set search_path from current as $$
begin
    insert into payment_references values (new.order_id, new.order_reference) on conflict do nothing;
    return null;
end $$;

create trigger note_reference after insert on payments
    for each row when (new.order_reference is not null and not new.card) execute function note_reference();
