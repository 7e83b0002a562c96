package dev.paysaga.console.recording;

import dev.paysaga.console.recording.domain.ListedState;
import dev.paysaga.console.recording.domain.OrderFigures;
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
 * @param reason why it was canceled
 * @param reported by order-service; null if the events tell all
 * @param markId the order that marks its reference as paid outside Paysaga, which can be itself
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
        @Nullable String reference,
        @Nullable String reason,
        @Nullable OrderFigures reported,
        @Nullable UUID markId) {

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
                null);
    }

    public SeenOrder with(
            @Nullable UUID trace, @Nullable Long captured, @Nullable String itsReference, @Nullable String why) {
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
                itsReference,
                why,
                reported,
                markId);
    }

    public SeenOrder with(@Nullable OrderFigures figures) {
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
                reference,
                reason,
                figures,
                markId);
    }

    /** By what staff know it: its reference, or else its number. */
    public @Nullable String name() {
        return reference == null ? outTradeNo : reference;
    }

    /** When it was placed, as its id says. */
    public Instant placedAt() {
        return Instant.ofEpochMilli(orderId.getMostSignificantBits() >>> TIME_SHIFT);
    }

    public OrderFigures figures() {
        ListedState status = ListedState.after(lastEvent);
        long captured = paid != null ? paid : status == ListedState.PAID && amount != null ? amount : 0;
        return reported != null ? reported : OrderFigures.plain(status, reason, captured);
    }

    /** Whether its amounts are known. A confirmed order can have a capture that no event has reported yet. */
    public boolean hasAmounts() {
        return figures().state() != ListedState.UPDATING
                && (reported != null || figures().state() != ListedState.CONFIRMED);
    }

    /** Whether the events do not tell its amounts. */
    public boolean needsReport() {
        return reported != null || !hasAmounts();
    }

    /** Whether another order marks its reference as paid outside Paysaga. */
    public boolean isMarkedByAnother() {
        return markId != null && !markId.equals(orderId);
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
                        last.lastAt)
                .with(
                        terms.traceId,
                        paid == null ? other.paid : paid,
                        terms.reference,
                        reason == null || MARK_REMOVED.equals(other.reason) ? other.reason : reason);
    }
}
