package dev.paysaga.order.domain;

import static java.util.Objects.requireNonNullElse;

import dev.paysaga.events.Amounts;
import dev.paysaga.events.RefundKind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks what a refund request says that it replaces. Whether a card's debt is still open, only account-service can decide. */
final class Replacements {

    private Replacements() {}

    /** @return null if the request may go on */
    static Outcome.@Nullable Refused refusal(RefundTerms terms, Order now) {
        for (Map.Entry<String, Long> part : stated(terms).entrySet()) {
            long most = replaceable(part.getKey(), now);
            if (part.getValue() > most) {
                return new Outcome.Refused(
                        Refusal.REFUND_NOT_REPLACEABLE,
                        most == 0
                                ? "Order " + now.orderId() + " has no failed refund " + part.getKey()
                                        + ". For a new return, send replaces: {}."
                                : "Of refund " + part.getKey() + ", at most "
                                        + Amounts.format(most, now.terms().currency()) + " can be replaced.");
            }
        }
        if (!stated(terms).isEmpty()
                && now.facts().refunds().values().stream().anyMatch(refund -> refund.unclear() > 0)) {
            return new Outcome.Refused(
                    Refusal.ORDER_CHANGED,
                    "Another refund of order " + now.orderId()
                            + " may have been the retry. Staff must first resolve its REFUND_UNCLEAR work order.");
        }
        if (!now.terms().isCard() && isMadeGood(terms, now)) {
            return new Outcome.Refused(
                    Refusal.ORDER_CHANGED,
                    "Another refund of order " + now.orderId()
                            + " has already replaced the failed one. Do not retry it.");
        }
        return null;
    }

    /** The order knows a dashboard refund that failed at once only by its debt, and by what it retried. */
    private static long replaceable(String refundNo, Order now) {
        if (now.refund(refundNo).isEmpty()
                && RefundKind.of(refundNo) == RefundKind.OUTSIDE
                && now.facts().refunds().get(refundNo) instanceof BalanceFacts.Purpose known) {
            return known.replaces().values().stream().reduce(known.owed(), Long::sum);
        }
        return now.refund(refundNo)
                .filter(refund -> refund.status() == RefundStatus.FAILED)
                .map(Refund::amount)
                .orElseGet(() ->
                        now.facts().refunds().get(refundNo) instanceof BalanceFacts.Purpose known ? known.owed() : 0L);
    }

    /** For a wallet: whether the refunds that are linked to this one by replacements would pay more than their new returns. */
    private static boolean isMadeGood(RefundTerms terms, Order now) {
        Set<String> linked = new HashSet<>(stated(terms).keySet());
        boolean grown = true;
        while (grown) {
            grown = false;
            for (Refund refund : now.refunds()) {
                Set<String> replaced = stated(refund.terms()).keySet();
                if (linked.contains(refund.refundNo()) || replaced.stream().anyMatch(linked::contains)) {
                    grown |= linked.addAll(replaced);
                    grown |= linked.add(refund.refundNo());
                }
            }
        }
        List<Refund> family = now.refunds().stream()
                .filter(refund -> linked.contains(refund.refundNo()))
                .toList();
        long open = family.stream()
                .mapToLong(refund -> (refund.status().isClaimed() ? 0 : refund.amount()) - retried(refund.terms()))
                .sum();
        return retried(terms) > open;
    }

    private static long retried(RefundTerms terms) {
        return stated(terms).values().stream().mapToLong(Long::longValue).sum();
    }

    private static Map<String, Long> stated(RefundTerms terms) {
        return requireNonNullElse(terms.replaces(), Map.of());
    }
}
