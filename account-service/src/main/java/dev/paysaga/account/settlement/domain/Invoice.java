package dev.paysaga.account.settlement.domain;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A reference that a bank line names, with its latest order.
 *
 * @param account the merchant's
 * @param transferred what other lines with this reference have paid the merchant
 */
public record Invoice(
        UUID orderId, String reference, long amount, String account, InvoiceState state, long transferred) {

    /**
     * A line that was assigned to the merchant.
     *
     * @param line its text includes the operator's note
     * @param amount negative if it took money back
     * @param ruledOut the references of which an operator has said that it is not their money
     */
    public record Receipt(AssignedLine line, long amount, List<String> ruledOut) {}

    /** @param next the amount of the line that is to be decided. What exceeds the invoice may be meant for another one */
    public Invoice after(List<Receipt> receipts, long next) {
        long sum = Math.max(
                0,
                receipts.stream()
                        .filter(this::isPaidBy)
                        .mapToLong(Receipt::amount)
                        .sum());
        boolean overpaid = !state.takesMoney() && Math.min(next, amount) > amount - sum;
        return new Invoice(orderId, reference, amount, account, overpaid ? InvoiceState.TRANSFERRED : state, sum);
    }

    /** How it could be paid twice if a line paid what remains; empty if it could not. */
    public Optional<Unconfirmed> risk() {
        return switch (state) {
            case PAYABLE, UNPAID -> unconfirmed(Unconfirmed.State.PAYABLE_INVOICE);
            case PAID -> unconfirmed(Unconfirmed.State.PAID_INVOICE);
            case TRANSFERRED -> unconfirmed(Unconfirmed.State.TRANSFERRED_INVOICE);
            case REFUNDED, HELD -> Optional.empty();
        };
    }

    private Optional<Unconfirmed> unconfirmed(Unconfirmed.State as) {
        return Optional.of(
                new Unconfirmed(orderId, as, reference, transferred < amount ? amount - transferred : amount));
    }

    private boolean isPaidBy(Receipt receipt) {
        return (Math.abs(receipt.amount()) == amount || !Words.isBare(reference))
                && !receipt.ruledOut().contains(reference)
                && receipt.line().names(reference);
    }
}
