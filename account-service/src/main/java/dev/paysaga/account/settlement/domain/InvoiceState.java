package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.payment.domain.Payment;

/** What the latest order with a reference means for a bank line that names it. */
public enum InvoiceState {
    /** Its payment page is open, or about to be. */
    PAYABLE,
    /** It has the payer's money, or is getting it. */
    PAID,
    /** It has ended without money, or all of its money has gone back or will. */
    UNPAID;

    /** @param kept its amount, less refunds and chargebacks */
    public static InvoiceState of(Payment.Status status, long kept, boolean canceled) {
        return switch (status) {
            case CREATED, AUTHORIZING -> PAYABLE;
            case PROCESSING, AUTHORIZED, CAPTURING, CAPTURED, REFUNDING -> kept > 0 && !canceled ? PAID : UNPAID;
            case UNSEEN, REFUNDED, REVERSED, FAILED, CANCELED -> UNPAID;
        };
    }
}
