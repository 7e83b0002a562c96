package dev.paysaga.order;

import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.OtherPayments;
import dev.paysaga.order.domain.Outcome;
import dev.paysaga.order.domain.References;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.store.LockedOrders;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.state.Cause;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Applies the decisions of {@link References} to locked orders, for requests over HTTP and Kafka alike. */
final class Attempts {

    private Attempts() {}

    /** Places an order whose number is free. Its reference, if it has one, must be locked. */
    static References.Placement place(Terms terms, LockedOrders orders, Cause cause, @Nullable String traceparent) {
        List<Order> earlier = orders.withReferenceOf(terms);
        return store(References.place(nextId(earlier), terms, earlier), orders, cause, traceparent);
    }

    /** The order's reference must be locked. */
    static Outcome paidAnotherWay(Order invoice, LockedOrders orders, Cause cause) {
        List<Order> earlier = orders.withReferenceOf(invoice.terms());
        return OtherPayments.obstacle(invoice, earlier)
                .orElseGet(() -> new Outcome.Accepted(
                        store(OtherPayments.place(nextId(earlier), invoice, earlier), orders, cause, null)
                                .placed()));
    }

    private static References.Placement store(
            References.Placement placement, LockedOrders orders, Cause cause, @Nullable String traceparent) {
        orders.place(placement.placed(), cause, traceparent);
        placement.steps().forEach(step -> record(step, orders, cause, traceparent));
        return placement;
    }

    /** Starts or cancels the order that is queued behind this one, if this one has its outcome. */
    static void dequeueBehind(Order earlier, LockedOrders orders, Cause cause) {
        References.dequeueBehind(earlier, orders.withReferenceOf(earlier.terms()))
                .forEach(step -> record(step, orders, cause, null));
    }

    /** Later than the earlier orders, even in the same millisecond or on a replica whose clock is behind. */
    private static UUID nextId(List<Order> earlier) {
        return EventIds.next(earlier.stream()
                .mapToLong(order -> EventIds.time(order.orderId()) + 1)
                .reduce(System.currentTimeMillis(), Math::max));
    }

    private static void record(References.Step step, LockedOrders orders, Cause trigger, @Nullable String traceparent) {
        orders.record(
                EventIds.derive(step.decision().order().orderId(), OrderService.SERVICE, step.cause(), 0),
                new Cause(step.cause(), null, trigger.actor()),
                step.decision(),
                traceparent);
    }
}
