package dev.paysaga.simulation;

import static dev.paysaga.explorer.Invariant.always;
import static dev.paysaga.explorer.Invariant.atRest;
import static dev.paysaga.simulation.CardInvariants.books;
import static dev.paysaga.simulation.PaymentInvariants.each;
import static dev.paysaga.simulation.PaymentInvariants.eachAtRest;

import dev.paysaga.account.domain.provider.Snapshot;
import dev.paysaga.account.domain.provider.Snapshot.RefundStatus;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind;
import dev.paysaga.events.PayerBalance;
import dev.paysaga.events.RefundKind;
import dev.paysaga.explorer.Invariant;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.order.domain.Refund;
import dev.paysaga.simulation.PaymentInvariants.Saga;
import dev.paysaga.simulation.ProviderBooks.Stage;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The invariants from the payer's side. What is due follows from the provider's books, the {@link Pocket} and what was asked for, never
 * from a service's own sums.
 */
final class PayerInvariants {

    private PayerInvariants() {}

    /** @param oneClaim whether all refunds are meant for one {@link SampleData#CLAIM} */
    static List<Invariant> all(boolean oneClaim) {
        return List.of(
                always(
                        "no refund or decision overpays",
                        each(saga -> pocket(saga).overpaid())),
                always(
                        "one order number takes money once",
                        each(saga -> saga.money().provider().lost() instanceof LostPage lost
                                        && lost.books().hasMoney()
                                        && books(saga).hasMoney()
                                ? "the lost page is " + lost.books().stage() + ", the new one "
                                        + books(saga).stage()
                                : null)),
                atRest(
                        "no lost page stays open",
                        each(saga -> saga.money().provider().lost() instanceof LostPage lost
                                        && lost.books().stage() == Stage.OPEN
                                ? "it can be paid"
                                : null)),
                atRest(
                        "the payer has paid what is due, or one work order shows the difference",
                        eachAtRest(saga -> isShown(saga, oneClaim))),
                atRest("the order shows the payer's balance", eachAtRest(saga -> shopSees(saga, oneClaim))));
    }

    /** The debt that a work order shows; negative if the payer owes it, and 0 if it is about none. */
    static long owedToPayer(AccountWorkOrder item) {
        long amount = item.subject() == null
                ? 0
                : Objects.requireNonNullElse(item.subject().amount(), 0L);
        return switch (item.kind()) {
            case REFUND_SUSPENDED, REFUND_OWED -> amount;
            case REPAID_TWICE, CHARGED_BACK -> -amount;
            default -> 0;
        };
    }

    private static @Nullable String isShown(Saga saga, boolean oneClaim) {
        if (!(difference(saga, oneClaim) instanceof Long owed)) {
            return null;
        }
        List<Long> shown = saga.money().workOrders().values().stream()
                .filter(AccountWorkOrder::isOpen)
                .map(PayerInvariants::owedToPayer)
                .filter(amount -> amount != 0)
                .toList();
        boolean fits = shown.isEmpty()
                ? owed == 0 || owed == pocket(saga).accepted()
                : owed != 0 && shown.equals(List.of(owed));
        return fits ? null : "owed to the payer " + owed + ", work orders " + shown;
    }

    private static @Nullable String shopSees(Saga saga, boolean oneClaim) {
        if (!(difference(saga, oneClaim) instanceof Long owed)) {
            return null;
        }
        long taken = books(saga).captured();
        var real = new PayerBalance(taken, taken - outOfPocket(saga), owed);
        PayerBalance shown = saga.order().orElseThrow().balance().ofPayer();
        return shown.equals(real) ? null : "it shows " + shown + " instead of " + real;
    }

    /** What the payer has paid beyond what is due; null while that is open, or if the requests leave it unclear. */
    private static @Nullable Long difference(Saga saga, boolean oneClaim) {
        boolean undecided = !saga.isTerminal()
                || saga.world().wasSkipped(saga.number())
                || Stream.of(Kind.REFUND_UNKNOWN, Kind.PROVIDER_MISMATCH)
                        .anyMatch(kind -> saga.money().firstOpen(kind).isPresent());
        if (undecided) {
            return null;
        }
        Long granted =
                saga.status() == OrderStatus.CANCELED ? Long.valueOf(books(saga).captured()) : granted(saga, oneClaim);
        return granted == null
                ? null
                : Long.valueOf(outOfPocket(saga) - (books(saga).captured() - granted));
    }

    /** What the shop of a paid order meant to give back. Of several refunds with a failure, only the shop knows which replace others. */
    private static @Nullable Long granted(Saga saga, boolean oneClaim) {
        List<Long> asked = Stream.concat(
                        saga.refunds().stream()
                                .filter(refund -> RefundKind.of(refund.refundNo()) == RefundKind.REQUESTED)
                                .map(Refund::amount),
                        books(saga).refunds().stream()
                                .filter(made -> made.callId() == null
                                        || SampleData.LOST_REFUND.equals(made.refundNo())
                                                && saga.order()
                                                        .orElseThrow()
                                                        .refund(SampleData.LOST_REFUND)
                                                        .isEmpty())
                                .map(Snapshot.Refund::amount))
                .toList();
        long sum = asked.stream().mapToLong(Long::longValue).sum();
        long waived = pocket(saga).waived();
        if (asked.size() <= 1) {
            return sum - waived;
        }
        if (oneClaim) {
            return waived == 0 ? Long.valueOf(SampleData.CLAIM) : null;
        }
        boolean allPaid = sum == books(saga).refunded(RefundStatus.SUCCEEDED)
                && saga.refunds().stream().allMatch(refund -> refund.status().isClaimed());
        return allPaid ? Long.valueOf(sum) : null;
    }

    private static long outOfPocket(Saga saga) {
        return books(saga).net() - pocket(saga).paidElsewhere();
    }

    private static Pocket pocket(Saga saga) {
        return saga.money().provider().pocket();
    }
}
