package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.invoices.domain.InvoiceState;
import dev.paysaga.account.invoices.domain.InvoiceSums;
import dev.paysaga.account.invoices.domain.Shares;
import java.util.Optional;
import java.util.UUID;

/**
 * A reference that a bank line names.
 *
 * @param orderId its {@link InvoiceSums#mainOrder}
 * @param amount its {@link InvoiceSums#price}
 * @param account the merchant's
 * @param transferred the sum of its shares without doubtful credits, and at least 0
 * @param received the sum of all its shares
 */
public record Invoice(
        UUID orderId,
        String reference,
        long amount,
        String account,
        InvoiceState state,
        long transferred,
        long received) {

    /**
     * @param line the amount of the line that is to be decided. What exceeds the invoice may be meant for another one
     * @return empty if the reference has neither an order nor a mark
     */
    public static Optional<Invoice> of(InvoiceSums sums, String account, long line) {
        long transferred = Math.max(
                0,
                sums.receipts().stream()
                        .filter(receipt -> receipt.amount() < 0 || receipt.basis() != Shares.Basis.DOUBTFUL)
                        .mapToLong(InvoiceSums.Receipt::amount)
                        .sum());
        InvoiceState state = sums.orders().isEmpty()
                ? InvoiceState.HELD
                : sums.orders().getFirst().state().withHold(sums.mark() != null);
        return sums.price().map(price -> {
            boolean overpaid = line > 0 && !state.takesMoney() && Math.min(line, price) > price - transferred;
            return new Invoice(
                    sums.mainOrder().orElseThrow(),
                    sums.reference(),
                    price,
                    account,
                    overpaid ? InvoiceState.TRANSFERRED : state,
                    transferred,
                    sums.received());
        });
    }

    /** How a line without shares could pay it twice; empty if it could not. */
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
}
