package dev.paysaga.account.ledger;

import static dev.paysaga.account.ledger.SqlConstants.KINDS_WITHOUT_MOVEMENT;
import static dev.paysaga.account.ledger.SqlConstants.SUSPENSE;
import static dev.paysaga.account.ledger.SqlConstants.text;

import dev.paysaga.account.ledger.domain.Transfer;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Keeps the sums of all transfers by account, so that reconciliation reads only the transfers since. They follow the watermark of
 * {@link BalanceRollup}.
 *
 * <p>From time to time a check adds up the whole ledger again, a few transfers at each run, and replaces the sums. So
 * reconciliation also finds transfers that were changed or deleted.
 */
@Component
public final class LedgerSums {

    /** Transfers added up in one transaction: connections have a time-out. */
    private static final int BATCH_SIZE = 1_000_000;

    /** Transfers that a check adds up at each run, so that it takes little of the database's time. */
    private static final int CHECK_SIZE = 20_000;

    /** Sums of replaced checks that are deleted at each run. */
    private static final int PURGE_SIZE = 20_000;

    /** Card money that a merchant's account did not get or keep, from a relation of transfers that replaces {@code %s}. */
    static final String CARD_SHORTFALL = """
            select t.tx, (select merchant_account from payments p where p.order_id = t.order_id) as account_key, t.currency,
                   case t.kind when %2$s then -t.amount else t.amount end as amount
            from %%s t
            where t.kind in (%1$s, %2$s) or t.kind = %3$s and t.credit_account = %4$s || t.currency
            """.formatted(
                    text(Transfer.Kind.CHARGEBACK),
                    text(Transfer.Kind.CHARGEBACK_REVERSAL),
                    text(Transfer.Kind.CHARGE),
                    SUSPENSE);

    /**
     * What the transfers of {@code moved} change, as rows of account, currency and amounts. A hold counts for its debit account
     * until its capture or void. A capture into suspense counts as captured past the account that its hold names.
     */
    static final String CHANGES = """
            select t.tx, p.account_key, t.currency, p.amount as posted, 0::numeric as held, 0::numeric as captured_past
              from moved t
             cross join lateral (values (t.debit_account, -t.amount::numeric), (t.credit_account, t.amount::numeric))
                   as p (account_key, amount)
             where t.kind not in %1$s
            union all
            select t.tx, t.debit_account, t.currency, 0, case t.kind when %2$s then t.amount else -t.amount end, 0
              from moved t
             where t.kind = %2$s or t.pending_of is not null
            union all
            select t.tx, h.credit_account, t.currency, 0, 0, t.amount
              from moved t join transfers h on h.transfer_id = t.pending_of
             where t.kind = %3$s and t.credit_account = %5$s || t.currency
            union all
            select t.tx, t.credit_account, t.currency, 0, 0, -t.amount
              from moved t
             where t.kind = %4$s and t.refund_no is null and t.work_order_id is null
            union all
            select tx, account_key, currency, 0, 0, amount from (%6$s) s
            """.formatted(
                    KINDS_WITHOUT_MOVEMENT,
                    text(Transfer.Kind.HOLD),
                    text(Transfer.Kind.CAPTURE),
                    text(Transfer.Kind.RETURN),
                    SUSPENSE,
                    CARD_SHORTFALL.formatted("moved"));

