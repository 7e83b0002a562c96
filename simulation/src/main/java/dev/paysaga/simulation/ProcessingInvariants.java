package dev.paysaga.simulation;

import static dev.paysaga.explorer.Invariant.always;
import static dev.paysaga.explorer.Invariant.atRest;
import static dev.paysaga.simulation.CardInvariants.books;
import static dev.paysaga.simulation.CardInvariants.wasAbandoned;
import static dev.paysaga.simulation.PaymentInvariants.each;
import static java.time.Duration.ZERO;

import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.explorer.Invariant;
import dev.paysaga.inventory.domain.Reservation;
import dev.paysaga.order.domain.Deadlines;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.order.domain.Reactions;
import dev.paysaga.simulation.PaymentInvariants.Saga;
import dev.paysaga.simulation.ProviderBooks.Stage;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The invariants of payments that the provider decides days later, in addition to {@link CardInvariants}. */
final class ProcessingInvariants {

    private static final Duration WEEKS = Duration.ofDays(21);
    private static final Deadlines DEADLINES =
            new Deadlines(ZERO, ZERO, new Deadlines.Card(ZERO, ZERO, ZERO, ZERO, ZERO, ZERO, WEEKS));

    private ProcessingInvariants() {}

    static List<Invariant> all(boolean checkout) {
        return List.of(
                always(
                        "only a CHECKOUT payment is processing",
                        each(saga -> !checkout && saga.payment().status() == Payment.Status.PROCESSING
                                ? "a CARD payment is"
                                : null)),
                always(
                        "a processing order is neither timed out nor paid again",
                        each(ProcessingInvariants::keepsWaiting)),
                always("an order is closed only when its payment is decided", each(ProcessingInvariants::staysOpen)),
                atRest("an undecided payment gets a work order after weeks", each(ProcessingInvariants::isWatched)),
                always(
                        "a returned debit is not refunded",
                        each(saga -> saga.money().provider().sending() instanceof ProviderCall.Refund
                                        && saga.payment().requireCard().disputes().stream()
                                                .anyMatch(known -> known.withdrawn() > 0)
                                ? "a refund is sent after the return is known"
                                : null)),
                atRest("a failed payment cancels its order", each(ProcessingInvariants::failureCancels)));
    }

    private static @Nullable String keepsWaiting(Saga saga) {
        if (!saga.told().contains("OrderProcessing")) {
            return saga.status() == OrderStatus.PROCESSING ? "the merchant was not notified" : null;
        }
        Order order = saga.order().orElseThrow();
        if (order.reason() instanceof String reason && reason.endsWith("TIMED_OUT")) {
            return "canceled with " + reason;
        }
        boolean wanted =
                order.status() == OrderStatus.PROCESSING && saga.payment().reason() == null;
        if (wanted && saga.reservation().status() != Reservation.Status.RESERVED) {
            return "its stock is " + saga.reservation().status();
        }
        return order.card().actionUrl() == null ? null : "it shows a payment page";
    }

    private static @Nullable String staysOpen(Saga saga) {
        boolean closed = saga.status() == OrderStatus.CANCELED;
        return closed && saga.isProcessing() && !books(saga).paidLate() && !wasAbandoned(saga)
                ? "canceled, at the provider PROCESSING"
                : null;
    }

    /** A slow capture has the deadline of every capture. */
    private static @Nullable String isWatched(Saga saga) {
        if (!saga.isProcessing() || saga.isTerminal() || saga.lacksEvent() || saga.hasUnknownOutcome()) {
            return null;
        }
        Card card = saga.payment().requireCard();
        // WRITE_OFF is an operator's decision to keep waiting.
        if (CardWorker.LAST_MONTH.equals(card.processingSince()) && !card.has(Card.Fact.MISMATCH_WRITTEN_OFF)) {
            return "no operator can end it after a month";
        }
        Order order = saga.order().orElseThrow();
        if (Reactions.stuck(order, CardWorker.NOW).events().isEmpty()) {
            return order.status() + " gets none";
        }
        return WEEKS.equals(DEADLINES.of(order)) || books(saga).capturedBy() != null
                ? null
                : order.status() + " has a short deadline";
    }

    /** Other invariants ensure that a canceled order has no stock. */
    private static @Nullable String failureCancels(Saga saga) {
        if (books(saga).stage() != Stage.FAILED || saga.lacksEvent() || saga.hasUnknownOutcome()) {
            return null;
        }
        String reason = saga.payment().reason();
        boolean explained = reason == null
                || reason.equals("PAYMENT_FAILED")
                || saga.payment().status() == Payment.Status.REVERSED
                || books(saga).paidLate()
                || wasAbandoned(saga);
        return saga.status() == OrderStatus.CANCELED && explained ? null : saga.status() + ", declined with " + reason;
    }
}
