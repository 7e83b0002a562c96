-- Apart from V134, whose locks would stop wallet payments during these scans.

-- First, because asking for its lock while holding rows could deadlock with a running replica.
create index card_payments_stale_balances on card_payments (order_id) where balance_stale;

-- Known pages are checked again, and open ones closed.
update lost_payments set due_at = now(), number = case when work_order_id is null then number else 'PAID' end;

insert into work_order_subjects (work_order_id, order_id, out_trade_no)
select work_order_id, order_id, order_no from lost_payments where work_order_id is not null
on conflict do nothing;

insert into work_order_subjects (work_order_id, order_id, out_trade_no, currency, amount)
select w.id, p.order_id, substr(c.card ->> 'description', 7), p.currency,
       case when w.kind not in ('REPAID_TWICE', 'REFUND_UNKNOWN') then coalesce(w.amount, p.amount) end
from work_orders w join payments p on p.order_id = w.aggregate_id left join card_payments c using (order_id)
where w.status = 'OPEN'
  and w.kind in ('CAPTURE_SUSPENDED', 'REFUND_SUSPENDED', 'HOLD_UNDECIDED', 'REFUND_UNKNOWN', 'PROVIDER_MISMATCH', 'REPAID_TWICE')
on conflict do nothing;

-- One inquiry tells the order about a canceled payment's money or a pending dashboard refund, and updates work orders about debts.
update card_payments c set balance_stale = true
from payments p
where p.order_id = c.order_id and c.provider_account_id is not null and (c.card ->> 'captured')::bigint > 0
  and (p.reason is not null or jsonb_exists_any(c.card -> 'facts', array['CANCELED', 'REPAID_TWICE']) or c.due_at is not null);
