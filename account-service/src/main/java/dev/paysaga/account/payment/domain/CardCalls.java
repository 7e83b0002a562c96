package dev.paysaga.account.payment.domain;

import dev.paysaga.account.ledger.domain.Reasons;
import dev.paysaga.account.payment.domain.CardCall.Kind;
import dev.paysaga.account.payment.domain.CardCall.State;
import dev.paysaga.account.payment.domain.policy.LostNumber;
import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.account.provider.domain.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Decides which call to send and what its outcome proves. A worker repeats: inquire if the payment {@link #needsSnapshot}, {@link #review},
 * commit {@link #sending} for one {@link #sendable} call, send it, and commit its outcome.
 */
public final class CardCalls {

    private CardCalls() {}

    /** Whether to inquire before sending. The first send of a capture need not wait: a hold can only be captured once. */
    public static boolean needsSnapshot(Payment payment) {
        Card card = payment.requireCard();
        List<CardCall> open = card.openCalls();
        boolean newCapture = open.size() == 1
                && open.getFirst().kind() == Kind.CAPTURE
                && open.getFirst().state() == State.PLANNED
                && card.snapshot() instanceof Snapshot last
                && last.status() == Snapshot.Status.HELD
                && !card.has(Card.Fact.MISMATCH);
        return card.page() != null && !newCapture;
    }

    /**
     * A refund needs an inquiry that began after its request, and after the provider's last hint. An earlier one can miss a dashboard refund
     * for the same return.
     */
    public static boolean hasRefundToSend(Payment payment) {
        return active(payment).stream().anyMatch(call -> call.kind() == Kind.REFUND && call.state() != State.ACCEPTED);
    }

    /**
     * Must precede each snapshot, which would fail a refund that an operator gave up as unsent. A lost database may have sent it. It has
     * not sent one that had to wait even by what this database knows.
     */
    public static Decision beforeSnapshot(Payment payment, PaymentAccounts accounts, CallRules rules) {
        var change = new CardChange(payment, accounts);
        for (CardCall call : change.openCalls()) {
            if (call.sends() == 0
                    && Reasons.RETURNED_TO_MERCHANT.equals(call.refusal())
                    && rules.predatesRestore(call)) {
                change.put(call.sent(call.plannedAt()).stopped());
            } else if (call.state() == State.PLANNED && waitsForAnswer(call, payment)) {
                change.put(call.plannedAgain(CardCall.AFTER_ANSWER));
            }
        }
        return change.decision();
    }

    /**
     * Applies the passing of time. A spent key gets a new generation, since an unpublished page cannot be paid and a hold ends only
     * once. A refund could be paid twice, so it gets an operator instead.
     */
    public static Decision review(Payment payment, PaymentAccounts accounts, CallRules rules) {
        var change = new CardChange(payment, accounts);
        boolean mismatch = change.has(Card.Fact.MISMATCH);
        for (CardCall stored : change.openCalls()) {
            if (stored.state() == State.REFUSED || mismatch && stored.kind() != Kind.REFUND) {
                continue;
            }
            boolean inDoubt = stored.state() == State.PLANNED && rules.predatesRestore(stored);
            CardCall call = RefundLimits.apply(inDoubt ? stored.sent(stored.plannedAt()) : stored, change);
            change.put(call.hasWaited() ? afterWaiting(call, change, rules) : call);
            if (call.kind() != Kind.REFUND && rules.isSpent(call)) {
                change.put(call.closed(false));
                change.plan(call.kind(), call.number(), call.amount(), rules.now());
            } else if (call.kind() == Kind.REFUND && rules.isOverdue(call) && !call.reported()) {
                change.put(call.withWorkOrder());
                change.put(CardWorkOrders.refundUnknown(payment, call));
            }
        }
        return change.decision();
    }

    /** The key's lifetime begins with the answer. A lost database may have had that answer too, and have just sent the refund. */
    private static CardCall afterWaiting(CardCall call, CardChange change, CallRules rules) {
        if (call.state() != State.PLANNED || change.debts().waits(call.number())) {
            return call;
        }
        CardCall due = call.plannedAgain(rules.now());
        return rules.wasJustRestored() ? due.sent(rules.now()) : due;
    }

    /**
     * After a {@link #review}, at an account that is declared closed and does not respond. Fails the refunds that were never sent, so that
     * they become debts. The last snapshot stands in for the inquiry.
     */
    public static Decision atClosedAccount(
            Payment payment, PaymentAccounts accounts, Instant now, Duration debitRefundDelay) {
        var change = new CardChange(payment, accounts);
        if (change.has(Card.Fact.MISMATCH) || !(change.card().snapshot() instanceof Snapshot last)) {
            return change.decision();
        }
        change.openCalls().stream()
                .filter(call -> call.kind() == Kind.REFUND && call.state() == State.PLANNED && !call.isPostponed(now))
                .forEach(call ->
                        change.put(call.answered(State.REFUSED, false, Reasons.PROVIDER_REFUSED, call.trace())));
        CardRefunds.failRefused(last, change);
        if (change.isUnwanted() && last.status() == Snapshot.Status.CAPTURED) {
            UnwantedCards.undo(last, change, now, debitRefundDelay);
        }
        return change.decision();
    }

    /**
     * The calls that may be sent now, oldest first. The refunds that a blocked merchant requested wait. They must not fail: after a
     * restore, the provider may have paid them already.
     */
    public static List<CardCall> sendable(Payment payment, PaymentAccounts accounts, CallRules rules) {
        return active(payment).stream()
                .filter(call ->
                        call.state() != State.ACCEPTED && !rules.isSpent(call) && !call.isPostponed(rules.now()))
                .filter(call -> !waitsForAnswer(call, payment))
                .filter(call -> !accounts.isMerchantBlocked()
                        || call.kind() != Kind.REFUND
                        || call.number().equals(UnwantedCards.CANCEL))
                .toList();
    }

    static boolean waitsForAnswer(CardCall call, Payment payment) {
        return call.kind() == Kind.REFUND && payment.debts().waits(call.number());
    }

    /** No page is created unless its order's number and reference are known to be free. */
    public static boolean isDelayed(CardCall call, LostNumber number) {
        return number != LostNumber.FREE && call.kind() == Kind.START;
    }

    /** Declines a payment without a page if its order's number or reference has taken money before a restore. */
    public static Decision on(LostNumber number, Payment payment, PaymentAccounts accounts) {
        var change = new CardChange(payment, accounts);
        if (number == LostNumber.PAID && payment.status() == Payment.Status.CREATED) {
            change.close(Kind.START, false);
            change.decline(Payment.Status.FAILED, Reasons.ALREADY_PAID);
        }
        return change.decision();
    }

    /** When the next call may be sent, if all open calls are postponed. */
    public static Optional<Instant> postponedUntil(Payment payment, Instant now) {
        List<CardCall> open = payment.requireCard().openCalls();
        return open.stream().allMatch(call -> call.isPostponed(now))
                ? open.stream().map(CardCall::plannedAt).findFirst()
                : Optional.empty();
    }

    /** Must be committed before the call is sent. */
    public static Decision sending(CardCall call, Payment payment, PaymentAccounts accounts, Instant now) {
        var change = new CardChange(payment, accounts);
        change.put(call.sent(now));
        return change.decision();
    }

    /** The same for every send of the call. */
    public static ProviderCall request(CardCall call, Payment payment) {
        Card card = payment.requireCard();
        String currency = payment.requireTerms().currency();
        Card.Options options = Objects.requireNonNullElse(card.options(), Card.Options.NONE);
        return switch (call.kind()) {
            case START ->
                new ProviderCall.Start(
                        call.id(),
                        payment.orderId(),
                        call.amount(),
                        currency,
                        card.description(),
                        card.returnUrl(),
                        options.anyMethod(),
                        options.cancelUrl(),
                        options.locale(),
                        card.providerAccountId(),
                        options.purchase(),
                        options.reference());
            case CAPTURE -> new ProviderCall.Capture(call.id(), paymentRef(card), call.amount(), currency);
            case CLOSE ->
                new ProviderCall.Close(
                        call.id(), Objects.requireNonNull(card.page()).reference());
            case VOID -> new ProviderCall.VoidHold(call.id(), paymentRef(card));
            case REFUND -> new ProviderCall.Refund(call.id(), paymentRef(card), call.amount(), currency, call.number());
        };
    }

    /** Records the outcome of a send. Except for START, it has no effect before the next snapshot. */
    public static Decision on(Outcome outcome, UUID callId, Payment payment, PaymentAccounts accounts) {
        var change = new CardChange(payment, accounts);
        for (CardCall call : change.openCalls()) {
            if (call.id().equals(callId)) {
                change.put(answered(call, outcome));
                if (call.kind() == Kind.START) {
                    started(outcome, change);
                }
            }
        }
        return change.decision();
    }

    private static CardCall answered(CardCall call, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Accepted accepted -> call.answered(State.ACCEPTED, false, null, outcome.trace());
            case Outcome.Unknown unknown -> call.answered(State.UNKNOWN, unknown.keySpent(), null, outcome.trace());
            case Outcome.Refused refused ->
                isCertain(refused, call)
                        ? call.answered(State.REFUSED, false, reason(refused), outcome.trace())
                        : call.answered(State.UNKNOWN, false, null, outcome.trace());
        };
    }

    /** Whether no earlier send can take effect. An earlier START is harmless, and an unsupported amount fails every time. */
    private static boolean isCertain(Outcome.Refused refused, CardCall call) {
        return call.sends() == 1
                || refused.replayed()
                || call.kind() == Kind.START
                || refused.code().equals(Outcome.Refused.AMOUNT_NOT_SUPPORTED);
    }

    private static void started(Outcome outcome, CardChange change) {
        if (outcome instanceof Outcome.Accepted accepted) {
            change.become(Payment.Status.AUTHORIZING);
            change.open(new Card.Page(
                    accepted.reference(),
                    Objects.requireNonNull(accepted.nextAction()).url()));
            change.publish(PaymentEvents.actionRequired(change.payment()));
        } else if (outcome instanceof Outcome.Refused refused) {
            change.close(Kind.START, false);
            change.decline(Payment.Status.FAILED, reason(refused));
        }
    }

    private static List<CardCall> active(Payment payment) {
        Card card = payment.requireCard();
        return card.has(Card.Fact.MISMATCH)
                ? List.of()
                : card.openCalls().stream()
                        .filter(call -> call.state() != State.REFUSED)
                        .toList();
    }

    private static String reason(Outcome.Refused refused) {
        return switch (refused.code()) {
            case Outcome.Refused.AMOUNT_NOT_SUPPORTED -> Reasons.AMOUNT_NOT_SUPPORTED;
            case Outcome.Refused.CHARGE_DISPUTED -> Reasons.CHARGE_DISPUTED;
            default -> Reasons.PROVIDER_REFUSED;
        };
    }

    private static String paymentRef(Card card) {
        return Objects.requireNonNull(
                Objects.requireNonNull(card.snapshot()).references().payment());
    }
}
