package dev.paysaga.account.invoices.domain;

import dev.paysaga.account.invoices.domain.InvoiceDifference.Cause;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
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

    /**
     * The amount of the largest order, which can be the mark. A smaller one may be for only the rest of the invoice.
     *
     * @return empty if there is neither an order nor a mark
     */
    public Optional<Long> price() {
        return Stream.concat(orders.stream(), Stream.ofNullable(mark))
                .map(Attempt::amount)
                .max(Comparator.naturalOrder());
    }

    /** The order that was paid online, or else the newest of the largest orders. A mark copies its order, so that is the one to mark. */
    public Optional<UUID> mainOrder() {
        return orders.stream()
                .filter(order -> order.state() == InvoiceState.PAID || order.state() == InvoiceState.REFUNDED)
                .findFirst()
                .or(() -> orders.stream().max(Comparator.comparingLong(Attempt::amount)))
                .or(() -> Optional.ofNullable(mark))
                .map(Attempt::orderId);
    }

    /** Where staff resolve a difference. Only the mark's own page can remove the mark. */
    public Optional<UUID> orderToOpen() {
        return Optional.ofNullable(mark).map(Attempt::orderId).or(this::mainOrder);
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
        return price().flatMap(price -> Optional.ofNullable(cause(received(), price))
                .map(cause -> new InvoiceDifference(cause, received(), price, online)));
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
