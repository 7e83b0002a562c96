package dev.paysaga.order;

import dev.paysaga.events.SagaStuck;
import dev.paysaga.order.domain.CaptureTerms;
import dev.paysaga.order.domain.CardReactions;
import dev.paysaga.order.domain.Deadlines;
import dev.paysaga.order.domain.Decision;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.OrderNumber;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.order.domain.OtherPayments;
import dev.paysaga.order.domain.Outcome;
import dev.paysaga.order.domain.Reactions;
import dev.paysaga.order.domain.Reference;
import dev.paysaga.order.domain.RefundReactions;
import dev.paysaga.order.domain.RefundTerms;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.store.DeadlineStore;
import dev.paysaga.order.store.LockedOrders;
import dev.paysaga.order.store.OrderStore;
import dev.paysaga.order.store.ReferenceLocks;
import dev.paysaga.order.store.WorkOrderStore;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.outbox.Announcement;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.saga.state.Cause;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Carries out the requests of merchants and the work of jobs. Each call is one transaction, which locks the order, stores the
 * decision and appends its events to the outbox. Events of other services go to {@link OrderParticipant}.
 */
@Component
public final class OrderService {

    /** Part of event ids: never changes. */
    static final String SERVICE = "order";

    private static final Cause OVERDUE = Cause.of("Overdue", Actor.job("order-deadlines"));

    private final TransactionOperations transaction;
    private final OrderStore store;
    private final DeadlineStore deadlineStore;
    private final WorkOrderStore workOrderStore;
    private final OrderWriter writer;
    private final OrderWorkOrders workOrders;
    private final OrderRecovery recovery;
    private final Outbox outbox;
    private final Deadlines deadlines;
    private final int batch;

    OrderService(
            TransactionOperations transaction,
            OrderStore store,
            DeadlineStore deadlineStore,
            WorkOrderStore workOrderStore,
            OrderWriter writer,
            OrderWorkOrders workOrders,
            OrderRecovery recovery,
            Outbox outbox,
            Deadlines deadlines,
            OrderProperties properties) {
        this.transaction = transaction;
        this.store = store;
        this.deadlineStore = deadlineStore;
        this.workOrderStore = workOrderStore;
        this.writer = writer;
        this.workOrders = workOrders;
        this.recovery = recovery;
        this.outbox = outbox;
        this.deadlines = deadlines;
        this.batch = properties.deadlines().batch();
    }

    /** A new order that is not stored yet, with the trace context of its request. */
    public record Draft(
            Decision decision, Cause cause, @Nullable String traceparent) {

        public Order order() {
            return decision.order();
        }
    }

    /** For an order without a reference, or the first one of its reference. Call it on the thread of the request. */
    public Draft draft(Terms terms, Actor actor) {
        return new Draft(
                Reactions.place(EventIds.next(System.currentTimeMillis()), terms),
                Cause.of("PlaceOrder", actor),
                outbox.currentTraceparent());
    }

    /** Tells which drafts can be placed together: those with a new number and, if they have one, a new reference. Ask once for each. */
    public Pending<Predicate<Draft>> admit(List<Draft> drafts, RoundTrip trip) {
        List<Terms> all = drafts.stream().map(draft -> draft.order().terms()).toList();
        var references = ReferenceLocks.lockUnused(
                all.stream()
                        .map(Terms::scopedReference)
                        .filter(Objects::nonNull)
                        .toList(),
                trip);
        var numbers = store.used(all.stream().map(Terms::number).toList(), trip);
        return () -> {
            var unusedReferences = new HashSet<>(references.get());
            var usedNumbers = new HashSet<>(numbers.get());
            return draft -> {
                Terms terms = draft.order().terms();
                return usedNumbers.add(terms.number())
                        && (terms.reference() == null || unusedReferences.remove(terms.scopedReference()));
            };
        };
    }

    /** Places {@link #admit admitted} orders in the caller's transaction. The round trip fails if one of their numbers is used. */
    public void placeAll(List<Draft> drafts, RoundTrip trip) {
        LockedOrders orders = LockedOrders.none();
        drafts.forEach(draft -> orders.place(draft.decision, draft.cause, draft.traceparent));
        writer.save(orders, trip);
    }

