package dev.paysaga.saga.deadline;

import dev.paysaga.saga.outbox.PreparedEvent;

/** Keeps deadlines, in the caller's transaction. Not for applications. */
public interface DeadlineStore {
    /** Replaces the deadline with the same topic, key and name. */
    void put(Deadline deadline, PreparedEvent event);

    /** Returns whether there was such a deadline. */
    boolean remove(String topic, String key, String name);
}
