package dev.paysaga.account.payment.domain.debts;

import dev.paysaga.account.payment.domain.debts.RefundPurpose.Basis;
import dev.paysaga.events.PaymentBalance;
import dev.paysaga.events.RefundKind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives purposes to the refunds that releases up to 0.5.0 have stored, before or during an upgrade. Those keep one sum per payment, and
 * count each later refund as a retry. The purposes grant the same sum, so the balance and its work order stay.
 */
public final class InheritedDebts {

    /** Those releases did not record who requested a refund, but their console numbered its own with this prefix. */
    private static final String CONSOLE = "console-";

    private InheritedDebts() {}

    /**
     * Completes the stored purposes for what an earlier release has changed.
     *
     * @param hadWorkOrder whether the payment has ever had a work order about a debt
     */
    public static RefundDebts complete(RefundDebts known, boolean hadWorkOrder) {
        PaymentBalance balance = known.balance();
        List<RefundState> unknown = known.states().stream()
                .filter(refund -> known.purpose(refund.refundNo()) == null)
                .toList();
        // Without a new refund, release 0.5.0 can only have written the debts off.
        if (balance.canceled() || unknown.isEmpty() && (balance.promised() > 0 || !known.hasHistory())) {
            return known;
        }
        long granted = Math.max(balance.promised(), balance.returning() - balance.chargedBack() - balance.unintended());
        boolean tracked = balance.promised() > 0 || hadWorkOrder;
        RefundDebts debts = known.with(unknown.stream().map(refund -> asNewReturn(refund, tracked)));
        for (boolean exactly : List.of(true, false)) {
            for (RefundState refund : likeliestRetriesFirst(unknown)) {
                debts = asRetry(refund.refundNo(), exactly, debts.granted() - granted, debts);
            }
        }
        return waiving(debts.granted() - granted, debts);
    }

    private static RefundPurpose asNewReturn(RefundState refund, boolean tracked) {
        Basis basis = tracked || !refund.hasFailed() ? Basis.ASSUMED : Basis.UNTRACKED;
        return RefundPurpose.of(refund.refundNo(), refund.amount(), Map.of(), basis, isByStaff(refund));
    }

    private static boolean isByStaff(RefundState refund) {
        return RefundKind.of(refund.refundNo()) != RefundKind.REQUESTED
                || refund.refundNo().startsWith(CONSOLE);
    }

    /** When a refund failed is not known, so a later one may be older than that failure. Staff are the likeliest to have retried. */
    private static List<RefundState> likeliestRetriesFirst(List<RefundState> refunds) {
        return refunds.reversed().stream()
                .sorted(Comparator.comparing(RefundState::hasFailed).thenComparing(refund -> !isByStaff(refund)))
                .toList();
    }

    /**
     * The refund replaces earlier debts, oldest first, as far as the purposes grant too much.
     *
     * @param exactly whether only a debt of its own amount will do
     */
    private static RefundDebts asRetry(String refundNo, boolean exactly, long excess, RefundDebts debts) {
        RefundPurpose retry = debts.known(refundNo);
        boolean failed = debts.debts().anyMatch(retry::equals);
        long left = Math.min(excess, debts.open(retry));
        var replaces = new HashMap<>(retry.replaces());
        for (RefundPurpose debt : debts.debts().toList()) {
            long part = Math.min(left, failed ? debt.newReturn() : debts.open(debt));
            boolean fits = !exactly || part == retry.amount() && debt.newReturn() == part;
            if (part > 0 && fits && debts.isAfter(refundNo, debt.refundNo())) {
                replaces.merge(debt.refundNo(), part, Long::sum);
                left -= part;
            }
        }
        return debts.with(Stream.of(retry.replacing(replaces, 0)));
    }

    /** Waives open debts, oldest first. What is left was paid although it was waived or replaced. */
    private static RefundDebts waiving(long excess, RefundDebts debts) {
        List<RefundPurpose> all = debts.debts().toList();
        RefundDebts next = debts;
        long left = Math.max(0, excess);
        for (RefundPurpose debt : all) {
            long part = debt.equals(all.getLast()) ? left : Math.clamp(debts.open(debt), 0, left);
            next = next.with(Stream.of(debt.waiving(part)));
            left -= part;
        }
        return next;
    }
}
