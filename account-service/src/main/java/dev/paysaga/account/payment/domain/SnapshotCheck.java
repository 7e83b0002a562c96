package dev.paysaga.account.payment.domain;

import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.events.Amounts;
import dev.paysaga.events.RefundKind;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds snapshots that must not reach the ledger: those of another payment, and steps backwards. */
final class SnapshotCheck {
    /** Twice what a debit takes at most, and longer than order-service waits by default before it reports the order. */
    private static final Duration LONGEST_PROCESSING = Duration.ofDays(30);

    private SnapshotCheck() {}

    /** Why the snapshot does not fit the payment, for an operator. */
    static Optional<String> contradiction(Snapshot shown, Payment payment) {
        Terms terms = payment.requireTerms();
        Card card = payment.requireCard();
        if (!shown.currency().equals(terms.currency()) || shown.total() != terms.amount()) {
            return Optional.of("its total is " + Amounts.format(shown.total(), shown.currency()) + " instead of "
                    + Amounts.format(terms.amount(), terms.currency()));
        }
        boolean held = payment.status() == Payment.Status.AUTHORIZED || payment.status() == Payment.Status.CAPTURING;
        if ((held || payment.status() == Payment.Status.PROCESSING) && shown.status() == Snapshot.Status.OPEN
                || card.captured() > 0 && shown.captured() != card.captured()
                || (shown.status() == Snapshot.Status.CAPTURED) != (shown.captured() > 0)
                || shown.captured() > terms.amount()) {
            return Optional.of("it is " + shown.status() + " with " + Amounts.format(shown.captured(), shown.currency())
                    + " captured, but the payment is " + payment.status());
        }
        Snapshot last = card.snapshot();
        return impossibleRefund(shown, payment).or(() -> last == null ? Optional.empty() : stepBack(last, shown));
    }

    /** A payment that the provider never decides counts as a mismatch, so that an operator can end it. */
    static Optional<String> overdue(Snapshot shown, Payment payment, Instant now) {
        return Optional.ofNullable(payment.requireCard().processingSince())
                .filter(since ->
                        shown.status() == Snapshot.Status.PROCESSING && !now.isBefore(since.plus(LONGEST_PROCESSING)))
                .map(since ->
                        "it has been processing since " + since + " (if it succeeds after RETURN, it is refunded)");
    }

    /** The cause of a mismatch for its work order's subject, if staff must act differently on it. */
    static @Nullable String cause(Snapshot shown, Payment payment, Instant now) {
        if (shown.refunds().stream().anyMatch(refund -> lacksRequest(refund, payment))) {
            return "LOST_REFUND";
        }
        return overdue(shown, payment, now).isPresent() ? "OVERDUE" : null;
    }

    /** Whether a snapshot is about the payment's captured charge, and so lists all of its refunds and disputes. */
    static boolean showsCharge(Snapshot shown, Payment payment) {
        Terms terms = payment.requireTerms();
        Snapshot last = payment.requireCard().snapshot();
        return payment.capturedAmount() > 0
                && shown.status() == Snapshot.Status.CAPTURED
                && shown.currency().equals(terms.currency())
                && shown.total() == terms.amount()
                && (last == null
                        || last.captured() == 0
                        || Objects.equals(
                                shown.references().charge(), last.references().charge()));
    }

    /**
     * The last snapshot with the disputes and the requested refunds from one that {@link #showsCharge} and does not fit. The provider
     * has moved that money regardless, and a transaction's id or a call's key identifies each amount.
     *
     * @return empty if the last snapshot shows no capture, as after a restore
     */
    static Optional<Snapshot> fittingPart(Snapshot shown, Payment payment) {
        Snapshot last = payment.requireCard().snapshot();
        if (last == null || last.captured() == 0) {
            return Optional.empty();
        }
        Snapshot fitting = withNewDisputes(last, shown);
        for (Snapshot.Refund refund : shown.refunds()) {
            Snapshot next = fitting.with(refund);
            if (CardRefunds.requestedAs(refund, payment).isPresent()
                    && contradiction(next, payment).isEmpty()) {
                fitting = next;
            }
        }
        return Optional.of(fitting);
    }

    private static Snapshot withNewDisputes(Snapshot last, Snapshot shown) {
        var disputes = new LinkedHashMap<String, Snapshot.Dispute>();
        last.disputes().forEach(dispute -> disputes.put(dispute.id(), dispute));
        for (Snapshot.Dispute dispute : shown.disputes()) {
            disputes.merge(
                    dispute.id(),
                    dispute,
                    (old, now) -> now.transactions().containsAll(old.transactions()) ? now : old);
        }
        return last.withDisputes(List.copyOf(disputes.values()));
    }

    private static Optional<String> impossibleRefund(Snapshot shown, Payment payment) {
        long left = shown.captured();
        for (Snapshot.Refund refund : shown.refunds()) {
            left -= refund.status() == Snapshot.RefundStatus.FAILED ? 0 : refund.amount();
            if (refund.amount() <= 0 || left < 0) {
                return Optional.of("refund " + refund.id() + " does not fit the captured amount");
            }
        }
        String lost = shown.refunds().stream()
                .filter(refund -> lacksRequest(refund, payment))
                .map(refund -> "refund " + refund.id() + " of " + Amounts.format(refund.amount(), shown.currency()))
                .collect(Collectors.joining(" and "));
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        payment.requireCard().description() + " has " + lost + ", whose request this database lacks"
                                + " (redrive or RESEND the request, or have the merchant repeat it with its original refundNo: another number"
                                + " pays the payer twice. Only if no request can arrive, WRITE_OFF posts it as an outside refund)");
    }

    /**
     * Only for a refund without a number at the provider, as release 0.4.0 sent them. After a restore its request may still be in flight.
     * Taken as an outside refund, it would be counted twice.
     */
    private static boolean lacksRequest(Snapshot.Refund refund, Payment payment) {
        Card card = payment.requireCard();
        return refund.callId() != null
                && !card.refundNos().containsKey(refund.id())
                && payment.refund(RefundKind.OUTSIDE.number(refund.id())).isEmpty()
                && CardRefunds.requestedAs(refund, payment).isEmpty()
                && !card.has(Card.Fact.MISMATCH_WRITTEN_OFF);
    }

    /**
     * The snapshot without refunds, if it shows a new capture and only a refund's lost request keeps it from fitting. The order must
     * be paid before that request can be repeated.
     */
    static Optional<Snapshot> captureBeforeLostRefund(Snapshot shown, Payment payment) {
        Snapshot capture = shown.withRefunds(List.of());
        return payment.capturedAmount() == 0
                        && shown.status() == Snapshot.Status.CAPTURED
                        && shown.refunds().stream().anyMatch(refund -> lacksRequest(refund, payment))
                        && contradiction(capture, payment).isEmpty()
                ? Optional.of(capture)
                : Optional.empty();
    }

    private static Optional<String> stepBack(Snapshot last, Snapshot shown) {
        for (Snapshot.Refund old : last.refunds()) {
            if (shown.refunds().stream()
                    .noneMatch(now -> now.id().equals(old.id())
                            && now.amount() == old.amount()
                            && now.status().compareTo(old.status()) >= 0)) {
                return Optional.of("refund " + old.id() + " was " + old.status() + ", and is now missing or different");
            }
        }
        List<Snapshot.BalanceTransaction> present = CardPostings.disputeTransactions(shown);
        return CardPostings.disputeTransactions(last).stream()
                .filter(old -> !present.contains(old))
                .findFirst()
                .map(old -> "dispute transaction " + old.id() + " is now missing or different");
    }
}
