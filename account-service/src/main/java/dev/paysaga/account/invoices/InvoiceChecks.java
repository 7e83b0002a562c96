package dev.paysaga.account.invoices;

import dev.paysaga.account.invoices.domain.InvoiceDifference;
import dev.paysaga.account.invoices.domain.InvoiceSums;
import dev.paysaga.account.invoices.domain.SharedLine;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.wire.Operations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Keeps one work order for each reference whose {@link InvoiceSums} differ. Changed sums get a new one, so staff accept only what they saw. */
@Component
public final class InvoiceChecks {

    private static final int BATCH_SIZE = 100;

    /** Waits for the lines of an earlier release, without which the sums are incomplete. */
    private static final String TAKE_DUE = """
            delete from invoice_checks where id = any(array(select id from invoice_checks where due_at <= now() order by due_at limit ?))
               and not exists (select from unshared_lines where migrated)
            returning reference
            """;

    private static final String KEY = " where reference = ? and merchant_id = ? and currency = ?";

    private final JdbcClient jdbc;
    private final TransactionOperations transaction;
    private final InvoiceStore invoices;
    private final WorkOrderAnnouncer announcer;

    InvoiceChecks(
            JdbcClient jdbc, TransactionOperations transaction, InvoiceStore invoices, WorkOrderAnnouncer announcer) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.invoices = invoices;
        this.announcer = announcer;
    }

    private record Reported(
            InvoiceDifference difference, @Nullable UUID workOrderId) {}

    /** Returns when no check is due. */
    public void run() {
        PeriodicTask.drain(
                BATCH_SIZE,
                limit -> transaction.execute(status -> {
                    lock();
                    List<String> due = jdbc.sql(TAKE_DUE)
                            .param(limit)
                            .query((row, number) -> row.getString(1))
                            .list();
                    if (!due.isEmpty()) {
                        invoices.withShares(due).forEach(this::check);
                    }
                    return due.size();
                }));
    }

    /** Keeps the checks of other replicas out until the caller's transaction ends. */
    public void lock() {
        jdbc.sql("select pg_advisory_xact_lock(hashtext('paysaga invoices'))").query(row -> {});
    }

    /** Accepts the sums of this line's references, if an earlier release has decided all their lines. Needs the {@link #lock}. */
    public void acceptMigrated(SharedLine line, Set<String> references) {
        jdbc.sql("update line_assignments set migrated = true where work_order_id = ?")
                .param(line.workOrderId())
                .update();
        for (String reference : references) {
            InvoiceSums sums = invoices.sums(line.merchantId(), reference, line.currency());
            if (jdbc.sql("select bool_and(migrated) from line_shares join line_assignments using (work_order_id)" + KEY)
                    .params(key(sums))
                    .query(Boolean.class)
                    .single()) {
                store(sums, null);
            }
        }
    }

    private void check(InvoiceSums sums) {
        Optional<InvoiceDifference> difference = sums.difference();
        Optional<Reported> last = jdbc.sql(
                        "select cause, received, price, online, work_order_id from invoice_differences" + KEY)
                .params(key(sums))
                .query((row, number) -> new Reported(
                        new InvoiceDifference(
                                InvoiceDifference.Cause.valueOf(row.getString(1)),
                                row.getLong(2),
                                row.getLong(3),
                                row.getLong(4)),
                        row.getObject(5, UUID.class)))
                .optional();
        boolean unchanged = last.map(reported ->
                        difference.filter(reported.difference()::sameAs).isPresent())
                .orElse(difference.isEmpty());
        if (unchanged) {
            return;
        }
        last.map(Reported::workOrderId)
                .ifPresent(id -> announcer.settle(
                        id,
                        difference.isEmpty()
                                ? "the sums fit now"
                                : "the sums have changed, and a new work order has them"));
        store(sums, difference.map(found -> open(sums, found)).orElse(null));
    }

    private UUID open(InvoiceSums sums, InvoiceDifference difference) {
        UUID id = EventIds.next(System.currentTimeMillis());
        var workOrder = WorkOrder.about(
                id,
                WorkOrderKind.INVOICE_DIFFERENCE.name(),
                EventIds.named(0, "invoice " + sums.merchantId() + "/" + sums.reference()),
                sums.merchantId(),
                difference.describe(sums.reference(), sums.currency()));
        var subject = new Operations.Subject(
                sums.orderToOpen().orElseThrow(),
                null,
                sums.currency(),
                difference.received(),
                difference.cause().name(),
                sums.reference());
        announcer.openAll(List.of(workOrder), Map.of(id, subject));
        return id;
    }

    private void store(InvoiceSums sums, @Nullable UUID workOrderId) {
        jdbc.sql("delete from invoice_differences" + KEY).params(key(sums)).update();
        sums.difference()
                .ifPresent(
                        difference -> jdbc.sql("insert into invoice_differences values (?, ?, ?, ?, ?, ?, ?, ?::uuid)")
                                .params(
                                        sums.merchantId(),
                                        sums.reference(),
                                        sums.currency(),
                                        difference.cause().name(),
                                        difference.received(),
                                        difference.price(),
                                        difference.online())
                                .param(workOrderId)
                                .update());
    }

    private static List<String> key(InvoiceSums sums) {
        return List.of(sums.reference(), sums.merchantId(), sums.currency());
    }
}
