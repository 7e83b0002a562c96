package dev.paysaga.saga.inbox;

import dev.paysaga.saga.ImpossibleTransition;
import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.outbox.Announcement;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.parking.MissingHandler;
import dev.paysaga.saga.parking.ParkedEvent;
import dev.paysaga.saga.parking.ParkedEvent.Status;
import dev.paysaga.saga.parking.ParkingLot;
import dev.paysaga.saga.parking.Queue;
import dev.paysaga.saga.trace.TraceSpan;
import dev.paysaga.saga.trace.Traces;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * One attempt to process some events in the caller's transaction. A duplicate is dropped. The participant reacts to each other
 * event, unless it has to be parked.
 *
 * @param <W> the state that the events may touch ({@link Participant})
 */
final class EventBatch<W> {

    private final String consumer;
    private final Participant<W> participant;
    private final HandledTypes types;
    private final JdbcOperations jdbc;
    private final InboxTable inbox;
    private final ParkingLot parkingLot;
    private final Outbox outbox;
    private final ReactionSpans spans;
    private final Map<UUID, String> poisoned;

    /** Keys with a parked event: later events of these keys wait behind it. */
    private final Set<Queue> blocked = new HashSet<>();

    private final Map<UUID, Throwable> failures = new LinkedHashMap<>();
    private final List<Announcement> announcements = new ArrayList<>();
    private final List<ParkedEvent> toPark = new ArrayList<>();

    /** Those to park that wait for a handler, by {@link ParkedEvent#id()}. */
    private final Map<UUID, MissingHandler> held = new HashMap<>();

    private @Nullable ImpossibleTransition refusal;
    private List<ParkedEvent> newlyParked = List.of();
    private int received;
    private int notInInbox;
    private int refusals;

    /** @param poisoned events to park without a reaction, with the reason */
    EventBatch(
            String consumer,
            Participant<W> participant,
            HandledTypes types,
            JdbcOperations jdbc,
            InboxTable inbox,
            ParkingLot parkingLot,
            Outbox outbox,
            Traces traces,
            Map<UUID, String> poisoned) {
        this.consumer = consumer;
        this.participant = participant;
        this.types = types;
        this.jdbc = jdbc;
        this.inbox = inbox;
        this.parkingLot = parkingLot;
        this.outbox = outbox;
        this.spans = new ReactionSpans(traces);
        this.poisoned = poisoned;
    }

    /**
     * Processes the events of a poll.
     *
     * @param position is stored with the effects
     * @param trip may have statements that begin the transaction
     * @throws UnexpectedFailures if reactions failed other than by refusing their event
     */
    void process(List<InboxRecord> records, PollPosition position, RoundTrip trip) {
        received = records.size();
        position.compare(trip);
        insertAndDecide(firstOfEachId(records), parkingLot.lockWaiting(queues(records), trip), trip);
        if (!failures.isEmpty()) {
            throw new UnexpectedFailures(failures);
        }
        outbox.appendAll(announcements, trip);
        if (!toPark.isEmpty()) {
            trip.send();
            newlyParked = parkingLot.park(toPark, held);
            // A parked event has not taken effect, so it must not be in the inbox.
            inbox.delete(toPark.stream().map(ParkedEvent::eventId).toList());
        }
        position.store(trip);
        trip.send();
    }

    /** Processes an event that was parked; nothing happens if it took effect before. */
    void reprocess(InboxRecord event) {
        var trip = new RoundTrip(jdbc);
        insertAndDecide(List.of(event), Pending.of(List.of()), trip);
        if (!failures.isEmpty()) {
            Throwable failure = failures.values().iterator().next();
            throw failure instanceof RuntimeException e ? e : new IllegalStateException(failure.toString(), failure);
        }
        if (refusal != null) {
            throw refusal;
        }
        outbox.appendAll(announcements, trip);
        trip.send();
    }

    /** To be called after every attempt. */
    void endSpans(boolean succeeded) {
        spans.end(succeeded);
    }

    /** To be called when the transaction has committed. Returns how many events were not in the inbox. */
    int report(InboxMetrics metrics) {
        List<ParkedEvent> reported = newlyParked.stream()
                .filter(event -> !held.containsKey(event.id()))
                .toList();
        ParkingLot.report(reported);
        int failed = (int) reported.stream()
                .filter(event -> event.status() == Status.PARKED)
                .count();
        metrics.batch(received, notInInbox, toPark.size(), newlyParked.size(), newlyParked.size() - failed, refusals);
        return notInInbox;
    }

