-- Only these reasons count, so that a new one is no decline unless it is added here.
create or replace function is_decline(state smallint, reason text) returns boolean language sql immutable
    return state = 9 and reason in ('UNKNOWN_ACCOUNT', 'UNKNOWN_MERCHANT_ACCOUNT', 'ACCOUNT_BLOCKED', 'ACCOUNT_CLOSED', 'CURRENCY_MISMATCH',
        'INSUFFICIENT_FUNDS', 'BALANCE_LIMIT', 'NO_PROVIDER_ACCOUNT', 'AMOUNT_NOT_SUPPORTED', 'PROVIDER_REFUSED', 'PAYMENT_FAILED');

select pg_advisory_xact_lock('period_rollup'::regclass::oid::bigint);

with removed as (
    delete from payment_declines d
    where (select reason in ('REPLACED', 'ALREADY_PAID', 'PAYMENT_UNDECIDED') from payments p where p.order_id = d.order_id)
      and (select card -> 'snapshot' ->> 'declineCode' from card_payments c where c.order_id = d.order_id) is null
    returning *
)
update period_sums s set declines = s.declines - r.declines
from (select date_bin('15 minutes', declined_at, 'epoch') as period, currency, count(*) as declines from removed where counted group by 1, 2) r
where s.period = r.period and s.currency = r.currency;
