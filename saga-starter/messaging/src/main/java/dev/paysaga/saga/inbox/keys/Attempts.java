package dev.paysaga.saga.inbox.keys;

import dev.paysaga.saga.inbox.DatabaseBehind;
import dev.paysaga.saga.inbox.PollPosition;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Handles single events, each attempt in one transaction. */
public interface Attempts {

    /**
     * Makes one attempt on the calling thread.
     *
     * @param ended is called once: by this thread, or by another one with {@link Hanging} while this call has not returned
     * @throws RuntimeException after a temporary failure before the handler's transaction; {@code ended} is not called then
     */
    void attempt(ConsumerRecord<byte[], byte[]> record, PollPosition position, Consumer<Outcome> ended);

    sealed interface Outcome {}

    /** The event has taken effect, is stored as parked, or needs nothing. */
    record Finished() implements Outcome {}

    /** The database lacks events that came before this one, or may lack them. */
    record Displaced(DatabaseBehind cause) implements Outcome {}

    /** A concurrent transaction has changed the same rows. */
    record Conflict(Stall stall) implements Outcome {}

    /** The failure counts toward the event's attempts. */
    record Failed(Stall stall, Duration pause) implements Outcome {}

    /** The failure is temporary, and may be an outage that other keys meet too. */
    record Unavailable(Stall stall, String reason, Throwable cause) implements Outcome {}

    /** The handler has ignored its interrupt. Its transaction has ended, and {@code then} says how the event continues. */
    record Hanging(Outcome then) implements Outcome {}

    /** What is remembered about an event between its attempts. */
    interface Stall {

        Stall NONE = new Stall() {};

        /** Whether an operator has asked for that. The next attempt then needs no pause. */
        default boolean isToBeParked() {
            return false;
        }

        /** This replica makes no further attempt. */
        default void forget() {}
    }
}
