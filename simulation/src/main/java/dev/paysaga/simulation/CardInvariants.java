package dev.paysaga.simulation;

import static dev.paysaga.explorer.Invariant.always;
import static dev.paysaga.explorer.Invariant.atRest;
import static dev.paysaga.simulation.PaymentInvariants.each;

import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.CardCall;
import dev.paysaga.account.payment.domain.PaymentRefund;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.provider.domain.Snapshot.RefundStatus;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.explorer.Invariant;
import dev.paysaga.order.domain.Capture;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.simulation.PaymentInvariants.Saga;
import dev.paysaga.simulation.ProviderBooks.Stage;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The invariants of card orders. They compare the services with the provider's own books. */
final class CardInvariants {

    private CardInvariants() {}

    static List<Invariant> all() {
        return List.of(
                always("only captured money is posted or confirmed", each(CardInvariants::captureIsReal)),
                always("a failed capture takes no money", each(CardInvariants::failedCaptureStaysFailed)),
                always("a refund is paid once, and as reported", each(CardInvariants::refundsAreReal)),
                always(
                        "an order is closed only when its payment is undone",
                        each(saga -> books(saga).paidLate() || wasAbandoned(saga)
                                ? null
                                : keepsAtMost(cameBack(books(saga)), saga))),
                always(
                        "the payer's details are not stored with the payment",
                        each(saga -> saga.payment().card() instanceof Card card
                                        && card.snapshot() instanceof Snapshot last
                                        && last.payer() != null
                                ? "they are in its snapshot"
                                : null)),
                atRest("the ledger equals the provider's books", each(CardInvariants::ledgerAgrees)),
                atRest(
                        "a canceled order keeps nothing",
                        each(saga -> saga.hasUnknownOutcome() ? null : keepsAtMost(shownAsOwed(saga), saga))),
                atRest("an unknown outcome has a work order", each(CardInvariants::unknownIsReported)),
                atRest("a waiting refund is shown to the shop, and only then", each(CardInvariants::waitIsShown)),
                atRest("the merchant knows all refunds and disputes", each(CardInvariants::merchantKnows)));
    }

    static boolean isSettled(Saga saga) {
        return ledgerAgrees(saga) == null && calls(saga).stream().noneMatch(CardCall::open);
    }

    private static @Nullable String captureIsReal(Saga saga) {
        long real = books(saga).captured();
        long confirmed =
                saga.status().isConfirmed() ? saga.order().orElseThrow().charged() : real;
        long posted = saga.captured() ? saga.payment().capturedAmount() : real;
        if (saga.status().isConfirmed() && saga.payment().reason() != null) {
            return "confirmed, and the payment is declined";
        }
        return confirmed == real && posted == real
                ? null
                : "provider " + real + ", account " + posted + ", order " + confirmed;
    }

    private static @Nullable String failedCaptureStaysFailed(Saga saga) {
        for (CardCall call : calls(saga)) {
            if (call.id().equals(books(saga).capturedBy())
                    && !wasAbandoned(saga)
                    && saga.order()
                                    .flatMap(order -> order.card().capture(call.number()))
                                    .orElseThrow()
                                    .status()
                            == Capture.Status.FAILED) {
                return call.number() + " failed and was executed";
            }
        }
        return saga.money().provider().misreported() ? "CaptureFailed without a hold" : null;
    }

    private static @Nullable String refundsAreReal(Saga saga) {
        var paid = new HashSet<String>();
        for (Snapshot.Refund real : books(saga).refunds()) {
            for (CardCall call : calls(saga)) {
                if (!call.id().equals(real.callId())) {
                    continue;
                }
                PaymentRefund own = saga.payment().refund(call.number()).orElseThrow();
                // An operator can give up a refund that executes later.
                boolean refused =
                        own.status() == PaymentRefund.Status.FAILED && !"RETURNED_TO_MERCHANT".equals(own.reason());
                if (!paid.add(call.number())) {
                    return call.number() + " was paid twice";
                }
                if (refused && real.status() != RefundStatus.FAILED
                        || own.status() == PaymentRefund.Status.COMPLETED && real.status() == RefundStatus.PENDING) {
                    return call.number() + " is " + own.status() + ", at the provider " + real.status();
                }
            }
        }
        return null;
    }

    /** Whether an operator has ended the payment. It is then undone after its order is closed. */
    static boolean wasAbandoned(Saga saga) {
        return saga.money().workOrders().values().stream()
                .anyMatch(item -> item.kind() == AccountWorkOrder.Kind.PROVIDER_MISMATCH
                        && item.resolution() instanceof AccountWorkOrder.Resolution decided
                        && decided.action().equals("RETURN"));
    }

