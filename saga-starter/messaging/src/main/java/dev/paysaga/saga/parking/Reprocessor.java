package dev.paysaga.saga.parking;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Processes parked events again. */
public interface Reprocessor {

    /**
     * Processes one event in the caller's transaction. An event that took effect before changes nothing.
     *
     * @throws RuntimeException if it cannot be processed; the transaction is to be rolled back
     */
    void reprocess(ParkedEvent parked);

    /**
     * The id that the inbox uses for the event now. An event that could not be decoded when it was parked got an id made of its
     * topic, partition and offset. If it can be decoded now, it has its own id, as have waiting copies of it.
     */
    UUID idOf(ParkedEvent parked);

    /** Whether processing the event again later may succeed without a change of the program or the data. */
    boolean isTransient(RuntimeException failure);

    /** Whether a transient failure concerns only this event: it has lost against another transaction, or seems to. */
    boolean isConflict(RuntimeException failure);

    /** Why an event could not be processed, as the reason that is stored with it. */
    String reason(RuntimeException failure);

    /** The {@link ParkedEvent#cause()} of a record that failed in this way; null if it could be read. */
    @Nullable
    String cause(RuntimeException failure);
}
