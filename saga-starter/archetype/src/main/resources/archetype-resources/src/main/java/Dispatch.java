package ${package};

import dev.paysaga.events.RefundOrder;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.saga.outbox.EventPublisher;
import java.time.Duration;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Ships each paid order, or compensates by requesting its refund. The row and its event commit together. */
@Component
record Dispatch(JdbcClient jdbc, TransactionOperations transaction, EventPublisher events, Delivery delivery) {

    static final String REFUND_NO = "not-shipped";
    private static final Duration PACKING = Duration.ofSeconds(10);

    record Shipment(UUID orderId, String merchantId, String country) {}

    record OrderShipped(UUID orderId, String merchantId) {}

    /** Acts only as far as all events are read: behind an OrderPaid, a backlog may hold its refund. */
    @Scheduled(fixedDelay = 1_000)
    void dispatchDue() {
        Delivery.State read = delivery.state();
        if (read.worked().isPositive()) {
            transaction.executeWithoutResult(status -> jdbc.sql("""
                    update shipments set dispatched = true
                    where paid and not (refunded or at_risk or dispatched) and changed_at < now() - ? * interval '1 ms'
                    returning order_id, merchant_id, country""")
                    .param(read.behind().plus(PACKING).toMillis())
                    .query(Shipment.class).list().forEach(this::dispatch));
        }
    }

    private void dispatch(Shipment order) {
        if ("AQ".equalsIgnoreCase(order.country())) {
            // One refund number is one refund, however often it is sent.
            events.publish(RefundOrder.newBuilder().setMerchantId(order.merchantId()).setOrderId(order.orderId().toString())
                    .setRefundNo(REFUND_NO).setAll(true).setReason("No carrier serves Antarctica").build());
        } else {
            events.publish("shipping.events", order.orderId(), new OrderShipped(order.orderId(), order.merchantId()));
        }
    }
}
