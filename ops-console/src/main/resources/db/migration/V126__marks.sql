-- The filter "Paid" includes the references that were paid outside Paysaga.
create index orders_seen_marks on orders_seen (order_id desc) where reason = 'PAID_ANOTHER_WAY';
