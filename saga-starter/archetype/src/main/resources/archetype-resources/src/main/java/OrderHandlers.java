package ${package};

import dev.paysaga.events.*;
import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.outbox.EventPublisher;
import java.sql.Timestamp;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;
import org.springframework.util.Assert;

/** Records what is known about each order. Each method shares a transaction with the inbox, so it takes effect once. */
@Component
record OrderHandlers(JdbcOperations jdbc, EventPublisher events, Dispatch dispatch) {

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void paid(OrderPaid order, ReceivedEvent event) {
        note(event, order.getOrderId(), order.getPayerBalance(), order.getAtRisk(), null);
        jdbc.update("""
                update shipments set paid = true, amount = ?, merchant_id = ?, country = ?
                where order_id = ? and ? >= (select paid_since from shipping_start)""", order.getAmount(), order.getMerchantId(),
                order.getMetadata() == null ? null : order.getMetadata().get("country"), order.getOrderId(), Timestamp.from(event.time()));
        dispatch.startWaiting(order.getOrderId());
    }

    @EventHandler(topic = Topics.ORDER_COMPENSATIONS)
    void refundRequested(RefundRequested refund, ReceivedEvent event) {
        note(event, refund.getOrderId(), null, null, refund.getAmount());
    }

    /** The only event of a refund that is pending in the provider's dashboard. */
    @EventHandler(topic = Topics.ORDER_EVENTS)
    void balanceChanged(OrderBalanceChanged change, ReceivedEvent event) {
        note(event, change.getOrderId(), change.getPayerBalance(), null, null);
    }

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void refunded(OrderRefunded refund, ReceivedEvent event) {
        note(event, refund.getOrderId(), refund.getPayerBalance(), null, 0L);
    }

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void refundFailed(OrderRefundFailed refund, ReceivedEvent event) {
        note(event, refund.getOrderId(), refund.getPayerBalance(), null, -refund.getAmount());
        jdbc.update("update shipments set dispatched = false where order_id = ? and parcel is null", refund.getOrderId());
        dispatch.startWaiting(refund.getOrderId());
    }

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void reviewed(OrderReviewed review, ReceivedEvent event) {
        note(event, review.getOrderId(), review.getPayerBalance(), review.getAtRisk(), "REJECTED".equals(review.getStatus()) ? 0L : null);
    }

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void disputed(OrderDisputed dispute, ReceivedEvent event) {
        boolean lost = Boolean.FALSE.equals(dispute.getOpen()) && dispute.getWithdrawn() > 0;
        note(event, dispute.getOrderId(), dispute.getPayerBalance(), !Boolean.FALSE.equals(dispute.getAtRisk()), lost ? 0L : null);
    }

    @EventHandler(topic = Topics.ORDER_EVENTS)
    void rejected(OrderRejected refusal) {
        boolean ours = refusal.getChange() != null && Dispatch.REFUND_NO.equals(refusal.getChange().getNumber());
        Assert.state(!ours, () -> "Neither shipped nor refunded: " + refusal);
    }

    /** Any event can be the first, because two topics have no common order. Null changes nothing. See V102 for the columns. */
    private void note(ReceivedEvent event, UUID orderId, PayerBalance balance, Boolean atRisk, Long requested) {
        dispatch.stopWaiting(orderId);
        jdbc.update("insert into shipments (order_id) values (?) on conflict do nothing", orderId);
        jdbc.update("""
                update shipments set returned = coalesce(?, returned), at_risk = coalesce(?, at_risk), changed_at = now(),
                    requested = coalesce(coalesce(requested, 0) + ?, requested) where order_id = ?""",
                balance == null ? null : balance.getReturned() + Math.max(0, balance.getOwedToPayer()), atRisk, requested, orderId);
        // A refund can be made during the booking, and its event can follow minutes later. A later refund is an ordinary return.
        jdbc.queryForList("""
                update shipments set recalled = true
                where order_id = ? and (held_back or at_risk) and not recalled and ? < booked_at + interval '5 min' returning parcel""",
                String.class, orderId, Timestamp.from(event.time()))
                .forEach(parcel -> events.publish(Dispatch.TOPIC, orderId, new Dispatch.RecallDue(orderId, parcel)));
        dispatch.startWaiting(orderId);
    }
}
