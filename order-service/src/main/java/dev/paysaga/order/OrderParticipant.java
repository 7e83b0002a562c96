package dev.paysaga.order;

import static dev.paysaga.events.Topics.ACCOUNT_COMPENSATIONS;
import static dev.paysaga.events.Topics.ACCOUNT_EVENTS;
import static dev.paysaga.events.Topics.INVENTORY_COMPENSATIONS;
import static dev.paysaga.events.Topics.INVENTORY_EVENTS;
import static dev.paysaga.events.Topics.OPS_COMMANDS;
import static dev.paysaga.events.Topics.ORDER_REQUESTS;

import dev.paysaga.events.OrderRejected;
import dev.paysaga.events.OrderRequested;
import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentCaptured;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.PaymentVoided;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.RefundFailed;
import dev.paysaga.events.RefundSuspended;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.StockCommitted;
import dev.paysaga.events.StockRejected;
import dev.paysaga.events.StockReleased;
import dev.paysaga.events.StockReserved;
import dev.paysaga.order.domain.Decision;
import dev.paysaga.order.domain.OpenWorkOrder;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.OrderNumber;
import dev.paysaga.order.domain.Outcome;
import dev.paysaga.order.domain.Reactions;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.domain.WorkOrderReactions;
import dev.paysaga.order.domain.request.OrderRequest;
import dev.paysaga.order.domain.request.Validation.Invalid;
import dev.paysaga.order.domain.request.Validation.Valid;
import dev.paysaga.order.store.LockedOrders;
import dev.paysaga.order.store.OrderStore;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.Lane;
import dev.paysaga.saga.inbox.Participant;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.saga.state.Cause;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.avro.specific.SpecificRecord;
import org.springframework.stereotype.Component;

/** Connects orders to events: locks the orders, has {@link Reactions} decide, and writes the decisions. */
@Component
final class OrderParticipant implements Participant<LockedOrders> {

    /** The topics contain other events as well, such as StockRestocked, which orders ignore. */
    private static final Set<Class<? extends SpecificRecord>> HANDLED_EVENTS = Set.of(
            OrderRequested.class,
            OrderRejected.class,
            StockReserved.class,
            StockRejected.class,
            StockCommitted.class,
            StockReleased.class,
            PaymentAuthorized.class,
            PaymentDeclined.class,
            PaymentCaptured.class,
            PaymentVoided.class,
            RefundCompleted.class,
            RefundFailed.class,
            RefundSuspended.class,
            ResolveWorkOrder.class);

    private final OrderStore store;
    private final OrderWriter writer;
    private final OrderRecovery recovery;
    private final OrderValidator validator;

    OrderParticipant(OrderStore store, OrderWriter writer, OrderRecovery recovery, OrderValidator validator) {
        this.store = store;
        this.writer = writer;
        this.recovery = recovery;
        this.validator = validator;
    }

    @Override
    public Map<Lane, Set<String>> topics() {
        return Map.of(
                Lane.FORWARD, Set.of(ORDER_REQUESTS, INVENTORY_EVENTS, ACCOUNT_EVENTS),
                Lane.COMPENSATION, Set.of(INVENTORY_COMPENSATIONS, ACCOUNT_COMPENSATIONS, OPS_COMMANDS));
    }

    @Override
    public boolean concerns(SpecificRecord event) {
        return HANDLED_EVENTS.contains(event.getClass());
    }

    @Override
    public Set<String> workOrderKinds() {
        return Set.of(OrderWorkOrders.STUCK);
    }

    @Override
    public LockedOrders load(Collection<ReceivedEvent> events) {
        var wanted = Wanted.by(events, validator);
        return store.lock(wanted.orders(), wanted.numbers(), wanted.workOrders());
    }

    @Override
    public Supplier<LockedOrders> load(Collection<ReceivedEvent> events, RoundTrip trip) {
        var wanted = Wanted.by(events, validator);
        return store.lock(wanted.orders(), wanted.numbers(), wanted.workOrders(), trip);
    }

    /** What some events may change. */
    private record Wanted(List<UUID> orders, List<OrderNumber> numbers, List<UUID> workOrders) {

        static Wanted by(Collection<ReceivedEvent> events, OrderValidator validator) {
            var orders = new ArrayList<UUID>();
            var numbers = new ArrayList<OrderNumber>();
            var workOrders = new ArrayList<UUID>();
            for (ReceivedEvent event : events) {
                switch (event.body()) {
                    case OrderRequested e -> {
                        if (validator.validate(e) instanceof Valid<Terms>(Terms terms)) {
                            numbers.add(terms.number());
                        }
                    }
                    case OrderRejected e -> {}
                    case ResolveWorkOrder e -> {
                        orders.add(e.getOrderId());
                        workOrders.add(e.getWorkOrderId());
                    }
                    default -> orders.add(orderId(event.body()));
                }
            }
            return new Wanted(orders, numbers, workOrders);
        }
    }

    @Override
    public List<SpecificRecord> react(ReceivedEvent event, LockedOrders orders) {
        return switch (event.body()) {
            case OrderRequested requested -> request(requested, event.cause(), orders);
            // From JsonOrders: invalid JSON may not fit into an OrderRequested.
            case OrderRejected rejected -> List.of(rejected);
            case ResolveWorkOrder command -> resolve(event, command, orders);
            default -> {
                Order now = order(event.body(), orders);
                Decision decision = Reactions.on(event.body(), now);
                orders.record(event.id(), event.cause(), decision);
                yield decision.events();
            }
        };
    }

    @Override
    public void save(LockedOrders orders) {
        writer.save(orders);
    }

    @Override
    public void save(LockedOrders orders, RoundTrip trip) {
        writer.save(orders, trip);
    }

    /** Returns only rejections. OrderPlaced is published when the new order is written. */
    private List<SpecificRecord> request(OrderRequested requested, Cause cause, LockedOrders orders) {
        return switch (validator.validate(requested)) {
            case Invalid<Terms> invalid -> List.of(OrderRequest.reject(requested, invalid.violations()));
            case Valid<Terms>(Terms terms) -> {
                var taken = orders.find(terms.number());
                if (taken.isPresent()) {
                    yield recovery.placeAgain(terms, taken.get()) instanceof Outcome.Refused refused
                            ? List.of(Reactions.reject(requested, refused))
                            : List.of();
                }
                orders.place(Reactions.place(EventIds.next(System.currentTimeMillis()), terms), cause);
                yield List.of();
            }
        };
    }

    /** Every service receives all commands and carries out those about its own work orders. */
    private List<SpecificRecord> resolve(ReceivedEvent event, ResolveWorkOrder command, LockedOrders orders) {
        OpenWorkOrder workOrder = orders.openWorkOrder(command.getWorkOrderId()).orElse(null);
        if (workOrder == null) {
            return List.of();
        }
        if (workOrder.parked()) {
            List<SpecificRecord> events = WorkOrderReactions.resolve(command, workOrder);
            orders.resolve(command);
            return events;
        }
        Decision decision = WorkOrderReactions.resolve(command, workOrder, order(command, orders));
        orders.record(event.id(), event.cause().by(Actor.operator(command.getActor())), decision);
        orders.resolve(command);
        return decision.events();
    }

    private static Order order(SpecificRecord event, LockedOrders orders) {
        UUID orderId = orderId(event);
        return orders.find(orderId).orElseThrow(() -> Reactions.withoutOrder(orderId, event));
    }

    private static UUID orderId(SpecificRecord event) {
        return (UUID) event.get(event.getSchema().getField("orderId").pos());
    }
}
