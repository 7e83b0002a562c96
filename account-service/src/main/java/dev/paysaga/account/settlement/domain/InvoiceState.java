package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.payment.domain.Payment;

/** What the latest order with a reference means for a bank line that names it. */
public enum InvoiceState {
    /** Its payment page is open, or about to be. */
    PAYABLE,
    /** It has the payer's money, is getting it, or can win it back in a dispute. */
    PAID,
    /** The merchant has returned its money. It keeps its reference. */
    REFUNDED,
    /** It has ended without money, or was canceled or charged back. */
    UNPAID,
    /** As UNPAID or REFUNDED, but another line with its reference and amount was assigned to the merchant. */
    TRANSFERRED;

    /** The sums of a payment, in minor units. */
    public record Money(long amount, long refunded, long chargedBack) {}

    public static InvoiceState of(Payment.Status status, Money money, boolean disputed, boolean canceled) {
        return switch (status) {
            case CREATED, AUTHORIZING -> PAYABLE;
            case PROCESSING, AUTHORIZED, CAPTURING, CAPTURED, REFUNDING, REFUNDED -> {
                long lost = disputed ? 0 : money.chargedBack();
                if (canceled || lost >= money.amount()) {
                    yield UNPAID;
                }
                yield status == Payment.Status.REFUNDED || lost + money.refunded() >= money.amount() ? REFUNDED : PAID;
            }
            case UNSEEN, REVERSED, FAILED, CANCELED -> UNPAID;
        };
    }

    /** Whether the order has or can get money that a line would add to. */
    public boolean takesMoney() {
        return this == PAYABLE || this == PAID;
    }
}