    /** What can have come back to the merchant after the order was closed: by a failed refund, or a dispute that was won. */
    private static long cameBack(ProviderBooks books) {
        return books.disputed().size() == 2 ? books.captured() : books.refunded(RefundStatus.FAILED);
    }

    private static long shownAsOwed(Saga saga) {
        return saga.money()
                .firstOpen(AccountWorkOrder.Kind.REFUND_OWED)
                .map(PayerInvariants::owedToPayer)
                .orElse(0L);
    }

    private static @Nullable String keepsAtMost(long allowed, Saga saga) {
        Card card = saga.payment().card();
        if (saga.status() != OrderStatus.CANCELED || card == null) {
            return null;
        }
        ProviderBooks books = books(saga);
        long kept = books.net()
                - saga.money().workOrders().values().stream()
                        .filter(item -> item.kind() == AccountWorkOrder.Kind.REFUND_SUSPENDED && item.isOpen())
                        .mapToLong(AccountWorkOrder::suspended)
                        .sum()
                - books.refunded(RefundStatus.PENDING)
                - saga.money().provider().pocket().paidElsewhere();
        boolean payable = books.stage() == Stage.OPEN && card.page() != null;
        return payable || books.stage() == Stage.HELD || kept > allowed
                ? "canceled, at the provider " + books.stage()
                : null;
    }

    private static @Nullable String ledgerAgrees(Saga saga) {
        long owed = -saga.money().clearing();
        return owed == books(saga).net()
                ? null
                : "ledger " + owed + ", provider " + books(saga).net();
    }

    private static @Nullable String unknownIsReported(Saga saga) {
        long open = calls(saga).stream().filter(CardCall::open).count();
        long reported = saga.money().workOrders().values().stream()
                .filter(item ->
                        item.isOpen() && item.suspended() == 0 && item.kind() != AccountWorkOrder.Kind.REFUND_UNCLEAR)
                .filter(item -> PayerInvariants.owedToPayer(item) == 0)
                .count();
        long waiting = calls(saga).stream()
                .filter(CardCall::open)
                .filter(call -> call.kind() == CardCall.Kind.REFUND
                        ? saga.refundIsHeld() || (saga.awaitsAnswer() && !call.reported())
                        : saga.isProcessing())
                .count();
        // A processing payment can have a work order without a call.
        return open - waiting <= reported && reported <= open + (saga.isProcessing() ? 1 : 0)
                ? null
                : "open calls " + open + ", work orders " + reported;
    }

    /** The order has no deadline for such a refund, so the work order is all that leads to its end. */
    private static @Nullable String waitIsShown(Saga saga) {
        if (saga.lacksEvent() || saga.order().isEmpty() || saga.hasUnknownOutcome() || saga.refundIsHeld()) {
            return null;
        }
        boolean shown = saga.status() == OrderStatus.REFUNDING
                && !saga.order().orElseThrow().isWaiting();
        return shown == saga.awaitsAnswer() ? null : "the order shows a wait: " + shown + ", a work order: " + !shown;
    }

    private static @Nullable String merchantKnows(Saga saga) {
        if (!(saga.payment().card() instanceof Card card) || saga.lacksEvent()) {
            return null;
        }
        List<Card.Dispute> disputes = card.disputes();
        if (!books(saga).disputed().isEmpty()
                && disputes.stream()
                        .noneMatch(known ->
                                saga.told().contains("OrderDisputed/" + known.disputeId() + "/" + known.version()))) {
            return "a dispute was not reported";
        }
        boolean atRisk = books(saga).review() == Snapshot.ReviewStatus.OPEN
                || books(saga).disputed().size() == 1;
        if (saga.order().orElseThrow().risk().atRisk() != atRisk) {
            return atRisk ? "the order does not show its risk" : "the order is still at risk";
        }
        if (!saga.status().isPaid()) {
            return null; // the refunds of a canceled order are part of the payer's balance
        }
        long counted = saga.order().orElseThrow().refundedAmount();
        long real = books(saga).refunded(RefundStatus.SUCCEEDED);
        return counted == real ? null : "refunded by the order " + counted + ", by the provider " + real;
    }

    static ProviderBooks books(Saga saga) {
        return saga.money().provider().books();
    }

    private static List<CardCall> calls(Saga saga) {
        Card card = saga.payment().card();
        return card == null ? List.of() : card.calls();
    }
}
