package dev.paysaga.saga.parking;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/** Lists, redrives and skips parked events through Spring Boot's actuator. It is off until the application grants access. */
@Endpoint(id = "parkedevents", defaultAccess = Access.NONE)
public final class ParkedEventsEndpoint {
    private static final int LISTED = 100;
    private static final String ACTOR = "actuator";

    private final ParkedEvents events;

    public ParkedEventsEndpoint(ParkedEvents events) {
        this.events = events;
    }

    /** @param behind how many later events of its key are waiting */
    public record Entry(
            UUID id, String topic, String key, @Nullable String type, String reason, long behind) {}

    /** @param stopped the event that failed now, if any */
    public record Result(
            ParkedEvents.Outcome outcome,
            int handled,
            @Nullable Entry stopped) {}

    /** The oldest parked events, without their payloads. */
    @ReadOperation
    public List<Entry> list() {
        return events.list(ParkedEvent.Status.PARKED, null, LISTED).stream()
                .map(this::entry)
                .toList();
    }

    @WriteOperation
    public Result redrive(@Selector UUID id) {
        return result(events.redrive(id, ACTOR));
    }

    @WriteOperation
    public ParkedEvents.Totals redriveAll() {
        return events.redriveAll(ACTOR);
    }

    @DeleteOperation
    public Result skip(@Selector UUID id) {
        return result(events.skip(id, ACTOR));
    }

    private Result result(ParkedEvents.Release release) {
        ParkedEvent stopped = release.stopped();
        return new Result(release.outcome(), release.handled(), stopped == null ? null : entry(stopped));
    }

    private Entry entry(ParkedEvent event) {
        return new Entry(
                event.id(), event.topic(), event.key(), event.eventType(), event.reason(), events.behind(event));
    }
}