    /** Places an order, unless its merchant has used its number before. */
    public Outcome place(Terms terms, Actor actor) {
        if (terms.scopedReference() instanceof Reference reference) {
            return inTransaction(() -> placeAttempt(terms, reference, actor));
        }
        return inTransaction(() -> {
            Draft draft = draft(terms, actor);
            if (store.insert(draft.order(), draft.cause)) {
                outbox.append(Announcement.of(draft.order().orderId(), draft.decision.events()));
                return new Outcome.Accepted(draft.decision);
            }
            OrderNumber number = terms.number();
            Order before = store.lock(List.of(), List.of(number), List.of())
                    .find(number)
                    .orElseThrow();
            return recovery.placeAgain(terms, before);
        });
    }

    private Outcome placeAttempt(Terms terms, Reference reference, Actor actor) {
        LockedOrders orders = store.lock(terms.number(), reference);
        Order before = orders.find(terms.number()).orElse(null);
        if (before != null) {
            return recovery.placeAgain(terms, before);
        }
        Decision placed = Attempts.place(terms, orders, Cause.of("PlaceOrder", actor), null)
                .placed();
        writer.save(orders);
        return new Outcome.Accepted(placed);
    }

    /** Records that the reference of the stored order with these terms was paid in another way. */
    public Outcome paidAnotherWay(Terms terms, Actor actor) {
        return inTransaction(() -> {
            LockedOrders orders = store.lockWithReference(terms);
            Outcome outcome = Attempts.paidAnotherWay(
                    orders.find(terms.number()).orElseThrow(), orders, Cause.of("PaidAnotherWay", actor));
            writer.save(orders);
            return outcome;
        });
    }

    /** Removes that record's mark, so that the reference can be paid again. */
    public Outcome removeMark(Terms terms, Actor actor) {
        return inTransaction(() -> {
            LockedOrders orders = store.lockWithReference(terms);
            Outcome outcome =
                    OtherPayments.removeMark(orders.find(terms.number()).orElseThrow(), orders.withReferenceOf(terms));
            if (outcome instanceof Outcome.Accepted(Decision removed)) {
                orders.record(
                        EventIds.derive(removed.order().orderId(), SERVICE, "RemoveMark", 0),
                        Cause.of("RemoveMark", actor),
                        removed);
                writer.save(orders);
            }
            return outcome;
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

    /** Requests a refund. Empty if the merchant has no such order. */
    public Optional<Outcome> refund(UUID orderId, String merchantId, RefundTerms terms, Actor actor) {
        return refund(orderId, merchantId, terms, null, actor);
    }

    /** @param alreadyReturned as in {@link RefundReactions#request(RefundTerms, Long, Order)} */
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
        Set<OrderStatus> states = deadlines.overdue(delivery.worked());
        boolean cards = deadlines.countForCards(delivery.worked());
        if (states.isEmpty() && !cards) {
            return false;
        }
        return inTransaction(() -> {
            LockedOrders orders = deadlineStore.lockOverdue(states, cards, delivery.behind(), batch);
            if (orders.all().isEmpty()) {
                return false;
            }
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
            writer.save(orders);
            deadlineStore.remove(stuck);
            return orders.all().size() == batch;
        });
    }

    /** Resolves the work orders about skipped events of orders that are settled: the orders did not need them. */
    public void settleSkippedEvents() {
        transaction.executeWithoutResult(status -> workOrderStore
                .lockSkippedOfSettledOrders()
                .forEach(workOrder -> workOrders.settle(workOrder, "its event was skipped, and the order is settled")));
    }

    private Optional<Outcome> decide(
            UUID orderId, String merchantId, String request, Cause cause, Function<Order, Outcome> decision) {
        return inTransaction(() -> {
            LockedOrders orders = store.lock(orderId);
            return orders.find(orderId)
                    .filter(order -> order.merchantId().equals(merchantId))
                    .map(order -> {
                        Outcome outcome = decision.apply(order);
                        if (outcome instanceof Outcome.Accepted(Decision accepted)) {
                            orders.record(EventIds.derive(orderId, SERVICE, request, 0), cause, accepted);
                            writer.save(orders);
                        }
                        return outcome;
                    });
        });
    }

    private <T> T inTransaction(Supplier<T> work) {
        return Objects.requireNonNull(transaction.execute(status -> work.get()));
    }
}
