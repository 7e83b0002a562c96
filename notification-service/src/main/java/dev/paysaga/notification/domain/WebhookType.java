package dev.paysaga.notification.domain;

import dev.paysaga.events.OrderAuthorized;
import dev.paysaga.events.OrderCaptureFailed;
import dev.paysaga.events.OrderClosed;
import dev.paysaga.events.OrderDisputed;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderRefundFailed;
import dev.paysaga.events.OrderRefunded;
import dev.paysaga.notification.domain.Notification.Kind;
import java.util.Arrays;
import java.util.Optional;

/** The types of webhooks. Their names are stored and published. */
public enum WebhookType {
    ORDER_PAID("order.paid", false),
    ORDER_CLOSED("order.closed", false),
    ORDER_REFUNDED("order.refunded", false),
    ORDER_REFUND_FAILED("order.refund_failed", false),
    ORDER_PROCESSING("order.processing", false),
    ORDER_AUTHORIZED("order.authorized", false),
    ORDER_CAPTURE_FAILED("order.capture_failed", false),
    ORDER_BALANCE_CHANGED("order.balance_changed", false),
    PAYMENT_DISPUTED("payment.disputed", false),
    PAYMENT_REVIEWED("payment.reviewed", false),
    WORK_ORDER_OPENED("work_order.opened", true),
    WORK_ORDER_RESOLVED("work_order.resolved", true),
    ORDER_STUCK("order.stuck", true),
    EVENT_PARKED("event.parked", true),
    /** Sent on request only. */
    PING("webhook.ping", false);

    private final String published;
    private final boolean forOperators;

    WebhookType(String published, boolean forOperators) {
        this.published = published;
        this.forOperators = forOperators;
    }

    /** The type's name in webhooks and in the API, such as {@code order.paid}. */
    public String published() {
        return published;
    }

    /** Whether an endpoint of operators, or else of a merchant, can subscribe to it. */
    public boolean isFor(boolean operators) {
        return this != PING && forOperators == operators;
    }

    public static Optional<WebhookType> of(String published) {
        return Arrays.stream(values())
                .filter(type -> type.published.equals(published))
                .findFirst();
    }

    public static WebhookType of(Kind kind) {
        return switch (kind) {
            case OrderPaid -> ORDER_PAID;
            case OrderClosed -> ORDER_CLOSED;
            case OrderRefunded -> ORDER_REFUNDED;
            case OrderRefundFailed -> ORDER_REFUND_FAILED;
            case OrderProcessing -> ORDER_PROCESSING;
            case OrderAuthorized -> ORDER_AUTHORIZED;
            case OrderCaptureFailed -> ORDER_CAPTURE_FAILED;
            case OrderBalanceChanged -> ORDER_BALANCE_CHANGED;
            case OrderDisputed -> PAYMENT_DISPUTED;
            case OrderReviewed -> PAYMENT_REVIEWED;
        };
    }
}
