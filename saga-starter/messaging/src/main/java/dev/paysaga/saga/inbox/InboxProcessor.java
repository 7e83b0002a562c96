package dev.paysaga.saga.inbox;

import dev.paysaga.saga.AfterCommit;
import dev.paysaga.saga.ImpossibleTransition;
import dev.paysaga.saga.inbox.keys.Attempts;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.parking.MissingHandler;
import dev.paysaga.saga.parking.ParkedEvent;
import dev.paysaga.saga.parking.ParkingLot;
import dev.paysaga.saga.parking.Reprocessor;
import dev.paysaga.saga.trace.Traces;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Processes a Kafka poll in one transaction: inbox rows, new states, parked events and announcements commit together or not at
 * all, with a number of statements that does not depend on the number of events.
 *
 * <p>All that process events take locks in one order, so that they cannot deadlock:
 *
 * <ol>
 *   <li>the first waiting row of each key among the parked events, so that a redrive and new events of a key keep their order;
 *   <li>the inbox rows, sorted by id. If two replicas got the same records, the second one waits here for the first one's
 *       commit and then finds its events in the inbox. It must not have read any state before: it would decide on old state,
 *       since rows that do not exist yet cannot be locked;
 *   <li>aggregates, then shared rows, each sorted by key ({@link Participant#load});
 *   <li>the position of the lane ({@link PollPosition}).
 * </ol>
 *
 * <p>An event whose handler only another release has is held for it ({@link HandledTypes}).
 *
 * <p>An event that cannot be processed is parked, and the others of the poll are processed. {@link FailureClassifier} tells
 * whether a failure is caused by an event. After a failure other than {@link ImpossibleTransition} the state in memory may be
 * half changed: the transaction is rolled back, and the poll is processed again without that event. If a failure names no
 * event, as when saving fails, the poll is {@link #bisect bisected}.
 */
public final class InboxProcessor implements Reprocessor {

    /** Retry unexpected failures three times: a concurrent update can cause one. */
    private static final int TRIES = 3;

    private static final Logger log = LoggerFactory.getLogger(InboxProcessor.class);

    private final HandledTypes types;
    private final RecordReader reader;
    private final JdbcOperations jdbc;
    private final TransactionOperations transaction;
    private final InboxMetrics metrics;
    private final InboxTable inbox;
    private final ParkingLot parkingLot;
    private final IntConsumer newEvents;

    /** False for transactions that begin with statements of their own, and run while no lane does. */
    private final boolean isolates;

    /** Makes the batch of one attempt, given the events to park with the reason of each. */
    private final Function<Map<UUID, String>, EventBatch<?>> newBatch;

    InboxProcessor(
            String consumer,
            Participant<?> participant,
            HandledTypes types,
            RecordReader reader,
            JdbcOperations jdbc,
            TransactionOperations transaction,
            ParkingLot parkingLot,
            Outbox outbox,
            Traces traces,
            MeterRegistry meters) {
        this.types = types;
        this.reader = reader;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.metrics = new InboxMetrics(meters);
        this.inbox = new InboxTable(jdbc, consumer);
        this.parkingLot = parkingLot;
        this.newEvents = count -> {};
        this.newBatch = poisoned ->
                new EventBatch<>(consumer, participant, types, jdbc, inbox, parkingLot, outbox, traces, poisoned);
        this.isolates = true;
    }

    private InboxProcessor(
            InboxProcessor original, TransactionOperations transaction, IntConsumer newEvents, boolean isolates) {
        this.isolates = isolates;
        this.types = original.types;
        this.reader = original.reader;
        this.jdbc = original.jdbc;
        this.transaction = transaction;
        this.metrics = original.metrics;
        this.inbox = original.inbox;
        this.parkingLot = original.parkingLot;
        this.newEvents = newEvents;
        this.newBatch = original.newBatch;
    }

    /** The same processor with other transactions, such as those of a catch-up. */
    public InboxProcessor in(TransactionOperations other) {
        return new InboxProcessor(this, other, newEvents, false);
    }

    /** The same processor, which reports after each commit how many events were not in the inbox. */
    public InboxProcessor counting(IntConsumer counter) {
        return new InboxProcessor(this, transaction, counter, isolates);
    }

    /**
     * Processes one poll. If it fails, the poll can be processed again: what had taken effect is in the inbox then.
     *
     * @throws RuntimeException if the failure is not caused by an event, such as a database that does not answer
     */
    public void process(List<ConsumerRecord<byte[], byte[]>> poll) {
        process(poll, () -> {}, PollPosition.NONE);
    }

    /**
     * As {@link #process(List)}, for a lane.
     *
     * @param beforeWork runs before the events are processed, unless none of them concerns this service
     * @param position is stored with the effects of the poll, unless none of its events concerns this service
     * @throws DatabaseBehind if the database lacks events that came before this poll
     */
    public void process(List<ConsumerRecord<byte[], byte[]>> poll, Runnable beforeWork, PollPosition position) {
        var records = new ArrayList<InboxRecord>(poll.size());
        for (var received : poll) {
            InboxRecord event = reader.read(received);
            if (isWanted(event)) {
                records.add(event);
            }
        }
        if (!records.isEmpty()) {
            beforeWork.run();
            processInOrder(records, position);
        }
        metrics.ignored(poll.size() - records.size());
    }

    /** Whether the service consumes the record's topic, and would handle or park the record. */
    public boolean wants(ConsumerRecord<byte[], byte[]> record) {
        return types.consumes(record.topic()) && isWanted(reader.read(record));
    }

    private boolean isWanted(InboxRecord event) {
        return event.body() == null
                || types.handles(event.topic(), event.body())
                || types.isMissing(event.topic(), event.type());
    }

    /** As {@link Attempts#attempt}, for a record in a topic of {@link EventHandler} methods. */
    void attempt(ConsumerRecord<byte[], byte[]> record, PollPosition position, Consumer<Attempts.Outcome> ended) {
        InboxRecord event = reader.read(record);
        if (isWanted(event)) {
            HandlerMethods methods = Objects.requireNonNull(reader.methodsFor(event.topic()));
            methods.retries().attempt(event, methods.methodFor(event), work(event, methods, position), ended);
        } else {
            metrics.ignored(1);
            ended.accept(new Attempts.Finished());
        }
    }

    /**
     * Each event for an {@link EventHandler} gets a transaction of its own. Such methods lock rows in any order, and must not run again
     * because another event failed.
     */
    private void processInOrder(List<InboxRecord> records, PollPosition position) {
        int from = 0;
        for (int next = 1; next < records.size(); next++) {
            if (reader.methodsFor(records.get(next - 1).topic()) != null
                    || reader.methodsFor(records.get(next).topic()) != null) {
                if (from == 0) {
                    position.compare();
                }
                processPart(records.subList(from, next), PollPosition.NONE);
                from = next;
            }
        }
        processPart(records.subList(from, records.size()), position);
    }

    /** @param records one event for a handler method, or any number for participants */
    private void processPart(List<InboxRecord> records, PollPosition position) {
        InboxRecord first = records.getFirst();
        HandlerMethods methods = reader.methodsFor(first.topic());
        if (methods == null) {
            processOrPark(records, new HashMap<>(), position);
        } else {
            methods.retries().run(first, methods.methodFor(first), work(first, methods, position));
        }
    }

    private Attempt work(InboxRecord event, HandlerMethods methods, PollPosition position) {
        return (start, parkBecause) -> {
            // No key blocks it, so each repetition of its poll would repeat its attempts and pauses.
            String reason = parkBecause == null && !event.hasKey() && parkingLot.waits(event.parkedId())
                    ? "parked before"
                    : parkBecause;
            var trip = new RoundTrip(jdbc);
            if (reason == null && isolates && methods.methodFor(event) != null) {
                start.accept(trip);
            }
            commit(List.of(event), reason == null ? Map.of() : Map.of(event.id(), reason), position, transaction, trip);
        };
    }

    private void commit(
            List<InboxRecord> records,
            Map<UUID, String> poisoned,
            PollPosition position,
            TransactionOperations used,
            RoundTrip trip) {
        EventBatch<?> batch = newBatch.apply(poisoned);
        attempt(batch, () -> used.executeWithoutResult(status -> batch.process(records, position, trip)));
        newEvents.accept(batch.report(metrics));
    }

    @Override
    public boolean reprocess(ParkedEvent parked) {
        String topic = parked.topic();
        if (!types.consumes(topic)) {
            return lacksHandler(topic, Objects.requireNonNullElse(parked.eventType(), "records without a type"));
        }
        InboxRecord event = reader.read(parked);
        if (event.undecodable() != null) {
            throw new StillUndecodable(event.undecodable(), event.cause());
        }

        if (types.handles(topic, event.received().body())) {
            EventBatch<?> batch = newBatch.apply(Map.of());
            attempt(batch, () -> batch.reprocess(event));
        } else if (!types.hasHandler(topic, event.type()) && !wasNeverHandled(parked, event)) {
            return lacksHandler(topic, event.type());
        }
        AfterCommit.run(metrics::applied);
        return true;
    }

    @Override
    public boolean isReadable(ParkedEvent parked) {
        return !types.consumes(parked.topic()) || reader.read(parked).undecodable() == null;
    }

    /** A participant's event that was parked only because it was unreadable, which gave it another id, and turns out to be of no concern. */
    private boolean wasNeverHandled(ParkedEvent parked, InboxRecord event) {
        return !(event.body() instanceof JsonEvent)
                && !parked.eventId().equals(event.id())
                && !types.isRemoved(event.topic(), event.type())
                && !types.isMissing(event.topic(), event.type());
    }

    private boolean lacksHandler(String topic, String type) {
        if (types.isRemoved(topic, type)) {
            return false;
        }
        throw new MissingHandler(topic, type);
    }

    @Override
    public List<String> handlers() {
        return types.decidable();
    }

    @Override
    public boolean retryAsNew(ParkedEvent parked, Attempt attempt) {
        HandlerMethods methods = reader.methodsFor(parked.topic());
        InboxRecord event = methods == null ? null : reader.read(parked);
        if (methods == null || event == null || methods.methodFor(event) == null) {
            return false;
        }
        methods.retries().run(event, methods.methodFor(event), attempt);
        return true;
    }

    @Override
    public void countParked() {
        AfterCommit.run(metrics::parked);
    }

    @Override
    public @Nullable Consumer<RoundTrip> isolation(ParkedEvent parked, int races) {
        HandlerMethods methods = reader.methodsFor(parked.topic());
        return methods != null && methods.methodFor(reader.read(parked)) instanceof HandlerMethod method
                ? methods.retries().start(method, races)::addTo
                : null;
    }

    @Override
    public UUID idOf(ParkedEvent parked) {
        return reader.read(parked).id();
    }

    /** If a handler method meets an outage, its event stays parked with that reason, and a redrive of others continues. */
    @Override
    public boolean isTransient(RuntimeException failure) {
        return failure instanceof HandlerInvoker.HandlerFailed failed
                ? isConflict(failed)
                : !FailureClassifier.isCausedByEvent(failure);
    }

    @Override
    public boolean isConflict(RuntimeException failure) {
        return FailureClassifier.isConflict(failure);
    }

    @Override
    public String reason(RuntimeException failure) {
        return failure instanceof StillUndecodable
                ? String.valueOf(failure.getMessage())
                : FailureClassifier.reason(failure);
    }

    @Override
    public @Nullable String cause(RuntimeException failure) {
        return failure instanceof StillUndecodable still ? still.shared : null;
    }

    /**
     * Processes these events in one transaction, or in several if that is needed to find the events to park.
     *
     * @param poisoned the events known to fail, with the reason; further ones are added
     * @param position is stored in the transaction of the last of these events
     */
    private void processOrPark(List<InboxRecord> records, Map<UUID, String> poisoned, PollPosition position) {
        var failures = new HashMap<UUID, Integer>();
        for (int attempt = 1; ; attempt++) {
            try {
                commit(records, poisoned, position, transaction, new RoundTrip(jdbc));
                return;
            } catch (UnexpectedFailures e) {
                e.byEvent().forEach((id, failure) -> {
                    if (failures.merge(id, 1, Integer::sum) == TRIES) {
                        log.error("Parking event {}: its reaction failed {} times", id, TRIES, failure);
                        poisoned.put(id, FailureClassifier.reason(failure));
                    }
                });
            } catch (RuntimeException e) {
                if (!FailureClassifier.isCausedByEvent(e) && FailureKind.byDefault(e) != FailureKind.CONFLICT) {
                    throw e;
                }
                if (attempt % TRIES == 0) {
                    position.compare();
                    bisect(records, poisoned, position, e);
                    return;
                }
            }
        }
    }

    private static void attempt(EventBatch<?> batch, Runnable work) {
        boolean succeeded = false;
        try {
            work.run();
            succeeded = true;
        } finally {
            batch.endSpans(succeeded);
        }
    }

    /** Loading or saving fails because of an event that the failure does not name: halves the batch until it is found. */
    private void bisect(
            List<InboxRecord> records, Map<UUID, String> poisoned, PollPosition position, RuntimeException failure) {
        if (records.size() > 1) {
            int half = records.size() / 2;
            processOrPark(records.subList(0, half), poisoned, PollPosition.NONE);
            processOrPark(records.subList(half, records.size()), poisoned, position);
            return;
        }
        UUID id = records.getFirst().id();
        if (poisoned.containsKey(id)) {
            // Parking it failed, too.
            throw failure;
        }
        if (FailureKind.byDefault(failure) == FailureKind.CONFLICT && isRealConflict(records)) {
            throw failure;
        }
        log.error("Parking event {}: it cannot be loaded or saved", id, failure);
        poisoned.put(id, FailureClassifier.reason(failure));
        processOrPark(records, poisoned, position);
    }

    private boolean isRealConflict(List<InboxRecord> records) {
        try {
            commit(records, Map.of(), PollPosition.NONE, new ConflictProbe(jdbc, transaction), new RoundTrip(jdbc));
            return true;
        } catch (RuntimeException e) {
            FailureKind kind = FailureKind.byDefault(e);
            return kind == FailureKind.RACE || kind == FailureKind.TEMPORARY;
        }
    }

    /** A parked event was redriven, and its bytes are still no event. */
    private static final class StillUndecodable extends RuntimeException {

        final @Nullable String shared;

        StillUndecodable(String message, @Nullable String shared) {
            super(message, null, false, false);
            this.shared = shared;
        }
    }
}
