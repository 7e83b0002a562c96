package dev.paysaga.order;

import dev.paysaga.events.Amounts;
import dev.paysaga.events.OrderRejected;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.order.domain.Decision;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.OrderNumber;
import dev.paysaga.order.domain.Outcome;
import dev.paysaga.order.domain.PublishedHistory;
import dev.paysaga.order.domain.Reactions;
import dev.paysaga.order.domain.RestoredOrder;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.store.LockedOrders;
import dev.paysaga.order.store.OrderStore;
import dev.paysaga.order.store.RestoredRefusals;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.recovery.PublishedEvent;
import dev.paysaga.saga.recovery.RecoveryWorkOrders;
import dev.paysaga.saga.recovery.StateRecovery;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.saga.state.Cause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Restores orders that are missing after a failover or a restore. They keep their ids, so that a repeated
 * request finds its order. {@link PublishedHistory} derives their state from the published events.
 */
@Component
final class OrderRecovery implements StateRecovery {

    private static final Cause RECOVERY = Cause.of("Recovery", Actor.job("order-recovery"));

    private final TransactionOperations transaction;
    private final OrderStore store;
    private final OrderWorkOrders workOrders;
    private final OrderWriter writer;
    private final RecoveryWorkOrders unrecovered;
    private final RestoredRefusals refusals;

    OrderRecovery(
            TransactionOperations transaction,
            OrderStore store,
            OrderWorkOrders workOrders,
            OrderWriter writer,
            RecoveryWorkOrders unrecovered,
            RestoredRefusals refusals) {
        this.transaction = transaction;
        this.store = store;
        this.workOrders = workOrders;
        this.writer = writer;
        this.unrecovered = unrecovered;
        this.refusals = refusals;
    }

    @Override
    public int recover(Map<String, List<PublishedEvent>> events) {
        var byOrder = new HashMap<UUID, List<PublishedEvent>>();
        events.forEach((key, published) -> {
            // OrderRejected belongs to no order; its key is the number.
            if (!(published.getFirst().body() instanceof OrderRejected)) {
                byOrder.put(UUID.fromString(key), published);
            }
        });
        Integer count = transaction.execute(status -> {
            refusals.add(events.values().stream()
                    .flatMap(List::stream)
                    .filter(event -> event.body() instanceof OrderRejected rejected && rejected.getChange() != null)
                    .map(PublishedEvent::cause)
                    .toList());
            var duplicates = new HashMap<UUID, Order>();
            Set<UUID> placed = place(byOrder, duplicates);
            LockedOrders followed = store.lock(byOrder.keySet(), List.of());
            int changed = follow(followed, byOrder, placed);
            duplicates.forEach(this::undo);
            for (Order order : followed.all()) {
                List<PublishedEvent> published = byOrder.get(order.orderId());
                if (published != null
                        && order.terms().reference() != null
                        && !duplicates.containsKey(order.orderId())) {
                    undoRivals(order.orderId(), order.terms(), bodies(published));
                    replaceAgain(order.terms());
                }
            }
            return placed.size() + changed;
        });
        return count == null ? 0 : count;
    }

    /**
     * The outcome of a request with the number of a locked order. A restored order takes over the request's notifyUrl, because a conflict
     * would make the client order again under a new number.
     */
    Outcome placeAgain(Terms terms, Order stored) {
        return PublishedHistory.lacksOnlyNotifyUrl(stored, terms)
                        && store.restoreNotifyUrl(stored.orderId(), terms.notifyUrl(), RECOVERY)
                ? new Outcome.Repeated(stored)
                : Reactions.placeAgain(terms, stored);
    }

    /** Cancels an order that was placed twice, unless it is confirmed already. */
    private void undo(UUID orderId, Order twin) {
        LockedOrders orders = store.lock(orderId);
        Decision canceled = PublishedHistory.undo(orders.find(orderId).orElseThrow());
        orders.record(EventIds.derive(orderId, OrderService.SERVICE, "Duplicate", 0), RECOVERY, canceled);
        writer.saveRecovered(orders);
        workOrders.openDuplicate(canceled.order(), twin);
    }

