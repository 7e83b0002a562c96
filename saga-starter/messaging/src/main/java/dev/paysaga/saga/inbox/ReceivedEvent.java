package dev.paysaga.saga.inbox;

import dev.paysaga.saga.state.Actor;
import dev.paysaga.saga.state.Cause;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * An event that was received from Kafka.
 *
 * @param id the event's id ({@code ce_id}), or one derived from it if others may write to the topic. It is the same for every
 *     delivery of a record
 * @param body the decoded event
 * @param topic of the record
 * @param key of the record, shortened if it is too long for an index. Events of one key and topic are processed in order
 * @param traceparent W3C trace context, also set on the events that it leads to; null if the producer sent none
 * @param source who published it ({@code ce_source}); null if the producer sent none
 * @param causationId the event or request that it answers; null if the producer sent none
 * @param time when the event happened, by the producer's clock ({@code ce_time}); null if the producer sent none
 * @param headers all Kafka headers. A value that is not text is given as {@code base64:…}
 */
public record ReceivedEvent(
        UUID id,
        SpecificRecord body,
        String topic,
        String key,
        @Nullable String traceparent,
        @Nullable String source,
        @Nullable UUID causationId,
        @Nullable Instant time,
        Map<String, String> headers) {

    /** An event without headers. */
    public ReceivedEvent(
            UUID id,
            SpecificRecord body,
            String topic,
            String key,
            @Nullable String traceparent,
            @Nullable String source,
            @Nullable UUID causationId,
            @Nullable Instant time) {
        this(id, body, topic, key, traceparent, source, causationId, time, Map.of());
    }

    /** An event without source, cause and time. */
    public ReceivedEvent(UUID id, SpecificRecord body, String topic, String key, @Nullable String traceparent) {
        this(id, body, topic, key, traceparent, null, null, null);
    }

    /** The cause to store in the history of an aggregate that changes because of this event. */
    public Cause cause() {
        return new Cause(body.getSchema().getName(), causationId, source == null ? null : Actor.service(source));
    }
}
