package dev.paysaga.simulation;

import dev.paysaga.account.payment.domain.CallRules;
import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.CardCall;
import dev.paysaga.account.payment.domain.CardCalls;
import dev.paysaga.account.payment.domain.CardSnapshots;
import dev.paysaga.account.payment.domain.CardWait;
import dev.paysaga.account.payment.domain.Decision;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.PaymentAccounts;
import dev.paysaga.account.payment.domain.WorkOrderReactions;
import dev.paysaga.account.payment.domain.policy.LostNumber;
import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.events.ResolveWorkOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The decisions of account-service's worker. Tests override one to remove a safeguard. The clock stands still, and calls age instead. */
class CardWorker {

    static final Instant NOW = Instant.EPOCH;
    static final Instant RESTORED = NOW.minus(Duration.ofHours(1));
    static final Instant BEFORE_RESTORE = RESTORED.minusSeconds(1);
    static final Instant YESTERDAY = NOW.minus(Duration.ofHours(25));
    static final Instant LAST_MONTH = NOW.minus(Duration.ofDays(30));
    static final CallRules RULES = new CallRules(
            NOW, RESTORED, CallRules.at(NOW).keyLifetime(), CallRules.at(NOW).refundUnknown());

    Decision snapshot(Snapshot shown, Payment payment, PaymentAccounts accounts) {
        return CardSnapshots.on(shown, payment, accounts, NOW, Duration.ofDays(11));
    }

    Decision review(Payment payment, PaymentAccounts accounts) {
        return CardCalls.review(payment, accounts, RULES);
    }

    List<CardCall> sendable(Payment payment, PaymentAccounts accounts) {
        return CardCalls.sendable(payment, accounts, RULES);
    }

    Decision sending(CardCall call, Payment payment, PaymentAccounts accounts) {
        return CardCalls.sending(call, payment, accounts, NOW);
    }

    ProviderCall request(CardCall call, Payment payment) {
        return CardCalls.request(call, payment);
    }

    CardWait waitOf(Payment payment) {
        return CardWait.of(payment);
    }

    Decision outcome(Outcome outcome, UUID callId, Payment payment, PaymentAccounts accounts) {
        return CardCalls.on(outcome, callId, payment, accounts);
    }

    LostNumber number(@Nullable LostPage lost) {
        LostNumber known = lost == null ? LostNumber.FREE : lost.known();
        return LostNumber.of(known != null, known == null ? List.of() : List.of(known));
    }

    /** In the service, {@code DecisionInquiries} does that. */
    boolean inquiresBefore(String action, AccountWorkOrder.Kind kind) {
        return WorkOrderReactions.needsInquiry(action, kind);
    }

    Decision resolve(ResolveWorkOrder command, AccountWorkOrder workOrder, Payment payment, PaymentAccounts accounts) {
        return WorkOrderReactions.resolve(command, workOrder, payment, accounts);
    }

    /** Whether a new turn stops earlier ones from committing. In the service, {@code CardQueue} does that. */
    boolean fences() {
        return true;
    }

    /** Drops what no decision reads: sends beyond the second, and the history of settled calls. */
    static CardCall reduced(CardCall call) {
        boolean sentRefund = call.kind() == CardCall.Kind.REFUND && call.sends() > 0;
        return call.open()
                ? with(call, call.plannedAt(), call.state(), Math.min(2, call.sends()), call.firstSentAt())
                : with(call, NOW, CardCall.State.SUPERSEDED, sentRefund ? 1 : 0, null);
    }

    static CardCall due(CardCall call) {
        return call.isPostponed(NOW) ? with(call, NOW, call.state(), 0, null) : call;
    }

    static CardCall aged(CardCall call) {
        return call.sends() == 0 && !call.plannedAt().isBefore(NOW)
                ? call
                : with(call, YESTERDAY, call.state(), call.sends(), call.sends() == 0 ? null : YESTERDAY);
    }

    /** As in a backup from before its first send. */
    static CardCall restored(CardCall call) {
        return call.state() != CardCall.State.UNKNOWN || call.reported()
                ? call
                : with(
                        call,
                        YESTERDAY.equals(call.firstSentAt()) ? YESTERDAY : BEFORE_RESTORE,
                        CardCall.State.PLANNED,
                        0,
                        null);
    }

    static Payment withCalls(Payment payment, UnaryOperator<CardCall> change) {
        Card card = payment.card();
        return card == null
                ? payment
                : payment.withCard(
                        card.withCalls(card.calls().stream().map(change).toList()));
    }

    private static CardCall with(
            CardCall call, Instant planned, CardCall.State state, int sends, @Nullable Instant firstSent) {
        return new CardCall(
                call.id(),
                call.kind(),
                call.number(),
                call.generation(),
                call.amount(),
                planned,
                state,
                call.open(),
                sends,
                firstSent,
                call.keySpent() && sends > 0 && call.open(),
                call.refusal(),
                call.reported(),
                call.trace());
    }
}
