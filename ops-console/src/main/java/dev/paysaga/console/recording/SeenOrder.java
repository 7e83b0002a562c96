package dev.paysaga.console.recording;

import dev.paysaga.console.recording.domain.ListedState;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An order, as recorded from its events.
 *
 * @param outTradeNo null, as the next three, until OrderPlaced was read
 * @param lastEvent type of the latest event of order-service
 * @param lastAt when that was published
 * @param traceId the 128 bits of the trace in which it was placed; null without tracing
 * @param paid what was captured; null if that is not known
 * @param refunded in total; null unless it is known and the latest event completed a refund
 * @param atRisk null, as the next, without a dispute or fraud review
 * @param reason why it was canceled
 */
public record SeenOrder(
        UUID orderId,
        @Nullable String merchantId,
        @Nullable String outTradeNo,
        @Nullable String payerAccountId,
        @Nullable String currency,
        @Nullable Long amount,
        String lastEvent,
        Instant lastAt,
        @Nullable UUID traceId,
        @Nullable Long paid,
        @Nullable Long refunded,
        @Nullable Boolean atRisk,
        @Nullable Boolean disputed,
        @Nullable String reference,
        @Nullable String reason) {

    public static final String PAID_ANOTHER_WAY = "PAID_ANOTHER_WAY";

    /** The only reason that replaces another one. */
    public static final String MARK_REMOVED = "MARK_REMOVED";

    private static final int TIME_SHIFT = 16;

    /** An order of which nothing else is known. */
    public SeenOrder(
            UUID orderId,
            @Nullable String merchantId,
            @Nullable String outTradeNo,
            @Nullable String payerAccountId,
            @Nullable String currency,
            @Nullable Long amount,
            String lastEvent,
            Instant lastAt) {
        this(
                orderId,
                merchantId,
                outTradeNo,
                payerAccountId,
                currency,
                amount,
                lastEvent,
                lastAt,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    /** An order as order-service summarizes it, which is without a trace. */
    public static SeenOrder fromSummary(
            SeenOrder basics,
            @Nullable Long paid,
            @Nullable Long refunded,
            boolean atRisk,
            boolean disputed,
            @Nullable String reference,
            @Nullable String reason) {
        return new SeenOrder(
                basics.orderId,
                basics.merchantId,
                basics.outTradeNo,
                basics.payerAccountId,
                basics.currency,
                basics.amount,
                basics.lastEvent,
                basics.lastAt,
                null,
                paid,
                refunded,
                atRisk,
                disputed,
                reference,
                reason);
    }

    public SeenOrder with(@Nullable UUID trace, @Nullable Long captured, @Nullable Long back) {
        return new SeenOrder(
                orderId,
                merchantId,
                outTradeNo,
                payerAccountId,
                currency,
                amount,
                lastEvent,
                lastAt,
                trace,
                captured,
                back,
                atRisk,
                disputed,
                reference,
                reason);
    }

    SeenOrder with(@Nullable String itsReference, @Nullable String why) {
        return new SeenOrder(
                orderId,
                merchantId,
                outTradeNo,
                payerAccountId,
                currency,
                amount,
                lastEvent,
                lastAt,
                traceId,
                paid,
                refunded,
                atRisk,
                disputed,
                itsReference,
                why);
    }

    /** By what staff know it: its reference, or else its number. */
    public @Nullable String name() {
        return reference == null ? outTradeNo : reference;
    }

    /** When it was placed, as its id says. */
    public Instant placedAt() {
        return Instant.ofEpochMilli(orderId.getMostSignificantBits() >>> TIME_SHIFT);
    }

    /** Whether the latest event ends the order or a refund. With several open refunds, only the page of the order is exact. */
    public boolean isSettled() {
        return OrderIndex.SETTLING.contains(lastEvent);
    }

    /** The state as a list shows it. */
    public String state() {
        if (PAID_ANOTHER_WAY.equals(reason)) {
            return "Paid outside Paysaga";
        }
        if (MARK_REMOVED.equals(reason)) {
            return "Mark removed";
        }
        if ("REPLACED".equals(reason)) {
            return "Replaced";
        }
        Long charged = paid == null ? amount : paid;
        if (refunded != null && charged != null) {
            return refunded < charged ? "Partially refunded" : "Refunded";
        }
        return ListedState.after(lastEvent).map(ListedState::label).orElse(lastEvent);
    }

    /** What speaks against shipping; null if nothing does. A list shows it instead of "Paid", and beside other states. */
    public @Nullable String risk() {
        return Boolean.TRUE.equals(atRisk) ? Boolean.TRUE.equals(disputed) ? "Disputed" : "At risk" : null;
    }

    /** The style class for the state. */
    public String tone() {
        return switch (ListedState.after(lastEvent).orElse(ListedState.PENDING)) {
            case PAID -> "good";
            case REFUND_FAILED -> "bad";
            default -> PAID_ANOTHER_WAY.equals(reason) ? "good" : isSettled() ? "plain" : "warn";
        };
    }

    /** Two events of the same order as one. */
    SeenOrder and(SeenOrder other) {
        SeenOrder last = other.lastAt.isBefore(lastAt) ? this : other;
        SeenOrder terms = outTradeNo == null ? other : this;
        return new SeenOrder(
                orderId,
                merchantId == null ? other.merchantId : merchantId,
                terms.outTradeNo,
                terms.payerAccountId,
                terms.currency,
                terms.amount,
                last.lastEvent,
                last.lastAt,
                terms.traceId,
                paid == null ? other.paid : paid,
                last.refunded,
                null,
                null,
                terms.reference,
                reason == null || MARK_REMOVED.equals(other.reason) ? other.reason : reason);
    }
}
