package dev.paysaga.saga.recovery;

import dev.paysaga.saga.outbox.JsonFormat;
import dev.paysaga.wire.CloudEventHeaders;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** A Kafka record that this service has published. Its payload is not decoded, so reading it needs no schema registry. */
record PublishedRecord(UUID id, UUID cause, Instant at, ConsumerRecord<byte[], byte[]> record) {

    /** Empty if the relay of this service did not write the record. */
    static Optional<PublishedRecord> of(ConsumerRecord<byte[], byte[]> record, String service) {
        if (record.key() == null || !header(record, CloudEventHeaders.SOURCE).equals("/paysaga/" + service)) {
            return Optional.empty();
        }
        try {
            UUID id = UUID.fromString(header(record, CloudEventHeaders.ID));
            return Optional.of(new PublishedRecord(
                    id, cause(record).orElse(id), Instant.parse(header(record, CloudEventHeaders.TIME)), record));
        } catch (IllegalArgumentException | DateTimeException notOurs) {
            return Optional.empty();
        }
    }

    /** The causation id of a JSON event may be any text. */
    private static Optional<UUID> cause(ConsumerRecord<byte[], byte[]> record) {
        String inInbox = header(record, CloudEventHeaders.INBOX_CAUSE);
        try {
            return Optional.of(
                    UUID.fromString(inInbox.isEmpty() ? header(record, CloudEventHeaders.CAUSATION_ID) : inInbox));
        } catch (IllegalArgumentException noUuid) {
            return Optional.empty();
        }
    }

    String key() {
        return text(record.key());
    }

    boolean isJson() {
        return header(record, JsonFormat.CONTENT_TYPE).equals(JsonFormat.JSON);
    }

    String type() {
        return header(record, CloudEventHeaders.TYPE);
    }

    /** Headers that the relay takes from the column {@code headers}. */
    Map<String, String> furtherHeaders() {
        var headers = new HashMap<String, String>();
        for (Header header : record.headers()) {
            if (!header.key().startsWith("ce_")) {
                headers.put(header.key(), text(header.value()));
            }
        }
        return headers;
    }

    static String text(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }

    private static String header(ConsumerRecord<byte[], byte[]> record, String name) {
        Header header = record.headers().lastHeader(name);
        return header == null ? "" : text(header.value());
    }
}
