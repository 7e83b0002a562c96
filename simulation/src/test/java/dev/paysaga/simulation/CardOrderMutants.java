package dev.paysaga.simulation;

import static dev.paysaga.simulation.Mutant.without;
import static dev.paysaga.simulation.PaymentWorld.Option.DASHBOARD_CAPTURE;
import static dev.paysaga.simulation.PaymentWorld.Option.DASHBOARD_REFUND;
import static dev.paysaga.simulation.PaymentWorld.Option.FAILING_REFUNDS;
import static dev.paysaga.simulation.PaymentWorld.Option.IN_TIME;
import static dev.paysaga.simulation.PaymentWorld.Option.MANUAL_CAPTURE;
import static dev.paysaga.simulation.SampleData.EUR;
import static dev.paysaga.simulation.SampleData.MERCHANT;
import static dev.paysaga.simulation.SampleData.ORDER;
import static dev.paysaga.simulation.SampleData.PRICE;
import static java.util.Objects.requireNonNull;

import dev.paysaga.events.CaptureFailed;
import dev.paysaga.events.CaptureRequested;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderPlaced;
import dev.paysaga.events.OrderRefunded;
import dev.paysaga.events.PaymentActionRequired;
import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentCaptured;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.RefundReported;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.RestockLine;
import dev.paysaga.explorer.Step;
import dev.paysaga.order.domain.Capture;
import dev.paysaga.order.domain.CardProgress;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.order.domain.Reactions;
import dev.paysaga.order.domain.Refund;
import dev.paysaga.order.domain.RefundStatus;
import dev.paysaga.order.domain.RefundTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Baskets and card orders without each safeguard of order-service and inventory-service. */
final class CardOrderMutants {

    private static final PaymentWorld CARD = PaymentWorld.ofOneCardOrder();
    private static final PaymentWorld MANUAL = CARD.and(MANUAL_CAPTURE);
    static final PaymentCaptured CAPTURED = new PaymentCaptured(ORDER, MERCHANT, EUR, PRICE);

    private CardOrderMutants() {}

    static List<Mutant> all() {
        return Stream.of(ofCaptures(), ofRefunds(), ofStock())
                .flatMap(List::stream)
                .toList();
    }

    /** The merchant sends the number of its refused capture again, and the order takes it as new. */
    static Mutant repeatedCaptureNo() {
        return command(
                "the order recognizes a repeated captureNo",
                MANUAL.providerFaults(1),
                "merchant captures all",
                order -> {
                    if (order.status() != OrderStatus.AUTHORIZED
                            || order.card().captures().size() > 1) {
                        return null;
                    }
                    var captures = new ArrayList<>(order.card().captures());
                    captures.add(new Capture("capture-1", order.terms().lines(), Capture.Status.REQUESTED, null));
                    var card = new CardProgress(null, order.card().captureBefore(), captures, null);
                    return step(
                            new Order(
                                    ORDER,
                                    order.terms(),
                                    OrderStatus.CAPTURING,
                                    null,
                                    order.acks(),
                                    List.of(),
                                    1,
                                    null,
                                    card,
                                    order.risk(),
                                    order.facts()),
                            new CaptureRequested(
                                    ORDER,
                                    MERCHANT,
                                    "capture-1",
                                    EUR,
                                    PRICE,
                                    order.terms().lines()));
                });
    }

    private static List<Mutant> ofCaptures() {
        Function<Order, @Nullable Step> cancel = order ->
                order.status().isUndecided() ? real(new PaymentDeclined(ORDER, MERCHANT, "TIMED_OUT"), order) : null;
        return List.of(
                on(
                        "an authorization does not confirm a card order",
                        CARD,
                        PaymentAuthorized.class,
                        (e, order) -> real(CAPTURED, order)),
                command("a capturing order cannot be canceled", CARD.canceled(), "merchant cancels", cancel),
                command("a capturing order does not time out", CARD, "time-out", cancel),
                on(
                        "CaptureFailed counts only for the open capture",
                        MANUAL.providerFaults(1).redelivered(1).and(IN_TIME),
                        CaptureFailed.class,
                        (e, order) -> order.card()
                                .open()
                                .map(open -> real(
                                        new CaptureFailed(ORDER, MERCHANT, open.captureNo(), e.getReason()), order))
                                .orElse(null)),
                on(
                        "a refused automatic capture cancels the order",
                        CARD.providerFaults(1),
                        CaptureFailed.class,
                        (e, order) -> step(order)),
                on(
                        "the order accepts a capture that it did not request",
                        CARD.and(DASHBOARD_CAPTURE),
                        PaymentCaptured.class,
                        (e, order) -> refuseIf(order.status().isUndecided()
                                && order.card().open().isEmpty())),
                on(
                        "a capture does not confirm a canceling order",
                        CARD.and(DASHBOARD_CAPTURE),
                        PaymentCaptured.class,
                        (e, order) -> order.status().isCanceling() ? real(e, placed(order)) : null),
                on(
                        "a late payment page does not reopen the order",
                        CARD,
                        PaymentActionRequired.class,
                        (e, order) -> real(e, placed(order))),
                on(
                        "an expired hold cancels a capturing order",
                        CARD,
                        PaymentDeclined.class,
                        (e, order) -> order.status() == OrderStatus.CAPTURING ? step(order) : null),
                on(
                        "the order counts the captured amount, not its total",
                        MANUAL,
                        PaymentCaptured.class,
                        (e, order) -> real(CAPTURED, order)));
    }

