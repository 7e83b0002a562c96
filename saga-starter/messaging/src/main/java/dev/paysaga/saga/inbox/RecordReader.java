package dev.paysaga.saga.inbox;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.parking.ParkedEvent;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.RegistryUnavailable;
import dev.paysaga.wire.UndecodableEvent;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Decodes Kafka records and parked events, and finds the id of each. */
final class RecordReader {

    /** W3C trace context, level 1: version, trace id, parent id, flags. Anything else is not handed on. */
    private static final Pattern TRACEPARENT = Pattern.compile("[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}");

    /** The highest time that fits into the 48 bits of an id, in milliseconds. A producer's clock may be beyond it. */
    private static final long LATEST = 0xFFFF_FFFF_FFFFL;

    /** Where Confluent's HeaderSchemaIdSerializer puts the schema's GUID, in place of the prefix. */
    private static final String SCHEMA_ID_HEADER = "__value_schema_id";

    private final String consumer;
    private final ConfluentWire wire;
    private final EventCatalog catalog;
    private final KnownTypes types;
    private final @Nullable PlainRecordDecoder plain;
    private final @Nullable HandlerMethods methods;
    private final Map<String, Set<String>> typesByTopic = new ConcurrentHashMap<>();

    RecordReader(
            String consumer,
            ConfluentWire wire,
            EventCatalog catalog,
            @Nullable PlainRecordDecoder plain,
            @Nullable HandlerMethods methods) {
        this.consumer = consumer;
        this.wire = wire;
        this.catalog = catalog;
        this.types = new KnownTypes(catalog);
        this.plain = plain;
        this.methods = methods;
    }

    /** Null if the event's topic belongs to a participant. */
    @Nullable
    HandlerMethods methodsFor(InboxRecord event) {
        return methods != null && methods.consumes(event.topic()) ? methods : null;
    }

    /** @throws RegistryUnavailable if the schema is needed and the registry does not answer */
    InboxRecord read(ConsumerRecord<byte[], byte[]> received) {
        String place = received.topic() + "/" + received.partition() + "/" + received.offset();
        long time = Math.clamp(received.timestamp(), 0, LATEST);
        return read(
                time,
                EventIds.named(time, consumer + "/" + place),
                EventIds.named(time, place),
                received.topic(),
                received.partition(),
                received.offset(),
                StorableText.key(received.key()),
                name -> header(received, name),
                () -> headers(received),
                received.value());
    }

    /** @throws RegistryUnavailable if the schema is needed and the registry does not answer */
    InboxRecord read(ParkedEvent parked) {
        return read(
                EventIds.time(parked.id()),
                parked.id(),
                parked.eventId(),
                parked.topic(),
                parked.partition(),
                parked.offset(),
                parked.key(),
                parked.headers()::get,
                parked::headers,
                parked.payload());
    }

    /**
     * A record that cannot be decoded gets an id made of its topic, partition and offset. The id in its header may be that of a
     * real event, which would then look like a duplicate. Other records have the id of their header, if there is one; in topics
     * to which others write, the id derives from header and source.
     */
    private InboxRecord read(
            long time,
            UUID parkedId,
            UUID placeId,
            String topic,
            int partition,
            long offset,
            String key,
            Function<String, @Nullable String> header,
            Supplier<Map<String, String>> headers,
            byte @Nullable [] payload) {
        String trace = header.apply(CloudEventHeaders.TRACEPARENT);
        String traceparent = trace != null && TRACEPARENT.matcher(trace).matches() ? trace : null;
        SpecificRecord body;
        try {
            body = methods != null && methods.readsJson(topic)
                    ? methods.decode(topic, header, payload)
                    : decode(topic, key, types.eventNamed(header.apply(CloudEventHeaders.TYPE), topic), payload);
        } catch (UndecodableEvent | JsonEvent.Invalid | WrongTopic | InvalidPlainRecord e) {
            return new InboxRecord(
                    Identity.of(null, placeId),
                    parkedId,
                    topic,
                    partition,
                    offset,
                    e instanceof InvalidPlainRecord ? "" : key,
                    headers,
                    payload,
                    null,
                    reason(e, header),
                    traceparent,
                    null,
                    null,
                    null);
        }
        String id = header.apply(CloudEventHeaders.ID);
        String source = header.apply(CloudEventHeaders.SOURCE);
        return new InboxRecord(
                body instanceof JsonEvent || catalog.isOpen(topic)
                        ? Identity.fromOutside(id, source, topic, time, placeId)
                        : Identity.of(id, placeId),
                parkedId,
                topic,
                partition,
                offset,
                key,
                headers,
                payload,
                body,
                null,
                traceparent,
                source,
                Identity.uuid(header.apply(CloudEventHeaders.CAUSATION_ID)),
                instant(header.apply(CloudEventHeaders.TIME)));
    }

    private static @Nullable String reason(RuntimeException failure, Function<String, @Nullable String> header) {
        return header.apply(SCHEMA_ID_HEADER) == null
                ? failure.getMessage()
                : "the header " + SCHEMA_ID_HEADER + " is not supported: the producer must write the schema id into the"
                        + " value's five-byte prefix. Read without that header: " + failure.getMessage();
    }

    /** @param type the event that the record's header names; null if it names none. A plain record has no schema id to compare it with */
    private SpecificRecord decode(String topic, String key, @Nullable String type, byte @Nullable [] payload) {
        if (plain != null
                && payload != null
                && payload.length > 0
                && payload[0] != 0
                && plain.topics().contains(topic)) {
            try {
                return plain.decode(topic, payload);
            } catch (IllegalArgumentException e) {
                throw new InvalidPlainRecord(e.getMessage() + (key.isEmpty() ? "" : " (key " + key + ")"));
            }
        }
        SpecificRecord body = wire.decode(payload, type);
        requireTopicOf(topic, body.getSchema());
        return body;
    }

    /** CloudEvents times are in RFC 3339. Null if there is none or it is malformed. */
    private static @Nullable Instant instant(@Nullable String time) {
        try {
            return time == null ? null : OffsetDateTime.parse(time).toInstant();
        } catch (DateTimeException malformed) {
            return null;
        }
    }

    private void requireTopicOf(String topic, Schema schema) {
        Set<String> names = typesByTopic.computeIfAbsent(
                topic,
                t -> catalog.schemasOf(t).stream().map(Schema::getFullName).collect(Collectors.toUnmodifiableSet()));
        if (!names.contains(schema.getFullName())) {
            throw new WrongTopic(schema.getFullName() + " does not belong into the topic " + topic);
        }
    }

    /** In the same form as for a parked record, so that its event gets the same id in both cases. */
    private static @Nullable String header(ConsumerRecord<byte[], byte[]> received, String name) {
        Header header = received.headers().lastHeader(name);
        return header == null ? null : StorableText.lossless(header.value());
    }

    private static Map<String, String> headers(ConsumerRecord<byte[], byte[]> received) {
        var headers = new HashMap<String, String>();
        for (Header header : received.headers()) {
            headers.put(StorableText.of(header.key()), StorableText.lossless(header.value()));
        }
        return headers;
    }

    /** It is parked without its key, so that the corrected record does not wait behind it. */
    private static final class InvalidPlainRecord extends RuntimeException {
        private static final long serialVersionUID = 1;

        InvalidPlainRecord(String message) {
            super(message, null, false, false);
        }
    }

    /** An event of a type that its topic does not have. */
    private static final class WrongTopic extends RuntimeException {

        private static final long serialVersionUID = 1;

        WrongTopic(String message) {
            super(message, null, false, false);
        }
    }
}
