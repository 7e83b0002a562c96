package dev.paysaga.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What has happened to the payer outside the provider's books. No service sees it.
 *
 * @param paidElsewhere what staff have paid the payer in another way
 * @param waived what staff have decided no longer to owe
 * @param settled both, by the item that they were meant for
 * @param accepted the last debt of the payer that staff have accepted
 * @param excess by item, what refunds have paid too much, as far as staff have accepted it
 * @param declined the requests that grant nothing, because they exceeded the payment or their own condition
 * @param wrong the first refund, refusal or decision that was wrong by the books at that moment; null if there was none
 */
record Pocket(
        long paidElsewhere,
        long waived,
        Map<String, Long> settled,
        long accepted,
        Map<String, Long> excess,
        Set<String> declined,
        @Nullable String wrong) {

    static final Pocket EMPTY = new Pocket(0, 0, Map.of(), 0, Map.of(), Set.of(), null);

    /** @param verdict null if the step was right */
    Pocket judged(@Nullable String verdict) {
        return wrong != null || verdict == null
                ? this
                : new Pocket(paidElsewhere, waived, settled, accepted, excess, declined, verdict);
    }

    Pocket declining(String refundNo) {
        var all = new HashSet<>(declined);
        all.add(refundNo);
        return new Pocket(paidElsewhere, waived, settled, accepted, excess, Set.copyOf(all), wrong);
    }

    Pocket paid(long amount, Map<String, Long> byItem) {
        return new Pocket(paidElsewhere + amount, waived, plus(byItem), accepted, excess, declined, wrong);
    }

    Pocket waiving(long amount, Map<String, Long> byItem) {
        return new Pocket(paidElsewhere, waived + amount, plus(byItem), 0, excess, declined, wrong);
    }

    Pocket accepting(long owedToPayer, Map<String, Long> byItem) {
        return new Pocket(paidElsewhere, waived, settled, owedToPayer, Map.copyOf(byItem), declined, wrong);
    }

    private Map<String, Long> plus(Map<String, Long> byItem) {
        var all = new HashMap<>(settled);
        byItem.forEach((item, amount) -> all.merge(item, amount, Long::sum));
        return Map.copyOf(all);
    }
}
