package dev.paysaga.order.domain;

import dev.paysaga.events.RestockLine;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Decides about a refund of all that is left of an order, with all units that are left. */
public final class FullRefunds {

    private FullRefunds() {}

    /**
     * Its amount depends on when it arrives. So it repeats a refund with its number if that refund has left nothing.
     *
     * @param requested its amount and units are replaced by what is left
     * @param alreadyReturned as in {@link RefundReactions#request(RefundTerms, Long, Order)}
     */
    public static Outcome request(RefundTerms requested, @Nullable Long alreadyReturned, Order now) {
        Refund before = now.refund(requested.refundNo()).orElse(null);
        if (before != null) {
            return coversTheRest(before, now)
                    ? RefundReactions.request(
                            with(requested, before.amount(), before.terms().restock()), alreadyReturned, now)
                    : RefundReactions.numberTaken(requested, now);
        }
        if (!now.status().isPaid()) {
            return RefundReactions.request(requested, alreadyReturned, now);
        }
        if (now.refundable() < 1) {
            return new Outcome.Refused(
                    Refusal.REFUND_EXCEEDS_CAPTURED, "Of order " + now.orderId() + ", nothing is left to refund.");
        }
        return RefundReactions.request(with(requested, now.refundable(), unitsLeft(now)), alreadyReturned, now);
    }

    /** What failed refunds have freed since does not count, or a repetition would be told to use a new number. */
    private static boolean coversTheRest(Refund refund, Order now) {
        long freed = now.refunds().stream()
                .filter(any -> !any.status().isClaimed())
                .mapToLong(Refund::amount)
                .reduce(0, Math::addExact);
        return now.refundable() <= freed
                && (freed > 0 || refund.reported() || unitsLeft(now).isEmpty());
    }

    private static List<RestockLine> unitsLeft(Order now) {
        return new TreeMap<>(now.restockable())
                .entrySet().stream()
                        .filter(units -> units.getValue() > 0)
                        .map(units -> new RestockLine(units.getKey(), units.getValue()))
                        .toList();
    }

    private static RefundTerms with(RefundTerms terms, long amount, List<RestockLine> restock) {
        return new RefundTerms(terms.refundNo(), amount, terms.reason(), restock, terms.replaces());
    }
}
