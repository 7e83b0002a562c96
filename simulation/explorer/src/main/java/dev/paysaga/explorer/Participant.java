package dev.paysaga.explorer;

import java.util.Set;

/**
 * A service of the choreography. What its methods return must depend on their arguments only, because each distinct decision is
 * computed once and then reused.
 */
public interface Participant {

    /** The name in traces and event ids. */
    String name();

    /** The topics that it consumes. */
    Set<String> topics();

    /** Whether it ignores an event of its topics in all states. Such events are not delivered, which saves many worlds. */
    default boolean ignores(Object event) {
        return false;
    }

    /**
     * Whether it publishes no events and has no shared state. Events are then delivered at once, because the time of their
     * delivery makes no difference.
     */
    default boolean onlyListens() {
        return false;
    }

    /** The local state of a saga before its first event or command. */
    Object start(int saga);

    /** The initial state that all sagas share; any constant if there is none. */
    Object shared();

    /**
     * Decides about one event.
     *
     * @throws RuntimeException if the event cannot follow the state; nothing has changed then
     */
    Step react(Object event, Object local, Object shared);

    /** A short name of the local state, for coverage and traces, such as {@code RESERVED}. */
    String label(Object local);

    /**
     * The name of the state for the coverage of this event. Differs from {@link #label(Object)} if the participant's table has
     * separate rows for a part of the state, such as one refund of a payment.
     */
    default String label(Object local, Object event) {
        return label(local);
    }
}
