package dev.paysaga.account.payment.domain;

import dev.paysaga.account.ledger.domain.Reasons;
import dev.paysaga.account.payment.domain.CardCall.Kind;
import dev.paysaga.account.payment.domain.CardCall.State;
import dev.paysaga.events.PaymentBalance;
import dev.paysaga.events.RefundKind;
import java.util.List;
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
        this.later = later(call, change);
        this.others = balance.returning() - call.amount() - unsent(later, change);
    }

    /** Refuses a refund that would repay too much, or stops it if an earlier send may still take effect. Older calls go first. */
    static CardCall apply(CardCall call, CardChange change) {
        boolean maySend = call.state() == State.PLANNED || call.state() == State.UNKNOWN;
        return call.kind() == Kind.REFUND && maySend ? new RefundLimits(call, change).apply() : call;
    }

    private CardCall apply() {
        if (call.state() == State.PLANNED && RefundKind.of(call.number()) == RefundKind.CANCELLATION && room() > 0) {
            change.put(PaymentRefund.pending(call.number(), room(), List.of()));
            return call.resized(room());
        }
        String refusal = refusal();
        if (refusal == null) {
            return call;
        }
        return call.state() == State.PLANNED
                ? call.answered(State.REFUSED, false, refusal, call.trace())
                : call.stopped();
    }

    /** @return null if the refund may be sent */
    private @Nullable String refusal() {
        if (exceedsWhatCallerKnew()) {
            return others == balance.chargedBack() ? excessReason() : Reasons.REFUNDED_ELSEWHERE;
        }
        if (call.amount() > room()) {
            return excessReason();
        }
        if (mayRepeatPayOut()) {
            return Reasons.REFUNDED_ELSEWHERE;
        }
        return null;
    }

    /** What the merchant still keeps. */
    private long room() {
        return balance.taken() - others - UnwantedCards.suspended(change);
    }

    /** The caller saw no later request, and the order accepted those in addition to this one. */
    private boolean exceedsWhatCallerKnew() {
        return limit() instanceof Long limit && others - sent(later, change) + call.amount() > limit;
    }

    /** A program retries a failed refund without knowing that staff have paid it. */
    private boolean mayRepeatPayOut() {
        return limit() == null && call.state() == State.PLANNED && !change.isUnwanted() && balance.paidElsewhere() > 0;
    }

    private @Nullable Long limit() {
        return change.card().promises().limits().get(call.number());
    }

    private String excessReason() {
        return balance.chargedBack() > 0 ? Reasons.CHARGE_DISPUTED : Reasons.REFUND_EXCEEDS_CAPTURED;
    }

    /**
     * Whether a refund that was refused or given up has met another that its caller did not know of. Paying it could then repay twice.
     *
     * @param unseen the refunds at the provider that the balance does not have yet
     */
    static boolean isOvertaken(CardCall refused, long unseen, CardChange change) {
        Long limit = change.card().promises().limits().get(refused.number());
        List<CardCall> later = later(refused, change);
        long others = change.balance().returning() + unseen - unsent(later, change) - sent(later, change);
        return limit != null && others - change.balance().chargedBack() + refused.amount() > limit;
    }

    private static List<CardCall> later(CardCall call, CardChange change) {
        return change.card().calls().stream()
                .dropWhile(other -> !other.id().equals(call.id()))
                .skip(1)
                .filter(other -> other.kind() == Kind.REFUND)
                .toList();
    }

    /** The pending refunds that cannot reach the payer before this one. */
    private static long unsent(List<CardCall> later, CardChange change) {
        return change.openCalls().stream()
                .filter(other -> other.kind() == Kind.REFUND)
                .filter(other ->
                        other.state() == State.REFUSED || other.state() == State.PLANNED && later.contains(other))
                .mapToLong(CardCall::amount)
                .sum();
    }

    /** Those of these refunds that have reached the payer, or still may. */
    private static long sent(List<CardCall> calls, CardChange change) {
        return calls.stream()
                .filter(call -> call.sends() > 0 && call.state() != State.REFUSED)
                .filter(call -> change.refund(call.number()) instanceof PaymentRefund refund && refund.isClaimed())
                .mapToLong(CardCall::amount)
                .sum();
    }
}
