package dev.paysaga.order.domain.request;

import dev.paysaga.events.Amounts;
import dev.paysaga.order.domain.Cancellation;
import dev.paysaga.order.domain.CardReactions;
import dev.paysaga.order.domain.Decision;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.OtherPayments;
import dev.paysaga.order.domain.Outcome;
import dev.paysaga.order.domain.Reactions;
import dev.paysaga.order.domain.RefundReactions;
import dev.paysaga.order.domain.RefundTerms;
import dev.paysaga.wire.Operations.Subject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request to cancel, capture or refund an order, or to record a payment in another way. It is stored as JSON while it waits for an approval.
 *
 * @param capture null unless it is a capture
 * @param refund null unless it is a refund
 * @param anotherWay null unless it is such a record
 */
public record OrderChange(
        UUID orderId,
        String merchantId,
        @Nullable CaptureRequest capture,
        @Nullable RefundRequest refund,
        @Nullable Boolean anotherWay) {

    public OrderChange(
            UUID orderId, String merchantId, @Nullable CaptureRequest capture, @Nullable RefundRequest refund) {
        this(orderId, merchantId, capture, refund, null);
    }

    public static OrderChange paidAnotherWay(UUID orderId, String merchantId) {
        return new OrderChange(orderId, merchantId, null, null, true);
    }

    /** @param attempts the orders with its reference */
    public boolean changes(Order order, List<Order> attempts) {
        return anotherWay == null
                ? decide(order) instanceof Outcome.Accepted
                : OtherPayments.obstacle(order, attempts).isEmpty();
    }

    /** Only one change with a name can commit, so the others are retries. A mark is numbered, because it can be removed and made again. */
    public String name(List<Order> attempts) {
        if (refund != null) {
            return orderId + "/refund/" + valid(refund.validate()).refundNo();
        }
        if (capture != null) {
            return orderId + "/capture/" + valid(capture.validate()).captureNo();
        }
        long marks =
                attempts.stream().filter(each -> each.attempt().anotherWay()).count();
        return orderId + (anotherWay == null ? "/cancel" : "/mark/" + marks);
    }

    /** Not for a payment in another way, which concerns several orders. */
    public Outcome decide(Order order) {
        if (refund != null) {
            return RefundReactions.requestByOperator(valid(refund.validate()), refund.alreadyReturned(), order);
        }
        return capture == null ? Reactions.cancel(order) : CardReactions.capture(valid(capture.validate()), order);
    }

    /** In minor units. A partial capture releases the rest, so it counts with the whole order, as a cancellation does. */
    public long stake(Order order) {
        return refund == null
                ? order.terms().amount()
                : valid(refund.validate()).amount();
    }

    /** For its work order. The cause is REFUND, CAPTURE, CANCEL or PAID_ANOTHER_WAY. */
    public Subject subject(Order order) {
        String cause = refund != null
                ? "REFUND"
                : capture != null ? "CAPTURE" : anotherWay != null ? Cancellation.PAID_ANOTHER_WAY : "CANCEL";
        long amount = capture != null && decide(order) instanceof Outcome.Accepted(Decision decision)
                ? decision.order().card().open().orElseThrow().amount()
                : stake(order);
        return new Subject(
                orderId,
                order.terms().outTradeNo(),
                order.terms().currency(),
                amount,
                cause,
                order.terms().reference());
    }

    /** For the operator who approves it. */
    public String describe(Order order) {
        String currency = order.terms().currency();
        String about = "order " + order.terms().outTradeNo() + " (" + orderId + ") of " + merchantId + " for "
                + Amounts.format(order.terms().amount(), currency);
        if (refund != null) {
            RefundTerms terms = valid(refund.validate());
            return "Refund " + Amounts.format(terms.amount(), currency) + " of " + about + ", as " + terms.refundNo()
                    + "."
                    + Objects.requireNonNullElse(terms.replaces(), Map.<String, Long>of()).entrySet().stream()
                            .sorted(Map.Entry.comparingByKey())
                            .map(part -> " " + Amounts.format(part.getValue(), currency) + " retries the failed refund "
                                    + part.getKey() + ".")
                            .collect(Collectors.joining())
                    + terms.restock().stream()
                            .map(line -> " Restock " + line.getQuantity() + " of " + line.getSku() + ".")
                            .collect(Collectors.joining())
                    + (terms.reason() == null ? "" : " Reason: " + terms.reason());
        }
        if (capture != null && subject(order).amount() instanceof Long captured) {
            return "Capture " + Amounts.format(captured, currency) + " of " + about + ".";
        }
        if (anotherWay != null) {
            return "Mark " + order.terms().reference() + " as paid outside Paysaga: " + about + ".";
        }
        return (capture == null ? "Cancel " : "Capture ") + about + ".";
    }

    /** @throws IllegalArgumentException if the request was not validated before */
    public static <T> T valid(Validation<T> validation) {
        if (validation instanceof Validation.Valid<T>(T value)) {
            return value;
        }
        throw new IllegalArgumentException("The request is not valid: " + validation);
    }
}
