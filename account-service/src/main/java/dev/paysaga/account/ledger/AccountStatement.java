package dev.paysaga.account.ledger;

import static dev.paysaga.account.ledger.SqlConstants.KINDS_WITHOUT_MOVEMENT;
import static dev.paysaga.account.ledger.SqlConstants.SUSPENSE;
import static dev.paysaga.account.ledger.SqlConstants.text;

import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.saga.ops.StatementSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The sections of this service's statement, which reconciliation compares with those of the other services. */
@Configuration(proxyBeanMethods = false)
class AccountStatement {

    /**
     * All accounts, in every statement, each with the sums of its transfers: the sums that {@link LedgerSums} keeps, and the
     * transfers since. Accounts that transfers name and that do not exist are listed without a kind. {@code captured_past} is the
     * captured amount that went into suspense, because the merchant's account was not open, and did not come back, plus chargebacks: the merchant's
     * balance may be negative by that amount.
     */
    @Bean
    static StatementSection accountsOfStatement() {
        return new StatementSection("accounts", """
                with known as (
                    select c.id, c.upto, r.upto as rolled_upto from ledger_checks c, ledger_rollup r
                     where c.in_use_since is not null
                ), moved as materialized (
                    select t.* from known k, transfers_between(k.upto, null) t
                ), added as (
                    select s.account_key, s.currency, s.posted, s.posted as rolled_up, s.held, s.captured_past
                      from ledger_sums s join known k on k.id = s.check_id
                    union all
                    select c.account_key, c.currency, c.posted, case when c.tx < k.rolled_upto then c.posted else 0 end,
                           c.held, c.captured_past
                      from known k, (%s) c
                ), sums as (
                    select account_key, currency, sum(posted) as posted, sum(rolled_up) as rolled_up, sum(held) as held,
                           sum(captured_past) as captured_past
                      from added group by account_key, currency
                )
                select account_key, a.merchant_id, a.account_id, a.kind, currency, a.status, a.posted, a.held,
                       coalesce(s.posted, 0) as posted_by_transfers, coalesce(s.held, 0) as held_by_transfers,
                       coalesce(r.posted, 0) as rolled_up, coalesce(s.rolled_up, 0) as rolled_up_by_transfers,
                       coalesce(s.captured_past, 0) as captured_past,
                       a.version, a.created_at, a.updated_at
                  from accounts a
                  full join sums s using (account_key, currency)
                  left join balance_rollups r using (account_key)
                """.formatted(LedgerSums.CHANGES));
    }

    /**
     * As {@code accounts}, but with sums of the whole ledger, read from the beginning: for a check on demand. Takes long with a
     * large ledger.
     */
    @Bean
    static StatementSection accountsFromLedgerOfStatement() {
        return new StatementSection("accountsFromLedger", """
                with moved as (
                    select p.account_key, t.currency,
                           sum(p.amount) as posted,
                           sum(p.amount) filter (where t.tx < w.upto) as rolled_up
                      from ledger_rollup w, transfers t
                     cross join lateral (values (t.debit_account, -t.amount), (t.credit_account, t.amount))
                           as p (account_key, amount)
                     where t.kind not in %1$s
                     group by p.account_key, t.currency
                ), promised as (
                    select h.debit_account as account_key, h.currency, sum(h.amount) as held
                      from transfers h
                     where h.kind = %2$s and not exists (select from transfers e where e.pending_of = h.transfer_id)
                     group by h.debit_account, h.currency
                ), past as (
                    select p.account_key, p.currency, sum(p.amount) as captured
                      from (select h.credit_account as account_key, c.currency, c.amount
                              from transfers c join transfers h on h.transfer_id = c.pending_of
                             where c.kind = %3$s and c.credit_account = %5$s || c.currency
                            union all
                            select credit_account, currency, -amount
                              from transfers
                             where kind = %4$s and refund_no is null and work_order_id is null
                          union all
                          select account_key, currency, amount from (%6$s) s) p
                     group by p.account_key, p.currency
                )
                select account_key, a.merchant_id, a.account_id, a.kind, currency, a.status, a.posted, a.held,
                       coalesce(m.posted, 0) as posted_by_transfers, coalesce(p.held, 0) as held_by_transfers,
                       coalesce(r.posted, 0) as rolled_up, coalesce(m.rolled_up, 0) as rolled_up_by_transfers,
                       coalesce(c.captured, 0) as captured_past,
                       a.version, a.created_at, a.updated_at
                  from accounts a
                  full join moved m using (account_key, currency)
                  full join promised p using (account_key, currency)
                  left join balance_rollups r using (account_key)
                  left join past c using (account_key, currency)
                """.formatted(
                        KINDS_WITHOUT_MOVEMENT,
                        text(Transfer.Kind.HOLD),
                        text(Transfer.Kind.CAPTURE),
                        text(Transfer.Kind.RETURN),
                        SUSPENSE,
                        LedgerSums.CARD_SHORTFALL.formatted("transfers")));
    }

