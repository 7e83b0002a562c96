-- Wallets are suspended by merchant, because it may open lost ones again, even its first. Its withdrawals are confirmed first, so that
-- it can send the lost ones before orders spend that money. The recursion reads one index entry per merchant.
create view suspendable (kind, id, name, details) as
with recursive merchants (id) as (
    select min(merchant_id) from accounts
    union all
    select (select min(merchant_id) from accounts where merchant_id > id) from merchants where id is not null)
select spending, id, id,
       (select format('wallets: %s, blocked: %s, last change %s', count(*), count(*) filter (where status = 'BLOCKED'),
                      coalesce(max(updated_at)::timestamptz(0)::text, 'never'))
        from accounts where merchant_id = id and kind = 'WALLET')
from merchants, (values ('withdrawals'), ('wallet-payments')) as kinds (spending)
where id <> '~' -- not the ledger's own accounts, nor the null that ends the recursion
union all
select 'provider-account', provider_account_id::text, merchant_id || '/' || external_id,
       concat_ws(', ', provider, case when live then 'live' else 'test' end, 'id ' || provider_account_id)
from provider_accounts
where active;

create trigger suspend after insert on backup_restores execute function saga_suspend();

-- A backup of an earlier release gets its row before this migration runs.
insert into saga_suspensions select kind, id from suspendable where exists (select from backup_restores where not reported);

-- As before, but without the payments that get no page until their provider account is confirmed.
create or replace view provider_catch_up as
select provider_account_id, merchant_id, waits_for, case when last_error_at > restored_at then last_error end as last_error
from provider_accounts a,
     (select max(restored_at) as restored_at from backup_restores) r,
     lateral (select case
         when searched_restore < restored_at then 'the list of payment pages'
         when changes_at < restored_at then 'the list of changes'
         when exists (select from lost_payments l where l.provider_account_id = a.provider_account_id and due_at is not null and not checked)
             then 'inquiries about lost payments'
         when exists (select from card_payments p
                      where p.provider_account_id = a.provider_account_id and due_at is not null and (due_at <= now() or retries > 0)
                        and coalesce(inquired_at, '-infinity') < restored_at
                        and not (card -> 'page' = 'null'
                                 and ('provider-account', a.provider_account_id::text) in (select kind, id from saga_suspensions)))
             then 'inquiries about known payments'
         end as waits_for) w
where restored_at is not null and waits_for is not null;
