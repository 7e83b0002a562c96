package dev.paysaga.saga.inbox;

import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.parking.ParkedEvent;
import dev.paysaga.saga.parking.ParkedEvent.Status;
import dev.paysaga.saga.parking.Queue;
import dev.paysaga.wire.CloudEventHeaders;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * A Kafka record while it is processed.
 *
 * @param identity its id in the inbox, and the one that the ids of its effects derive from
 * @param parkedId its id if it is parked
 * @param headers all headers; collected only when they are needed
 * @param body the event; null if it cannot be decoded
 * @param undecodable why it cannot be decoded; null if it can
 * @param cause its {@link ParkedEvent#cause()}; null if it can be decoded
 */
record InboxRecord(
        Identity identity,
        UUID parkedId,
        String topic,
        int partition,
        long offset,
        String key,
        Supplier<Map<String, String>> headers,
        byte @Nullable [] payload,
        @Nullable SpecificRecord body,
        @Nullable String undecodable,
        @Nullable String cause,
        @Nullable String traceparent,
        @Nullable String source,
        @Nullable UUID causationId,
        @Nullable Instant time) {

    /** Its id in the inbox. */
    UUID id() {
        return identity.id();
    }

    /** As {@link JsonEvent#typeOf}; only for a record that could be decoded. */
    String type() {
        return JsonEvent.typeOf(received().body());
    }

    boolean hasKey() {
        return !key.isEmpty();
    }

    Queue queue() {
        return new Queue(topic, key);
    }

    ReceivedEvent received() {
        return received(traceparent);
    }

    ReceivedEvent received(@Nullable String inTrace) {
        if (body == null) {
            throw new IllegalStateException("a record that cannot be decoded has no event: " + place());
        }
        return new ReceivedEvent(
                identity.cause(), body, topic, key, inTrace, source, causationId, time, new LazyHeaders(headers));
    }

    String place() {
        return topic + "/" + partition + "@" + offset;
    }

    ParkedEvent parked(String consumer, String reason, Status status) {
        Map<String, String> all = headers.get();
        return new ParkedEvent(
                parkedId,
                consumer,
                topic,
                partition,
                offset,
                key,
                id(),
                body == null ? all.get(CloudEventHeaders.TYPE) : JsonEvent.typeOf(body),
                payload,
                all,
                StorableText.of(reason),
                status,
                null,
                null,
                null,
                cause);
    }
}
