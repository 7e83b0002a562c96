package dev.paysaga.reconciliation;

import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The result of a reconciliation.
 *
 * @param differences those that were found, up to a limit for each rule
 * @param unlisted how many more were found, for each rule that exceeds the limit
 * @param counts how much was compared, by name, in the order to print
 * @param inProgress the seconds in which orders were placed that are still in progress, and so were not compared
 */
public record Report(
        List<Difference> differences, Map<String, Long> unlisted, Map<String, Long> counts, Set<Instant> inProgress) {

    /** Name of the count of all orders. It is stored and shown. */
    public static final String ORDERS = "orders";

    /** Name of the count of orders that are still in progress. It is stored and shown. */
    public static final String NOT_COMPARED = "orders on their way, not judged";

    public Report {
        differences = List.copyOf(differences);
        unlisted = Collections.unmodifiableMap(new TreeMap<>(unlisted));
        counts = Collections.unmodifiableMap(new LinkedHashMap<>(counts));
        inProgress = Set.copyOf(inProgress);
    }

    /** The number of all differences, listed or not. */
    public long found() {
        return differences.size()
                + unlisted.values().stream().mapToLong(Long::longValue).sum();
    }

    public boolean clean() {
        return differences.isEmpty();
    }

    /** The number of orders that were compared. Without one, a clean report shows nothing about orders. */
    public long comparedOrders() {
        return counts.getOrDefault(ORDERS, 0L) - skippedOrders();
    }

    private long skippedOrders() {
        return counts.getOrDefault(NOT_COMPARED, 0L);
    }

    /** The report as printed by {@code ./paysaga reconcile}. */
    public String text() {
        var text = new StringBuilder();
        counts.forEach((name, count) -> text.append(String.format("  %-34s %,12d%n", name, count)));
        differences.forEach(difference -> text.append("  ✗ ").append(difference).append('\n'));
        unlisted.forEach((rule, more) -> text.append("  ✗ " + rule + ": " + more + " more, not listed\n"));
        return text.append("  ").append(conclusion()).append('\n').toString();
    }

    private String conclusion() {
        if (!clean()) {
            return found() + (found() == 1 ? " difference" : " differences");
        }
        if (comparedOrders() > 0) {
            return "the books balance: no difference";
        }
        return "no difference in balances and stock, but no order was compared: "
                + (skippedOrders() > 0 ? "all are in progress, so try again later" : "there is none");
    }
}
