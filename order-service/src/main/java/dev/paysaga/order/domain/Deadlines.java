package dev.paysaga.order.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How long an order may stay in a state, counted from entering it.
 *
 * @param unconfirmed before the pivot; then the order is canceled
 * @param unanswered after the pivot, while canceling and while refunding; then a work order is opened
 * @param card the deadlines that differ for card orders
 */
public record Deadlines(Duration unconfirmed, Duration unanswered, Card card) {

    /**
     * @param start until the payment page exists
     * @param payer until the payer has paid, unless the order has its own time-out
     * @param grace after that, until the provider has closed the page or reported a payment
     * @param authorization until the merchant captures, unless the provider gives a time
     * @param provider while capturing or canceling
     * @param refund while refunding
     * @param processing while the payment is processing, also if the order is canceling
     */
    public record Card(
            Duration start,
            Duration payer,
            Duration grace,
            Duration authorization,
            Duration provider,
            Duration refund,
            Duration processing) {}

    /** How long this order may stay in its state; null if it need not leave it. {@link #fixed} takes precedence. */
    public @Nullable Duration of(Order order) {
        CardTerms payment = order.terms().payment();
        if (OtherPayments.isPending(order)) {
            return card.provider;
        }
        if (payment == null) {
            return of(order.status());
        }
        if (order.card().actionUrl() != null) {
            if (order.attempt().expired()) {
                return card.grace;
            }
            Long seconds = payment.timeoutSeconds();
            return seconds == null ? card.payer : Duration.ofSeconds(seconds);
        }
        return switch (order.status()) {
            case CREATED, STOCK_RESERVED -> card.start;
            case AUTHORIZED -> card.authorization;
            case PROCESSING -> card.processing;
            case CAPTURING -> card.provider;
            case CANCELING -> order.card().processing() ? card.processing : card.provider;
            case CONFIRMED -> unanswered;
            case REFUNDING -> card.refund;
            case UNSEEN, PAID, CANCELED, PARTIALLY_REFUNDED, REFUNDED -> null;
        };
    }

    /** The deadline that the provider has set; null if there is none in this state. */
    public static @Nullable Instant fixed(Order order) {
        return order.status() == OrderStatus.AUTHORIZED ? order.card().captureBefore() : null;
    }

    /**
     * Whether deadlines of card orders count. Unlike in {@link #overdue}, the whole wait does not start again: with a daily restart,
     * seven days would never pass.
     */
    public boolean countForCards(Predicate<Duration> deliveredFor) {
        return deliveredFor.test(card.start);
    }

    /** How long a wallet order may stay in this state; null if it need not leave it. */
    public @Nullable Duration of(OrderStatus status) {
        return switch (status) {
            case CREATED, STOCK_RESERVED -> unconfirmed;
            case CONFIRMED, CANCELING, REFUNDING -> unanswered;
            case UNSEEN, PROCESSING, AUTHORIZED, CAPTURING, PAID, CANCELED, PARTIALLY_REFUNDED, REFUNDED -> null;
        };
    }

    /**
     * The states in which a wallet order is overdue once its deadline has passed.
     *
     * <p>Only the delivery of this service's events counts. An order is overdue also if its event was parked, or if another
     * service does not answer.
     *
     * @param deliveredFor whether this service's events have been delivered for that long without interruption
     */
    public Set<OrderStatus> overdue(Predicate<Duration> deliveredFor) {
        return Arrays.stream(OrderStatus.values())
                .filter(status -> {
                    Duration wait = of(status);
                    return wait != null && deliveredFor.test(wait);
                })
                .collect(Collectors.toUnmodifiableSet());
    }
}
