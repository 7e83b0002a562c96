package dev.paysaga.order;

import dev.paysaga.events.SagaStuck;
import dev.paysaga.order.domain.CaptureTerms;
import dev.paysaga.order.domain.CardReactions;
import dev.paysaga.order.domain.Deadlines;
import dev.paysaga.order.domain.Decision;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.order.domain.OtherPayments;
import dev.paysaga.order.domain.Outcome;
import dev.paysaga.order.domain.Reactions;
import dev.paysaga.order.domain.RefundReactions;
import dev.paysaga.order.domain.RefundTerms;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.store.DeadlineStore;
import dev.paysaga.order.store.LockedOrders;
import dev.paysaga.order.store.OrderStore;
import dev.paysaga.order.store.WorkOrderStore;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.saga.state.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Changes orders for merchants and jobs. Each call is one transaction, which locks the order, and saves the decision with its events.
 * New orders go to {@link OrderPlacer}, and events of other services to {@link OrderParticipant}.
 */
@Component
public final class OrderService {

    private static final int OVERDUE_BATCH = 200;

    /** Part of event ids: never changes. */
    static final String SERVICE = "order";

    private static final Cause OVERDUE = Cause.of("Overdue", Actor.job("order-deadlines"));

    private final TransactionOperations transaction;
    private final OrderStore store;
    private final DeadlineStore deadlineStore;
    private final WorkOrderStore workOrderStore;
    private final OrderWriter writer;
    private final OrderWorkOrders workOrders;
    private final Deadlines deadlines;

    OrderService(
            TransactionOperations transaction,
            OrderStore store,
            DeadlineStore deadlineStore,
            WorkOrderStore workOrderStore,
            OrderWriter writer,
            OrderWorkOrders workOrders,
            Deadlines deadlines) {
        this.transaction = transaction;
        this.store = store;
        this.deadlineStore = deadlineStore;
        this.workOrderStore = workOrderStore;
        this.writer = writer;
        this.workOrders = workOrders;
        this.deadlines = deadlines;
    }

    /** Records that the reference of the stored order with these terms was paid in another way. */
    public Outcome paidAnotherWay(Terms terms, Actor actor) {
        Cause cause = Cause.of("PaidAnotherWay", actor);
        return inTransaction(
                () -> store.lockWithReference(terms),
                orders -> OrderPlacer.paidAnotherWay(orders.find(terms.number()).orElseThrow(), orders, cause));
    }

    /** Removes that record's mark, so that the reference can be paid again. */
    public Outcome removeMark(Terms terms, Actor actor) {
        return inTransaction(() -> store.lockWithReference(terms), orders -> {
            Outcome outcome =
                    OtherPayments.removeMark(orders.find(terms.number()).orElseThrow(), orders.withReferenceOf(terms));
            return record(outcome, "RemoveMark", Cause.of("RemoveMark", actor), orders);
        });
    }

    /** Cancels an order that is not confirmed yet. Empty if the merchant has no such order. */
    public Optional<Outcome> cancel(UUID orderId, String merchantId, Actor actor) {
        return decide(orderId, merchantId, "CancelOrder", Cause.of("CancelOrder", actor), Reactions::cancel);
    }

    /** Requests the capture of a card order. Empty if the merchant has no such order. */
    public Optional<Outcome> capture(UUID orderId, String merchantId, CaptureTerms terms, Actor actor) {
        return decide(
                orderId,
                merchantId,
                "CaptureOrder/" + terms.captureNo(),
                Cause.of("CaptureOrder", actor),
                order -> CardReactions.capture(terms, order));
    }

    /** Requests a refund, as {@link RefundReactions#request(RefundTerms, Long, Order)}. Empty if the merchant has no such order. */
    public Optional<Outcome> refund(
            UUID orderId, String merchantId, RefundTerms terms, @Nullable Long alreadyReturned, Actor actor) {
        return decide(
                orderId,
                merchantId,
                "RefundOrder/" + terms.refundNo(),
                Cause.of("RefundOrder", actor),
                order -> actor.kind() == Actor.Kind.OPERATOR
                        ? RefundReactions.requestByOperator(terms, alreadyReturned, order)
                        : RefundReactions.request(terms, alreadyReturned, order));
    }

    /**
     * Closes expired pages, cancels overdue orders that are not confirmed, and opens work orders about the others.
     *
     * @param delivery how this service's own events are delivered
     * @return whether there may be more overdue orders
     */
    public boolean settleOverdue(Delivery.State delivery) {
        Set<OrderStatus> states = deadlines.overdue(delivery::hasWorkedFor);
        boolean cards = deadlines.countForCards(delivery::hasWorkedFor);
        if (states.isEmpty() && !cards) {
            return false;
        }
        return Boolean.TRUE.equals(transaction.execute(status -> {
            LockedOrders orders = deadlineStore.lockOverdue(states, cards, delivery.behind(), OVERDUE_BATCH);
            deadlineStore.remove(writer.decide(orders, this::recordOverdue));
            return orders.all().size() == OVERDUE_BATCH;
        }));
    }

    /** Returns the orders that now wait for an operator. */
    private List<UUID> recordOverdue(LockedOrders orders) {
        var stuck = new ArrayList<UUID>();
        for (Order order : orders.all()) {
            UUID cause = EventIds.derive(order.orderId(), SERVICE, "Overdue", order.version());
            Decision timedOut = Reactions.overdue(order);
            var events = new ArrayList<>(timedOut.events());
            for (SpecificRecord event :
                    Reactions.stuck(order, orders.since(order.orderId())).events()) {
                events.add(event);
                workOrders.open(cause, (SagaStuck) event, order).ifPresent(events::add);
                stuck.add(order.orderId());
            }
            orders.record(cause, OVERDUE, new Decision(timedOut.order(), events));
        }
        return stuck;
    }

    /** Resolves the work orders about skipped events of orders that are settled: the orders did not need them. */
    public void settleSkippedEvents() {
        transaction.executeWithoutResult(status -> workOrderStore
                .lockSkippedOfSettledOrders()
                .forEach(workOrder -> workOrders.settle(workOrder, "its event was skipped, and the order is settled")));
    }

    private Optional<Outcome> decide(
            UUID orderId, String merchantId, String request, Cause cause, Function<Order, Outcome> decision) {
        return inTransaction(
                () -> store.lock(orderId),
                orders -> orders.find(orderId)
                        .filter(order -> order.merchantId().equals(merchantId))
                        .map(order -> record(decision.apply(order), request, cause, orders)));
    }

    /** @param request part of event ids: never changes */
    private static Outcome record(Outcome outcome, String request, Cause cause, LockedOrders orders) {
        if (outcome instanceof Outcome.Accepted(Decision accepted)) {
            orders.record(EventIds.derive(accepted.order().orderId(), SERVICE, request, 0), cause, accepted);
        }
        return outcome;
    }

    private <T> T inTransaction(Supplier<LockedOrders> lock, Function<LockedOrders, T> decisions) {
        return Objects.requireNonNull(transaction.execute(status -> writer.decide(lock.get(), decisions)));
    }
}
