package dev.paysaga.notification.domain;

import dev.paysaga.events.OrderAuthorized;
import dev.paysaga.events.OrderCaptureFailed;
import dev.paysaga.events.OrderClosed;
import dev.paysaga.events.OrderDisputed;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderRefundFailed;
import dev.paysaga.events.OrderRefunded;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * The content of a webhook.
 *
 * <pre>
 * type                  data besides orderId, outTradeNo, reference, merchantId, payerBalance, metadata and sequence
 * order.paid            status, currency, amount; for cards atRisk, reviewStatus
 * order.closed          status, reason; with ALREADY_PAID paidOrderId
 * order.refunded        status, refundNo, currency, amount, refundedAmount
 * order.refund_failed   status, refundNo, currency, amount, reason, restocked; for cards refundedAmount, providerReason
 * order.processing      status, currency, amount
 * order.authorized      status, currency, amount, captureBefore, atRisk, reviewStatus
 * order.capture_failed  status, captureNo, currency, amount, reason
 * payment.disputed      disputeId, disputeStatus, currency, amount, withdrawn, dueBy, open, atRisk
 * payment.reviewed      reviewId, reviewStatus, reason, atRisk
 * order.balance_changed currency
 * to operators          the fields of the event, and nothing else
 * </pre>
 *
 * @param subject the order, or the parked event; webhooks with one subject are sent in order
 * @param data text, whole numbers, booleans, nulls, restocked units and the metadata, in the order in which they are written
 */
public record WebhookEvent(WebhookType type, Instant timestamp, UUID subject, Map<String, @Nullable Object> data)
        implements Notice {

    /** In UTF-16 units. A body stays below 20 KB, which the Standard Webhooks specification recommends. */
    private static final int LONGEST_TEXT = 4_000;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX").withZone(ZoneOffset.UTC);

    /**
     * The webhook about an outcome of an order.
     *
     * @param sequence grows from one notification of the order to the next
     * @param before the money of the order according to its earlier notifications
     */
    public static WebhookEvent of(Notification notification, long sequence, Instant time, OrderMoney before) {
        var data = new LinkedHashMap<String, @Nullable Object>();
        data.put("orderId", notification.orderId().toString());
        data.put("outTradeNo", notification.outTradeNo());
        copy(notification, data, "reference");
        data.put("merchantId", notification.merchantId());
        switch (notification.kind()) {
            case OrderPaid -> {
                data.put("status", "PAID");
                copy(notification, data, "currency", "amount", "atRisk", "reviewStatus");
            }
            case OrderClosed -> {
                data.put("status", "CANCELED");
                copy(notification, data, "reason", "paidOrderId");
            }
            case OrderRefunded -> {
                putStatus(data, before.statusAfter((Number) notification.data().get("refundedAmount")));
                data.put("refundNo", notification.reference());
                copy(notification, data, "currency", "amount", "refundedAmount");
            }
            case OrderRefundFailed -> {
                // A card refund can fail after it was completed, which lowers the total.
                var total = (Number) notification.data().get("refundedAmount");
                putStatus(data, total == null ? before.status() : before.statusAfter(total));
                data.put("refundNo", notification.reference());
                copy(notification, data, "currency", "amount", "reason", "providerReason", "refundedAmount");
                if (notification.data().get("restocked") instanceof List<?> units) {
                    data.put(
                            "restocked", units.stream().map(WebhookEvent::plain).toList());
                }
            }
            case OrderProcessing -> {
                data.put("status", "PROCESSING");
                copy(notification, data, "currency", "amount");
            }
            case OrderAuthorized -> {
                data.put("status", "AUTHORIZED");
                copy(notification, data, "currency", "amount", "captureBefore", "atRisk", "reviewStatus");
            }
            case OrderCaptureFailed -> {
                data.put("status", "AUTHORIZED");
                copy(notification, data, "captureNo", "currency", "amount", "reason");
            }
            case OrderDisputed ->
                copy(
                        notification,
                        data,
                        "disputeId",
                        "disputeStatus",
                        "currency",
                        "amount",
                        "withdrawn",
                        "dueBy",
                        "open",
                        "atRisk");
            case OrderReviewed -> copy(notification, data, "reviewId", "reviewStatus", "reason", "atRisk");
            case OrderBalanceChanged -> copy(notification, data, "currency", "reason");
        }
        copy(notification, data, "payerBalance", "metadata");
        data.put("sequence", sequence);
        return new WebhookEvent(WebhookType.of(notification.kind()), time, notification.orderId(), data);
    }

    /** The webhook that tests an endpoint. */
    public static WebhookEvent ping(UUID id, Instant time) {
        return new WebhookEvent(WebhookType.PING, time, id, Map.of());
    }

    /** The JSON object to send. */
    public Map<String, Object> body() {
        var body = new LinkedHashMap<String, Object>();
        body.put("type", type.published());
        body.put("timestamp", TIME.format(timestamp));
        if (type.isFor(true) || type == WebhookType.PING) {
            body.put("text", new WebhookText(type, data).forChat());
        }
        body.put("data", data);
        return body;
    }

    static WebhookEvent toOperators(WebhookType type, UUID subject, SpecificRecord event, Instant time) {
        return new WebhookEvent(type, time, subject, fields(event));
    }

    private static Map<String, @Nullable Object> fields(SpecificRecord event) {
        var data = new LinkedHashMap<String, @Nullable Object>();
        for (Schema.Field field : event.getSchema().getFields()) {
            data.put(field.name(), plain(event.get(field.pos())));
        }
        return data;
    }

    static @Nullable Object plain(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Number number -> number;
            case Boolean flag -> flag;
            case Map<?, ?> metadata -> new TreeMap<Object, Object>(metadata);
            case SpecificRecord part -> fields(part);
            case Instant time -> TIME.format(time);
            default -> limited(value.toString());
        };
    }

    private static void copy(Notification notification, Map<String, @Nullable Object> data, String... names) {
        for (String name : names) {
            if (notification.data().containsKey(name)) {
                data.put(name, plain(notification.data().get(name)));
            }
        }
    }

    private static void putStatus(Map<String, @Nullable Object> data, Optional<String> status) {
        status.ifPresent(known -> data.put("status", known));
    }

    private static String limited(String text) {
        if (text.length() <= LONGEST_TEXT) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(LONGEST_TEXT - 1)) ? LONGEST_TEXT - 1 : LONGEST_TEXT;
        return text.substring(0, end) + "…";
    }

    /**
     * The money of an order, as its notifications tell.
     *
     * @param paid the captured amount in minor units; null if its notification is missing
     * @param refunded the sum of the completed refunds in minor units
     */
    public record OrderMoney(@Nullable Long paid, long refunded) {

        /** For notifications that no money comes before. */
        public static final OrderMoney NONE = new OrderMoney(null, 0);

        Optional<String> status() {
            return paid == null ? Optional.empty() : Optional.of(status(paid, refunded));
        }

        Optional<String> statusAfter(@Nullable Number refundedNow) {
            return paid == null || refundedNow == null
                    ? Optional.empty()
                    : Optional.of(status(paid, refundedNow.longValue()));
        }

        private static String status(long paid, long refunded) {
            return refunded == 0 ? "PAID" : refunded < paid ? "PARTIALLY_REFUNDED" : "REFUNDED";
        }
    }
}
