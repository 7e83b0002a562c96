package dev.paysaga.saga.parking;

import dev.paysaga.saga.parking.ParkedEvent.Status;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.wire.RegistryUnavailable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionOperations;

/**
 * What operators can do with parked events: list, redrive and skip them.
 *
 * <p>A redrive processes the queue of the event's key in order, each event once, in a transaction of its own. While an event of
 * the queue waits, new events of the key are added to the queue.
 */
public final class ParkedEvents {

    /**
     * Redrives and skips that run at once. Each needs a database connection beside the one of its request; if as many ran as there
     * are connections, all would wait for another one.
     */
    private static final int CONCURRENT_REDRIVES = 2;

    /** Queues that one {@link #resume} continues, to limit its time. */
    private static final int RESUMED_AT_ONCE = 100;

    /** After so many records have failed again, {@link #redriveAlike} assumes that their cause persists. */
    private static final int MOST_FAILED_AGAIN = 100;

    private static final Logger log = LoggerFactory.getLogger(ParkedEvents.class);

    private final String consumer;
    private final ParkingLot lot;
    private final Reprocessor processor;
    private final Redrive redrive;
    private final TransactionOperations transaction;
    private final Semaphore redrives = new Semaphore(CONCURRENT_REDRIVES);

    /**
     * The parked events of one service.
     *
     * @param consumer the service
     * @param transaction must begin a new transaction each time
     */
    public ParkedEvents(
            String consumer,
            JdbcOperations jdbc,
            TransactionOperations transaction,
            Reprocessor processor,
            ParkingLot lot) {
        this.consumer = consumer;
        this.lot = lot;
        this.processor = processor;
        this.transaction = transaction;
        this.redrive = new Redrive(consumer, jdbc, transaction, processor, lot);
    }

    /** How a redrive or a skip ended. */
    public enum Outcome {
        /** The event and all behind it are processed, or skipped. */
        DONE,
        /** An event of the queue could not be processed; it and all behind it wait. */
        STILL_PARKED,
        /** The event waits behind another one of its key, which comes first. */
        NOT_FIRST,
        /** The event was redriven or skipped before. */
        CLOSED_BEFORE,
        /** There is no such parked event. */
        UNKNOWN
    }

    /**
     * The result of a redrive or a skip.
     *
     * @param outcome how it ended
     * @param handled how many events were processed
     * @param stopped the event that could not be processed; null unless the outcome is STILL_PARKED
     */
    public record Release(
            Outcome outcome, int handled, @Nullable ParkedEvent stopped) {}

    /** As {@link #redrive(UUID, String)}, on behalf of the service itself. */
    public Release redrive(UUID id) {
        return redrive(id, consumer);
    }

    /**
     * Processes a parked event, then all that wait behind it, in order. The work order of each processed event is closed.
     *
     * @param id of the parked event, or the event's own
     * @param actor who decided
     * @throws CannotAcquireLockException if too many redrives are in progress; try again in a moment
     */
    public Release redrive(UUID id, String actor) {
        return release(id, parked -> redrive.redrive(parked, actor));
    }

    /**
     * The result of {@link #redriveAll}.
     *
     * @param handled how many events were processed
     * @param waiting how many are parked or queued afterwards
     */
    public record Totals(long handled, long waiting) {}

    /**
     * Redrives each event that is parked now, oldest first. One that fails again stays parked, and does not stop the others.
     *
     * @param actor who decided
     * @throws CannotAcquireLockException if too many redrives are in progress; try again in a moment
     */
    public Totals redriveAll(String actor) {
        return limited(() -> {
            long handled = lot.table()
                    .heads(null)
                    .mapToLong(head -> redrive.redrive(head, actor).handled())
                    .sum();
            return new Totals(handled, waiting());
        });
    }

    /**
     * Redrives the unreadable records with the topic and {@linkplain ParkedEvent#cause() cause} of this one, oldest first. It gives up
     * after 100 have failed for that cause again.
     *
     * @param actor who decided
     * @return {@code waiting} counts only records with that cause
     * @throws IllegalArgumentException if the event has no cause
     * @throws CannotAcquireLockException if too many redrives are in progress; try again in a moment
     */
    public Totals redriveAlike(ParkedEvent event, String actor) {
        UUID cause = requireCause(event);
        return limited(() -> {
            var failedAgain = new AtomicInteger();
            long handled = lot.table()
                    .heads(cause)
                    .takeWhile(head -> failedAgain.get() < MOST_FAILED_AGAIN)
                    .mapToLong(head -> {
                        Release release = redrive.redrive(head, actor);
                        if (release.stopped() instanceof ParkedEvent stopped && cause.equals(stopped.causeId())) {
                            failedAgain.incrementAndGet();
                        }
                        return release.handled();
                    })
                    .sum();
            log.info("Redrove {} events of {} like {} on behalf of {}", handled, event.topic(), event.id(), actor);
            return new Totals(handled, alike(event));
        });
    }

    /**
     * Skips all unreadable records with the topic and {@linkplain ParkedEvent#cause() cause} of this one, as {@link #skip} does. It
     * leaves those that arrive meanwhile, and those that wait behind an event with another cause.
     *
     * @param actor who decided
     * @return how many were skipped
     * @throws IllegalArgumentException if the event has no cause
     * @throws CannotAcquireLockException if too many redrives are in progress; try again in a moment
     */
    public long skipAlike(ParkedEvent event, String actor) {
        UUID cause = requireCause(event);
        long skipped = limited(() -> redrive.skipAll(cause, actor));
        log.info("Skipped {} records of {} like {} on behalf of {}", skipped, event.topic(), event.id(), actor);
        return skipped;
    }

