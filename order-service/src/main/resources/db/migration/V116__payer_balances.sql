-- BalanceFacts; null for most orders.
alter table orders add column balance_facts jsonb;

alter table refunds
    add column reported      boolean not null default false,
    add column most_returned bigint;

insert into work_order_subjects (work_order_id, order_id, out_trade_no, currency, amount)
select distinct on (w.id) w.id, o.order_id, o.out_trade_no, o.currency, p.stake_value
from work_orders w
     join proposals p on p.work_order_id = w.id
     join orders o on o.order_id = case when w.kind = 'ORDER_CHANGE_PROPOSED' then (p.request::json -> 'change' ->> 'orderId')::uuid end
on conflict do nothing;
