package dev.paysaga.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.explorer.Explorer;
import dev.paysaga.explorer.Step;
import dev.paysaga.order.domain.Ack;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.RefundStatus;
import dev.paysaga.reconciliation.Standing;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.avro.specific.SpecificRecord;
import org.junit.jupiter.api.Test;

/** The console tells a person which events an order waits for. Each event that changes an order must have been among them. */
class AwaitedEventsTest {

    private static final PaymentWorld ONE = PaymentWorld.ofOneOrder();

    @Test
    void an_order_changes_by_awaited_events_only() {
        assertThat(surprises(ONE.canceled().refunds(2).restocked().blocked())).isEmpty();
    }

    /** PaymentDeclined has released the units then, and order is about to get it: that event was awaited. */
    @Test
    void a_repeated_order_placed_can_be_answered_with_a_rejection_of_units_that_were_reserved() {
        assertThat(surprises(ONE.canceled().refunds(1).merchantBlocked().redelivered(1)))
                .containsExactly("STOCK_RESERVED StockRejected");
    }

    /** State and event of each change that was not awaited. */
    private static Set<String> surprises(PaymentWorld world) {
        var surprises = new ConcurrentSkipListSet<String>();
        Mutant watched = Mutant.without("nothing", world, OrderRole.NAME, (event, local, shared, real) -> {
            Step step = real.react(event, local, shared);
            if (event instanceof SpecificRecord known && !step.local().equals(local)) {
                String type = known.getSchema().getName();
                OrderRole.order(local)
                        .filter(order -> !isAwaited(type, order))
                        .ifPresent(order -> surprises.add(order.status() + " " + type));
            }
            return step;
        });
        assertThat(Explorer.exhaust(watched.choreography(), 100_000_000).exhausted())
                .isTrue();
        return surprises;
    }

    private static boolean isAwaited(String type, Order order) {
        return Standing.awaited(state(order)).stream()
                .anyMatch(awaited -> awaited.events().contains(type));
    }

    private static Standing.State state(Order order) {
        return new Standing.State(
                order.status().code(),
                order.acks().contains(Ack.STOCK_COMMITTED),
                order.acks().contains(Ack.PAYMENT_CAPTURED),
                order.acks().contains(Ack.STOCK_RELEASED),
                order.acks().contains(Ack.PAYMENT_VOIDED),
                count(order, RefundStatus.REQUESTED),
                count(order, RefundStatus.SUSPENDED),
                false,
                false,
                order.card().processing(),
                false,
                false);
    }

    private static int count(Order order, RefundStatus status) {
        return (int) order.refunds().stream()
                .filter(refund -> refund.status() == status)
                .count();
    }
}
