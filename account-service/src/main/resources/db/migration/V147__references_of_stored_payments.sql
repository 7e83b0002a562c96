-- Apart from V143 and V144, so that payments are not locked while this reads them.
insert into payment_references
select order_id, card -> 'options' ->> 'reference' from card_payments where card -> 'options' ->> 'reference' is not null
on conflict do nothing;

update work_order_subjects s set reference = r.reference from payment_references r where r.order_id = s.order_id;
