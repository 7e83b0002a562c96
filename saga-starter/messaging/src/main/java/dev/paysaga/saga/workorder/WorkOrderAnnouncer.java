package dev.paysaga.saga.workorder;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.outbox.Announcement;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.workorder.WorkOrder.Resolution;
import dev.paysaga.wire.Operations;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Opens and closes work orders together with the events that announce it, in the caller's transaction. */
public final class WorkOrderAnnouncer {

    private static final String SETTLED = "SETTLED";

    private final String service;
    private final WorkOrders orders;
    private final Operations operations;
    private final Outbox outbox;

    /**
     * @param service this service's name; part of event ids
     * @param operations makes the events
     */
    public WorkOrderAnnouncer(String service, WorkOrders orders, Operations operations, Outbox outbox) {
        this.service = service;
        this.orders = orders;
        this.operations = operations;
        this.outbox = outbox;
    }

    /**
     * Opens these work orders, except those whose ids exist, and announces the opened ones.
     *
     * @return those that were opened now
     */
    public List<WorkOrder> openAll(List<WorkOrder> wanted) {
        return openAll(wanted, Map.of());
    }

    /**
     * As {@link #openAll(List)}.
     *
     * @param subjects what they are about, by their ids
     */
    public List<WorkOrder> openAll(List<WorkOrder> wanted, Map<UUID, Operations.Subject> subjects) {
        List<WorkOrder> opened = orders.openAll(wanted);
        orders.describe(subjects);
        outbox.appendAll(opened.stream()
                .map(order -> Announcement.of(
                        order.id(),
                        operations.opened(order.question(), subjects.get(order.id())).stream()
                                .toList()))
                .toList());
        return opened;
    }

    /**
     * Closes a work order that needs no decision any more, with the action SETTLED in the name of this service. Does nothing if
     * there is none with this id, or if it is resolved.
     *
     * @param note why, for the operator who reads it later
     */
    public void settle(UUID id, String note) {
        orders.find(id)
                .filter(WorkOrder::isOpen)
                .ifPresent(order -> close(order, new Resolution(SETTLED, service, note), "Settled"));
    }

    /**
     * Closes a work order.
     *
     * @param reason part of the event's id; never change it
     * @return whether it was open
     */
    public boolean close(WorkOrder order, Resolution how, String reason) {
        boolean closed = orders.resolve(order.id(), how);
        if (closed) {
            outbox.append(Announcement.of(
                    EventIds.derive(order.id(), service, reason, order.version()),
                    operations.resolved(order.answeredBy(how)).stream().toList()));
        }
        return closed;
    }
}
