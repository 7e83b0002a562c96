package dev.paysaga.account.payment.domain.debts;

import dev.paysaga.events.RefundFacts;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * What one refund of a card payment is meant for. Amounts are in minor units. Stored as JSON, so components must keep their names.
 *
 * @param newReturn the part of its amount that repeats no other refund
 * @param replaces the other parts, by the number of the refund whose new return they repeat
 * @param waived the part of its debt that staff have written off
 * @param unclear the part of its amount about which staff have yet to answer
 * @param byStaff false if the merchant's program requested it
 * @param withheld whether it was not sent because it could have made a debt good twice
 * @param accepted what was paid for it beyond its new return, as far as staff have accepted that
 */
public record RefundPurpose(
        String refundNo,
        long newReturn,
        Map<String, Long> replaces,
        long waived,
        long unclear,
        Basis basis,
        boolean byStaff,
        boolean withheld,
        long accepted) {

    /** How the purpose is known. Stored and published by name. */
    public enum Basis {
        STATED,
        /** There was no debt to repeat, or it refunds all the rest. */
        ASSUMED,
        /** Staff are asked, or have answered. */
        GUESSED,
        /** It failed under a release that recorded no debt for it. */
        UNTRACKED
    }

    public RefundPurpose {
        replaces = Collections.unmodifiableMap(new TreeMap<>(replaces));
    }

    static RefundPurpose of(String refundNo, long amount, Map<String, Long> replaces, Basis basis, boolean byStaff) {
        return new RefundPurpose(refundNo, amount - sum(replaces), replaces, 0, 0, basis, byStaff, false, 0);
    }

    public static RefundPurpose of(RefundFacts facts) {
        return new RefundPurpose(
                facts.getRefundNo(),
                facts.getNewReturn(),
                facts.getReplaces(),
                facts.getWaived(),
                facts.getUnclear(),
                Basis.valueOf(facts.getBasis()),
                facts.getByStaff(),
                facts.getWithheld(),
                Objects.requireNonNullElse(facts.getAccepted(), 0L));
    }

    public long amount() {
        return newReturn + sum(replaces);
    }

    RefundPurpose replacing(Map<String, Long> next, long stillUnclear) {
        return new RefundPurpose(
                refundNo, amount() - sum(next), next, waived, stillUnclear, basis, byStaff, withheld, accepted);
    }

    RefundPurpose waiving(long more) {
        return new RefundPurpose(
                refundNo, newReturn, replaces, waived + more, unclear, basis, byStaff, withheld, accepted);
    }

    /** Staff are asked about its new return, if it has one. What it names stands. */
    RefundPurpose asUnclear() {
        Basis next = newReturn > 0 ? Basis.GUESSED : basis;
        return new RefundPurpose(refundNo, newReturn, replaces, waived, newReturn, next, byStaff, withheld, accepted);
    }

    RefundPurpose asWithheld() {
        return new RefundPurpose(refundNo, newReturn, replaces, waived, unclear, basis, byStaff, true, accepted);
    }

    RefundPurpose withAccepted(long next) {
        return new RefundPurpose(refundNo, newReturn, replaces, waived, unclear, basis, byStaff, withheld, next);
    }

    static long sum(Map<String, Long> parts) {
        return parts.values().stream().reduce(0L, Math::addExact);
    }
}
