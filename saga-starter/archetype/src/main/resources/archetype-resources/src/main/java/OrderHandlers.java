package ${package};

import dev.paysaga.events.*;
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
        note(order.getOrderId(), order.getPayerBalance(), order.getAtRisk(), null);
        jdbc.update("update shipments set paid = true, amount = ?, merchant_id = ?, country = ? where order_id = ?", order.getAmount(),
                order.getMerchantId(), order.getMetadata() == null ? null : order.getMetadata().get("country"), order.getOrderId());
    }

    @EventHandler(topic = Topics.ORDER_COMPENSATIONS)
    void refundRequested(RefundRequested refund) {
        note(refund.getOrderId(), null, null, refund.getAmount());
    }

    /** The only event of a refund that is pending in the provider's dashboard. */
    @EventHandler(topic = Topics.ORDER_EVENTS)
    void balanceChanged(OrderBalanceChanged change) {
        note(change.getOrderId(), change.getPayerBalance(), null, null);
    }

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void refunded(OrderRefunded refund) {
        note(refund.getOrderId(), refund.getPayerBalance(), null, 0L);
    }

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void refundFailed(OrderRefundFailed refund) {
        note(refund.getOrderId(), refund.getPayerBalance(), null, -refund.getAmount());
        jdbc.update("update shipments set dispatched = false where order_id = ? and parcel is null", refund.getOrderId());
    }

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void reviewed(OrderReviewed review) {
        note(review.getOrderId(), review.getPayerBalance(), review.getAtRisk(), "REJECTED".equals(review.getStatus()) ? 0L : null);
    }

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void disputed(OrderDisputed dispute) {
        boolean lost = Boolean.FALSE.equals(dispute.getOpen()) && dispute.getWithdrawn() > 0;
        note(dispute.getOrderId(), dispute.getPayerBalance(), !Boolean.FALSE.equals(dispute.getAtRisk()), lost ? 0L : null);
    }

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void rejected(OrderRejected refusal) {
        boolean ours = refusal.getChange() != null && Dispatch.REFUND_NO.equals(refusal.getChange().getNumber());
        Assert.state(!ours, () -> "Neither shipped nor refunded: " + refusal);
    }

    /** Any event can be the first, because two topics have no common order. Null changes nothing. See V102 for the columns. */
    private void note(UUID orderId, PayerBalance balance, Boolean atRisk, Long requested) {
        jdbc.update("insert into shipments (order_id) values (?) on conflict do nothing", orderId);
        jdbc.update("""
                update shipments set returned = coalesce(?, returned), at_risk = coalesce(?, at_risk), changed_at = now(),
                    requested = coalesce(coalesce(requested, 0) + ?, requested) where order_id = ?""",
                balance == null ? null : balance.getReturned() + Math.max(0, balance.getOwedToPayer()), atRisk, requested, orderId);
    }
}
