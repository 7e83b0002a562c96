package dev.paysaga.order.domain.request;

import dev.paysaga.events.PaymentBalance;
import dev.paysaga.order.domain.Order;
import org.jspecify.annotations.Nullable;

/**
 * A change that waits for an approval, with what its proposer saw. Stored as JSON, so components must keep their names.
 *
 * @param refunds how many the order had
 * @param returning {@link PaymentBalance#returning} of the order; null in proposals of release 0.4.0
 */
public record ProposedChange(
        OrderChange change, int refunds, @Nullable Long returning) {

    public static ProposedChange of(OrderChange change, Order order) {
        return new ProposedChange(
                change, order.refunds().size(), order.balance().returning());
    }

    /** Whether money has gone back to the payer since, or was meant to. That may have replaced the proposed refund. */
    public boolean isOutdated(int refundsNow, PaymentBalance now) {
        return refundsNow != refunds || returning != null && now.returning() > returning;
    }
}
