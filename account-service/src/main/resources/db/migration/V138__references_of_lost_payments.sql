alter table lost_payments add column order_reference text;

create index lost_payments_reference on lost_payments (order_reference) where order_reference is not null;
