package dev.paysaga.saga.parking;

import dev.paysaga.saga.StorableText;
import dev.paysaga.wire.CloudEventHeaders;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/** Lists, shows, redrives and skips parked events through Spring Boot's actuator. It is off until the application grants access. */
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
            UUID id,
            String topic,
            String key,
            @Nullable String type,
            String reason,
            long behind,
            @Nullable Instant parkedAt) {}

    /**
     * @param time of the event ({@code ce_time}); null if its producer sent none
     * @param payload as text, or as {@code base64:…} if it is none, like Avro
     */
    public record Details(
            UUID id,
            String topic,
            String key,
            @Nullable String type,
            String reason,
            ParkedEvent.Status status,
            long behind,
            @Nullable String time,
            @Nullable Instant parkedAt,
            Map<String, String> headers,
            String payload) {}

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

    /** Null, which HTTP reports as 404, if there is no such event. */
    @ReadOperation
    public @Nullable Details read(@Selector UUID id) {
        return events.find(id)
                .map(event -> new Details(
                        event.id(),
                        event.topic(),
                        event.key(),
                        event.eventType(),
                        event.reason(),
                        event.status(),
                        events.behind(event),
                        event.headers().get(CloudEventHeaders.TIME),
                        event.parkedAt(),
                        event.headers(),
                        StorableText.lossless(event.payload())))
                .orElse(null);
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
                event.id(),
                event.topic(),
                event.key(),
                event.eventType(),
                event.reason(),
                events.behind(event),
                event.parkedAt());
    }
}
