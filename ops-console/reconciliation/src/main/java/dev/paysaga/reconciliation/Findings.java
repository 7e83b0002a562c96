package dev.paysaga.reconciliation;

import dev.paysaga.reconciliation.StatementRows.Order;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Collects differences and counts over all windows. */
final class Findings {

    /** One fault can break a rule for millions of rows. Further differences are only counted. */
    private static final int LISTED_PER_RULE = 1000;

    private final List<Difference> differences = new ArrayList<>();
    private final Map<String, Long> byRule = new HashMap<>();
    private final Map<Integer, Long> ordersByState = new TreeMap<>();
    private final Map<String, Long> counts = new HashMap<>();
    private final Set<Instant> inProgress = new HashSet<>();

    /** Adds a difference about a row, with its order if it has one. */
    void add(
            String rule,
            @Nullable UUID order,
            String subject,
            @Nullable String merchant,
            String detail,
            @Nullable String currency,
            @Nullable Long amount) {
        add(new Difference(rule, subject, detail, order, merchant, currency, amount));
    }

    /** Adds a difference about an order, without an amount. */
    void add(String rule, UUID order, @Nullable String merchant, String detail) {
        add(rule, order, order.toString(), merchant, detail, null, null);
    }

    /** Adds a difference about the money of an order. */
    void add(String rule, Order order, String detail, long amount) {
        add(rule, order.id(), order.id().toString(), order.merchant(), detail, order.currency(), amount);
    }

    /** Adds a difference about an account, a product or a currency. */
    void add(
            String rule,
            String subject,
            @Nullable String merchant,
            String detail,
            @Nullable String currency,
            BigInteger amount) {
        add(new Difference(rule, subject, detail, null, merchant, currency, toLong(amount)));
    }

    private void add(Difference difference) {
        if (byRule.merge(difference.rule(), 1L, Long::sum) <= LISTED_PER_RULE) {
            differences.add(difference);
        }
    }

    private static @Nullable Long toLong(BigInteger amount) {
        return amount.bitLength() < Long.SIZE ? amount.longValue() : null;
    }

    void count(String name, long more) {
        counts.merge(name, more, Long::sum);
    }

    /** Records that an order is in progress and was not compared. */
    void inProgress(UUID order) {
        inProgress.add(Window.time(order).truncatedTo(ChronoUnit.SECONDS));
    }

    void countOrder(int state) {
        ordersByState.merge(state, 1L, Long::sum);
    }

    Report report() {
        var inOrder = new LinkedHashMap<String, Long>();
        inOrder.put(
                Report.ORDERS,
                ordersByState.values().stream().mapToLong(Long::longValue).sum());
        ordersByState.forEach((state, count) -> inOrder.put("  " + OrderState.name(state), count));
        for (String name : List.of(
                "transfers",
                "reservations",
                "notifications",
                "events in the outboxes",
                "distinct events in the topics")) {
            inOrder.put(name, counts.getOrDefault(name, 0L));
        }
        for (String name : List.of("parked events", "open work orders", Report.NOT_COMPARED)) {
            if (counts.containsKey(name)) {
                inOrder.put(name, counts.get(name));
            }
        }
        var unlisted = new HashMap<>(byRule);
        unlisted.replaceAll((rule, found) -> found - LISTED_PER_RULE);
        unlisted.values().removeIf(more -> more <= 0);
        return new Report(differences, unlisted, inOrder, inProgress);
    }
}
