-- Finds an order number by its end, in any case.
create index orders_seen_number_end on orders_seen (reverse(lower(out_trade_no)) collate "C");

-- Pages show the last 8 digits of an id.
create index orders_seen_id_end on orders_seen (right(order_id::text, 8) collate "C");

create table refunds_seen (
    order_id  uuid not null references orders_seen on delete cascade,
    refund_no text not null,
    primary key (order_id, refund_no)
);

create index refunds_seen_number on refunds_seen (refund_no, order_id desc);
