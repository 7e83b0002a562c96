package dev.paysaga.simulation;

import static dev.paysaga.account.provider.domain.Snapshot.RefundStatus.PENDING;
import static dev.paysaga.account.provider.domain.Snapshot.RefundStatus.SUCCEEDED;
import static dev.paysaga.simulation.CardMutations.REAL;
import static dev.paysaga.simulation.CardMutations.call;
import static dev.paysaga.simulation.CardMutations.changed;
import static dev.paysaga.simulation.CardMutations.copy;
import static dev.paysaga.simulation.CardMutations.dropping;
import static dev.paysaga.simulation.CardMutations.last;
import static dev.paysaga.simulation.CardMutations.never;
import static dev.paysaga.simulation.CardMutations.nothing;
import static dev.paysaga.simulation.CardMutations.outcome;
import static dev.paysaga.simulation.CardMutations.refunds;
import static dev.paysaga.simulation.CardMutations.review;
import static dev.paysaga.simulation.CardMutations.sendable;
import static dev.paysaga.simulation.CardMutations.snapshot;
import static dev.paysaga.simulation.CardMutations.transfer;
import static dev.paysaga.simulation.CardMutations.with;
import static dev.paysaga.simulation.CardMutations.worker;
import static dev.paysaga.simulation.Mutant.without;
import static dev.paysaga.simulation.PaymentWorld.Option.DASHBOARD_CAPTURE;
import static dev.paysaga.simulation.PaymentWorld.Option.DASHBOARD_REFUND;
import static dev.paysaga.simulation.PaymentWorld.Option.DISPUTE;
import static dev.paysaga.simulation.PaymentWorld.Option.FAILING_REFUNDS;
import static dev.paysaga.simulation.PaymentWorld.Option.IN_TIME;
import static dev.paysaga.simulation.PaymentWorld.Option.LATE_PAYER;
import static dev.paysaga.simulation.PaymentWorld.Option.PAUSED_WORKER;
import static dev.paysaga.simulation.PaymentWorld.Option.RESTORE;
import static dev.paysaga.simulation.PaymentWorld.Option.REVIEW;
import static dev.paysaga.simulation.PaymentWorld.Option.WRONG_SNAPSHOT;
import static dev.paysaga.simulation.SampleData.EUR;
import static dev.paysaga.simulation.SampleData.MERCHANT;
import static dev.paysaga.simulation.SampleData.ORDER;
import static dev.paysaga.simulation.SampleData.PRICE;

import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.payment.domain.CallRules;
import dev.paysaga.account.payment.domain.Card.Fact;
import dev.paysaga.account.payment.domain.CardCall;
import dev.paysaga.account.payment.domain.CardCall.Kind;
import dev.paysaga.account.payment.domain.CardCall.State;
import dev.paysaga.account.payment.domain.CardCalls;
import dev.paysaga.account.payment.domain.Decision;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.PaymentAccounts;
import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.events.CaptureFailed;
import dev.paysaga.events.CaptureRequested;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.PaymentCaptured;
import dev.paysaga.events.PaymentDisputed;
import dev.paysaga.events.PaymentReviewed;
import dev.paysaga.events.PaymentVoided;
import dev.paysaga.events.RefundReported;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.explorer.Step;
import dev.paysaga.simulation.AccountRole.Money;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Card payments without each safeguard of account-service. */
final class CardPaymentMutants {

    private static final PaymentWorld CARD = PaymentWorld.ofOneCardOrder();
    private static final PaymentWorld ONE_FAULT = CARD.providerFaults(1);
    private static final PaymentWorld TWO_FAULTS = CARD.providerFaults(2).and(IN_TIME);
    private static final PaymentWorld FAULTY_REFUND = ONE_FAULT.refunds(1).and(IN_TIME);

    private static final Outcome CERTAIN = new Outcome.Refused("refused", true, Outcome.Trace.NONE);

    private CardPaymentMutants() {}

