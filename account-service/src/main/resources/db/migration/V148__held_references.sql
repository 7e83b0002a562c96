-- The references that order-service holds as paid in another way. A bank line that pays one can be assigned to its merchant.
create table held_references (
    merchant_id text not null,
    reference   text not null,
    primary key (merchant_id, reference)
);