    /**
     * Requests can be accepted before a loss is found. The ids of a reference grow, so a later order that is not restored itself may have
     * been placed without knowledge of these events.
     */
    private void undoRivals(UUID orderId, Terms terms, List<SpecificRecord> published) {
        LockedOrders orders = store.lockWithReference(terms);
        var reports = new ArrayList<Runnable>();
        for (Order rival : orders.withReferenceOf(terms)) {
            Order recovered = orders.find(orderId).orElseThrow();
            if (rival.orderId().compareTo(orderId) > 0
                    && PublishedHistory.undoRival(recovered, published, rival).orElse(null) instanceof Decision undone
                    && !store.wasRestored(rival.orderId(), RECOVERY)) {
                UUID cause = EventIds.derive(undone.order().orderId(), OrderService.SERVICE, "Duplicate", 0);
                orders.record(cause, RECOVERY, undone);
                reports.add(() -> workOrders.openRival(recovered, rival, undone.order()));
            }
        }
        writer.saveRecovered(orders);
        reports.forEach(Runnable::run);
    }

    /** Runs for every restored order of a reference, because the earlier and the queued one can be restored in either order. */
    private void replaceAgain(Terms terms) {
        LockedOrders orders = store.lockWithReference(terms);
        List<Order> attempts = orders.withReferenceOf(terms);
        for (Order earlier : attempts) {
            PublishedHistory.replaceAgain(earlier, attempts).ifPresent(step -> {
                UUID cause = EventIds.derive(earlier.orderId(), OrderService.SERVICE, step.cause(), 0);
                orders.record(cause, RECOVERY, step.decision());
            });
        }
        writer.saveRecovered(orders);
    }

    /**
     * Stores the orders that are missing, as they were placed.
     *
     * @param duplicates receives the orders whose number is taken, each with the order that has it
     */
    private Set<UUID> place(Map<UUID, List<PublishedEvent>> events, Map<UUID, Order> duplicates) {
        var placements = new HashMap<UUID, Decision>();
        events.forEach((orderId, published) ->
                PublishedHistory.placed(bodies(published)).ifPresent(placement -> placements.put(orderId, placement)));
        List<OrderNumber> numbers = placements.values().stream()
                .map(placement -> placement.order().terms().number())
                .toList();
        LockedOrders orders = store.lock(placements.keySet(), numbers);
        var missing = new HashMap<UUID, Instant>();
        placements.forEach((orderId, placement) -> {
            if (orders.find(orderId).isPresent()) {
                return;
            }
            Optional<Order> other = orders.find(placement.order().terms().number());
            other.ifPresent(twin -> duplicates.put(orderId, twin));
            Decision restored = other.isEmpty() ? placement : PublishedHistory.asDuplicate(placement.order());
            // Its events were published before.
            orders.place(new Decision(restored.order(), List.of()), RECOVERY, null);
            missing.put(
                    orderId, events.getOrDefault(orderId, List.of()).getFirst().at());
        });
        writer.saveRecovered(orders);
        store.setCreationTimes(missing);
        return missing.keySet();
    }

    /**
     * Applies the published events to their orders.
     *
     * @return how many orders changed, without those that were just restored
     */
    private int follow(LockedOrders orders, Map<UUID, List<PublishedEvent>> events, Set<UUID> placed) {
        var reports = new ArrayList<Runnable>();
        for (Order locked : orders.all()) {
            RestoredOrder<PublishedEvent> restored =
                    RestoredOrder.of(locked, events.getOrDefault(locked.orderId(), List.of()), PublishedEvent::body);
            for (RestoredOrder.Step<PublishedEvent> step : restored.steps()) {
                // The history has one entry per id. The cause needs its own: consumed again, it can add a payment page.
                orders.record(
                        step.event().id(),
                        new Cause(RECOVERY.type(), step.event().cause(), RECOVERY.actor()),
                        new Decision(step.after(), List.of()));
            }
            orders.record(
                    EventIds.derive(locked.orderId(), OrderService.SERVICE, "Recovery", 0),
                    RECOVERY,
                    new Decision(restored.order(), restored.unpublished()));
            restored.contradictions().forEach(event -> reports.add(() -> report(event, restored.order())));
        }
        writer.saveRecovered(orders);
        reports.forEach(Runnable::run);
        return (int) orders.changes().stream()
                .filter(change -> !placed.contains(change.before().orderId()))
                .count();
    }

    private void report(PublishedEvent contradiction, Order order) {
        long amount = contradiction.body() instanceof RefundRequested refund
                ? refund.getAmount()
                : order.terms().amount();
        unrecovered.notRecovered(
                contradiction.id(),
                order.orderId(),
                order.merchantId(),
                contradiction.body().getSchema().getName() + " for "
                        + Amounts.format(amount, order.terms().currency()) + " does not fit the " + order.status()
                        + " order " + order.orderId());
    }

    private static List<SpecificRecord> bodies(List<PublishedEvent> published) {
        return published.stream().map(PublishedEvent::body).toList();
    }
}
