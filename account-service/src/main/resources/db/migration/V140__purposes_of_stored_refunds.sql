-- Apart from V139, whose lock would stop card payments during this scan.

-- One inquiry turns what a payment owes into the debts of its failed refunds, and reports them to its order.
update card_payments c set balance_stale = true
from work_orders w
where w.aggregate_id = c.order_id and w.status = 'OPEN' and w.kind = 'REFUND_OWED';
