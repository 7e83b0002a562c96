-- Apart from V143, because locking both tables could deadlock with a running replica.
-- From the card's options, so that it covers replicas of release 0.5.0.
create function note_card_reference() returns trigger language plpgsql set search_path from current as $$
begin
    insert into payment_references values (new.order_id, new.card -> 'options' ->> 'reference') on conflict do nothing;
    return null;
end $$;

create trigger note_reference after insert on card_payments
    for each row when (new.card -> 'options' ->> 'reference' is not null) execute function note_card_reference();