    private static List<Mutant> ofRefunds() {
        PaymentWorld outside = CARD.and(DASHBOARD_REFUND);
        return List.of(
                command(
                        "only captured units are restocked",
                        MANUAL.refunds(1).restocked(),
                        "merchant refunds 1 with restock",
                        order -> restock(order, 2)),
                command(
                        "units stay restocked when their refund fails later",
                        MANUAL.refunds(2).restocked().and(FAILING_REFUNDS),
                        "merchant refunds 1 with restock",
                        order -> restock(order, 1)),
                on(
                        "the order accepts a stale RefundCompleted after a reversal",
                        CARD.refunds(1).redelivered(1).and(FAILING_REFUNDS),
                        RefundCompleted.class,
                        (e, order) -> refuseIf(order.refunds().getFirst().reversed())),
                on(
                        "an outside refund is published after OrderPaid",
                        outside,
                        RefundReported.class,
                        (e, order) -> Step.of(
                                real(e, order).local(),
                                "",
                                new OrderRefunded(ORDER, MERCHANT, "1", e.getRefundNo(), EUR, 1L, 1L, null))),
                on(
                        "an outside refund is counted once",
                        outside.redelivered(1).and(IN_TIME),
                        RefundReported.class,
                        (e, order) -> real(
                                new RefundReported(
                                        ORDER, MERCHANT, "~" + order.refunds().size(), EUR, 1L),
                                order)));
    }

    private static List<Mutant> ofStock() {
        return List.of(
                without(
                        "inventory releases the units that were not captured",
                        MANUAL,
                        InventoryRole.NAME,
                        (event, local, shared, real) -> event instanceof OrderConfirmed
                                ? real.react(new OrderConfirmed(ORDER, MERCHANT), local, shared)
                                : null),
                without(
                        "lines without stock reserve nothing",
                        CARD,
                        InventoryRole.NAME,
                        (event, local, shared, real) -> {
                            if (!(event instanceof OrderPlaced e)) {
                                return null;
                            }
                            var stocked = e.getLines().stream()
                                    .map(line -> new OrderLine(line.getSku(), line.getQuantity(), line.getUnitPrice()))
                                    .toList();
                            return real.react(
                                    new OrderPlaced(
                                            ORDER, MERCHANT, "1", "", EUR, PRICE, stocked, e.getPayment(), null, null),
                                    local,
                                    shared);
                        }));
    }

    /** @param instead returns null for the real reaction */
    static <E> Mutant on(
            String safeguard, PaymentWorld world, Class<E> type, BiFunction<E, Order, @Nullable Step> instead) {
        return without(
                safeguard,
                world,
                OrderRole.NAME,
                (event, local, shared, real) -> type.isInstance(event)
                        ? instead.apply(type.cast(event), OrderRole.order(local).orElseThrow())
                        : null);
    }

    static Mutant command(String safeguard, PaymentWorld world, String name, Function<Order, @Nullable Step> instead) {
        return Mutant.with(safeguard, world, UnaryOperator.identity())
                .andCommand(
                        name,
                        (local, shared) -> OrderRole.order(requireNonNull(local))
                                .map(instead)
                                .orElse(null));
    }

    /** Refunds one cent of an order without open or completed refunds, and does not check the units. */
    private static @Nullable Step restock(Order order, long units) {
        if (order.status() != OrderStatus.PAID) {
            return null;
        }
        var terms = new RefundTerms(
                "refund-" + (order.refunds().size() + 1), 1, null, List.of(new RestockLine(SampleData.TEA, units)));
        var refunds = new ArrayList<>(order.refunds());
        refunds.add(new Refund(terms, RefundStatus.REQUESTED, null, 1, false));
        return step(
                new Order(
                        ORDER,
                        order.terms(),
                        OrderStatus.REFUNDING,
                        null,
                        order.acks(),
                        refunds,
                        1,
                        null,
                        order.card(),
                        order.risk(),
                        order.facts()),
                new RefundRequested(ORDER, MERCHANT, terms.refundNo(), EUR, 1L, null, terms.restock()));
    }

    private static @Nullable Step refuseIf(boolean refused) {
        if (refused) {
            throw new IllegalStateException("unexpected");
        }
        return null;
    }

    static Order placed(Order order) {
        return Reactions.place(ORDER, order.terms()).order();
    }

    static Step real(Object event, Order order) {
        return new OrderRole().react(event, Optional.of(order), "");
    }

    static Step step(Order order, Object... events) {
        return Step.of(Optional.of(order), "", events);
    }
}
