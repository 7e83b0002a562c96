package dev.paysaga.reconciliation;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * The headers and position of an event in a topic. A relay may publish an event again, so one id can have several positions.
 *
 * @param id as {@code ce_id} says; derived from it and the source in public topics
 * @param key of the record: the order id, for every event of a saga; empty if it has none
 * @param source header {@code ce_source}, such as {@code /paysaga/order}
 * @param time header {@code ce_time}, or the time of the record if that is invalid
 */
public record PublishedEvent(
        UUID id, TopicPartition partition, long offset, String key, String type, String source, Instant time) {

    /** Topics that other systems may write to. Their headers are not trusted. */
    public static final Set<String> PUBLIC_TOPICS = Set.of("order.requests", "ops.commands");

    private static final String OWN_SOURCES = "/paysaga/";

    /** RFC 3339 and PostgreSQL have years of 4 digits. */
    private static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z");

    /** Reads the headers of a record; null if it has no valid event id. The payload is not read. */
    public static @Nullable PublishedEvent of(ConsumerRecord<byte[], byte[]> record) {
        String id = header(record, "ce_id");
        if (id.isEmpty()) {
            return null;
        }
        try {
            return new PublishedEvent(
                    id(record, UUID.fromString(id)),
                    new TopicPartition(record.topic(), record.partition()),
                    record.offset(),
                    record.key() == null ? "" : new String(record.key(), StandardCharsets.UTF_8),
                    header(record, "ce_type"),
                    header(record, "ce_source"),
                    time(record));
        } catch (IllegalArgumentException noUuid) {
            return null;
        }
    }

    /** The service that published it, such as {@code order}; empty for other systems, in public topics, and in the topic of another service. */
    public String service() {
        String service = source.startsWith(OWN_SOURCES) ? source.substring(OWN_SOURCES.length()) : "";
        boolean own = topic().startsWith(service + ".") || topic().equals("ops.events");
        return own && !PUBLIC_TOPICS.contains(topic()) ? service : "";
    }

    public String topic() {
        return partition.topic();
    }

    /**
     * An event from outside must not replace an event of a service with the same id, so its id is derived. The first 48 bits hold
     * the time of the saga and are kept.
     */
    private static UUID id(ConsumerRecord<byte[], byte[]> record, UUID given) {
        if (!PUBLIC_TOPICS.contains(record.topic())) {
            return given;
        }
        String name = record.topic() + " " + given + " " + header(record, "ce_source");
        UUID hash = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
        long time = given.getMostSignificantBits() & 0xFFFF_FFFF_FFFF_0000L;
        return new UUID(time | hash.getMostSignificantBits() & 0xFFFFL, hash.getLeastSignificantBits());
    }

    private static Instant time(ConsumerRecord<byte[], byte[]> record) {
        try {
            Instant time = OffsetDateTime.parse(header(record, "ce_time")).toInstant();
            if (time.isAfter(Instant.EPOCH) && time.isBefore(LATEST)) {
                return time;
            }
        } catch (DateTimeException invalid) {
            // Use the time of the record.
        }
        return Instant.ofEpochMilli(Math.clamp(record.timestamp(), 0, LATEST.toEpochMilli()));
    }

    private static String header(ConsumerRecord<byte[], byte[]> record, String name) {
        Header header = record.headers().lastHeader(name);
        return header == null || header.value() == null ? "" : new String(header.value(), StandardCharsets.UTF_8);
    }
}
