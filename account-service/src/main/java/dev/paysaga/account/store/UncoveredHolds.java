package dev.paysaga.account.store;

import dev.paysaga.events.Amounts;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Holds that a recovery restored although their wallet lacked the money. Each has a work order for as long as the wallet is
 * overdrawn. A job opens them after the recovery, because a refund that is restored later may cover the hold.
 */
@Component
public final class UncoveredHolds {

    private static final String KIND = "MISSING_AFTER_RECOVERY";

    private static final String CHANGED = """
            select order_id, p.merchant_id, p.amount, p.currency, a.account_id, a.held - a.posted as missing
            from uncovered_holds u
            join payments p using (order_id)
            join accounts a on a.account_key = p.payer_account
            where not u.reported or a.held <= a.posted
            order by order_id
            limit ?
            for update of u
            """;

    private final JdbcOperations jdbc;
    private final WorkOrderAnnouncer workOrders;
    private final TransactionOperations transaction;

    UncoveredHolds(JdbcOperations jdbc, WorkOrderAnnouncer workOrders, TransactionOperations transaction) {
        this.jdbc = jdbc;
        this.workOrders = workOrders;
        this.transaction = transaction;
    }

    private record Hold(UUID orderId, String merchantId, long amount, String currency, String wallet, long missing) {}

    /** In the caller's transaction. */
    public void add(List<UUID> orderIds) {
        jdbc.update("insert into uncovered_holds select unnest(?::uuid[]) on conflict do nothing", (Object)
                orderIds.toArray(UUID[]::new));
    }

    /**
     * Opens the work orders of new holds, and closes those of covered ones.
     *
     * @return how many holds were handled; there may be more if it is the limit
     */
    public int report(int limit) {
        return Objects.requireNonNull(transaction.execute(status -> {
            List<Hold> holds = jdbc.query(
                    CHANGED,
                    (row, number) -> new Hold(
                            row.getObject(1, UUID.class),
                            row.getString(2),
                            row.getLong(3),
                            row.getString(4),
                            row.getString(5),
                            row.getLong(6)),
                    limit);
            holds.forEach(this::report);
            return holds.size();
        }));
    }

    private void report(Hold hold) {
        UUID id = EventIds.derive(hold.orderId(), "account", KIND, 0);
        if (hold.missing() <= 0) {
            workOrders.settle(id, "the wallet covers its orders again");
            jdbc.update("delete from uncovered_holds where order_id = ?", hold.orderId());
            return;
        }
        // The amount is in the text: that of a work order is money in suspense.
        workOrders.openAll(List.of(WorkOrder.about(
                id,
                KIND,
                hold.orderId(),
                hold.merchantId(),
                "Order " + hold.orderId() + " was authorized for " + Amounts.format(hold.amount(), hold.currency())
                        + " from wallet " + hold.wallet()
                        + ", but the database lost a deposit in a failover or restore. The wallet is overdrawn by "
                        + Amounts.format(hold.missing(), hold.currency())
                        + " and declines new orders. Send the lost deposits again with their"
                        + " original depositNo; this work order then closes automatically.")));
        jdbc.update("update uncovered_holds set reported = true where order_id = ?", hold.orderId());
    }
}
