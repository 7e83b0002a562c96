package dev.paysaga.notification.domain;

import static dev.paysaga.notification.domain.WebhookEvent.toOperators;

import dev.paysaga.events.EventParked;
import dev.paysaga.events.OrderAuthorized;
import dev.paysaga.events.OrderBalanceChanged;
import dev.paysaga.events.OrderCaptureFailed;
import dev.paysaga.events.OrderClosed;
import dev.paysaga.events.OrderDisputed;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderProcessing;
import dev.paysaga.events.OrderRefundFailed;
import dev.paysaga.events.OrderRefunded;
import dev.paysaga.events.OrderReviewed;
import dev.paysaga.events.PayerBalance;
import dev.paysaga.events.SagaStuck;
import dev.paysaga.events.Topics;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.events.WorkOrderOpened;
import dev.paysaga.events.WorkOrderResolved;
import dev.paysaga.notification.domain.Notification.Kind;
import dev.paysaga.saga.Handlers;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Turns each outcome of an order into a notification, and the events for operators into their webhooks.
 *
 * <pre>
 * event              data of the notification           once per
 * OrderPaid          currency, amount                   order
 * OrderClosed        reason, paidOrderId                order
 * OrderRefunded      currency, amount, refundedAmount   order and refund
 * OrderRefundFailed  currency, amount, reason           order and refund
 * OrderProcessing    currency, amount                   order
 * OrderAuthorized    currency, amount, captureBefore    order
 * OrderCaptureFailed currency, amount, reason           order and capture
 * OrderDisputed      the dispute                        order, dispute and version
 * OrderReviewed      the review                         order, review and version
 * OrderBalanceChanged currency                          order and version
 * </pre>
 *
 * <p>There are no states. {@code NotificationStore} records each outcome once, even if it is announced again under another
 * event id.
 */
public final class Reactions {

    /** The events that this service handles. Its subscriptions, the simulation and the generated documents derive from this list. */
    public static final Handlers<Instant, Notice> HANDLERS = Handlers.<Instant, Notice>none()
            .on(OrderPaid.class, (e, time) -> on(e))
            .on(OrderClosed.class, (e, time) -> on(e))
            .on(OrderRefunded.class, (e, time) -> on(e))
            .on(OrderRefundFailed.class, (e, time) -> on(e))
            .on(OrderProcessing.class, (e, time) -> on(e))
            .on(OrderAuthorized.class, (e, time) -> on(e))
            .on(OrderCaptureFailed.class, (e, time) -> on(e))
            .on(OrderDisputed.class, (e, time) -> on(e))
            .on(OrderReviewed.class, (e, time) -> on(e))
            .on(OrderBalanceChanged.class, (e, time) -> on(e))
            .on(WorkOrderOpened.class, Reactions::opened)
            .on(WorkOrderResolved.class, Reactions::resolved)
            .on(SagaStuck.class, (e, time) -> toOperators(WebhookType.ORDER_STUCK, e.getOrderId(), e, time))
            .on(EventParked.class, Reactions::parked);

    private static final PayerBalance NOTHING_TAKEN = new PayerBalance(0L, 0L, 0L);

    private Reactions() {}

    /** Each parked event also opens a work order. One alarm is enough, and event.parked has more detail. */
    private static Notice opened(WorkOrderOpened event, Instant time) {
        return event.getKind().equals(WorkOrderKind.EVENT_PARKED.name())
                ? new Notice.None()
                : toOperators(WebhookType.WORK_ORDER_OPENED, event.getOrderId(), event, time);
    }

    /** A correction of shares repeats the outcome, which would read as a second payment. */
    private static Notice resolved(WorkOrderResolved event, Instant time) {
        return event.getShares() != null && event.getAccount() == null
                ? new Notice.None()
                : toOperators(WebhookType.WORK_ORDER_RESOLVED, event.getOrderId(), event, time);
    }

    /** An alarm about a parked alarm could fail in the same way, and so on without end. */
    private static Notice parked(EventParked event, Instant time) {
        return event.getTopic().equals(Topics.OPS_EVENTS)
                ? new Notice.None()
                : toOperators(WebhookType.EVENT_PARKED, event.getParkedEventId(), event, time);
    }

    public static Notification on(OrderPaid paid) {
        var data = money(paid.getCurrency(), paid.getAmount());
        putIfKnown(data, "atRisk", paid.getAtRisk());
        putIfKnown(data, "reviewStatus", paid.getReviewStatus());
        return new Notification(
                paid.getMerchantId(),
                paid.getOrderId(),
                paid.getOutTradeNo(),
                Kind.OrderPaid,
                null,
                paid.getNotifyUrl(),
                with(paid.getReference(), paid.getMetadata(), paid.getPayerBalance(), data));
    }

    public static Notification on(OrderClosed closed) {
        Map<String, Object> data = closed.getPaidOrderId() instanceof UUID paid
                ? Map.of("reason", closed.getReason(), "paidOrderId", paid.toString())
                : Map.of("reason", closed.getReason());
        return new Notification(
                closed.getMerchantId(),
                closed.getOrderId(),
                closed.getOutTradeNo(),
                Kind.OrderClosed,
                null,
                closed.getNotifyUrl(),
                with(closed.getReference(), closed.getMetadata(), closed.getPayerBalance(), data));
    }

    public static Notification on(OrderRefunded refunded) {
        var data = money(refunded.getCurrency(), refunded.getAmount());
        data.put("refundedAmount", refunded.getRefundedAmount());
        return new Notification(
                refunded.getMerchantId(),
                refunded.getOrderId(),
                refunded.getOutTradeNo(),
                Kind.OrderRefunded,
                refunded.getRefundNo(),
                refunded.getNotifyUrl(),
                with(refunded.getReference(), refunded.getMetadata(), refunded.getPayerBalance(), data));
    }

