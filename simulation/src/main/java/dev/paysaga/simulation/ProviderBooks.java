package dev.paysaga.simulation;

import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.provider.domain.Snapshot.BalanceTransaction;
import dev.paysaga.account.provider.domain.Snapshot.Refund;
import dev.paysaga.account.provider.domain.Snapshot.RefundStatus;
import dev.paysaga.account.provider.domain.Snapshot.ReviewStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The truth about a card payment at its provider. A change returns null where the provider refuses it.
 *
 * @param capturedBy the key of the call that captured; null for the dashboard
 * @param disputed the balance transactions of a dispute about the captured amount: its withdrawal, then its reinstatement
 * @param paidLate whether the payer completed a page that was already closed
 * @param review null unless a review was opened
 */
record ProviderBooks(
        Stage stage,
        long captured,
        @Nullable UUID capturedBy,
        List<Refund> refunds,
        List<BalanceTransaction> disputed,
        boolean paidLate,
        @Nullable ReviewStatus review,
        Method method) {

    static final ProviderBooks NEW =
            new ProviderBooks(Stage.OPEN, 0, null, List.of(), List.of(), false, null, Method.CARD);

    private static final Snapshot.Payer PAYER = new Snapshot.Payer("any", null, "4242", null);

    enum Stage {
        OPEN,
        HELD,
        CAPTURED,
        PAGE_CLOSED,
        RELEASED,
        /** No call ends it. */
        PROCESSING,
        FAILED
    }

    /** What the page offers, and then what the payer has chosen. Account-service never sees it. */
    enum Method {
        CARD,
        ANY,
        IMMEDIATE,
        /** Immediate, and every refund is refused. */
        NO_REFUNDS,
        /** A return is a dispute that is lost at once, and does not prevent a refund. */
        DEBIT,
        /** Processing before its hold, and again after its capture. */
        SLOW_HOLD
    }

    /** The payer completes the page by another method than a card. */
    @Nullable
    ProviderBooks pay(Stage from, Method chosen) {
        boolean atOnce = chosen == Method.IMMEDIATE || chosen == Method.NO_REFUNDS;
        return stage == from && method == Method.ANY
                ? with(atOnce ? Stage.CAPTURED : Stage.PROCESSING, atOnce ? SampleData.PRICE : 0, null, chosen)
                : null;
    }

    @Nullable
    ProviderBooks succeed() {
        if (stage != Stage.PROCESSING) {
            return null;
        }
        return method == Method.SLOW_HOLD && capturedBy == null
                ? move(stage, Stage.HELD)
                : with(Stage.CAPTURED, SampleData.PRICE, capturedBy, method);
    }

    @Nullable
    ProviderBooks move(Stage from, Stage to) {
        return stage == from ? with(to, 0, null, method) : null;
    }

    @Nullable
    ProviderBooks execute(ProviderCall call, RefundStatus ofRefund) {
        return switch (call) {
            case ProviderCall.Start start ->
                start.anyMethod() && method == Method.CARD ? with(stage, 0, null, Method.ANY) : this;
            case ProviderCall.Capture capture -> capture(capture.amount(), call.id());
            case ProviderCall.Close close -> move(Stage.OPEN, Stage.PAGE_CLOSED);
            case ProviderCall.VoidHold release -> move(Stage.HELD, Stage.RELEASED);
            case ProviderCall.Refund refund -> refund(refund.amount(), call.id(), refund.refundNo(), ofRefund);
        };
    }

    @Nullable
    ProviderBooks capture(long amount, @Nullable UUID key) {
        boolean slow = method == Method.SLOW_HOLD && key != null;
        return stage == Stage.HELD
                ? with(slow ? Stage.PROCESSING : Stage.CAPTURED, slow ? 0 : amount, key, method)
                : null;
    }

    @Nullable
    ProviderBooks refund(long amount, @Nullable UUID key, @Nullable String refundNo, RefundStatus status) {
        List<Meant> parts = refundNo == null ? List.of() : Meant.by(refundNo, amount);
        return refund(Meant.number("re_" + refunds.size(), parts), amount, key, refundNo, status);
    }

    /** @param parts what it is meant for; empty for one cent that is a return of its own */
    @Nullable
    ProviderBooks refundInDashboard(List<Meant> parts, RefundStatus status) {
        return refund(Meant.number("re_" + refunds.size(), parts), Math.max(1, Meant.sum(parts)), null, null, status);
    }

    private @Nullable ProviderBooks refund(
            String id, long amount, @Nullable UUID key, @Nullable String refundNo, RefundStatus status) {
        var all = new ArrayList<>(refunds);
        all.add(new Refund(id, key, amount, status, null, null, null, null, refundNo));
        long left = method == Method.DEBIT ? captured - refunded(RefundStatus.SUCCEEDED) : net();
        return method == Method.NO_REFUNDS || amount > left - refunded(RefundStatus.PENDING)
                ? null
                : with(all, disputed);
    }

    /** Changes the oldest refund in a status. */
    @Nullable
    ProviderBooks changeRefund(RefundStatus from, RefundStatus to) {
        return changeRefund(refunds, from, to);
    }

    /** A retry can fail before the refunds of other items. */
    @Nullable
    ProviderBooks failNewestRefund() {
        return changeRefund(refunds.reversed(), RefundStatus.SUCCEEDED, RefundStatus.FAILED);
    }

    private @Nullable ProviderBooks changeRefund(List<Refund> candidates, RefundStatus from, RefundStatus to) {
        for (Refund old : candidates) {
            if (old.status() == from) {
                var all = new ArrayList<>(refunds);
                all.set(
                        all.indexOf(old),
                        new Refund(old.id(), old.callId(), old.amount(), to, null, null, null, null, old.refundNo()));
                return with(all, disputed);
            }
        }
        return null;
    }

    @Nullable
    ProviderBooks dispute() {
        return captured > 0 && disputed.isEmpty()
                ? with(refunds, List.of(new BalanceTransaction("txn_out", -captured)))
                : null;
    }

    @Nullable
    ProviderBooks winDispute() {
        return disputed.size() == 1 && method != Method.DEBIT
                ? with(refunds, List.of(disputed.getFirst(), new BalanceTransaction("txn_back", captured)))
                : null;
    }

    @Nullable
    ProviderBooks changeReview(@Nullable ReviewStatus from, ReviewStatus to) {
        return review == from && (stage == Stage.HELD || stage == Stage.CAPTURED)
                ? new ProviderBooks(stage, captured, capturedBy, refunds, disputed, paidLate, to, method)
                : null;
    }

    ProviderBooks with(List<Refund> allRefunds, List<BalanceTransaction> transactions) {
        return new ProviderBooks(
                stage, captured, capturedBy, List.copyOf(allRefunds), transactions, paidLate, review, method);
    }

    private ProviderBooks with(Stage next, long amount, @Nullable UUID key, Method chosen) {
        boolean late = paidLate || stage == Stage.PAGE_CLOSED;
        return new ProviderBooks(next, amount, key, refunds, disputed, late, review, chosen);
    }

    long refunded(RefundStatus status) {
        long sum = 0;
        for (Refund refund : refunds) {
            sum += refund.status() == status ? refund.amount() : 0;
        }
        return sum;
    }

    /** What the payer has paid and not got back. */
    long net() {
        return captured - refunded(RefundStatus.SUCCEEDED) - (disputed.size() == 1 ? captured : 0);
    }

    /** What has gone back to the payer, or is on its way. */
    long returning() {
        return captured - net() + refunded(RefundStatus.PENDING);
    }

    /** Whether the payer's money is held, being collected or taken. */
    boolean hasMoney() {
        return stage == Stage.HELD || stage == Stage.PROCESSING || stage == Stage.CAPTURED;
    }

    Snapshot snapshot(long total) {
        Snapshot.Status status = switch (stage) {
            case OPEN -> Snapshot.Status.OPEN;
            case HELD -> Snapshot.Status.HELD;
            case CAPTURED -> Snapshot.Status.CAPTURED;
            case PROCESSING -> Snapshot.Status.PROCESSING;
            case PAGE_CLOSED, RELEASED, FAILED -> Snapshot.Status.CLOSED;
        };
        boolean open = disputed.size() == 1 && method != Method.DEBIT;
        String verdict = open ? "open" : disputed.size() == 1 ? "lost" : "won";
        return new Snapshot(
                status,
                SampleData.EUR,
                total,
                captured,
                CardWorker.NOW,
                stage == Stage.RELEASED,
                stage == Stage.FAILED || stage == Stage.PAGE_CLOSED ? "declined" : null,
                new Snapshot.References("cs", "pi", "ch", "txn"),
                refunds,
                disputed.isEmpty()
                        ? List.of()
                        : List.of(new Snapshot.Dispute("dp", captured, verdict, open, null, disputed)),
                review == null ? null : new Snapshot.Review("prv", review, null),
                stage == Stage.OPEN || stage == Stage.PAGE_CLOSED ? null : PAYER,
                null);
    }
}
