package dev.paysaga.simulation;

import static dev.paysaga.simulation.CardMutations.REAL;
import static dev.paysaga.simulation.CardMutations.copy;
import static dev.paysaga.simulation.CardMutations.dropping;
import static dev.paysaga.simulation.CardMutations.except;
import static dev.paysaga.simulation.CardMutations.never;
import static dev.paysaga.simulation.CardMutations.review;
import static dev.paysaga.simulation.CardMutations.snapshot;
import static dev.paysaga.simulation.CardMutations.transfer;
import static dev.paysaga.simulation.CardMutations.with;
import static dev.paysaga.simulation.CardMutations.worker;
import static dev.paysaga.simulation.CardOrderMutants.CAPTURED;
import static dev.paysaga.simulation.CardOrderMutants.command;
import static dev.paysaga.simulation.CardOrderMutants.on;
import static dev.paysaga.simulation.CardOrderMutants.placed;
import static dev.paysaga.simulation.CardOrderMutants.real;
import static dev.paysaga.simulation.CardOrderMutants.step;
import static dev.paysaga.simulation.Mutant.without;
import static dev.paysaga.simulation.PaymentWorld.Option.CHECKOUT;
import static dev.paysaga.simulation.PaymentWorld.Option.DEBIT;
import static dev.paysaga.simulation.PaymentWorld.Option.DISPUTE;
import static dev.paysaga.simulation.PaymentWorld.Option.IMMEDIATE;
import static dev.paysaga.simulation.PaymentWorld.Option.IN_TIME;
import static dev.paysaga.simulation.PaymentWorld.Option.LATE_PAYER;
import static dev.paysaga.simulation.PaymentWorld.Option.NO_HINTS;
import static dev.paysaga.simulation.PaymentWorld.Option.NO_REFUNDS;
import static dev.paysaga.simulation.PaymentWorld.Option.OVERDUE;
import static dev.paysaga.simulation.PaymentWorld.Option.SLOW_HOLD;
import static dev.paysaga.simulation.SampleData.EUR;
import static dev.paysaga.simulation.SampleData.MERCHANT;
import static dev.paysaga.simulation.SampleData.ORDER;
import static dev.paysaga.simulation.SampleData.PRICE;

import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.CardCall;
import dev.paysaga.account.payment.domain.CardSnapshots;
import dev.paysaga.account.payment.domain.CardWait;
import dev.paysaga.account.payment.domain.Decision;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.PaymentActionRequired;
import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.PaymentProcessing;
import dev.paysaga.events.PaymentVoided;
import dev.paysaga.explorer.Step;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.simulation.AccountRole.Money;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** CHECKOUT orders without each safeguard for immediate and delayed payment methods. */
final class CheckoutMutants {

    private static final PaymentWorld CARD = PaymentWorld.ofOneCardOrder();
    private static final PaymentWorld BY_DEBIT = CARD.and(CHECKOUT, DEBIT);
    private static final PaymentWorld SLOW = CARD.and(CHECKOUT, SLOW_HOLD, IN_TIME);
    private static final PaymentWorld RETURNED = BY_DEBIT.refunds(1).and(DISPUTE, IN_TIME);

    private CheckoutMutants() {}

