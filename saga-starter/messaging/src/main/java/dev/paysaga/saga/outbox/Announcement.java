package dev.paysaga.saga.outbox;

import java.util.List;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * The events that one cause led to.
 *
 * @param cause the event or aggregate that led to these events; their ids derive from it
 * @param events in the order in which they are published
 * @param traceparent W3C trace context of the cause; null if it had none
 */
public record Announcement(
        UUID cause,
        List<? extends SpecificRecord> events,
        @Nullable String traceparent) {

    public Announcement {
        events = List.copyOf(events);
    }

    /** Events whose cause has no trace context: they get that of the current trace, if {@link CurrentTrace} finds one. */
    public static Announcement of(UUID cause, List<? extends SpecificRecord> events) {
        return new Announcement(cause, events, null);
    }

    /** One event whose cause has no trace context. */
    public static Announcement of(UUID cause, SpecificRecord event) {
        return of(cause, List.of(event));
    }
}
