package dev.paysaga.order.domain;

import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.RestockLine;
import dev.paysaga.saga.Names;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The content of a refund, valid by {@link dev.paysaga.order.domain.request.RefundRequest#validate}. It never changes.
 *
 * @param refundNo the merchant's own number of the refund; unique within the order
 * @param amount in minor units of the order's currency; at least 1
 * @param reason the merchant's own words; null if it gave none
 * @param restock units that go back into stock, one line for each product, sorted by product; may be empty
 * @param replaces the failed refunds that it retries, each with a part of the amount; null if the caller did not say
 */
public record RefundTerms(
        String refundNo,
        long amount,
        @Nullable String reason,
        List<RestockLine> restock,
        @Nullable Map<String, Long> replaces) {

    /** @throws IllegalArgumentException if the amount is below 1 */
    public RefundTerms {
        if (amount < 1) {
            throw new IllegalArgumentException("refund " + refundNo + " cannot be for " + amount + " minor units");
        }
        restock = List.copyOf(restock);
        replaces = replaces == null ? null : Map.copyOf(replaces);
    }

    /** A refund that does not say what it replaces. */
    public RefundTerms(String refundNo, long amount, @Nullable String reason, List<RestockLine> restock) {
        this(refundNo, amount, reason, restock, null);
    }

    /** The content that a RefundRequested has published. */
    public static RefundTerms of(RefundRequested event) {
        return new RefundTerms(
                event.getRefundNo(), event.getAmount(), event.getReason(), event.getRestock(), event.getReplaces());
    }

    /** A program can start to send {@code replaces} between a request and its repetition. */
    boolean sameAs(RefundTerms other) {
        return amount == other.amount
                && Objects.equals(reason, other.reason)
                && restock.equals(other.restock)
                && (replaces == null || other.replaces == null || replaces.equals(other.replaces));
    }

    /** The same refund with its products spelled as in the order. Names are equal if their normal forms are. */
    RefundTerms spelledAsIn(Terms order) {
        Set<String> ordered = Terms.units(order.lines()).keySet();
        var units = new TreeMap<String, Long>();
        restock.forEach(line -> units.merge(spelling(line.getSku(), ordered), line.getQuantity(), Math::addExact));
        return new RefundTerms(
                refundNo,
                amount,
                reason,
                units.entrySet().stream()
                        .map(line -> new RestockLine(line.getKey(), line.getValue()))
                        .toList(),
                replaces);
    }

    private static String spelling(String sku, Set<String> ordered) {
        return ordered.contains(sku)
                ? sku
                : ordered.stream()
                        .filter(known -> Names.normalized(known).equals(Names.normalized(sku)))
                        .findFirst()
                        .orElse(sku);
    }
}
