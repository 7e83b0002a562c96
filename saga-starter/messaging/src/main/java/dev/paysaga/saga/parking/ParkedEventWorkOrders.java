package dev.paysaga.saga.parking;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.outbox.Announcement;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrder.Resolution;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.wire.RegistryUnavailable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/**
 * The work orders of parked events. A work order is about the aggregate that the event's key names, or about the parked event
 * itself if the key is no id.
 */
final class ParkedEventWorkOrders {

    /** Header with the merchant that an event belongs to, if its producer set it. */
    private static final String MERCHANT_HEADER = "paysaga_merchant_id";

    private static final int UUID_LENGTH = 36;

    private static final Logger log = LoggerFactory.getLogger(ParkedEventWorkOrders.class);

    private final String consumer;
    private final WorkOrders workOrders;
    private final Outbox outbox;
    private final ParkingAnnouncer announcer;

    ParkedEventWorkOrders(String consumer, WorkOrders workOrders, Outbox outbox, ParkingAnnouncer announcer) {
        this.consumer = consumer;
        this.workOrders = workOrders;
        this.outbox = outbox;
        this.announcer = announcer;
    }

    UUID idFor(UUID parkedEvent) {
        return EventIds.derive(parkedEvent, consumer, ParkingLot.WORK_ORDER_KIND, 0);
    }

    /** Opens the work orders of these events, or reopens them, and announces them. */
    void open(List<ParkedEvent> parked) {
        if (parked.isEmpty()) {
            return;
        }
        List<WorkOrder> wanted = parked.stream().map(this::workOrder).toList();
        Map<UUID, WorkOrder> orders = Stream.concat(
                        workOrders.openAll(wanted).stream(), workOrders.reopenAll(wanted).stream())
                .collect(Collectors.toMap(WorkOrder::id, Function.identity()));
        try {
            outbox.appendAll(parked.stream()
                    .map(event -> announcement(event, orders.get(idFor(event.id()))))
                    .toList());
        } catch (RuntimeException e) {
            if (e instanceof DataAccessException || e instanceof RegistryUnavailable) {
                throw e;
            }
            // Parking must not fail because the announcement cannot be built.
            log.error("Could not report these parked events; they still wait for a redrive: {}", parked, e);
        }
    }

    /** Closes the work order of an event that was redriven, and announces that. */
    void close(ParkedEvent redriven, String actor) {
        Resolution how = new Resolution("REDRIVE", actor, null);
        workOrders.lock(idFor(redriven.id())).filter(WorkOrder::isOpen).ifPresent(order -> {
            workOrders.resolve(order.id(), how);
            if (aboutAggregate(order, redriven) != null) {
                outbox.append(Announcement.of(
                        EventIds.derive(order.id(), consumer, "Redriven", order.version()),
                        announcer.closed(order, how)));
            }
        });
    }

    boolean isOpen(ParkedEvent event) {
        return workOrders.find(idFor(event.id())).filter(WorkOrder::isOpen).isPresent();
    }

    /** A reopened work order is announced with a new id, since receivers drop an id that they know. */
    private Announcement announcement(ParkedEvent event, @Nullable WorkOrder order) {
        UUID cause = order == null || order.version() == 0
                ? event.id()
                : EventIds.derive(event.id(), consumer, "Reopened", order.version());
        return Announcement.of(cause, announcer.announce(event, aboutAggregate(order, event)));
    }

    /** Other services know aggregates only, so a work order about the parked event itself is not announced. */
    private static @Nullable WorkOrder aboutAggregate(@Nullable WorkOrder order, ParkedEvent event) {
        return order == null || order.aggregateId().equals(event.id()) ? null : order;
    }

    private WorkOrder workOrder(ParkedEvent event) {
        return WorkOrder.about(
                idFor(event.id()),
                ParkingLot.WORK_ORDER_KIND,
                uuid(event.key()).orElse(event.id()),
                event.headers().get(MERCHANT_HEADER),
                (event.eventType() == null ? "An event" : event.eventType()) + " at " + event.place()
                        + " could not be handled by " + consumer + ": " + event.reason()
                        + ". Remove the cause and redrive parked event " + event.id() + ", or skip it.");
    }

    private static Optional<UUID> uuid(String text) {
        if (text.length() != UUID_LENGTH) {
            return Optional.empty();
        }
        try {
            return Optional.of(UUID.fromString(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
