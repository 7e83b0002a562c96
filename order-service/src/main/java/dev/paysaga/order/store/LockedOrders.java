package dev.paysaga.order.store;

import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.order.domain.Decision;
import dev.paysaga.order.domain.OpenWorkOrder;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.OrderNumber;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.order.domain.Reference;
import dev.paysaga.order.domain.Refund;
import dev.paysaga.order.domain.RefundStatus;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.saga.outbox.Announcement;
import dev.paysaga.saga.state.Cause;
import dev.paysaga.saga.state.Transition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The orders that a transaction has locked, and its changes of them. They are in memory until {@link OrderStore#save}. */
public final class LockedOrders {

    /**
     * The change of one order in this transaction.
     *
     * @param before as it was locked
     * @param after as it is to be stored
     * @param restarted whether its deadline starts again although its state is the same
     */
    public record Change(Order before, Order after, boolean restarted) {}

    /** A refund as it is to be stored. */
    record ChangedRefund(UUID orderId, Refund refund) {}

    /** One change of a refund's state. */
    record RefundTransition(
            UUID orderId,
            String refundNo,
            UUID eventId,
            RefundStatus from,
            RefundStatus to,
            int version,
            Cause cause) {}

    private final Map<UUID, Order> before = new HashMap<>();
    private final Map<UUID, Order> now = new LinkedHashMap<>();
    private final Map<OrderNumber, UUID> byNumber = new HashMap<>();
    private final Set<UUID> stuck;
    private final Map<UUID, Instant> since;
    private final Map<UUID, OpenWorkOrder> openWorkOrders;
    private final Set<UUID> restarted = new HashSet<>();
    private final List<Transition> transitions = new ArrayList<>();
    private final List<RefundTransition> refundTransitions = new ArrayList<>();
    private final List<ResolveWorkOrder> resolutions = new ArrayList<>();
    private final List<Order> placed = new ArrayList<>();
    private final List<Announcement> events = new ArrayList<>();
    private final Map<Reference, List<UUID>> byReference = new HashMap<>();

    /**
     * @param orders as they are stored
     * @param stuck those without deadline although their state has one: a person has to decide
     * @param since when each of the others entered its state, if it has to leave it
     * @param openWorkOrders the open work orders that the transaction has locked, by id
     */
    LockedOrders(
            Collection<Order> orders,
            Set<UUID> stuck,
            Map<UUID, Instant> since,
            Map<UUID, OpenWorkOrder> openWorkOrders) {
        orders.forEach(this::add);
        this.stuck = Set.copyOf(stuck);
        this.since = Map.copyOf(since);
        this.openWorkOrders = new HashMap<>(openWorkOrders);
    }

    private void add(Order order) {
        before.put(order.orderId(), order);
        now.put(order.orderId(), order);
        byNumber.put(order.terms().number(), order.orderId());
        if (order.terms().scopedReference() instanceof Reference reference) {
            byReference.computeIfAbsent(reference, any -> new ArrayList<>()).add(order.orderId());
        }
    }

    /** For a transaction that only places orders. */
    public static LockedOrders none() {
        return new LockedOrders(List.of(), Set.of(), Map.of(), Map.of());
    }

    public Optional<Order> find(UUID orderId) {
        return Optional.ofNullable(now.get(orderId));
    }

    public Optional<Order> find(OrderNumber number) {
        return Optional.ofNullable(byNumber.get(number)).map(now::get);
    }

    /** The locked orders with the same reference as these terms; none if they have no reference. */
    public List<Order> withReferenceOf(Terms terms) {
        return byReference.getOrDefault(terms.scopedReference(), List.of()).stream()
                .flatMap(orderId -> find(orderId).stream())
                .toList();
    }

    /** When the order entered its state, by the database's clock; the epoch if it need not leave it. */
    public Instant since(UUID orderId) {
        return since.getOrDefault(orderId, Instant.EPOCH);
    }

    public Collection<Order> all() {
        return List.copyOf(now.values());
    }

    /** Adds a new order. Its own id is the cause of its first event. */
    public void place(Decision decision, Cause cause, @Nullable String traceparent) {
        Order order = decision.order();
        add(order);
        placed.add(order);
        transitions.add(transition(order.orderId(), cause, OrderStatus.UNSEEN, order));
        events.add(new Announcement(order.orderId(), decision.events(), traceparent));
    }

    /** Records a decision whose events continue the trace of this thread, or else the order's latest one. */
    public void record(UUID causeId, Cause cause, Decision decision) {
        record(causeId, cause, decision, null);
    }

    /**
     * Records a decision about a locked order. Its events go to the outbox in the order of these calls.
     *
     * @param causeId identifies the entry in the order's history, and the events' ids derive from it
     */
    public void record(UUID causeId, Cause cause, Decision decision, @Nullable String traceparent) {
        events.add(new Announcement(causeId, decision.events(), traceparent));
        Order next = decision.order();
        Order last = now.get(next.orderId());
        if (last == null || next.equals(last)) {
            return;
        }
        now.put(next.orderId(), next);
        transitions.add(transition(causeId, cause, last.status(), next));
        for (Refund refund : next.refunds()) {
            Optional<Refund> was = last.refund(refund.refundNo());
            if (!was.equals(Optional.of(refund))) {
                refundTransitions.add(new RefundTransition(
                        next.orderId(),
                        refund.refundNo(),
                        causeId,
                        was.map(Refund::status).orElse(RefundStatus.UNSEEN),
                        refund.status(),
                        refund.version(),
                        cause));
            }
        }
    }

    /** Empty if this service has no open work order with this id. */
    public Optional<OpenWorkOrder> openWorkOrder(UUID workOrderId) {
        return Optional.ofNullable(openWorkOrders.get(workOrderId));
    }

    /** Records that an operator's command was carried out. The deadline of its order starts again. */
    public void resolve(ResolveWorkOrder command) {
        openWorkOrders.remove(command.getWorkOrderId());
        resolutions.add(command);
        restarted.add(command.getOrderId());
    }

    /** The new orders in their first version. Their later versions are among the changes. */
    List<Order> placed() {
        return placed;
    }

    public List<Change> changes() {
        return before.values().stream()
                .map(order -> new Change(
                        order, now.getOrDefault(order.orderId(), order), restarted.contains(order.orderId())))
                .filter(change -> !change.after().equals(change.before()))
                .toList();
    }

    List<ChangedRefund> changedRefunds() {
        return changes().stream()
                .flatMap(change -> change.after().refunds().stream()
                        .filter(refund -> !change.before().refunds().contains(refund))
                        .map(refund -> new ChangedRefund(change.after().orderId(), refund)))
                .toList();
    }

    /** Orders with a work order for being overdue that have left their state since, or received the missing answer. */
    public List<Order> noLongerStuck() {
        return changes().stream()
                .filter(change -> stuck.contains(change.before().orderId())
                        && (change.after().status() != change.before().status()
                                || change.after().card().processing()
                                        != change.before().card().processing()
                                || !change.after().isWaiting()))
                .map(Change::after)
                .toList();
    }

    List<Transition> transitions() {
        return transitions;
    }

    List<RefundTransition> refundTransitions() {
        return refundTransitions;
    }

    /** The commands that were carried out. */
    public List<ResolveWorkOrder> resolutions() {
        return resolutions;
    }

    /** The events of all recorded decisions. */
    public List<Announcement> events() {
        return events;
    }

    private static Transition transition(UUID eventId, Cause cause, OrderStatus from, Order after) {
        return new Transition(
                after.orderId(),
                eventId,
                from.code(),
                after.status().code(),
                after.version(),
                from.name(),
                after.status().name(),
                cause);
    }
}
