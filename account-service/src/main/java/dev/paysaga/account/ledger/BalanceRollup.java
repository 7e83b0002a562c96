package dev.paysaga.account.ledger;

import static dev.paysaga.account.ledger.SqlConstants.KINDS_WITHOUT_MOVEMENT;

import dev.paysaga.account.ledger.domain.Account;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Adds up the transfers of accounts that are not wallets. Transfers to them are only appended, so that payments of one merchant
 * do not wait for each other. {@code balance_rollups} holds their sums below a watermark; a reader adds the later transfers.
 *
 * <p>The watermark is a transaction id below which no transaction is in progress: all its transfers are visible, and none can
 * be added. A sequence number or a time would not do. Both are assigned before the commit, so a higher one can be visible
 * before a lower one, which would never be added up.
 */
@Component
public final class BalanceRollup {

    /** Transfers added up in one statement. After a restore it is the whole ledger, and connections have a time-out. */
    private static final int BATCH_SIZE = 1_000_000;

    private static final String ROLL_UP = """
            with known as (
                select upto, (pg_snapshot_xmin(pg_current_snapshot())::text::bigint + distance)::text::xid8 as settled
                  from ledger_rollup
            ), span as (
                select k.upto as since, k.settled, least(k.settled, (
                           select t.tx from transfers t
                            where t.tx > (select n.tx from transfers n where n.tx >= k.upto
                                           order by n.tx offset :batchSize limit 1)
                            order by t.tx limit 1)) as until
                  from known k
            ), added as materialized (
                select t.* from span s, transfers_between(s.since, s.until) t where t.kind not in %1$s
            ), posting as (
                select credit_account as account_key, amount::numeric as amount from added
                union all
                select debit_account, -amount::numeric from added
            ), rolled as (
                insert into balance_rollups as r (account_key, posted)
                select p.account_key, sum(p.amount)
                  from posting p join accounts a using (account_key)
                 where a.kind <> %2$s
                 group by p.account_key
                on conflict (account_key) do update set posted = r.posted + excluded.posted
                returning account_key
            ), moved as (
                update ledger_rollup set upto = s.until from span s
                 where s.until < s.settled or exists (select from posting)
            )
            select (select count(*) from rolled)::int as written, until < settled as more_to_come from span
            """.formatted(KINDS_WITHOUT_MOVEMENT, SqlConstants.text(Account.Kind.WALLET));

    private final JdbcClient jdbc;
    private final TransactionOperations transaction;

    BalanceRollup(JdbcClient jdbc, TransactionOperations transaction) {
        this.jdbc = jdbc;
        this.transaction = transaction;
    }

    /**
     * Adds up all settled transfers and moves the watermark. Does nothing while another replica does it.
     *
     * @return whether a sum has changed
     */
    public boolean run() {
        return run(BATCH_SIZE);
    }

    /** @param batchSize transfers in one transaction */
    boolean run(int batchSize) {
        boolean changed = false;
        Batch batch;
        do {
            batch = transaction.execute(status -> tryLock() ? rollUp(batchSize) : Batch.NONE);
            changed |= batch.written() > 0;
        } while (batch.moreToCome());
        return changed;
    }

    /** An advisory lock, because locking the row would write, and so move the watermark although there is no transfer. */
    private boolean tryLock() {
        return jdbc.sql("select pg_try_advisory_xact_lock('ledger_rollup'::regclass::oid::bigint)")
                .query(Boolean.class)
                .single();
    }

    /** A statement of its own: its snapshot is taken after the lock, so it reads the newest watermark. */
    private Batch rollUp(int batchSize) {
        // The connections may lead to another server since the last time.
        jdbc.sql("select keep_ledger_on_this_server()").query().singleRow();
        return jdbc.sql(ROLL_UP)
                .param("batchSize", batchSize)
                .query(Batch.class)
                .single();
    }

    /**
     * What one transaction did.
     *
     * @param written accounts with a new sum
     * @param moreToCome whether there were more settled transfers than fit into one batch
     */
    record Batch(int written, boolean moreToCome) {

        static final Batch NONE = new Batch(0, false);
    }
}
