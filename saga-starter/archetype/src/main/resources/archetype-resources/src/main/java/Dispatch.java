package ${package};

import dev.paysaga.events.RefundOrder;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.outbox.EventPublisher;
import java.util.UUID;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.util.Assert;

/** Ships each paid order, or compensates by requesting its refund. An exception in a handler parks its order, and opens a work order. */
@Component
record Dispatch(JdbcClient jdbc, TransactionOperations transaction, EventPublisher events, Delivery delivery, Carrier carrier) {
    static final String TOPIC = "shipping.events";
    static final String REFUND_NO = "not-shipped";
    private static final int ATTEMPTS = 3;

    record ShipmentDue(UUID orderId) {}
    record OrderShipped(UUID orderId, String merchantId, String parcel) {}
    record RecallDue(UUID orderId, String parcel) {}
    record Shipment(UUID orderId, String merchantId, String country, boolean heldBack, boolean atRisk, int failures) {}

    /** Only publishes: a failed call here would stop all orders. */
    @Scheduled(fixedDelay = 1_000)
    void publishDue() {
        if (hasCaughtUp()) {
            transaction.executeWithoutResult(status -> jdbc.sql("""
                    update shipments set dispatched = true, due_at = now() where order_id = any (array(
                        select order_id from shipments where waiting and changed_at < now() - interval '10 s' and not_before < now()
                        order by changed_at limit 50 for update skip locked)) returning order_id""")
                    .query(UUID.class).list().forEach(id -> events.publish(TOPIC, id, new ShipmentDue(id))));
        }
    }

    @EventHandler(topic = TOPIC)
    void ship(ShipmentDue due) throws Exception {
        Shipment order = jdbc.sql("select * from shipments where order_id = ? for update").param(due.orderId()).query(Shipment.class).single();
        Assert.state(!order.heldBack(), "Held back by a refund, dispute or review. "
                + "Check that the carrier has no parcel for the order, settle it by hand, and skip this event");
        if (order.atRisk() || !hasCaughtUp()) {
            postpone(order, order.failures());
        } else if ("AQ".equalsIgnoreCase(order.country())) {
            events.publish(RefundOrder.newBuilder().setMerchantId(order.merchantId()).setOrderId(order.orderId().toString())
                    .setRefundNo(REFUND_NO).setAll(true).setReason("No carrier serves Antarctica").build());
        } else {
            book(order);
        }
    }

    /** If your carrier can cancel a parcel, call it here. */
    @EventHandler(topic = TOPIC)
    void recall(RecallDue due) {
        throw new IllegalStateException("A refund, dispute or review came too late to hold the order back. "
                + "Stop the parcel " + due.parcel() + " at the carrier, and skip this event");
    }

    /** If not, a refund may wait unread: after a start or an outage, or behind slow bookings. */
    private boolean hasCaughtUp() {
        Delivery.State read = delivery.state();
        return read.worked().isPositive() && read.behind().toSeconds() < 3;
    }

    private void book(Shipment order) throws Exception {
        UUID id = order.orderId();
        try {
            String parcel = carrier.book(id.toString());
            jdbc.sql("update shipments set parcel = ?, booked_at = clock_timestamp() where order_id = ?").params(parcel, id).update();
            events.publish(TOPIC, id, new OrderShipped(id, order.merchantId(), parcel));
        } catch (Carrier.NotBooked failure) {
            // Counted in the row, because each postponement leads to a new event.
            if (order.failures() + 1 >= ATTEMPTS) {
                throw failure;
            }
            LoggerFactory.getLogger(Dispatch.class).warn("Order {} will be booked again: {}", id, failure.getMessage());
            postpone(order, order.failures() + 1);
        }
    }

    /** Lets the events behind this one be read. The pause is random, so that a failing order does not stay ahead of the same others. */
    private void postpone(Shipment order, int failures) {
        jdbc.sql("update shipments set dispatched = false, failures = ?, not_before = now() + random() * interval '10 s' where order_id = ?")
                .params(failures, order.orderId()).update();
    }
}
