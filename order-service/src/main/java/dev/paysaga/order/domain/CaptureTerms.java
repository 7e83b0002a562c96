package dev.paysaga.order.domain;

import dev.paysaga.events.Amounts;
import dev.paysaga.events.LineKind;
import dev.paysaga.events.OrderLine;
import dev.paysaga.saga.Names;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a merchant wants to capture. Nothing is prorated, and omissions favor the payer: a charge that is not named is not captured,
 * and a discount that is not named applies in full.
 *
 * @param parts empty for the whole order, or with an amount
 * @param amount in minor units, for an order without stocked lines; null to capture lines
 */
public record CaptureTerms(
        String captureNo, List<Part> parts, @Nullable Long amount) {

    /**
     * Selects the lines of one SKU: in full, or up to a quantity or an amount.
     *
     * @param unitPrice selects among the prices of the SKU; null for any
     * @param amount a share of lines without stock, in minor units; negative for a discount
     */
    public record Part(
            String sku,
            @Nullable Long unitPrice,
            @Nullable Long quantity,
            @Nullable Long amount) {

        private boolean selects(OrderLine line) {
            return Names.normalized(line.getSku()).equals(Names.normalized(sku))
                    && (unitPrice == null || unitPrice == line.getUnitPrice());
        }
    }

    /** @param refusal why the parts do not fit the order; null if they do */
    record Selection(List<OrderLine> lines, @Nullable String refusal) {}

    public CaptureTerms {
        parts = List.copyOf(parts);
    }

    public CaptureTerms(String captureNo, List<Part> parts) {
        this(captureNo, parts, null);
    }

    /** The lines to capture, sorted as in the order. */
    Selection select(Terms order) {
        if (amount != null && amount != order.amount()) {
            return selectAmount(amount, order);
        }
        if (parts.isEmpty()) {
            return new Selection(order.lines(), null);
        }
        var taken = new HashMap<OrderLine, OrderLine>();
        for (Part part : parts) {
            String refusal =
                    take(part, order.lines().stream().filter(part::selects).toList(), taken);
            if (refusal != null) {
                return new Selection(List.of(), "Line " + part.sku() + " " + refusal + ".");
            }
        }
        List<OrderLine> lines = order.lines().stream()
                .filter(line -> taken.containsKey(line) || LineKind.DISCOUNT.matches(line))
                .map(line -> taken.getOrDefault(line, line))
                .toList();
        long total = Terms.total(lines);
        return CardProgress.isCapturable(total, order.amount())
                ? new Selection(lines, null)
                : new Selection(
                        List.of(),
                        "The lines total " + Amounts.format(total, order.currency())
                                + " after discounts. A capture must be above 0 and at most "
                                + Amounts.format(order.amount(), order.currency())
                                + ". Name a discount with an amount to apply a part of it.");
    }

    /** The amount is final, so no discount applies. It is spread over the charges from the first on. */
    private static Selection selectAmount(long amount, Terms order) {
        if (order.lines().stream().anyMatch(LineKind.STOCKED::matches)) {
            return new Selection(
                    List.of(), "The order has stocked lines, and an amount does not say which are sold. Send lines.");
        }
        if (!CardProgress.isCapturable(amount, order.amount())) {
            return new Selection(
                    List.of(),
                    "A capture must be above 0 and at most " + Amounts.format(order.amount(), order.currency()) + ".");
        }
        List<OrderLine> charges =
                order.lines().stream().filter(line -> line.getUnitPrice() > 0).toList();
        var taken = new HashMap<OrderLine, OrderLine>();
        takeAmount(amount, charges, taken);
        return new Selection(
                charges.stream()
                        .map(line -> taken.getOrDefault(line, line))
                        .filter(line -> line.getUnitPrice() > 0)
                        .toList(),
                null);
    }

    /**
     * @param taken receives the share of each ordered line
     * @return why the part is refused; null if it was taken
     */
    private static @Nullable String take(Part part, List<OrderLine> ordered, Map<OrderLine, OrderLine> taken) {
        if (ordered.isEmpty()) {
            return part.unitPrice == null ? "was not ordered" : "was not ordered at this unitPrice";
        }
        if (ordered.stream().anyMatch(taken::containsKey)) {
            return "is named twice";
        }
        if (part.amount != null) {
            return takeAmount(part.amount, ordered, taken);
        }
        if (part.quantity != null) {
            return takeUnits(part.quantity, ordered, taken);
        }
        ordered.forEach(line -> taken.put(line, line));
        return null;
    }

    private static @Nullable String takeUnits(long quantity, List<OrderLine> ordered, Map<OrderLine, OrderLine> taken) {
        long all = ordered.stream().mapToLong(OrderLine::getQuantity).sum();
        if (quantity > all) {
            return "has an ordered quantity of only " + all;
        }
        if (quantity < all
                && ordered.stream().map(OrderLine::getUnitPrice).distinct().count() > 1) {
            return "was ordered at several prices and needs a unitPrice";
        }
        long left = quantity;
        for (OrderLine line : ordered) {
            long units = Math.min(left, line.getQuantity());
            if (units > 0) {
                taken.put(line, share(line, units, line.getUnitPrice()));
            } else if (LineKind.DISCOUNT.matches(line)) {
                taken.put(line, share(line, 1, 0));
            }
            left -= units;
        }
        return null;
    }

    private static @Nullable String takeAmount(long amount, List<OrderLine> ordered, Map<OrderLine, OrderLine> taken) {
        if (LineKind.STOCKED.matches(ordered.getFirst())) {
            return "is stocked and takes a quantity, not an amount";
        }
        long all = Terms.total(ordered);
        if (amount < Math.min(0, all) || amount > Math.max(0, all)) {
            return "takes an amount from " + Math.min(0, all) + " to " + Math.max(0, all);
        }
        long left = amount;
        for (OrderLine each : ordered) {
            long whole = each.getQuantity() * each.getUnitPrice();
            long part = all < 0 ? Math.max(left, whole) : Math.min(left, whole);
            taken.put(each, part == whole ? each : share(each, 1, part));
            left -= part;
        }
        return null;
    }

    private static OrderLine share(OrderLine line, long quantity, long unitPrice) {
        return new OrderLine(line.getSku(), quantity, unitPrice, line.getKind(), line.getDescription());
    }
}
