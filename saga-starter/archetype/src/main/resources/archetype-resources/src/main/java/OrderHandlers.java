package ${package};

import dev.paysaga.events.OrderDisputed;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderRefundFailed;
import dev.paysaga.events.OrderRefunded;
import dev.paysaga.events.OrderRejected;
import dev.paysaga.events.OrderReviewed;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.Topics;
import dev.paysaga.saga.inbox.EventHandler;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;
import org.springframework.util.Assert;

/** Records what is known about each order. Each method shares a transaction with the inbox, so it takes effect once. */
@Component
record OrderHandlers(JdbcOperations jdbc) {

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void paid(OrderPaid order) {
        String country = order.getMetadata() == null ? null : order.getMetadata().get("country");
        note(order.getOrderId(), false, order.getAtRisk());
        jdbc.update("update shipments set paid = true, merchant_id = ?, country = ? where order_id = ?",
                order.getMerchantId(), country, order.getOrderId());
    }

    @EventHandler(topic = Topics.ORDER_COMPENSATIONS)
    void refundRequested(RefundRequested refund) {
        note(refund.getOrderId(), true, null);
    }

    /** A refund in the provider's dashboard has no RefundRequested. */
    @EventHandler(topic = Topics.ORDER_EVENTS)
    void refunded(OrderRefunded refund) {
        note(refund.getOrderId(), true, null);
    }

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void reviewed(OrderReviewed review) {
        note(review.getOrderId(), false, review.getAtRisk());
    }

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void disputed(OrderDisputed dispute) {
        note(dispute.getOrderId(), false, !Boolean.FALSE.equals(dispute.getAtRisk()));
    }

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void rejected(OrderRejected refusal) {
        parkIfOurs(refusal.getChange() == null ? null : refusal.getChange().getNumber(), refusal);
    }

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void refundFailed(OrderRefundFailed failure) {
        parkIfOurs(failure.getRefundNo(), failure.getReason());
    }

    /** A parked event opens a work order: this payer has neither goods nor money. */
    private static void parkIfOurs(String refundNo, Object reason) {
        Assert.state(!Dispatch.REFUND_NO.equals(refundNo), () -> "Neither shipped nor refunded: " + reason);
    }

    /** Any event can be the first, because two topics have no common order. A null risk changes nothing. */
    private void note(UUID orderId, boolean refunded, Boolean atRisk) {
        jdbc.update("insert into shipments (order_id) values (?) on conflict do nothing", orderId);
        jdbc.update("update shipments set refunded = refunded or ?, at_risk = coalesce(?, at_risk), changed_at = now()"
                + " where order_id = ?", refunded, atRisk, orderId);
    }
}