    public static Notification on(OrderRefundFailed failed) {
        var data = money(failed.getCurrency(), failed.getAmount());
        data.put("reason", failed.getReason());
        putIfKnown(data, "providerReason", failed.getProviderReason());
        putIfKnown(data, "refundedAmount", failed.getRefundedAmount());
        if (failed.getRestocked() != null) {
            data.put(
                    "restocked",
                    failed.getRestocked().stream().map(WebhookEvent::plain).toList());
        }
        return new Notification(
                failed.getMerchantId(),
                failed.getOrderId(),
                failed.getOutTradeNo(),
                Kind.OrderRefundFailed,
                failed.getRefundNo(),
                failed.getNotifyUrl(),
                with(failed.getReference(), failed.getMetadata(), failed.getPayerBalance(), data));
    }

    public static Notification on(OrderProcessing processing) {
        return new Notification(
                processing.getMerchantId(),
                processing.getOrderId(),
                processing.getOutTradeNo(),
                Kind.OrderProcessing,
                null,
                processing.getNotifyUrl(),
                with(
                        processing.getReference(),
                        processing.getMetadata(),
                        NOTHING_TAKEN,
                        money(processing.getCurrency(), processing.getAmount())));
    }

    public static Notification on(OrderAuthorized held) {
        var data = money(held.getCurrency(), held.getAmount());
        putIfKnown(data, "captureBefore", WebhookEvent.plain(held.getCaptureBefore()));
        putIfKnown(data, "atRisk", held.getAtRisk());
        putIfKnown(data, "reviewStatus", held.getReviewStatus());
        return new Notification(
                held.getMerchantId(),
                held.getOrderId(),
                held.getOutTradeNo(),
                Kind.OrderAuthorized,
                null,
                held.getNotifyUrl(),
                with(held.getReference(), held.getMetadata(), NOTHING_TAKEN, data));
    }

    public static Notification on(OrderCaptureFailed failed) {
        var data = money(failed.getCurrency(), failed.getAmount());
        data.put("captureNo", failed.getCaptureNo());
        data.put("reason", failed.getReason());
        return new Notification(
                failed.getMerchantId(),
                failed.getOrderId(),
                failed.getOutTradeNo(),
                Kind.OrderCaptureFailed,
                failed.getCaptureNo(),
                failed.getNotifyUrl(),
                with(failed.getReference(), failed.getMetadata(), NOTHING_TAKEN, data));
    }

    public static Notification on(OrderDisputed dispute) {
        var data = money(dispute.getCurrency(), dispute.getAmount());
        data.put("disputeId", dispute.getDisputeId());
        data.put("disputeStatus", dispute.getStatus());
        data.put("withdrawn", dispute.getWithdrawn());
        putIfKnown(data, "dueBy", WebhookEvent.plain(dispute.getDueBy()));
        putIfKnown(data, "open", dispute.getOpen());
        putIfKnown(data, "atRisk", dispute.getAtRisk());
        return new Notification(
                dispute.getMerchantId(),
                dispute.getOrderId(),
                dispute.getOutTradeNo(),
                Kind.OrderDisputed,
                dispute.getDisputeId() + "/" + dispute.getVersion(),
                dispute.getNotifyUrl(),
                with(dispute.getReference(), dispute.getMetadata(), dispute.getPayerBalance(), data));
    }

    public static Notification on(OrderReviewed review) {
        var data = new LinkedHashMap<String, Object>();
        data.put("reviewId", review.getReviewId());
        data.put("reviewStatus", review.getStatus());
        putIfKnown(data, "reason", review.getReason());
        data.put("atRisk", review.getAtRisk());
        return new Notification(
                review.getMerchantId(),
                review.getOrderId(),
                review.getOutTradeNo(),
                Kind.OrderReviewed,
                review.getReviewId() + "/" + review.getVersion(),
                review.getNotifyUrl(),
                with(review.getReference(), review.getMetadata(), review.getPayerBalance(), data));
    }

    public static Notification on(OrderBalanceChanged changed) {
        return new Notification(
                changed.getMerchantId(),
                changed.getOrderId(),
                changed.getOutTradeNo(),
                Kind.OrderBalanceChanged,
                String.valueOf(changed.getVersion()),
                changed.getNotifyUrl(),
                with(
                        changed.getReference(),
                        changed.getMetadata(),
                        changed.getPayerBalance(),
                        changed.getReason() instanceof String reason
                                ? Map.of("currency", changed.getCurrency(), "reason", reason)
                                : Map.of("currency", changed.getCurrency())));
    }

    private static Map<String, Object> with(
            @Nullable String reference,
            @Nullable Map<String, String> metadata,
            @Nullable PayerBalance balance,
            Map<String, Object> data) {
        var all = new LinkedHashMap<>(data);
        putIfKnown(all, "reference", reference);
        putIfKnown(all, "payerBalance", WebhookEvent.plain(balance));
        putIfKnown(all, "metadata", metadata);
        return all;
    }

    private static void putIfKnown(Map<String, Object> data, String name, @Nullable Object value) {
        if (value != null) {
            data.put(name, value);
        }
    }

    private static Map<String, Object> money(String currency, long amount) {
        var data = new LinkedHashMap<String, Object>();
        data.put("currency", currency);
        data.put("amount", amount);
        return data;
    }
}
