package dev.paysaga.order.store;

import dev.paysaga.order.domain.OpenWorkOrder;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.saga.parking.ParkingLot;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrders;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;

/** The work orders of this service that orders depend on. */
@Component
public final class WorkOrderStore {

    private static final String SKIPPED = """
            select w.id
              from work_orders w join orders o on o.order_id = w.aggregate_id
             where w.status = 'OPEN' and w.kind = ? and o.state = any(?)
               and not exists (select from parked_events p
                                where p.key = w.aggregate_id::text and p.closed_at is null)
             order by w.id
               for update of w skip locked
            """;

    private final JdbcOperations jdbc;
    private final WorkOrders workOrders;
    private final ParkingLot parkingLot;

    WorkOrderStore(JdbcOperations jdbc, WorkOrders workOrders, ParkingLot parkingLot) {
        this.jdbc = jdbc;
        this.workOrders = workOrders;
        this.parkingLot = parkingLot;
    }

    /** Locks these work orders, as far as they are this service's and open. One by one: people resolve few of them. */
    Map<UUID, OpenWorkOrder> lockOpen(Collection<UUID> ids) {
        var open = new HashMap<UUID, OpenWorkOrder>();
        ids.stream()
                .distinct()
                .sorted()
                .forEach(id -> workOrders
                        .lock(id)
                        .filter(WorkOrder::isOpen)
                        .ifPresent(workOrder -> open.put(id, open(workOrder))));
        return open;
    }

    /**
     * Locks the open work orders about parked events that were skipped, once their order is settled: the order did not need
     * the event. Work orders that another transaction has locked are skipped.
     */
    public List<WorkOrder> lockSkippedOfSettledOrders() {
        return jdbc
                .query(
                        SKIPPED,
                        (row, n) -> row.getObject(1, UUID.class),
                        ParkingLot.WORK_ORDER_KIND,
                        OrderStates.codes(OrderStatus.settled()))
                .stream()
                .flatMap(id -> workOrders.find(id).stream())
                .toList();
    }

    private OpenWorkOrder open(WorkOrder workOrder) {
        boolean parked = workOrder.kind().equals(ParkingLot.WORK_ORDER_KIND);
        return new OpenWorkOrder(
                workOrder.aggregateId(),
                workOrder.kind(),
                parked && parkingLot.waitingFor(workOrder).isPresent());
    }
}
