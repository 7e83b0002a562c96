package dev.paysaga.console.order.domain;

import dev.paysaga.console.order.domain.Retries.Failed;
import dev.paysaga.console.order.domain.Retries.Obstacle;
import java.util.List;
import java.util.Map;

/** Finds the {@link Retries} of an order. The services have the final say; this decides what to offer. */
public final class FailedRefunds {

    private FailedRefunds() {}

    /** @param replaces as its request stated it */
    public record WalletRefund(String refundNo, long amount, boolean failed, Map<String, Long> replaces) {}

    /** account-service keeps the debts of a card payment. */
    public static Retries ofCard(List<CardRefund> refunds, String currency) {
        List<Failed> failed = refunds.stream()
                .filter(refund -> refund.owed() > 0 || refund.waived() > 0 || hadDebt(refund, refunds))
                .map(refund ->
                        new Failed(refund.refundNo(), refund.name(), refund.owed(), refund.isCanceledDebt(refunds)))
                .toList();
        boolean unclear = refunds.stream().anyMatch(refund -> refund.unclear() > 0);
        return new Retries(failed, unclear ? Obstacle.UNCLEAR : null, currency);
    }

    private static boolean hadDebt(CardRefund refund, List<CardRefund> all) {
        return refund.hasFailed()
                && ((refund.newReturn() > 0 && !CardRefund.wasStopped(refund.reason()))
                        || all.stream().anyMatch(other -> other.replaces().containsKey(refund.refundNo())));
    }

    /** A wallet has no debts, so what is open follows from what later refunds replace. */
    public static Retries ofWallet(List<WalletRefund> refunds, String currency) {
        List<Failed> failed = refunds.stream()
                .filter(refund -> refund.failed() && newReturn(refund) > 0)
                .map(refund -> new Failed(
                        refund.refundNo(),
                        "refund " + refund.refundNo(),
                        Math.max(0, newReturn(refund) - madeGood(refund, refunds)),
                        false))
                .toList();
        return new Retries(failed, null, currency);
    }

    private static long newReturn(WalletRefund refund) {
        return refund.amount()
                - refund.replaces().values().stream().mapToLong(Long::longValue).sum();
    }

    /** A retry that failed counts as far as it was retried in turn. A refund can only name earlier ones, so this ends. */
    private static long madeGood(WalletRefund failed, List<WalletRefund> all) {
        long sum = 0;
        for (WalletRefund retry : all) {
            if (retry.replaces().get(failed.refundNo()) instanceof Long part) {
                sum += retry.failed() ? Math.min(part, madeGood(retry, all)) : part;
            }
        }
        return sum;
    }
}
