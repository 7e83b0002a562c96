package dev.paysaga.console.status;

import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrder.Resolution;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.wire.Operations.Decision.Action;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One work order that is open while a condition lasts. Call it in a transaction, under a lock that keeps other replicas out.
 *
 * @param aggregate the same for all work orders of the kind, so that their webhooks are sent in order
 */
record StandingWorkOrder(UUID aggregate, WorkOrders workOrders, WorkOrderAnnouncer announcer) {

    /**
     * @param current is opened, or gives the open one its text
     * @param needed decides whether to open one, given when an operator wrote off the latest, if that happened
     */
    void report(WorkOrder current, Predicate<@Nullable Instant> needed) {
        List<WorkOrder> all = workOrders.of(aggregate);
        WorkOrder open = all.stream().filter(WorkOrder::isOpen).findAny().orElse(null);
        if (open == null) {
            Resolution last = all.isEmpty() ? null : all.getLast().resolution();
            if (needed.test(last != null && last.action().equals(Action.WRITE_OFF.name()) ? last.resolvedAt() : null)) {
                announcer.openAll(List.of(current));
            }
        } else if (!open.detail().equals(current.detail())) {
            workOrders.amend(open.id(), current.detail());
        }
    }

    void settle(String note) {
        workOrders.of(aggregate).stream().filter(WorkOrder::isOpen).forEach(open -> announcer.settle(open.id(), note));
    }
}
