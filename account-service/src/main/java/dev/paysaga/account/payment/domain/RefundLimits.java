package dev.paysaga.account.payment.domain;

import dev.paysaga.account.ledger.domain.Reasons;
import dev.paysaga.account.payment.domain.CardCall.Kind;
import dev.paysaga.account.payment.domain.CardCall.State;
import dev.paysaga.events.PaymentBalance;
import java.util.List;

/**
 * Compares each card refund with the payment's balance before each send, right after an inquiry. The provider's own check is not
 * enough: it refunds a debit that the bank has returned (docs.stripe.com/payments/sepa-debit), and it knows neither what was paid
 * elsewhere nor what an operator saw.
 */
final class RefundLimits {

    private RefundLimits() {}

    /** Refuses a refund that would repay too much, or stops it if an earlier send may still take effect. Call it oldest first. */
    static CardCall apply(CardCall call, CardChange change) {
        if (call.kind() != Kind.REFUND || call.state() != State.PLANNED && call.state() != State.UNKNOWN) {
            return call;
        }
        PaymentBalance balance = change.balance();
        List<CardCall> later = later(call, change);
        long others = balance.returning() - call.amount() - unsent(later, change);
        long room = balance.taken() - others - UnwantedCards.suspended(change);
        if (call.state() == State.PLANNED && call.number().equals(UnwantedCards.CANCEL) && room > 0) {
            change.put(PaymentRefund.pending(call.number(), room, List.of()));
            return call.resized(room);
        }
        // The operator saw no later request, and the order accepted those in addition to this one.
        Long limit = change.card().promises().limits().get(call.number());
        boolean known = limit == null
                ? call.amount() > room || !mayRepeatPayOut(call, change)
                : others - sent(later, change) + call.amount() <= limit;
        if (call.amount() <= room && known) {
            return call;
        }
        return call.state() == State.PLANNED
                ? call.answered(
                        State.REFUSED, false, reason(balance, known || others == balance.chargedBack()), call.trace())
                : call.stopped();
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

    /** A program retries a failed refund without knowing that staff have paid it. */
    private static boolean mayRepeatPayOut(CardCall call, CardChange change) {
        return call.state() == State.PLANNED
                && !change.isUnwanted()
                && change.balance().paidElsewhere() > 0;
    }

    /** @param noUnknownRefund whether no refund can have replaced this one unseen */
    private static String reason(PaymentBalance balance, boolean noUnknownRefund) {
        if (!noUnknownRefund) {
            return Reasons.REFUNDED_ELSEWHERE;
        }
        return balance.chargedBack() > 0 ? Reasons.CHARGE_DISPUTED : Reasons.REFUND_EXCEEDS_CAPTURED;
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
