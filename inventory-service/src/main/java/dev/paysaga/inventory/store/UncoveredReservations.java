package dev.paysaga.inventory.store;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Reservations that a recovery restored although a shelf lacked the units. Each has a work order for as long as one of its products
 * is oversold. A job opens them after the recovery, because a release that is restored later may cover the reservation.
 */
@Component
public final class UncoveredReservations {

    private static final String KIND = "MISSING_AFTER_RECOVERY";

    private static final String CHANGED = """
            select order_id, r.merchant_id, short.products
            from uncovered_reservations u
            join reservations r using (order_id)
            cross join lateral (
                select string_agg(format('%s (%s ordered, %s missing)', s.sku, line ->> 'quantity', s.reserved - s.on_hand), ', ')
                from jsonb_array_elements(r.lines) as line
                join shelves s on s.merchant_id = r.merchant_id and s.sku = line ->> 'sku'
                where s.reserved > s.on_hand) as short (products)
            where not u.reported or short.products is null
            order by order_id
            limit ?
            for update of u
            """;

    private final JdbcOperations jdbc;
    private final WorkOrderAnnouncer workOrders;
    private final TransactionOperations transaction;

    UncoveredReservations(JdbcOperations jdbc, WorkOrderAnnouncer workOrders, TransactionOperations transaction) {
        this.jdbc = jdbc;
        this.workOrders = workOrders;
        this.transaction = transaction;
    }

    /** @param products those that are oversold; null if none is */
    private record Uncovered(
            UUID orderId, String merchantId, @Nullable String products) {}

    /** In the caller's transaction. */
    public void add(List<UUID> orderIds) {
        jdbc.update("insert into uncovered_reservations select unnest(?::uuid[]) on conflict do nothing", (Object)
                orderIds.toArray(UUID[]::new));
    }

    /**
     * Opens the work orders of new reservations, and closes those of covered ones.
     *
     * @return how many reservations were handled; there may be more if it is the limit
     */
    public int report(int limit) {
        return Objects.requireNonNull(transaction.execute(status -> {
            List<Uncovered> changed = jdbc.query(
                    CHANGED,
                    (row, number) -> new Uncovered(row.getObject(1, UUID.class), row.getString(2), row.getString(3)),
                    limit);
            changed.forEach(this::report);
            return changed.size();
        }));
    }

    private void report(Uncovered reservation) {
        UUID orderId = reservation.orderId();
        UUID id = EventIds.derive(orderId, "inventory", KIND, 0);
        if (reservation.products() == null) {
            workOrders.settle(id, "the stock covers its orders again");
            jdbc.update("delete from uncovered_reservations where order_id = ?", orderId);
            return;
        }
        workOrders.openAll(List.of(WorkOrder.about(
                id,
                KIND,
                orderId,
                reservation.merchantId(),
                "Stock was reserved for order " + orderId
                        + ", but the database lost a receipt in a failover or restore. Oversold: "
                        + reservation.products()
                        + ". Send the lost receipts again with their original receiptNo; this work order then"
                        + " closes automatically.")));
        jdbc.update("update uncovered_reservations set reported = true where order_id = ?", orderId);
    }
}
