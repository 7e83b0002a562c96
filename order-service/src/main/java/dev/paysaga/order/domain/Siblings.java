package dev.paysaga.order.domain;

import dev.paysaga.events.PaymentBalance;
import org.jspecify.annotations.Nullable;

/**
 * What the other orders with its reference mean for an order now.
 *
 * @param instructions of the order that has made this one ALREADY_PAID, while its payer has yet to follow them
 * @param canceled whether that order is canceled
 * @param anotherWay whether that order records a payment in another way
 * @param markRemoved whether that record's mark was removed since
 * @param paidAgain what a later order has been paid after this one was charged back, in minor units
 */
public record Siblings(
        CardProgress.@Nullable Instructions instructions,
        boolean canceled,
        boolean anotherWay,
        boolean markRemoved,
        long paidAgain) {

    public static final Siblings NONE = new Siblings(null, false, false, false, 0);

    /** Paying the reference again ends the payer's debt for a chargeback. */
    public long owedToPayer(PaymentBalance own) {
        return own.owedToPayer() + Math.clamp(-own.owedToPayer(), 0, paidAgain);
    }
}
