create index payment_payers_kept on payment_payers (order_id) where erased_at is null;
