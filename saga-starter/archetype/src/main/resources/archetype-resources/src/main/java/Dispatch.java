package ${package};

import dev.paysaga.events.RefundOrder;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.outbox.EventPublisher;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.util.Assert;

/** Ships each paid order, or compensates by requesting its refund. */
@Component
record Dispatch(JdbcClient jdbc, TransactionOperations transaction, EventPublisher events, Delivery delivery, Carrier carrier) {
    static final String TOPIC = "shipping.events";
    static final String REFUND_NO = "not-shipped";

    record ShipmentDue(UUID orderId) {}
    record OrderShipped(UUID orderId, String merchantId, String parcel) {}
    record Shipment(String merchantId, String country, boolean heldBack, boolean atRisk, boolean outdated) {}

    /** Only publishes: a failed call here would stop all orders. It waits until events are read, as a backlog may hold a refund. */
    @Scheduled(fixedDelay = 1_000)
    void publishDue() {
        Delivery.State read = delivery.state();
        if (read.worked().isPositive()) {
            transaction.executeWithoutResult(status -> jdbc.sql("""
                    update shipments set dispatched = true, due_at = now()
                    where waiting and changed_at < now() - ? * interval '1 ms' - interval '10 s' returning order_id""")
                    .param(read.behind().toMillis()).query(UUID.class).list().forEach(id -> events.publish(TOPIC, id, new ShipmentDue(id))));
        }
    }

    /** Has its own transaction and attempts. An exception parks this order alone, and opens a work order. */
    @EventHandler(topic = TOPIC)
    void ship(ShipmentDue due) throws Exception {
        UUID id = due.orderId();
        Shipment order = jdbc.sql("select *, due_at < now() - interval '1 min' as outdated from shipments where order_id = ? for update")
                .param(id).query(Shipment.class).single();
        Assert.state(!order.heldBack(), "Held back by a refund, dispute or review. Settle the order by hand, and skip this event");
        if (order.atRisk() || order.outdated()) {
            // After an outage, a refund may wait behind this event. The order becomes due again later, and in another place of the queue.
            jdbc.sql("update shipments set dispatched = false, changed_at = now() + random() * interval '30 s' where order_id = ?")
                    .param(id).update();
        } else if ("AQ".equalsIgnoreCase(order.country())) {
            events.publish(RefundOrder.newBuilder().setMerchantId(order.merchantId()).setOrderId(id.toString())
                    .setRefundNo(REFUND_NO).setAll(true).setReason("No carrier serves Antarctica").build());
        } else {
            String parcel = carrier.book(id.toString());
            jdbc.sql("update shipments set parcel = ? where order_id = ?").params(parcel, id).update();
            events.publish(TOPIC, id, new OrderShipped(id, order.merchantId(), parcel));
        }
    }
}
