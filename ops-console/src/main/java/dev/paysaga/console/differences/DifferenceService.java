package dev.paysaga.console.differences;

import dev.paysaga.console.shared.ConsoleProperties;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.reconciliation.Difference;
import dev.paysaga.reconciliation.Report;
import dev.paysaga.reconciliation.Window;
import dev.paysaga.saga.outbox.Announcement;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrder.Resolution;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.Operations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.springframework.stereotype.Component;

/**
 * Opens and closes work orders for differences.
 *
 * <ul>
 *   <li>A difference gets one work order when a later reconciliation finds it again.
 *   <li>When the difference is gone, its work order is closed.
 *   <li>While the work order is open, it shows the latest amount.
 *   <li>A decision applies to the amount that the work order showed. With another amount it is a new difference with a new work order.
 * </ul>
 */
@Component
final class DifferenceService {

    static final String WORK_ORDER_KIND = WorkOrderKind.RECONCILIATION_DIFFERENCE.name();

    private static final String SETTLED = "SETTLED";

    private final DifferenceStore differences;
    private final WorkOrders workOrders;
    private final Outbox outbox;
    private final Operations operations;
    private final ConsoleProperties properties;

    DifferenceService(
            DifferenceStore differences,
            WorkOrders workOrders,
            Outbox outbox,
            EventCatalog events,
            ConsoleProperties properties) {
        this.differences = differences;
        this.workOrders = workOrders;
        this.outbox = outbox;
        this.operations = events.operations();
        this.properties = properties;
    }

    /**
     * Saves what one reconciliation found. Call it in a transaction.
     *
     * @param compared the orders that it compared
     * @param balances whether it checked what belongs to no order
     */
    void save(Report report, Collection<Window> compared, boolean balances) {
        var ids = new ArrayList<UUID>();
        report.differences().forEach(difference -> ids.add(save(difference)));
        report.unlisted().forEach((rule, more) -> ids.add(save(unlisted(rule, more))));
        // A difference that is not listed may still exist.
        differences
                .notFoundAgain(ids, compared, balances, report.unlisted().keySet())
                .forEach(this::close);
        differences.due(properties.settling()).forEach(this::report);
    }

    /** The count is its amount, so that a write-off does not hide further ones. */
    private static Difference unlisted(String rule, long more) {
        return new Difference(
                "too-many-differences",
                rule,
                more + " more differences of this rule are not listed",
                null,
                null,
                null,
                more);
    }

    int countOpen() {
        return differences.countOpen();
    }

    private UUID save(Difference difference) {
        List<RecordedDifference> changed = differences.reportedWithOtherAmount(difference);
        changed.stream().map(RecordedDifference::id).filter(this::isDecided).forEach(differences::close);
        RecordedDifference saved = differences.upsert(difference);
        if (saved.reportedAt() != null) {
            String detail = detail(saved);
            workOrders
                    .find(saved.id())
                    .filter(order -> order.isOpen() && !order.detail().equals(detail))
                    .ifPresent(order -> workOrders.amend(order.id(), detail));
        }
        return saved.id();
    }

    /** Locks the work order, so that it cannot be resolved before this transaction ends. */
    private boolean isDecided(UUID workOrder) {
        return workOrders.lock(workOrder).filter(order -> !order.isOpen()).isPresent();
    }

    private void close(RecordedDifference difference) {
        differences.close(difference.id());
        var resolution = new Resolution(SETTLED, "console", "The difference is gone.");
        workOrders.find(difference.id()).filter(WorkOrder::isOpen).ifPresent(order -> {
            workOrders.resolve(order.id(), resolution);
            operations.resolved(order.answeredBy(resolution)).ifPresent(event -> publish(order.id(), event));
        });
    }

    private void report(RecordedDifference difference) {
        differences.markReported(difference.id());
        var order = WorkOrder.about(
                difference.id(), WORK_ORDER_KIND, difference.about(), difference.merchantId(), detail(difference));
        if (workOrders.open(order)) {
            operations.opened(order.question()).ifPresent(event -> publish(order.id(), event));
        }
    }

    private static String detail(RecordedDifference difference) {
        return difference.rule() + " " + difference.subject() + ": " + difference.detail()
                + (difference.amount() == null ? "" : ". Off by " + difference.offBy())
                + ". It closes by itself when the difference is gone; WRITE_OFF accepts it as it is"
                + (difference.inUnits()
                        ? "."
                        : ", POST_TO_SUSPENSE has account-service post what an account has too much, or lacks, to suspense.");
    }

    private void publish(UUID cause, SpecificRecord event) {
        outbox.append(new Announcement(cause, List.of(event), null));
    }
}