    /**
     * Drops the events that are in the inbox already, and decides about the others in their order.
     *
     * @param trip is sent for reading; afterwards it has the changes, and is to be sent
     */
    private void insertAndDecide(Collection<InboxRecord> records, Pending<List<Queue>> waiting, RoundTrip trip) {
        Pending<List<InboxRecord>> withoutDuplicates = inbox.insertNew(records, trip);
        List<ReceivedEvent> readable = reactive(records);
        Supplier<W> loaded = readable.isEmpty() ? null : participant.load(readable, trip);
        trip.send();
        blocked.addAll(waiting.get());
        decideAll(withoutDuplicates.get(), loaded, trip);
    }

    /**
     * Loads the state once, decides in the order of the records, and saves once.
     *
     * @param loaded the state, if the participant has read it
     * @param trip gets the changes
     */
    private void decideAll(List<InboxRecord> records, @Nullable Supplier<W> loaded, RoundTrip trip) {
        notInInbox = records.size();
        List<ReceivedEvent> toLoad = reactive(records);
        if (toLoad.isEmpty()) {
            records.forEach(this::park);
            return;
        }
        W state = loaded != null ? loaded.get() : participant.load(toLoad);
        for (InboxRecord event : records) {
            // Asked again: an event before it may have blocked its key.
            if (canReact(event)) {
                react(event, state);
            } else {
                park(event);
            }
        }
        if (failures.isEmpty()) {
            participant.save(state, trip);
            spans.store(trip);
        }
    }

    private List<ReceivedEvent> reactive(Collection<InboxRecord> records) {
        return records.stream()
                .filter(this::canReact)
                .map(InboxRecord::received)
                .toList();
    }

    private boolean canReact(InboxRecord event) {
        return event.body() != null
                && types.handles(event.topic(), event.body())
                && !poisoned.containsKey(event.id())
                && !blocked.contains(event.queue());
    }

    private void react(InboxRecord event, W state) {
        TraceSpan span = spans.start(event);
        String traceparent = ReactionSpans.passedOn(event, span);
        try {
            List<? extends SpecificRecord> events =
                    span.around(current -> participant.react(event.received(traceparent), state));
            if (!events.isEmpty()) {
                announcements.add(new Announcement(event.identity().cause(), events, traceparent));
            }
        } catch (ImpossibleTransition e) {
            span.fail("parked: impossible in the current state");
            refusal = e;
            refusals++;
            park(event, FailureClassifier.reason(e));
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
            span.fail(e.getClass().getSimpleName());
            if (!FailureClassifier.isCausedByEvent(e)) {
                throw e;
            }
            failures.put(event.id(), e);
            block(event);
        }
    }

    /** Parks an event without a reaction. */
    private void park(InboxRecord event) {
        if (blocked.contains(event.queue())) {
            toPark.add(event.parked(consumer, "behind a parked event of its key", Status.QUEUED));
        } else if (event.body() != null && !types.handles(event.topic(), event.body())) {
            var missing = new MissingHandler(event.topic(), event.type());
            held.put(event.parkedId(), missing);
            park(event, missing.reason());
        } else {
            park(event, String.valueOf(event.undecodable() != null ? event.undecodable() : poisoned.get(event.id())));
        }
    }

    private void park(InboxRecord event, String reason) {
        toPark.add(event.parked(consumer, reason, Status.PARKED));
        block(event);
    }

    /** Records without a key have no order, so they block nothing. */
    private void block(InboxRecord event) {
        if (event.hasKey()) {
            blocked.add(event.queue());
        }
    }

    private static List<Queue> queues(List<InboxRecord> records) {
        return records.stream()
                .filter(InboxRecord::hasKey)
                .map(InboxRecord::queue)
                .distinct()
                .toList();
    }

    /** In their order: a poll may hold an event twice. */
    private static Collection<InboxRecord> firstOfEachId(List<InboxRecord> records) {
        var byId = new LinkedHashMap<UUID, InboxRecord>(records.size() * 2);
        records.forEach(event -> byId.putIfAbsent(event.id(), event));
        return byId.values();
    }
}