    static List<Mutant> all() {
        return Stream.of(ofOrders(), ofProcessingPayments(), ofSlowCaptures(), ofRefunds())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Mutant> ofOrders() {
        var timedOut = new PaymentDeclined(ORDER, MERCHANT, "PAYMENT_TIMED_OUT");
        return List.of(
                on(
                        "PaymentProcessing ends the payer's timeout",
                        BY_DEBIT.and(IN_TIME),
                        PaymentProcessing.class,
                        (e, order) -> step(order)),
                on(
                        "PaymentProcessing does not confirm the order",
                        BY_DEBIT,
                        PaymentProcessing.class,
                        (e, order) -> real(CAPTURED, order)),
                on(
                        "a processing order is published",
                        BY_DEBIT,
                        PaymentProcessing.class,
                        (e, order) -> Step.of(real(e, order).local(), "")),
                command(
                        "a processing order does not time out",
                        BY_DEBIT,
                        "time-out",
                        order -> order.status() == OrderStatus.PROCESSING
                                ? real(timedOut, order)
                                : OrderRole.timeOut(Optional.of(order))),
                on(
                        "a processing order gets no payment page again",
                        BY_DEBIT.redelivered(1).and(IN_TIME),
                        PaymentActionRequired.class,
                        (e, order) -> order.status() == OrderStatus.PROCESSING ? real(e, placed(order)) : null),
                on(
                        "PaymentProcessing extends the deadline of a canceling order",
                        BY_DEBIT,
                        PaymentProcessing.class,
                        (e, order) -> order.status().isCanceling() ? step(order) : null),
                on(
                        "PaymentProcessing does not reopen a canceling order",
                        BY_DEBIT,
                        PaymentProcessing.class,
                        (e, order) -> order.status().isCanceling() ? real(e, placed(order)) : null),
                on(
                        "a failed payment cancels a processing order",
                        BY_DEBIT,
                        PaymentDeclined.class,
                        (e, order) -> order.status() == OrderStatus.PROCESSING ? step(order) : null),
                on(
                        "a processing order captures a hold",
                        SLOW,
                        PaymentAuthorized.class,
                        (e, order) -> order.status() == OrderStatus.PROCESSING ? step(order) : null));
    }

    private static List<Mutant> ofProcessingPayments() {
        return List.of(
                worker("the page of a CARD order offers only cards", CARD.and(DEBIT), new CardWorker() {
                    @Override
                    ProviderCall request(CardCall call, Payment payment) {
                        return call.kind() == CardCall.Kind.START
                                ? new ProviderCall.Start(
                                        call.id(), ORDER, PRICE, EUR, "", "", true, null, null, null, null, null)
                                : super.request(call, payment);
                    }
                }),
                processingAs("a processing payment is not posted", ids -> Snapshot.captured(EUR, PRICE, ids, PRICE)),
                processingAs(
                        "a processing payment has not ended",
                        ids -> Snapshot.unpaid(Snapshot.Status.CLOSED, EUR, PRICE, ids)),
                snapshot(
                        "PaymentProcessing is published also for a canceled order",
                        BY_DEBIT,
                        (shown, payment, accounts) -> {
                            Decision real = REAL.snapshot(shown, payment, accounts);
                            boolean canceled = payment.requireCard().has(Card.Fact.CANCELED);
                            return new Decision(
                                    real.payment(),
                                    accounts,
                                    real.transfers(),
                                    real.workOrders(),
                                    except(real.events(), event -> canceled && event instanceof PaymentProcessing));
                        }),
                snapshot(
                        "PaymentProcessing does not overtake a decline",
                        BY_DEBIT.and(LATE_PAYER),
                        (shown, payment, accounts) -> {
                            Decision real = REAL.snapshot(shown, payment, accounts);
                            boolean late = payment.status() == Payment.Status.FAILED
                                    && shown.status() == Snapshot.Status.PROCESSING;
                            return late
                                    ? new Decision(
                                            real.payment(),
                                            accounts,
                                            List.of(),
                                            List.of(),
                                            List.of(new PaymentProcessing(ORDER, MERCHANT, EUR, PRICE)))
                                    : real;
                        }),
                without(
                        "PaymentVoided waits until a processing payment is decided",
                        BY_DEBIT,
                        AccountRole.NAME,
                        (event, local, shared, real) -> event instanceof OrderCanceled
                                        && ((Money) local).payment().status() == Payment.Status.PROCESSING
                                ? Step.of(
                                        real.react(event, local, shared).local(),
                                        shared,
                                        new PaymentVoided(ORDER, MERCHANT, "VOIDED"))
                                : null),
                worker("a processing payment is polled", BY_DEBIT.and(NO_HINTS), new CardWorker() {
                    @Override
                    CardWait waitOf(Payment payment) {
                        return payment.status() == Payment.Status.PROCESSING ? CardWait.NOTHING : super.waitOf(payment);
                    }
                }),
                snapshot(
                        "a debit that fails before any inquiry has not timed out",
                        BY_DEBIT,
                        (shown, payment, accounts) -> REAL.snapshot(shown.withoutPayer(), payment, accounts)),
                snapshot(
                        "an operator can end a payment that is processing for a month",
                        BY_DEBIT.and(OVERDUE),
                        (shown, payment, accounts) -> shown.status() == Snapshot.Status.PROCESSING
                                        && CardWorker.LAST_MONTH.equals(
                                                payment.requireCard().processingSince())
                                ? CardSnapshots.on(shown, payment, accounts, CardWorker.LAST_MONTH)
                                : REAL.snapshot(shown, payment, accounts)),
                afterSnapshot(
                        "a snapshot is stored without its payer",
                        CARD,
                        (shown, next) -> with(next, next.requireCard().facts(), shown)));
    }

    private static List<Mutant> ofSlowCaptures() {
        return List.of(
                afterSnapshot(
                        "a capture stays open while it is processing",
                        SLOW.redelivered(1),
                        whileCapturing(next -> CardWorker.withCalls(next, CheckoutMutants::closed))),
                afterSnapshot(
                        "a payment stays CAPTURING while its capture is processing",
                        SLOW.redelivered(1),
                        whileCapturing(p -> new Payment(
                                ORDER, MERCHANT, Payment.Status.PROCESSING, p.terms(), null, List.of(), 0, p.card()))));
    }

    private static List<Mutant> ofRefunds() {
        return List.of(
                never(
                        "an immediate payment for a canceled order is refunded",
                        CARD.and(CHECKOUT, IMMEDIATE),
                        CardCall.Kind.REFUND),
                dropping(
                        "a payment by a method without refunds goes to suspense",
                        CARD.and(CHECKOUT, NO_REFUNDS),
                        transfer(Transfer.Kind.SUSPEND).or(AccountWorkOrder.class::isInstance)),
                review("a refund is withheld once the debit is returned", RETURNED, CardMutations::nothing),
                review(
                        "a withheld refund that was sent does not fail",
                        RETURNED.providerFaults(1),
                        (payment, accounts) -> REAL.review(
                                payment.requireCard().disputes().isEmpty()
                                        ? payment
                                        : CardWorker.withCalls(
                                                payment,
                                                call -> call.state() == CardCall.State.UNKNOWN
                                                        ? copy(call, call.id(), 0, CardCall.State.PLANNED)
                                                        : call),
                                accounts)),
                dropping("a return after a refund gets a work order", RETURNED, AccountWorkOrder.class::isInstance));
    }

    private interface Change {
        Payment apply(Snapshot shown, Payment next);
    }

    private static Change whileCapturing(UnaryOperator<Payment> change) {
        return (shown, next) ->
                shown.status() == Snapshot.Status.PROCESSING && next.status() == Payment.Status.CAPTURING
                        ? change.apply(next)
                        : next;
    }

    private static Mutant afterSnapshot(String safeguard, PaymentWorld world, Change change) {
        return snapshot(safeguard, world, (shown, payment, accounts) -> {
            Decision real = REAL.snapshot(shown, payment, accounts);
            return new Decision(
                    change.apply(shown, real.payment()), accounts, real.transfers(), real.workOrders(), real.events());
        });
    }

    private static Mutant processingAs(String safeguard, Function<Snapshot.References, Snapshot> changed) {
        return snapshot(
                safeguard,
                BY_DEBIT.and(IN_TIME),
                (shown, payment, accounts) -> REAL.snapshot(
                        shown.status() == Snapshot.Status.PROCESSING ? changed.apply(shown.references()) : shown,
                        payment,
                        accounts));
    }

    private static CardCall closed(CardCall c) {
        return new CardCall(
                c.id(),
                c.kind(),
                c.number(),
                c.generation(),
                c.amount(),
                c.plannedAt(),
                CardCall.State.SUPERSEDED,
                false,
                0,
                null,
                false,
                null,
                false,
                c.trace());
    }
}
