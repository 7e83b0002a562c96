package dev.paysaga.account.payment.domain;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Transfer.Kind;
import dev.paysaga.account.provider.domain.Snapshot;
import java.util.List;
import java.util.Objects;

/** Posts what the snapshot of a captured payment shows and the one before it did not. */
final class CardPostings {

    private CardPostings() {}

    static void post(Snapshot shown, CardChange change) {
        Snapshot last = change.before().requireCard().snapshot();
        if (last == null || last.captured() == 0) {
            charge(shown, change);
        }
        String merchant = change.merchantAccount();
        for (Snapshot.Refund refund : shown.refunds()) {
            boolean posted = last != null
                    && last.refunds().stream().anyMatch(old -> old.id().equals(refund.id()) && succeeded(old));
            if (posted != succeeded(refund)) {
                change.post(PaymentTransfers.ofProvider(
                        posted ? Kind.REFUND_REVERSAL : Kind.REFUND,
                        change.before(),
                        Objects.requireNonNull(change.refundOf(refund)).refundNo(),
                        refund.id(),
                        merchant,
                        posted ? refund.amount() : -refund.amount()));
            }
        }
        for (Snapshot.BalanceTransaction line : disputeTransactions(shown)) {
            if (last == null || !disputeTransactions(last).contains(line)) {
                change.post(PaymentTransfers.ofProvider(
                        line.amount() < 0 ? Kind.CHARGEBACK : Kind.CHARGEBACK_REVERSAL,
                        change.before(),
                        null,
                        line.id(),
                        merchant,
                        line.amount()));
            }
        }
    }

    private static void charge(Snapshot shown, CardChange change) {
        Account merchant = change.accounts().requireMerchant();
        // An unwanted capture is refunded from the merchant's account, so it must not wait in suspense for a payout.
        if (merchant.refusal() != null && !change.isUnwanted() && !change.has(Card.Fact.CAPTURE_SUSPENDED)) {
            change.add(Card.Fact.CAPTURE_SUSPENDED);
            change.put(PaymentWorkOrders.captureSuspended(change.payment(), merchant));
        }
        String credited = change.has(Card.Fact.CAPTURE_SUSPENDED) ? Account.suspense(shown.currency()) : merchant.key();
        change.post(PaymentTransfers.ofProvider(
                Kind.CHARGE,
                change.before(),
                null,
                Objects.requireNonNull(shown.references().charge()),
                credited,
                shown.captured()));
    }

    static List<Snapshot.BalanceTransaction> disputeTransactions(Snapshot snapshot) {
        return snapshot.disputes().stream()
                .flatMap(dispute -> dispute.transactions().stream())
                .toList();
    }

    private static boolean succeeded(Snapshot.Refund refund) {
        return refund.status() == Snapshot.RefundStatus.SUCCEEDED;
    }
}
