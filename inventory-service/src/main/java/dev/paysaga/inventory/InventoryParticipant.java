package dev.paysaga.inventory;

import static dev.paysaga.events.Topics.ACCOUNT_COMPENSATIONS;
import static dev.paysaga.events.Topics.ORDER_COMPENSATIONS;
import static dev.paysaga.events.Topics.ORDER_EVENTS;

import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderPlaced;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.RestockLine;
import dev.paysaga.inventory.domain.Decision;
import dev.paysaga.inventory.domain.Reactions;
import dev.paysaga.inventory.domain.Reservation;
import dev.paysaga.inventory.domain.Restocks;
import dev.paysaga.inventory.domain.Shelves;
import dev.paysaga.inventory.store.LockRequest;
import dev.paysaga.inventory.store.LockedStock;
import dev.paysaga.inventory.store.ReservationStore;
import dev.paysaga.inventory.store.ReservationWorkOrders;
import dev.paysaga.saga.AfterCommit;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.inbox.Lane;
import dev.paysaga.saga.inbox.Participant;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.springframework.stereotype.Component;

/** Connects inventory to its events: loads and locks the stock, has {@link Reactions} decide, saves the result. */
@Component
final class InventoryParticipant implements Participant<LockedStock> {

    /** The same topics carry events that do not concern inventory, such as OrderPaid and PaymentVoided. */
    private static final Set<Class<? extends SpecificRecord>> HANDLED_EVENTS = Set.of(
            OrderPlaced.class, OrderConfirmed.class, OrderCanceled.class, PaymentDeclined.class, RefundCompleted.class);

    private final ReservationStore reservations;
    private final ReservationWorkOrders workOrders;
    private final InventoryMetrics metrics;

    InventoryParticipant(ReservationStore reservations, ReservationWorkOrders workOrders, InventoryMetrics metrics) {
        this.reservations = reservations;
        this.workOrders = workOrders;
        this.metrics = metrics;
    }

    @Override
    public Map<Lane, Set<String>> topics() {
        return Map.of(
                Lane.FORWARD, Set.of(ORDER_EVENTS),
                Lane.COMPENSATION, Set.of(ORDER_COMPENSATIONS, ACCOUNT_COMPENSATIONS));
    }

    @Override
    public boolean concerns(SpecificRecord event) {
        return HANDLED_EVENTS.contains(event.getClass());
    }

    @Override
    public LockedStock load(Collection<ReceivedEvent> events) {
        return reservations.lock(lockRequests(events));
    }

    @Override
    public Supplier<LockedStock> load(Collection<ReceivedEvent> events, RoundTrip trip) {
        return reservations.lock(lockRequests(events), trip);
    }

    @Override
    public List<SpecificRecord> react(ReceivedEvent event, LockedStock stock) {
        LockRequest request = lockRequest(event.body());
        Reservation now = stock.reservation(request.orderId(), request.merchantId());
        Shelves shelves = shelves(request, now, stock);
        Decision decision = decide(event.body(), now, stock.restocks(now.orderId()), shelves);
        stock.record(event.id(), event.cause(), now, decision);
        return decision.events();
    }

    @Override
    public void save(LockedStock stock) {
        reservations.save(stock);
        saved(stock);
    }

    @Override
    public void save(LockedStock stock, RoundTrip trip) {
        reservations.save(stock, trip);
        saved(stock);
    }

    private void saved(LockedStock stock) {
        stock.decidedOverdue().forEach(workOrders::resolve);
        AfterCommit.run(() -> metrics.count(stock));
    }

    static Shelves shelves(LockRequest request, Reservation now, LockedStock stock) {
        return stock.shelves(
                now.merchantId(),
                Stream.concat(request.skus().stream(), now.units().skus().stream())
                        .collect(Collectors.toSet()));
    }

    static Decision decide(SpecificRecord event, Reservation now, Restocks restocks, Shelves shelves) {
        return switch (event) {
            case OrderPlaced placed -> Reactions.on(placed, now, shelves);
            case OrderConfirmed confirmed -> Reactions.on(confirmed, now, shelves);
            case OrderCanceled canceled -> Reactions.on(canceled, now, shelves);
            case PaymentDeclined declined -> Reactions.on(declined, now, shelves);
            case RefundCompleted refunded -> Reactions.on(refunded, now, restocks, shelves);
            default -> throw unhandled(event);
        };
    }

    private static List<LockRequest> lockRequests(Collection<ReceivedEvent> events) {
        return events.stream().map(event -> lockRequest(event.body())).toList();
    }

    static LockRequest lockRequest(SpecificRecord event) {
        return switch (event) {
            case OrderPlaced e -> new LockRequest(e.getOrderId(), e.getMerchantId(), ordered(e), false);
            case OrderConfirmed e -> new LockRequest(e.getOrderId(), e.getMerchantId(), Set.of(), false);
            case OrderCanceled e -> new LockRequest(e.getOrderId(), e.getMerchantId(), Set.of(), false);
            case PaymentDeclined e -> new LockRequest(e.getOrderId(), e.getMerchantId(), Set.of(), false);
            case RefundCompleted e -> new LockRequest(e.getOrderId(), e.getMerchantId(), returned(e), true);
            default -> throw unhandled(event);
        };
    }

    private static Set<String> ordered(OrderPlaced placed) {
        return spellings(placed.getLines().stream().map(OrderLine::getSku));
    }

    private static Set<String> returned(RefundCompleted refunded) {
        return spellings(refunded.getRestock().stream().map(RestockLine::getSku));
    }

    private static Set<String> spellings(Stream<String> skus) {
        return skus.flatMap(sku -> Names.spellings(sku).stream()).collect(Collectors.toSet());
    }

    private static IllegalArgumentException unhandled(SpecificRecord event) {
        return new IllegalArgumentException(
                "inventory does not handle " + event.getSchema().getName());
    }
}
