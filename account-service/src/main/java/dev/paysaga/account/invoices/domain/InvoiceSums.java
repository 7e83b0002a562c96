package dev.paysaga.account.invoices.domain;

import dev.paysaga.account.invoices.domain.InvoiceDifference.Cause;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What is stored about one reference of a merchant in one currency. Amounts are minor units.
 *
 * @param orders newest first
 * @param mark null unless it is marked as paid outside Paysaga
 */
public record InvoiceSums(
        String merchantId,
        String reference,
        String currency,
        List<Attempt> orders,
        @Nullable Attempt mark,
        List<Receipt> receipts) {

    /** @param returned refunds and chargebacks */
    public record Attempt(UUID orderId, long amount, long returned, InvoiceState state) {}

    /** The share of one assigned line; 0 if a correction has moved it away. */
    public record Receipt(UUID lineId, UUID workOrderId, long amount, Shares.Basis basis, Instant assignedAt) {}

    public long received() {
        return receipts.stream().mapToLong(Receipt::amount).sum();
    }

    /** The order whose amount is the price; empty if none is known. */
    public Optional<Attempt> priced() {
        return Optional.ofNullable(mark).or(() -> orders.stream().findFirst());
    }

    /** Depends only on the current sums, so the order of events cannot matter. */
    public Optional<InvoiceDifference> difference() {
        if (receipts.isEmpty()) {
            return Optional.empty();
        }
        long online = orders.stream()
                .filter(order -> order.state() == InvoiceState.PAID)
                .mapToLong(order -> order.amount() - order.returned())
                .sum();
        return priced().flatMap(order -> Optional.ofNullable(cause(received(), order.amount()))
                .map(cause -> new InvoiceDifference(cause, received(), order.amount(), online)));
    }

    private @Nullable Cause cause(long received, long price) {
        if (has(InvoiceState.PAID)) {
            return received == 0 ? null : Cause.ALSO_PAID_ONLINE;
        }
        if (mark == null && !has(InvoiceState.REFUNDED)) {
            return received < price ? null : Cause.STILL_PAYABLE;
        }
        if (received == price || (mark == null && received == 0)) {
            return null;
        }
        return received > price ? Cause.OVERPAID : Cause.UNDERPAID;
    }

    private boolean has(InvoiceState state) {
        return orders.stream().anyMatch(order -> order.state() == state);
    }
}
