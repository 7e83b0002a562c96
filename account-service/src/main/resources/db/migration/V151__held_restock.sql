-- A column of its own, so that a replica of release 0.7.0 does not pass these units on as due.
alter table payment_refunds
    add column held_restock jsonb; -- like restock, which is then empty: units about which order-service decides
