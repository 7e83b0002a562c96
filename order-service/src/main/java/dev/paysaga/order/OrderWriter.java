package dev.paysaga.order;

import dev.paysaga.order.store.LockedOrders;
import dev.paysaga.order.store.LockedOrders.Change;
import dev.paysaga.order.store.OrderStore;
import dev.paysaga.saga.AfterCommit;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.outbox.Outbox;
import java.util.List;
import org.springframework.stereotype.Component;

/** Writes the decisions of a transaction, for events, requests and jobs alike. */
@Component
final class OrderWriter {

    private final OrderStore store;
    private final Outbox outbox;
    private final OrderWorkOrders workOrders;
    private final OrderDurations durations;

    OrderWriter(OrderStore store, Outbox outbox, OrderWorkOrders workOrders, OrderDurations durations) {
        this.store = store;
        this.outbox = outbox;
        this.workOrders = workOrders;
        this.durations = durations;
    }

    /**
     * Writes the changed orders, the events that were recorded with them and the work orders that were resolved. The caller appends all
     * other events to the outbox.
     */
    void save(LockedOrders orders) {
        store.roundTrip().write(trip -> save(orders, trip));
    }

    /** As {@link #save(LockedOrders)}, when this round trip is sent. */
    void save(LockedOrders orders, RoundTrip trip) {
        store.save(orders, trip);
        outbox.appendAll(orders.placements(), trip);
        orders.resolutions().forEach(workOrders::resolve);
        orders.noLongerStuck().forEach(workOrders::settleStuck);
        List<Change> changes = orders.changes();
        changes.forEach(change -> workOrders.reportSecondPayment(change.before(), change.after()));
        AfterCommit.run(() -> changes.forEach(durations::record));
    }
}
