package dev.paysaga.simulation;

import static dev.paysaga.explorer.Invariant.always;
import static dev.paysaga.explorer.Invariant.atRest;
import static dev.paysaga.simulation.PaymentInvariants.each;

import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.explorer.Invariant;
import dev.paysaga.explorer.View;
import dev.paysaga.order.domain.Cancellation;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.OtherPayments;
import dev.paysaga.simulation.PaymentInvariants.Saga;
import dev.paysaga.simulation.ProviderBooks.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The invariants of attempts with one reference. They judge by the provider's books and the wallet, not by the orders. */
final class AttemptInvariants {

    private AttemptInvariants() {}

    /** @param undisturbed whether no order times out or is canceled, and no payment fails */
    static List<Invariant> all(boolean undisturbed) {
        var all = new ArrayList<>(List.of(
                always("one attempt at most is payable, held, processing or paid", AttemptInvariants::oneIsLive),
                always(
                        "a payment in another way counts only once no page can keep money",
                        AttemptInvariants::anotherWayIsAlone),
                atRest(
                        "a payment in another way counts, or has a work order",
                        each(AttemptInvariants::anotherWayIsNotLost)),
                always(
                        "a replaced attempt is never charged",
                        each(saga -> has(saga, Cancellation.REPLACED)
                                        && (saga.captured()
                                                || CardInvariants.books(saga).hasMoney())
                                ? "it is"
                                : null)),
                always(
                        "an attempt is already paid only if the payer has paid another",
                        AttemptInvariants::alreadyPaidIsTrue),
                always(
                        "an attempt does not lack the stock of the one that it replaces",
                        each(saga -> has(saga, "OUT_OF_STOCK") ? "it is out of stock" : null))));
        if (undisturbed) {
            all.add(atRest(
                    "one attempt is paid",
                    world -> count(
                                            world,
                                            saga -> saga.status().isPaid()
                                                    || saga.isProcessing()
                                                    || has(saga, Cancellation.PAID_ANOTHER_WAY))
                                    == 1
                            ? null
                            : "none is"));
        }
        return all;
    }

    private static @Nullable String oneIsLive(View world) {
        long live = count(world, AttemptInvariants::isLive);
        return live > 1 ? live + " are" : null;
    }

    /** The invariants of cards check that a canceled order returns its money, or has a work order. */
    private static @Nullable String anotherWayIsAlone(View world) {
        boolean counts = count(world, saga -> has(saga, Cancellation.PAID_ANOTHER_WAY)) > 0;
        Predicate<Saga> payable = saga ->
                saga.payment().card() != null && CardInvariants.books(saga).stage() == Stage.OPEN;
        return counts
                        && count(
                                        world,
                                        saga -> isLive(saga)
                                                && (payable.test(saga)
                                                        || !saga.status().isCanceling()))
                                > 0
                ? "one can"
                : null;
    }

    private static @Nullable String anotherWayIsNotLost(Saga saga) {
        boolean decided = has(saga, Cancellation.PAID_ANOTHER_WAY);
        return saga.order()
                .filter(order -> order.attempt().anotherWay() && !decided && !OtherPayments.isPaidTwice(order))
                .map(order -> "it is " + order.status() + ", " + order.reason())
                .orElse(null);
    }

    private static boolean isLive(Saga saga) {
        if (!(saga.payment().card() instanceof Card card)) {
            return saga.payment().status().canMoveMoney();
        }
        ProviderBooks books = CardInvariants.books(saga);
        return switch (books.stage()) {
            case OPEN -> card.page() != null;
            case HELD, PROCESSING -> true;
            case CAPTURED -> books.net() > saga.money().provider().pocket().paidElsewhere();
            case PAGE_CLOSED, RELEASED, FAILED -> false;
        };
    }

    private static boolean wasPaid(Saga saga) {
        Stage stage = CardInvariants.books(saga).stage();
        return saga.order().orElseThrow().attempt().anotherWay()
                || saga.payment().status().canMoveMoney()
                || stage != Stage.OPEN && stage != Stage.PAGE_CLOSED;
    }

    private static @Nullable String alreadyPaidIsTrue(View world) {
        List<Order> refused = sagas(world)
                .filter(saga -> has(saga, Cancellation.ALREADY_PAID))
                .map(saga -> saga.order().orElseThrow())
                .toList();
        for (Order order : refused) {
            boolean named = sagas(world)
                    .filter(saga -> saga.order()
                            .filter(other ->
                                    other.orderId().equals(order.attempt().paidOrderId(order.reason())))
                            .isPresent())
                    .anyMatch(AttemptInvariants::wasPaid);
            if (!named) {
                return "the order that it names was never paid";
            }
        }
        return null;
    }

    private static boolean has(Saga saga, String reason) {
        return saga.order()
                .filter(order -> Objects.equals(order.reason(), reason))
                .isPresent();
    }

    private static long count(View world, Predicate<Saga> condition) {
        return sagas(world).filter(condition).count();
    }

    private static Stream<Saga> sagas(View world) {
        return IntStream.range(0, world.sagas()).mapToObj(number -> new Saga(world, number));
    }
}
