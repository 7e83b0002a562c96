package dev.paysaga.saga.parking;

import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.parking.ParkedEvent.Status;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.wire.internal.ControlCharacters;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcOperations;

/** Parks events in the transaction that processes them. */
public final class ParkingLot {

    /** The kind of work order that a parked event opens. */
    public static final String WORK_ORDER_KIND = "EVENT_PARKED";

    /** All replicas write rows in this order, so that they cannot deadlock. */
    private static final Comparator<ParkedEvent> BY_PLACE = Comparator.comparing(ParkedEvent::topic)
            .thenComparingInt(ParkedEvent::partition)
            .thenComparingLong(ParkedEvent::offset);

    private static final Logger log = LoggerFactory.getLogger(ParkingLot.class);

    private final ParkedEventTable table;
    private final ParkedEventWorkOrders workOrders;
    private final Set<String> heldBefore = ConcurrentHashMap.newKeySet();

    /** @param consumer the service whose events these are */
    public ParkingLot(
            String consumer, JdbcOperations jdbc, WorkOrders workOrders, Outbox outbox, ParkingAnnouncer announcer) {
        this.table = new ParkedEventTable(jdbc, consumer);
        this.workOrders = new ParkedEventWorkOrders(consumer, table, workOrders, outbox, announcer);
    }

    ParkedEventTable table() {
        return table;
    }

    ParkedEventWorkOrders workOrders() {
        return workOrders;
    }

    /**
     * Those of the queues that have waiting events. No redrive changes that until the transaction ends. One statement.
     *
     * @param queues each of them once
     */
    public Pending<List<Queue>> lockWaiting(Collection<Queue> queues, RoundTrip trip) {
        return queues.isEmpty() ? Pending.of(List.of()) : table.lockWaiting(queues, trip);
    }

    /**
     * Parks these events. One that waits already was delivered again, and stays as it is. Each event that could not be processed
     * opens a work order: about the aggregate that its key names, or else about the parked event itself. Unreadable records share one
     * for each topic and cause. The number of statements does not depend on the number of events.
     *
     * @param held those that open no work order, because they wait for a handler; by {@link ParkedEvent#id()}
     * @return those that did not wait before
     * @throws IllegalStateException if another event with the same topic, partition and offset waits; parking would lose the new one
     */
    public List<ParkedEvent> park(Collection<ParkedEvent> toPark, Map<UUID, MissingHandler> held) {
        List<ParkedEvent> events = toPark.stream().sorted(BY_PLACE).toList();
        Set<UUID> inserted = table.insert(events);
        requireAllStored(events, inserted);
        List<ParkedEvent> parked =
                events.stream().filter(event -> inserted.contains(event.id())).toList();
        var awaited = new HashMap<UUID, String>();
        held.forEach((id, missing) -> awaited.put(id, missing.handler()));
        awaited.keySet().retainAll(inserted);
        table.hold(awaited);
        awaited.values().stream()
                .filter(heldBefore::add)
                .forEach(handler -> log.info(
                        "Holding events of {} for a replica that has their handler. Later events of their keys wait behind them",
                        handler));
        workOrders.open(parked.stream()
                .filter(event -> event.status() == Status.PARKED && !held.containsKey(event.id()))
                .toList());
        return parked;
    }

    private void requireAllStored(List<ParkedEvent> events, Set<UUID> inserted) {
        List<UUID> others = events.stream()
                .map(ParkedEvent::id)
                .filter(id -> !inserted.contains(id))
                .toList();
        if (!others.isEmpty() && table.count(others) != others.size()) {
            throw new IllegalStateException(
                    "Another event is parked with the same topic, partition and offset, as after a topic"
                            + " was created anew: redrive or skip it first. One of " + events);
        }
    }

    /**
     * Logs parked events for the person on call. To be called when the transaction has committed. Of unreadable records, only the one
     * that opens a work order is logged.
     */
    public static void report(List<ParkedEvent> parked) {
        var queues = new LinkedHashMap<Queue, List<ParkedEvent>>();
        for (ParkedEvent event : parked) {
            if (event.cause() != null) {
                log.debug("Parked {} as {}", event.place(), event.id());
            } else if (event.status() == Status.PARKED) {
                logParked(
                        event,
                        event.hasKey()
                                ? "Later events of its key wait behind it; redrive or skip it."
                                : "Redrive or skip it.");
            } else {
                queues.computeIfAbsent(new Queue(event.topic(), event.key()), queue -> new ArrayList<>())
                        .add(event);
            }
        }
        queues.forEach((queue, events) -> log.info(
                "Queued {}{} (key {}) behind a parked event of its key",
                events.getFirst().place(),
                events.size() == 1 ? "" : " and " + (events.size() - 1) + " more",
                ControlCharacters.escape(queue.key())));
    }

    static void reportCause(ParkedEvent first) {
        logParked(
                first,
                "Further records with this cause share its work order, and are not logged. Redrive or skip them together.");
    }

    private static void logParked(ParkedEvent event, String advice) {
        log.error(
                "Parked {} (key {}, {}, event {}) as {}: {}. {}",
                event.place(),
                event.hasKey() ? ControlCharacters.escape(event.key()) : "none",
                ControlCharacters.escape(event.eventType()),
                event.eventId(),
                event.id(),
                ControlCharacters.escape(event.reason()),
                advice);
    }

    /** Whether the record with this {@link ParkedEvent#id()} is parked or queued. */
    public boolean waits(UUID id) {
        return table.findSummary(id).filter(event -> event.status().waits()).isPresent();
    }

    /** The parked event that a work order is about, while it waits. For a work order about a cause, the oldest one. */
    public Optional<UUID> waitingFor(WorkOrder order) {
        return table.waitingAbout(order.aggregateId()).stream()
                .filter(event -> workOrders.idFor(event).equals(order.id()))
                .findFirst()
                .or(() -> table.heads(order.aggregateId(), null, 1).stream().findFirst());
    }
}
