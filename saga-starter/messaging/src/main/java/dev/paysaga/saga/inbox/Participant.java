package dev.paysaga.saga.inbox;

import dev.paysaga.saga.ImpossibleTransition;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * Connects a service to the events that it consumes. The {@link InboxProcessor} calls it in one transaction for each Kafka poll:
 * load the state once, decide in memory about one event after the other, save once.
 *
 * <p>Compensating events are processed with database connections of their own: the service's {@code DataSource} gives them by
 * thread, so use no other threads.
 *
 * @param <W> the state that the events of one poll may change, in memory, with its rows locked
 */
public interface Participant<W> {

    /** The topics that the service consumes, by lane. */
    Map<Lane, Set<String>> topics();

    /**
     * Whether the service reacts to events of this kind, in any state. At startup it is asked about an empty event of each type, so it
     * should depend on the type alone. Events of other types are ignored, unless another release of the service has reacted to them.
     */
    default boolean concerns(SpecificRecord event) {
        return true;
    }

    /**
     * The kinds of work orders about which {@link #react} takes the command of the service's
     * {@link dev.paysaga.wire.Operations#command Operations}. The starter handles decisions about all others.
     */
    default Set<String> workOrderKinds() {
        return Set.of();
    }

    /**
     * Reads and locks all rows that these events may change: aggregates first, then shared rows, each sorted by key, so that
     * transactions cannot deadlock. The number of statements must not depend on the number of events.
     */
    W load(Collection<ReceivedEvent> events);

    /**
     * Reads and locks the same rows when this round trip is sent. The {@link InboxProcessor} calls this method first. By default it
     * returns null, and {@link #load(Collection)} is called after the round trip. A participant that adds its statements saves the
     * wait for their answers.
     *
     * @param events some may have taken effect before, or wait behind a parked event; {@link #react} is not called for them
     * @return makes the state from the answers
     */
    default @Nullable Supplier<W> load(Collection<ReceivedEvent> events, RoundTrip trip) {
        return null;
    }

    /**
     * Decides about one event and records the new state in {@code world}.
     *
     * @return the events to announce, in order; may be empty
     * @throws ImpossibleTransition if the event is impossible in the present state; {@code world} must be unchanged then
     */
    List<? extends SpecificRecord> react(ReceivedEvent event, W world);

    /** Writes all changes. The number of statements must not depend on the number of events. */
    void save(W world);

    /**
     * Writes all changes; the {@link InboxProcessor} calls this method. By default it calls {@link #save(Object)}. A participant
     * that adds its statements to the round trip instead saves the waits for their answers.
     *
     * @param trip is sent afterwards, with the announcements and the position of the lane
     */
    default void save(W world, RoundTrip trip) {
        save(world);
    }
}
