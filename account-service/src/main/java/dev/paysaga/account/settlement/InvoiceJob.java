package dev.paysaga.account.settlement;

import static dev.paysaga.account.ledger.SqlConstants.text;

import dev.paysaga.account.invoices.InvoiceChecks;
import dev.paysaga.account.invoices.domain.SharedLine;
import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.events.LineShares;
import dev.paysaga.saga.PeriodicTask;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Gives shares to the lines that earlier releases have assigned, and then runs the checks that are due. */
@Component
public final class InvoiceJob {

    private static final int BATCH_SIZE = 100;

    /** Oldest first, because a line can take an earlier one back. */
    private static final String TAKE = """
            with taken as (
                delete from unshared_lines where work_order_id = any(array(select work_order_id from unshared_lines order by assigned_at limit ?))
                returning *)
            select u.*, w.aggregate_id, w.currency, w.amount, w.note, w.actor,
                   (select a.account_key from transfers t join accounts a on a.account_key in (t.debit_account, t.credit_account)
                    where t.work_order_id = w.id and t.kind <> %s and a.kind = %s) as account
            from taken u join work_orders w on w.id = u.work_order_id order by u.assigned_at
            """.formatted(text(Transfer.Kind.ADJUSTMENT), text(Account.Kind.MERCHANT));

    private final JdbcClient jdbc;
    private final TransactionOperations transaction;
    private final ShareService shares;
    private final InvoiceChecks checks;

    InvoiceJob(JdbcClient jdbc, TransactionOperations transaction, ShareService shares, InvoiceChecks checks) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.shares = shares;
        this.checks = checks;
    }

    /** @param account null unless it is a merchant's */
    record Unshared(
            UUID workOrderId,
            UUID aggregateId,
            @Nullable String account,
            String currency,
            long amount,
            Instant assignedAt,
            @Nullable String note,
            String actor,
            boolean migrated) {}

    /** It has a thread of its own, since the first run after an upgrade can be long. */
    @Bean
    PeriodicTask invoiceTask(SettlementProperties properties) {
        return new PeriodicTask(
                "invoices",
                properties.poll().multipliedBy(5),
                PeriodicTask.FirstRun.AFTER_INTERVAL,
                PeriodicTask.loggingOutageOnce("invoices", this::run));
    }

    public void run() {
        PeriodicTask.drain(
                BATCH_SIZE,
                limit -> transaction.execute(status -> {
                    checks.lock();
                    List<Unshared> taken = jdbc.sql(TAKE)
                            .param(limit)
                            .query(new SimplePropertyRowMapper<>(Unshared.class))
                            .list();
                    taken.forEach(this::share);
                    return taken.size();
                }));
        checks.run();
    }

    private void share(Unshared found) {
        if (found.account() instanceof String account) {
            var line = new SharedLine(
                    found.workOrderId(),
                    found.aggregateId(),
                    account,
                    found.currency(),
                    found.amount(),
                    found.assignedAt());
            LineShares given = shares.assign(line, found.note(), found.actor());
            if (found.migrated()) {
                checks.acceptMigrated(line, given.getAmounts().keySet());
            }
        }
    }
}