    /** How many waiting records have the topic and {@linkplain ParkedEvent#cause() cause} of this one; 0 if it has no cause. */
    public long alike(ParkedEvent event) {
        return event.causeId() instanceof UUID cause ? lot.table().countWaiting(cause) : 0;
    }

    private static UUID requireCause(ParkedEvent event) {
        if (event.causeId() instanceof UUID cause) {
            return cause;
        }
        throw new IllegalArgumentException("Parked event " + event.id() + " shares its cause with no other");
    }

    /**
     * Closes an event without processing it; if it is delivered again, it is a duplicate. Then all events that wait behind it are
     * processed, in order. Its work order stays open until {@link #writeOff}, since the effect of the event is still missing.
     *
     * @param id of the parked event, or the event's own
     * @param actor who decided
     * @throws CannotAcquireLockException if too many redrives are in progress; try again in a moment
     */
    public Release skip(UUID id, String actor) {
        return release(id, parked -> {
            Release release = redrive.skip(parked, actor);
            if (release.outcome() != Outcome.CLOSED_BEFORE) {
                log.info("Skipped parked event {} on behalf of {}", parked, actor);
            }
            return release;
        });
    }

    /** Closes the work order of a skipped event. Does nothing for any other event, or while records that share the work order are parked. */
    public void writeOff(UUID id, String actor, @Nullable String note) {
        transaction.executeWithoutResult(status -> find(id).filter(event -> event.status() == Status.SKIPPED)
                .ifPresent(event -> lot.workOrders().writeOff(event, actor, note)));
    }

    private Release release(UUID id, Function<UUID, Release> ofHead) {
        return limited(() -> find(id).map(event -> switch (event.status()) {
                    case PARKED -> ofHead.apply(event.id());
                    case QUEUED -> new Release(Outcome.NOT_FIRST, 0, null);
                    case REDRIVEN, SKIPPED -> new Release(Outcome.CLOSED_BEFORE, 0, null);
                })
                .orElseGet(() -> new Release(Outcome.UNKNOWN, 0, null)));
    }

    private <T> T limited(Supplier<T> work) {
        if (!redrives.tryAcquire()) {
            throw new CannotAcquireLockException("Other parked events are being handled here. Try again in a moment.");
        }
        try {
            return work.get();
        } finally {
            redrives.release();
        }
    }

    /**
     * Continues redrives and skips that were interrupted, for example by a crash. The first event of such a queue was not tried
     * yet, so it has no open work order. It gets one if it fails now. So do events that have waited for a handler for ten minutes.
     */
    public void resume() {
        lot.table()
                .headsWithoutWorkOrder(lot.workOrders()::idFor, processor.handlers(), RESUMED_AT_ONCE)
                .forEach(head -> redrive.redrive(head, consumer));
    }

    /**
     * Handles the events that replicas without their handler have stored, and those behind them. The starter calls it every few seconds.
     *
     * @return whether there were any
     */
    public boolean continueHeld() {
        return redrive.continueHeld();
    }

    /** The parked event that is listed with this id, or whose producer gave it this id. */
    public Optional<ParkedEvent> find(UUID id) {
        return lot.table().find(id).or(() -> lot.table().findByEventId(id));
    }

    /**
     * Parked events, oldest first, without payloads and headers: {@link #find} reads those.
     *
     * @param status only these; null for all
     * @param after the last one of the page before; null for the first page
     * @param limit how many at most
     */
    public List<ParkedEvent> list(@Nullable Status status, @Nullable UUID after, int limit) {
        return list(status, null, null, after, limit);
    }

    /**
     * Parked events, oldest first, without payloads and headers: {@link #find} reads those.
     *
     * @param status only these; null for all
     * @param topic only those of this topic; null for all
     * @param key only those with this key, such as an order's id; null for all
     * @param after the last one of the page before; null for the first page
     * @param limit how many at most
     */
    public List<ParkedEvent> list(
            @Nullable Status status, @Nullable String topic, @Nullable String key, @Nullable UUID after, int limit) {
        return lot.table().list(status, topic, key, after, limit);
    }

    /** How many events wait behind this one. */
    public long behind(ParkedEvent event) {
        return event.hasKey() && event.status().waits() ? lot.table().countBehind(event) : 0;
    }

    /** The parked event that a work order is about, while it waits. */
    public Optional<ParkedEvent> waitingFor(WorkOrder order) {
        return lot.waitingFor(order).flatMap(this::find);
    }

    /** As {@link #waitingFor(WorkOrder)}, by the work order's id. */
    public Optional<ParkedEvent> waitingForWorkOrder(UUID workOrderId) {
        return lot.workOrders().find(workOrderId).flatMap(this::waitingFor);
    }

    /** The id of the open work order that covers this event. */
    public Optional<UUID> workOrderOf(ParkedEvent event) {
        return lot.workOrders().openFor(event);
    }

    /** Whether a redrive is certain to fail, because the record still cannot be decoded or its sender is not admitted. */
    public boolean isRejected(ParkedEvent event) {
        try {
            return event.status().waits() && !processor.isReadable(event);
        } catch (RegistryUnavailable unknown) {
            return false;
        }
    }

    /**
     * Deletes events that were redriven or skipped longer ago than this, except those with an open work order.
     *
     * @return how many were deleted
     */
    public int purge(Duration retention) {
        return lot.table().deleteClosed(retention, ParkingLot.WORK_ORDER_KIND);
    }

    /** How many events wait: those that could not be processed, and those behind them. */
    public long waiting() {
        return lot.table().countWaiting();
    }
}
