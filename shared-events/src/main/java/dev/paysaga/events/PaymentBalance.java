package dev.paysaga.events;

/**
 * Who owes what for one payment, by any method. Refunds, cancellations, approvals and work orders all decide by this balance, at the
 * moment they execute. All amounts are in minor units.
 *
 * @param canceled whether the merchant must give everything back
 * @param refunded the completed refunds
 * @param pending the refunds without an outcome
 * @param chargedBack what disputes and returned debits have taken and not reinstated
 * @param paidElsewhere what an operator has recorded as paid to the payer in another way
 * @param promised all new returns and accepted excesses, less what staff have waived; 0 until a failed refund has left a debt
 * @param unintended what refunds and payments elsewhere have paid beyond that
 */
public record PaymentBalance(
        boolean canceled,
        long taken,
        long refunded,
        long pending,
        long chargedBack,
        long paidElsewhere,
        long promised,
        long unintended) {

    /** What the payer has got back. */
    public long returned() {
        return refunded + chargedBack + paidElsewhere;
    }

    /** What the payer will have got back if all pending refunds succeed. */
    public long returning() {
        return returned() + pending;
    }

    /** What the merchant has decided to give back. */
    public long granted() {
        return canceled ? taken : Math.min(taken, Math.max(promised, refunded + pending + paidElsewhere - unintended));
    }

    /** Negative if the payer owes money. */
    public long owedToPayer() {
        return granted() - returned();
    }

    /** The part of {@link #owedToPayer} that no pending refund will settle, so that a person must act. */
    public long unsettled() {
        long owed = owedToPayer();
        return owed > 0 ? Math.max(0, owed - pending) : owed;
    }

    /** What the merchant still keeps, and so can refund. */
    public long refundable() {
        return Math.max(0, taken - returning());
    }

    /** As orders and their events show it. */
    public PayerBalance ofPayer() {
        return new PayerBalance(taken, returned(), owedToPayer());
    }
}
