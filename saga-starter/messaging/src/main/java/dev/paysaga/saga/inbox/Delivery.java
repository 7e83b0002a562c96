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

        /**
         * Whether a deadline with this wait counts, if it had passed {@link #behind} ago. During a break a request may be unsent
         * and its answer unread, so the whole wait counts again from the last break.
         */
        public boolean hasWorkedFor(Duration wait) {
            return worked.isPositive() && worked.compareTo(wait) >= 0;
        }
    }

    /** The present state, without asking Kafka. */
    State state();
}
