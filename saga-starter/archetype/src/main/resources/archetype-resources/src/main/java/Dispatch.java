package ${package};

import dev.paysaga.events.RefundOrder;
import dev.paysaga.saga.deadline.Deadlines;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.outbox.EventPublisher;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.util.Assert;

/** Ships each paid order, or compensates by requesting its refund. An exception in a handler parks its order, and opens a work order. */
@Component
record Dispatch(JdbcClient jdbc, EventPublisher events, Deadlines deadlines, Delivery delivery, Carrier carrier) {
    static final String TOPIC = "shipping.events";
    static final String REFUND_NO = "not-shipped";
    private static final int ATTEMPTS = 3;
    private static final String DEADLINE = "wait";
    private static final Duration WAIT = Duration.ofSeconds(10);
    private static final AtomicLong LAST_TURN_MILLIS = new AtomicLong();

    record WaitEnded(UUID orderId) {}
    record ShipmentDue(UUID orderId) {}
    record OrderShipped(UUID orderId, String merchantId, String parcel) {}
    record RecallDue(UUID orderId, String parcel) {}
    record Shipment(UUID orderId, String merchantId, String country, boolean heldBack, boolean atRisk, int failures) {}

    /** Call it before you change the order's row: the handler of a deadline also locks the deadline first. */
    void stopWaiting(UUID orderId) {
        deadlines.cancel(TOPIC, orderId, DEADLINE);
    }

    /** The column "waiting" tells whether the order needs a ShipmentDue. */
    void startWaiting(UUID orderId) {
        if (jdbc.sql("select waiting from shipments where order_id = ?").param(orderId).query(Boolean.class).single()) {
            deadlines.schedule(TOPIC, orderId, DEADLINE, WAIT, new WaitEnded(orderId));
        }
    }

    /** Commits before the booking, so that a refund after a crash finds out that a parcel may exist. */
    @EventHandler(topic = TOPIC)
    void waited(WaitEnded ended) {
        UUID id = ended.orderId();
        if (jdbc.sql("update shipments set dispatched = true, due_at = now() where order_id = ? and waiting").param(id).update() > 0) {
            events.publish(TOPIC, id, new ShipmentDue(id));
        }
    }

    @EventHandler(topic = TOPIC)
    void ship(ShipmentDue due) throws Exception {
        // Makes a refund wait for the booking. With "for update", this handler would run alone, and hold up all other orders.
        Shipment order = jdbc.sql("update shipments set failures = failures where order_id = ? returning *")
                .param(due.orderId()).query(Shipment.class).single();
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

    /**
     * Lets the events behind this one be read. Only 50 orders return per second, or a large backlog would keep the service behind.
     * The pause is random, so that a failing order does not stay ahead of the same others.
     */
    private void postpone(Shipment order, int failures) {
        UUID id = order.orderId();
        long now = System.currentTimeMillis();
        long turn = LAST_TURN_MILLIS.updateAndGet(last -> Math.max(last + 20, now));
        Duration pause = Duration.ofMillis(turn - now + ThreadLocalRandom.current().nextLong(WAIT.toMillis()));
        jdbc.sql("update shipments set dispatched = false, failures = ? where order_id = ?").params(failures, id).update();
        deadlines.schedule(TOPIC, id, DEADLINE, pause, new WaitEnded(id));
    }
}
