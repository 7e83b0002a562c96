package dev.paysaga.order.domain;

import dev.paysaga.order.domain.References.Placement;
import dev.paysaga.order.domain.References.Step;
import java.util.Collection;
import java.util.Optional;
import java.util.UUID;

/**
 * The decisions about a reference that was paid outside Paysaga, as by a bank transfer. The record of that payment is one more order with
 * the reference. It replaces the earlier order like any attempt. Where an attempt would start, it is canceled with PAID_ANOTHER_WAY, and
 * keeps the reference. If the payer was faster, it is canceled with ALREADY_PAID, and staff get a work order.
 */
public final class OtherPayments {

    private static final String NUMBER_PREFIX = "another-way-";

    private OtherPayments() {}

    /**
     * @param invoice any order with the reference
     * @param earlier as for {@link References#place}
     * @return the outcome if nothing is to be recorded; empty otherwise
     */
    public static Optional<Outcome> obstacle(Order invoice, Collection<Order> earlier) {
        if (invoice.terms().reference() == null) {
            return Optional.of(
                    new Outcome.Refused(
                            Refusal.NO_REFERENCE,
                            "Order " + invoice.terms().outTradeNo()
                                    + " has no reference, so Paysaga cannot refuse further payments for it. Cancel it instead."));
        }
        return earlier.stream()
                .filter(OtherPayments::holdsReference)
                .<Outcome>map(Outcome.Repeated::new)
                .findFirst()
                .or(() -> earlier.stream()
                        .filter(OtherPayments::keepsMoney)
                        .findFirst()
                        .map(OtherPayments::alreadyPaid));
    }

    /** Only without an {@link #obstacle}. */
    public static Placement place(UUID orderId, Order invoice, Collection<Order> earlier) {
        Terms terms =
                invoice.terms().with(NUMBER_PREFIX + orderId, invoice.terms().notifyUrl());
        return References.placeBehind(
                References.newest(earlier, References::isLive).orElse(invoice), orderId, terms, true, earlier);
    }

    /** A canceled order returns its money by itself. So the record need not wait for that, once the page can take no more. */
    static Optional<Step> dequeue(Order record, Order earlier) {
        if (keepsMoney(earlier)) {
            return Optional.of(new Step(References.DEQUEUE, References.alreadyPaid(record)));
        }
        return References.hasEnded(earlier) || References.hasMoney(earlier)
                ? Optional.of(new Step(References.DEQUEUE, hold(record)))
                : Optional.empty();
    }

    public static Decision hold(Order record) {
        return Reactions.startCanceling(record, Cancellation.PAID_ANOTHER_WAY, null);
    }

    /** Whether the payer has paid the page too, which needs a work order. */
    public static boolean isPaidTwice(Order order) {
        return order.attempt().anotherWay() && Cancellation.ALREADY_PAID.equals(order.reason());
    }

    /** Whether the order is a record that waits for a page to close. It has no timeout, because the payer has paid. */
    static boolean isPending(Order order) {
        return order.attempt().anotherWay() && order.isQueued();
    }

    static boolean holdsReference(Order order) {
        return isPending(order) || Cancellation.PAID_ANOTHER_WAY.equals(order.reason());
    }

    private static boolean keepsMoney(Order order) {
        return !order.status().isCanceling() && References.hasMoney(order);
    }

    private static Outcome alreadyPaid(Order paid) {
        String advice = switch (paid.status()) {
            case PROCESSING, AUTHORIZED ->
                "To count the other payment instead, cancel that order first. Any money that it takes is then returned.";
            case REFUNDED ->
                "That payment was refunded, and the reference takes no further payment, so nothing needs to be recorded.";
            default -> "If the payer has also paid in another way, return one of the two payments.";
        };
        return new Outcome.Refused(
                Refusal.ALREADY_PAID,
                "The payer has already paid " + paid.terms().reference() + " with order "
                        + paid.terms().outTradeNo() + ", or is paying it. " + advice);
    }
}
