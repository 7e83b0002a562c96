alter table refunds
    add column restocked jsonb; -- like restock: the units that went back into stock; null if restock applies once the refund is completed