    private static final String ADD = """
            with span as (
                select c.id, c.upto as since, r.upto as settled, least(r.upto, (
                           select t.tx from transfers t
                            where t.tx > (select n.tx from transfers n where n.tx >= c.upto
                                           order by n.tx offset :limit limit 1)
                            order by t.tx limit 1)) as until
                  from ledger_checks c, ledger_rollup r
                 where (c.in_use_since is not null) = :inUse
            ), moved as materialized (
                select t.* from span s, transfers_between(s.since, s.until) t
            ), added as (
                insert into ledger_sums as l (check_id, account_key, currency, posted, held, captured_past)
                select s.id, c.account_key, c.currency, sum(c.posted), sum(c.held), sum(c.captured_past)
                  from span s, (%s) c
                 group by s.id, c.account_key, c.currency
                on conflict (check_id, account_key, currency) do update
                   set posted = l.posted + excluded.posted, held = l.held + excluded.held,
                       captured_past = l.captured_past + excluded.captured_past
            ), advanced as (
                update ledger_checks c set upto = s.until from span s where c.id = s.id and s.until > s.since
            )
            select until < settled from span
            """.formatted(CHANGES);

    private final JdbcClient jdbc;
    private final TransactionOperations transaction;

    LedgerSums(JdbcClient jdbc, TransactionOperations transaction) {
        this.jdbc = jdbc;
        this.transaction = transaction;
    }

    /**
     * Adds up the transfers below the watermark of the roll-up, and continues the check. Does nothing while another replica does
     * it.
     *
     * @param checkEvery time from the end of one check of the whole ledger to the start of the next
     */
    public void run(Duration checkEvery) {
        run(checkEvery, CHECK_SIZE);
    }

    /** @param checkSize transfers that the check adds up */
    void run(Duration checkEvery, int checkSize) {
        boolean more;
        do {
            more = Boolean.TRUE.equals(transaction.execute(status -> tryLock() && addUp(checkEvery, checkSize)));
        } while (more);
    }

    /** Whether a check has begun and not ended. */
    boolean isChecking() {
        return jdbc.sql("select exists (select from ledger_checks where in_use_since is null)")
                .query(Boolean.class)
                .single();
    }

    /** When the sums in use were made. */
    Instant checkedAt() {
        return jdbc.sql("select in_use_since from ledger_checks where in_use_since is not null")
                .query(OffsetDateTime.class)
                .single()
                .toInstant();
    }

    /** The lock of the roll-up: its watermark does not move, and {@code keep_ledger_on_this_server()} waits. */
    private boolean tryLock() {
        return jdbc.sql("select pg_try_advisory_xact_lock('ledger_rollup'::regclass::oid::bigint)")
                .query(Boolean.class)
                .single();
    }

    /** @return whether there is more to add to the sums in use */
    private boolean addUp(Duration checkEvery, int checkSize) {
        // The planner overestimates the rows, and then spends seconds compiling a statement that reads a few.
        jdbc.sql("set local jit = off").update();
        if (add(true, BATCH_SIZE).orElseThrow()) {
            return true;
        }
        Optional<Boolean> checkContinues = add(false, checkSize);
        if (checkContinues.isEmpty()) {
            startCheck(checkEvery);
        } else if (!checkContinues.get()) {
            useCheck();
        }
        return false;
    }

    /** @return whether there is more than the limit below the watermark; empty if there is no such check */
    private Optional<Boolean> add(boolean inUse, int limit) {
        return jdbc.sql(ADD)
                .param("inUse", inUse)
                .param("limit", limit)
                .query(Boolean.class)
                .optional();
    }

    private void startCheck(Duration pause) {
        int started = jdbc.sql("""
                        insert into ledger_checks (id, upto)
                        select id + 1, '0' from ledger_checks where in_use_since <= now() - make_interval(secs => ?)
                        """).param(pause.toMillis() / 1000.0).update();
        if (started == 0) {
            purge();
        }
    }

    /** The check has added up the whole ledger: its sums replace the others. */
    private void useCheck() {
        jdbc.sql("delete from ledger_checks where in_use_since is not null").update();
        jdbc.sql("update ledger_checks set in_use_since = now()").update();
    }

    private void purge() {
        jdbc.sql("""
                        delete from ledger_sums where ctid = any (array(
                            select ctid from ledger_sums where check_id < (select min(id) from ledger_checks) limit ?))
                        """).param(PURGE_SIZE).update();
    }
}