    /** Transfers without an order are selected by their own time: deposits, and postings about differences. */
    @Bean
    static StatementSection transfersOfStatement() {
        return new StatementSection("transfers", """
                select transfer_id, debit_account, credit_account, amount, currency, kind, order_id, %1$s as refund_no,
                       pending_of, work_order_id, provider_ref, actor, created_at
                  from transfers
                 where order_id >= :fromId and order_id < :toId
                union all
                select transfer_id, debit_account, credit_account, amount, currency, kind, order_id, %1$s as refund_no,
                       pending_of, work_order_id, provider_ref, actor, created_at
                  from transfers
                 where order_id is null and created_at >= :fromTime and created_at < :toTime
                """.formatted(SqlConstants.REFUND_NO));
    }

    /**
     * Complete in every statement: all postings about differences, each with its work order. Their sum is the amount of the work
     * order while it is open, and 0 afterwards. The two parts of {@code t} match the two partial indexes of such transfers.
     */
    @Bean
    static StatementSection adjustmentsOfStatement() {
        return new StatementSection("adjustments", """
                with moved as (
                    select t.work_order_id, t.currency, t.kind, p.account_key, p.amount
                      from (select * from transfers where kind = %2$s
                            union all
                            select * from transfers where work_order_id is not null and kind <> %2$s) t
                     cross join lateral (values (t.debit_account, t.amount), (t.credit_account, -t.amount))
                           as p (account_key, amount)
                     where p.account_key <> %1$s || t.currency
                )
                select m.work_order_id, m.currency,
                       min(m.account_key) filter (where m.kind = %2$s) as account_key,
                       coalesce(sum(m.amount) filter (where m.kind = %2$s), 0) as adjusted,
                       coalesce(sum(m.amount) filter (where m.kind = %3$s), 0) as returned,
                       coalesce(sum(m.amount) filter (where m.kind = %4$s), 0) as paid_out,
                       w.aggregate_id, w.merchant_id, w.status, w.currency as owed_in, w.amount as owed
                  from moved m left join work_orders w on w.id = m.work_order_id
                 group by m.work_order_id, m.currency, w.id
                """.formatted(
                SUSPENSE, text(Transfer.Kind.ADJUSTMENT), text(Transfer.Kind.RETURN), text(Transfer.Kind.PAY_OUT)));
    }

    @Bean
    static StatementSection orderSampleOfStatement() {
        return new StatementSection("orderSample", """
                select order_id as id
                  from payments
                 where order_id >= :fromId and order_id < :toId and uuid_hash(order_id) % 1000 = 0
                """);
    }

    @Bean
    static StatementSection paymentsOfStatement() {
        return new StatementSection("payments", """
                select order_id, merchant_id, payer_account, merchant_account, currency, amount, state, reason,
                       refunded_amount, overdue, version, created_at, updated_at, card,
                       (select (c.card ->> 'captured')::bigint from card_payments c
                        where p.card and c.order_id = p.order_id) as captured_amount
                from payments p
                 where order_id >= :fromId and order_id < :toId
                """);
    }

    @Bean
    static StatementSection refundsOfStatement() {
        return new StatementSection("refunds", """
                select order_id, refund_no, amount, restock, state, attempts, next_attempt_at, reason, version, created_at,
                       updated_at
                  from payment_refunds
                 where order_id >= :fromId and order_id < :toId
                """);
    }

    @Bean
    static StatementSection depositsOfStatement() {
        return new StatementSection("deposits", """
                select merchant_id, deposit_no, account_id, amount, deposited_at
                  from deposits
                 where deposited_at >= :fromTime and deposited_at < :toTime
                """);
    }
}
