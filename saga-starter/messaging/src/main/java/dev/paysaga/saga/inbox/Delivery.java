package dev.paysaga.saga.inbox;

import java.time.Duration;

/**
 * Whether events are delivered between this service and Kafka: the relay sends the outbox, and the consumers process what the
 * topics hold. A job that cancels what was not answered in time asks this first, since the answer may wait unread.
 *
 * <p>Parked events have no influence on it. Other services have one only while they repair events that Kafka has lost.
 */
public interface Delivery {

    /**
     * The state of delivery, as of the latest moment up to which all events have been processed.
     *
     * @param worked how long delivery had worked without a break at that moment; zero while it does not work, and after a start
     *     until all waiting events have been processed
     * @param behind how long ago that moment was
     */
    record State(Duration worked, Duration behind) {

        /** Nothing is delivered, or nothing is known about it yet. */
        public static final State BROKEN = new State(Duration.ZERO, Duration.ZERO);

        /** For a service that consumes no events: see {@code saga.consumer.enabled}. */
        public static final State NOT_WATCHED = new State(Duration.ofNanos(Long.MAX_VALUE), Duration.ZERO);
    }

    /** The present state, without asking Kafka. */
    State state();
}
