package dev.paysaga.account.payment.domain;

import dev.paysaga.account.ledger.domain.Reasons;
import dev.paysaga.account.payment.domain.CardCall.Kind;
import dev.paysaga.account.payment.domain.CardCall.State;
import dev.paysaga.account.payment.domain.debts.RefundDebts;
import dev.paysaga.events.PaymentBalance;
import dev.paysaga.events.RefundKind;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares each card refund with the payment's balance before each send, right after an inquiry. The provider's own check is not
 * enough: it refunds a debit that the bank has returned (docs.stripe.com/payments/sepa-debit), and it knows neither what was paid
 * elsewhere nor what an operator saw.
 */
final class RefundLimits {

    private final CardCall call;
    private final CardChange change;
    private final PaymentBalance balance;
    private final List<CardCall> later;

    /** What has gone back, or can reach the payer before this refund. */
    private final long others;

    private RefundLimits(CardCall call, CardChange change) {
        this.call = call;
        this.change = change;
        this.balance = change.balance();
        this.later = change.card().calls().stream()
                .dropWhile(other -> !other.id().equals(call.id()))
                .skip(1)
                .filter(other -> other.kind() == Kind.REFUND)
                .toList();
        this.others = balance.returning()
                - call.amount()
                - unsent().mapToLong(CardCall::amount).sum();
    }

    /** Refuses a refund that would repay too much, or stops it if an earlier send may still take effect. Older calls go first. */
    static CardCall apply(CardCall call, CardChange change) {
        boolean maySend = call.state() == State.PLANNED || call.state() == State.UNKNOWN;
        return call.kind() == Kind.REFUND && maySend ? new RefundLimits(call, change).apply() : call;
    }

    /** Whether this pending refund exceeds the payment or what its caller knew, or was stopped for that. */
    static boolean isExcessive(CardCall call, CardChange change) {
        var limits = new RefundLimits(call, change);
        return limits.exceedsWhatCallerKnew() || call.amount() > limits.room();
    }

    private CardCall apply() {
        if (call.state() == State.PLANNED && RefundKind.of(call.number()) == RefundKind.CANCELLATION && room() > 0) {
            change.put(PaymentRefund.pending(call.number(), room(), List.of()));
            return call.resized(room());
        }
        if (exceedsWhatCallerKnew()) {
            return refuseExcess(others == balance.chargedBack() ? excessReason() : Reasons.REFUNDED_ELSEWHERE);
        }
        if (call.amount() > room()) {
            return refuseExcess(excessReason());
        }
        RefundDebts debts = change.debts();
        if (debts.waits(call.number())) {
            return call.state() == State.PLANNED ? call.plannedAgain(CardCall.AFTER_ANSWER) : call;
        }
        if (debts.without(unsent().map(CardCall::number).toList()).isMadeGood(call.number())) {
            change.put(debts.withheld(call.number()));
            return refuse(Reasons.REFUNDED_ELSEWHERE);
        }
        return call;
    }

    private CardCall refuseExcess(String reason) {
        if (call.state() == State.UNKNOWN && RefundKind.of(call.number()) == RefundKind.REQUESTED) {
            // It must stay excessive, even if another refund fails before staff abandon this one.
            change.put(change.card().promises().withLimit(call.number(), 0L));
        }
        return refuse(reason);
    }

    private CardCall refuse(String reason) {
        return call.state() == State.PLANNED
                ? call.answered(State.REFUSED, false, reason, call.trace())
                : call.stopped();
    }

    /** What the merchant still keeps. */
    private long room() {
        return balance.taken() - others - UnwantedCards.suspended(change);
    }

    /** The caller saw no later request, and the order accepted those in addition to this one. */
    private boolean exceedsWhatCallerKnew() {
        return limit() instanceof Long limit && others - sent() + call.amount() > limit;
    }

    private @Nullable Long limit() {
        return change.card().promises().limits().get(call.number());
    }

    private String excessReason() {
        return balance.chargedBack() > 0 ? Reasons.CHARGE_DISPUTED : Reasons.REFUND_EXCEEDS_CAPTURED;
    }

    /** The pending refunds that cannot reach the payer before this one. */
    private Stream<CardCall> unsent() {
        return change.openCalls().stream()
                .filter(other -> other.kind() == Kind.REFUND && !other.id().equals(call.id()))
                .filter(other ->
                        other.state() == State.REFUSED || other.state() == State.PLANNED && later.contains(other));
    }

    /** The later refunds that have reached the payer, or still may. */
    private long sent() {
        return later.stream()
                .filter(other -> other.sends() > 0 && other.state() != State.REFUSED)
                .filter(other -> change.refund(other.number()) instanceof PaymentRefund refund && refund.isClaimed())
                .mapToLong(CardCall::amount)
                .sum();
    }
}
