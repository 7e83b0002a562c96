package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.payment.domain.Payment;
import java.util.Optional;
import java.util.function.BooleanSupplier;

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
    /** It has no money, and its reference is held as paid in another way. */
    HELD,
    /** It has no money, but another line with its reference and amount was assigned to the merchant. */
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

    /** Adds what is known about payments outside Paysaga. The order's own money comes first. */
    public InvoiceState withOtherPayments(boolean held, BooleanSupplier transferred) {
        if (this == PAYABLE || this == PAID) {
            return this;
        }
        if (transferred.getAsBoolean()) {
            return TRANSFERRED;
        }
        return held ? HELD : this;
    }

    /** How the invoice could be paid twice if a line paid it now; empty if it could not. */
    public Optional<Unconfirmed.State> risk() {
        return switch (this) {
            case PAYABLE, UNPAID -> Optional.of(Unconfirmed.State.PAYABLE_INVOICE);
            case PAID -> Optional.of(Unconfirmed.State.PAID_INVOICE);
            case TRANSFERRED -> Optional.of(Unconfirmed.State.TRANSFERRED_INVOICE);
            case REFUNDED, HELD -> Optional.empty();
        };
    }
}
