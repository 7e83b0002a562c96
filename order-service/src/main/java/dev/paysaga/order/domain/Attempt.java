package dev.paysaga.order.domain;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * How an order relates to the other orders with its reference. Always {@link #NONE} without a reference.
 *
 * @param waitsFor the earlier order that must end unpaid first; null once OrderPlaced is published. It remains if the order is canceled
 *     before that
 * @param replaced whether a newer order wants this order's payment page closed
 */
public record Attempt(@Nullable UUID waitsFor, boolean replaced) {

    public static final Attempt NONE = new Attempt(null, false);

    static final Attempt REPLACED = new Attempt(null, true);

    /** The order that has the payer's money, if that is the reason for the cancellation; null otherwise. */
    public @Nullable UUID paidOrderId(@Nullable String reason) {
        return Cancellation.ALREADY_PAID.equals(reason) ? waitsFor : null;
    }
}
