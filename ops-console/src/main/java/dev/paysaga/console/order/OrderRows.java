package dev.paysaga.console.order;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One service's response to {@code GET /v1/statement} about an order. The sections of other services are empty. */
public record OrderRows(
        List<Order> orders,
        List<Refund> refunds,
        List<Reservation> reservations,

        List<Transfer> transfers,
        List<CardPaymentItem> cardPayments,
        List<CardPaymentItem.Call> providerCalls,
        List<Notification> notifications,
        List<Notification> cardNotifications,
        List<Outgoing> outbox,
        List<Incoming> inbox,
        List<Decisions> decisions,
        boolean complete) {

    /**
     * @param payment null for a wallet order
     * @param waitsFor the earlier order with its reference; null once this one has started
     * @param replaced whether its payment page is to be closed
     * @param anotherWay whether it only records a payment in another way
     */
    public record Order(
            String merchantId,
            String outTradeNo,
            @Nullable String payerAccountId,
            String currency,
            long amount,
            @Nullable Long capturedAmount,
            long refundedAmount,
            int state,
            @Nullable String reason,
            boolean stockCommitted,
            boolean paymentCaptured,
            boolean stockReleased,
            boolean paymentVoided,
            boolean awaitsPayer,
            boolean processing,
            Instant createdAt,
            @Nullable Instant deadlineAt,
            @Nullable CardTerms payment,
            List<Line> lines,
            List<Capture> captures,
            @Nullable Map<String, String> metadata,
            @Nullable BalanceFacts balanceFacts,
            @Nullable Long chargedBack,
            @Nullable String reference,
            @Nullable UUID waitsFor,
            boolean replaced,
            boolean anotherWay) {}

    /** As in PaymentBalanceChanged. */
    public record BalanceFacts(
            long taken,
            long refunded,
            long paidElsewhere,
            long promised,
            long unintended,
            @Nullable Map<String, Purpose> refunds) {

        static final BalanceFacts NONE = new BalanceFacts(0, 0, 0, 0, 0, null);
    }

    /** As in RefundFacts. */
    public record Purpose(
            Map<String, Long> replaces,
            long unclear,
            long owed,
            @Nullable Boolean waiting) {}

    public record CardTerms(String method, String capture) {

        public boolean isCheckout() {
            return "CHECKOUT".equals(method);
        }
    }

    public record Line(
            String sku,
            long quantity,
            long unitPrice,
            @Nullable String kind,
            @Nullable String description) {

        public long total() {
            return quantity * unitPrice;
        }
    }

    public record Capture(
            String captureNo,
            String status,
            List<Line> lines,
            @Nullable String failure) {}

    /** @param restocked null if {@code restock} applies; the client would read that as an empty list */
    public record Refund(
            String refundNo,
            long amount,
            int state,
            @Nullable String failure,
            List<Units> restock,
            @JsonSetter(nulls = Nulls.SET) @Nullable List<Units> restocked,
            boolean reversed,
            @Nullable Map<String, Long> replaces,
            Instant createdAt) {}

    public record Reservation(int state, List<Units> lines) {}

    public record Units(String sku, long quantity) {

        public static String text(List<Units> all) {
            return all.stream().map(units -> units.quantity + " × " + units.sku).collect(Collectors.joining(", "));
        }
    }

    public record Transfer(
            String kind,
            String debitAccount,
            String creditAccount,
            long amount,
            String currency,
            @Nullable String refundNo,
            @Nullable String providerRef,
            @Nullable String actor,
            Instant createdAt) {}

    /** @param refundNo for a card notification, its reference */
    public record Notification(
            String notificationId,
            String kind,
            @JsonAlias("reference") @Nullable String refundNo,
            Instant recordedAt) {}

    record Outgoing(UUID id, String topic, String type, String key, Instant createdAt, boolean relayed) {}

    record Incoming(UUID eventId, String consumer, Instant receivedAt) {}

    /** Whether the service ever had any about the order. */
    record Decisions(boolean workOrders, boolean parkedEvents) {}
}
