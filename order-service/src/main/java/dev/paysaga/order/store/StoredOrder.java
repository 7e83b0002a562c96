package dev.paysaga.order.store;

import dev.paysaga.events.PaymentBalance;
import dev.paysaga.order.domain.Ack;
import dev.paysaga.order.domain.Attempt;
import dev.paysaga.order.domain.BalanceFacts;
import dev.paysaga.order.domain.CardProgress;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.order.domain.Risk;
import dev.paysaga.order.domain.Siblings;
import dev.paysaga.order.domain.Terms;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An order as it is stored, without its refunds.
 *
 * @param reason why it was canceled; null unless it was
 * @param shortSku the product that was out of stock or unknown; null for other reasons
 * @param refundedAmount what completed refunds paid back, in minor units
 * @param createdAt by the database's clock
 * @param updatedAt by the database's clock
 * @param actionExpiresAt until when the payer can pay; null unless the order waits for the payer
 * @param openRefunds the sum of the refunds without an outcome, in minor units
 */
public record StoredOrder(
        UUID orderId,
        Terms terms,
        OrderStatus status,
        @Nullable String reason,
        @Nullable String shortSku,
        boolean paymentCaptured,
        long refundedAmount,
        Instant createdAt,
        Instant updatedAt,
        int version,
        CardProgress card,
        Risk risk,
        @Nullable Instant actionExpiresAt,
        BalanceFacts facts,
        long openRefunds,
        Attempt attempt,
        Siblings siblings) {

    /** What the payer was charged, in minor units; 0 until then, and for a canceled order. */
    public long capturedAmount() {
        return Objects.requireNonNullElse(card.capturedAmount(), paymentCaptured ? terms.amount() : 0L);
    }

    public PaymentBalance balance() {
        return facts.balance(status, capturedAmount(), refundedAmount, openRefunds, risk);
    }

    /** An order that was placed at this moment. */
    public static StoredOrder placed(Order order, Instant at) {
        return new StoredOrder(
                order.orderId(),
                order.terms(),
                order.status(),
                order.reason(),
                order.shortSku(),
                order.acks().contains(Ack.PAYMENT_CAPTURED),
                order.refundedAmount(),
                at,
                at,
                order.version(),
                order.card(),
                order.risk(),
                null,
                order.facts(),
                0,
                order.attempt(),
                Siblings.NONE);
    }
}
