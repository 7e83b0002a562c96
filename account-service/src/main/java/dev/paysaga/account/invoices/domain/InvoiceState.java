package dev.paysaga.account.invoices.domain;

import dev.paysaga.account.payment.domain.Payment;

/** What the latest order with a reference means for a bank line that names it. */
public enum InvoiceState {
    /** Its payment page is open, or about to be. */
    PAYABLE,
    /** It has the payer's money, is getting it, or can win it back in a dispute. */
    PAID,
    /** The merchant has returned its money. It keeps its reference. */
    REFUNDED,
    /** It has ended without money, or was canceled or charged back. A new order can pay the reference. */
    UNPAID,
    /** It has no money, and its reference is marked as paid outside Paysaga. */
    HELD,
    /** It has no money, but other lines have paid so much of it that this one would overpay it. */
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

    /** @param held whether the reference is marked as paid outside Paysaga */
    public InvoiceState withHold(boolean held) {
        return held && !takesMoney() ? HELD : this;
    }

    /** Whether the order has or can get money that a line would add to. */
    public boolean takesMoney() {
        return this == PAYABLE || this == PAID;
    }
}