    static List<Mutant> all() {
        return Stream.of(ofOutcomes(), ofKeys(), ofSnapshots(), ofUnwantedPayments(), ofRepeatedRequests())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Mutant> ofOutcomes() {
        return List.of(
                worker("a send is committed before the request leaves", TWO_FAULTS, new CardWorker() {
                    @Override
                    Decision sending(CardCall call, Payment payment, PaymentAccounts accounts) {
                        return nothing(payment, accounts);
                    }

                    @Override
                    Decision outcome(Outcome outcome, UUID id, Payment payment, PaymentAccounts accounts) {
                        return super.outcome(
                                outcome,
                                id,
                                super.sending(call(id, payment), payment, accounts)
                                        .payment(),
                                accounts);
                    }
                }),
                outcome(
                        "an unknown outcome is not a refusal",
                        ONE_FAULT,
                        (outcome, id, payment, accounts) -> REAL.outcome(
                                outcome instanceof Outcome.Unknown ? CERTAIN : outcome, id, payment, accounts)),
                outcome(
                        "a refusal is certain only for the only send or as a replay",
                        TWO_FAULTS,
                        (outcome, id, payment, accounts) -> REAL.outcome(
                                outcome instanceof Outcome.Refused ? CERTAIN : outcome, id, payment, accounts)),
                outcome(
                        "a refusal counts only after the next snapshot",
                        CARD.and(DASHBOARD_CAPTURE),
                        (outcome, id, payment, accounts) -> {
                            Decision real = REAL.outcome(outcome, id, payment, accounts);
                            return outcome instanceof Outcome.Refused
                                            && call(id, payment).kind() == Kind.CAPTURE
                                    ? REAL.snapshot(last(payment), real.payment(), accounts)
                                    : real;
                        }),
                snapshot(
                        "an accepted refund is complete only when it has succeeded",
                        CARD.refunds(1).and(FAILING_REFUNDS),
                        (shown, payment, accounts) -> REAL.snapshot(
                                refunds(
                                        shown,
                                        r -> r.status() == PENDING
                                                ? new Snapshot.Refund(
                                                        r.id(),
                                                        r.callId(),
                                                        r.amount(),
                                                        SUCCEEDED,
                                                        null,
                                                        null,
                                                        null,
                                                        null,
                                                        null)
                                                : r),
                                payment,
                                accounts)),
                snapshot(
                        "a refused capture does not fail while an earlier key may execute",
                        TWO_FAULTS,
                        (shown, payment, accounts) -> REAL.snapshot(
                                shown,
                                CardWorker.withCalls(
                                        payment,
                                        call -> call.kind() == Kind.CAPTURE && call.state() == State.REFUSED
                                                ? copy(call, call.id(), 0, State.REFUSED)
                                                : call),
                                accounts)));
    }

    private static List<Mutant> ofKeys() {
        Duration day = Duration.ofDays(1);
        return List.of(
                review("a spent key gets a new generation", ONE_FAULT, CardMutations::nothing),
                snapshot(
                        "a refused close or void is planned again",
                        ONE_FAULT,
                        (shown, payment, accounts) -> shown.withoutPayer()
                                                .equals(payment.requireCard().snapshot())
                                        && payment.requireCard().has(Fact.CANCELED)
                                        && payment.requireCard().calls().stream()
                                                .anyMatch(call -> call.state() == State.REFUSED)
                                ? nothing(payment, accounts)
                                : REAL.snapshot(shown, payment, accounts)),
                review("a refund never gets a new key", FAULTY_REFUND, (payment, accounts) -> {
                    CardCall call = payment.requireCard().calls().getLast();
                    return REAL.review(
                            call.kind() == Kind.REFUND && call.keySpent() ? withSecondKey(payment) : payment, accounts);
                }),
                sendable(
                        "a refund is not sent with a spent key",
                        FAULTY_REFUND,
                        payment -> payment.requireCard().calls().stream()
                                .filter(call -> call.open() && call.state() != State.REFUSED)
                                .toList()),
                review(
                        "a refund that stays unknown gets a work order",
                        FAULTY_REFUND,
                        (payment, accounts) -> CardCalls.review(
                                payment,
                                accounts,
                                new CallRules(CardWorker.NOW, CardWorker.NOW, day, day.multipliedBy(1000)))),
                review(
                        "calls from before a restore count as sent",
                        TWO_FAULTS.and(RESTORE),
                        (payment, accounts) -> CardCalls.review(payment, accounts, CallRules.at(CardWorker.NOW))));
    }

    private static List<Mutant> ofSnapshots() {
        return List.of(
                snapshot(
                        "a refund is recognized by its call id",
                        CARD.refunds(1),
                        (shown, payment, accounts) -> REAL.snapshot(
                                refunds(
                                        shown,
                                        r -> new Snapshot.Refund(
                                                r.id(), null, r.amount(), r.status(), null, null, null, null, null)),
                                payment,
                                accounts)),
                dropping(
                        "a refund that executes after it was given up is reported",
                        FAULTY_REFUND,
                        RefundReported.class::isInstance),
                worker(
                        "only the latest turn can commit its snapshot",
                        ONE_FAULT.and(PAUSED_WORKER, DASHBOARD_CAPTURE, IN_TIME),
                        new CardWorker() {
                            @Override
                            boolean fences() {
                                return false;
                            }
                        }),
                snapshot(
                        "a snapshot with another total is not applied",
                        ONE_FAULT.and(WRONG_SNAPSHOT),
                        (shown, payment, accounts) ->
                                REAL.snapshot(with(shown, PRICE, shown.refunds()), payment, accounts)),
                snapshot(
                        "a snapshot that goes backwards is not applied",
                        ONE_FAULT.and(WRONG_SNAPSHOT, DASHBOARD_REFUND),
                        (shown, payment, accounts) -> REAL.snapshot(
                                shown,
                                payment.status().isCaptured()
                                                && shown.refunds().size()
                                                        < last(payment)
                                                                .refunds()
                                                                .size()
                                        ? with(payment, payment.requireCard().facts(), shown)
                                        : payment,
                                accounts)),
                snapshot(
                        "postings are the difference between two snapshots",
                        CARD.and(DASHBOARD_REFUND),
                        (shown, payment, accounts) -> REAL.snapshot(
                                shown, with(payment, payment.requireCard().facts(), null), accounts)),
                dropping(
                        "a refund that fails later is reversed",
                        CARD.refunds(1).and(FAILING_REFUNDS),
                        transfer(Transfer.Kind.REFUND_REVERSAL)),
                dropping("a dispute posts a chargeback", CARD.and(DISPUTE), transfer(Transfer.Kind.CHARGEBACK)),
                dropping(
                        "a won dispute reverses its chargeback",
                        CARD.and(DISPUTE),
                        transfer(Transfer.Kind.CHARGEBACK_REVERSAL)),
                dropping("a review is published", CARD.and(REVIEW), PaymentReviewed.class::isInstance),
                dropping("a dispute is published", CARD.and(DISPUTE), PaymentDisputed.class::isInstance),
                snapshot(
                        "an outside refund waits for OrderConfirmed",
                        CARD.and(DASHBOARD_REFUND),
                        (shown, payment, accounts) -> REAL.snapshot(
                                shown,
                                shown.refunds().isEmpty()
                                        ? payment
                                        : with(payment, Set.of(Fact.CONFIRMED), last(payment)),
                                accounts)));
    }

    private static List<Mutant> ofUnwantedPayments() {
        return List.of(
                never("the page of a canceled order is closed", CARD, Kind.CLOSE),
                never("the hold of a canceled order is voided", CARD, Kind.VOID),
                never("the capture of a canceled order is refunded", CARD.and(DASHBOARD_CAPTURE), Kind.REFUND),
                snapshot(
                        "a payment that had ended is undone again",
                        CARD.and(LATE_PAYER),
                        (shown, payment, accounts) -> payment.requireCard().has(Fact.VOIDED)
                                ? nothing(payment, accounts)
                                : REAL.snapshot(shown, payment, accounts)),
                snapshot(
                        "a declined payment publishes no capture",
                        CARD.and(LATE_PAYER, DASHBOARD_CAPTURE),
                        (shown, payment, accounts) -> {
                            Decision real = REAL.snapshot(shown, payment, accounts);
                            return payment.reason() != null && shown.captured() > payment.capturedAmount()
                                    ? new Decision(
                                            real.payment(),
                                            accounts,
                                            real.transfers(),
                                            real.workOrders(),
                                            List.of(new PaymentCaptured(ORDER, MERCHANT, EUR, shown.captured())))
                                    : real;
                        }),
                dropping(
                        "money that cannot be refunded goes to suspense",
                        CARD.and(DASHBOARD_CAPTURE, FAILING_REFUNDS),
                        transfer(Transfer.Kind.SUSPEND).or(AccountWorkOrder.class::isInstance)),
                without(
                        "PaymentVoided waits for the provider",
                        CARD,
                        AccountRole.NAME,
                        (event, local, shared, real) -> event instanceof OrderCanceled
                                ? Step.of(
                                        real.react(event, local, shared).local(),
                                        shared,
                                        new PaymentVoided(ORDER, MERCHANT, "VOIDED"))
                                : null),
                without(
                        "a page that arrives after the cancellation is not published",
                        CARD,
                        AccountRole.NAME,
                        (event, local, shared, real) -> {
                            if (!(event instanceof OrderCanceled)
                                    || ((Money) local).payment().status() != Payment.Status.CREATED) {
                                return null;
                            }
                            Step step = real.react(event, local, shared);
                            return new Step(
                                    changed(
                                            step.local(),
                                            p -> CardWorker.withCalls(
                                                    p, call -> call(call.id(), ((Money) local).payment()))),
                                    shared,
                                    step.events());
                        }));
    }

    private static List<Mutant> ofRepeatedRequests() {
        UnaryOperator<Payment> forget = p -> p.withCard(p.requireCard()
                .withCalls(
                        p.requireCard().calls().stream().filter(CardCall::open).toList()));
        return List.of(
                without(
                        "a capture is requested once by its number",
                        ONE_FAULT.redelivered(1).and(IN_TIME),
                        AccountRole.NAME,
                        (event, local, shared, real) -> event instanceof CaptureRequested
                                ? real.react(event, changed(local, forget), shared)
                                : null),
                without(
                        "a repeated capture request gets its refusal again",
                        ONE_FAULT.parked(1).and(IN_TIME),
                        AccountRole.NAME,
                        (event, local, shared, real) -> event instanceof CaptureRequested
                                        && real.react(event, local, shared).events().stream()
                                                .anyMatch(CaptureFailed.class::isInstance)
                                ? Step.of(local, shared)
                                : null),
                without(
                        "a card refund is requested once by its number",
                        CARD.refunds(1).redelivered(1).and(IN_TIME),
                        AccountRole.NAME,
                        (event, local, shared, real) -> event instanceof RefundRequested
                                ? real.react(
                                        event,
                                        changed(local, p -> p.refunds().isEmpty() ? p : withSecondKey(p)),
                                        shared)
                                : null));
    }

    private static Payment withSecondKey(Payment payment) {
        var calls = new ArrayList<>(payment.requireCard().calls());
        calls.add(copy(calls.getLast(), ORDER, 1, State.PLANNED));
        return payment.withCard(payment.requireCard().withCalls(calls));
    }
}
