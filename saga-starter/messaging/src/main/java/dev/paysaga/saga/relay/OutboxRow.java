package dev.paysaga.saga.relay;

import io.debezium.connector.postgresql.connection.ReplicationMessage;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.postgresql.jdbc.PgConnection;

/**
 * A row of the outbox, from the stream or by query.
 *
 * @param id the event's id
 * @param time when it was announced, RFC 3339 in UTC
 * @param headers further Kafka headers as a JSON object of strings
 */
record OutboxRow(
        String id,
        @Nullable String aggregateId,
        String eventType,
        String topic,
        byte @Nullable [] payload,
        @Nullable String headers,
        String time) {

    /** The columns that {@link #read} expects, in its order. */
    static final String COLUMNS = "id, aggregate_id, event_type, topic, payload, headers, created_at";

    private static final int OVERHEAD = 512;

    boolean isComplete() {
        return payload != null && payload.length > 0 && topic != null && !topic.isBlank();
    }

    /** Roughly the bytes that it takes in memory and in a record, which has the key twice. */
    int size() {
        return OVERHEAD
                + (payload == null ? 0 : payload.length)
                + (headers == null ? 0 : headers.length())
                + (aggregateId == null ? 0 : 2 * aggregateId.length());
    }

    /** From the stream, as Debezium has decoded it. */
    static OutboxRow of(ReplicationMessage message) {
        Map<String, @Nullable Object> values = new HashMap<>();
        for (ReplicationMessage.Column column : message.getNewTupleList()) {
            values.put(column.getName(), column.getValue(OutboxRow::noConnection, false));
        }
        return new OutboxRow(
                required(values, "id", String.class),
                (String) values.get("aggregate_id"),
                required(values, "event_type", String.class),
                required(values, "topic", String.class),
                (byte[]) values.get("payload"),
                (String) values.get("headers"),
                required(values, "created_at", OffsetDateTime.class).toInstant().toString());
    }

    private static <T> T required(Map<String, @Nullable Object> values, String column, Class<T> type) {
        return type.cast(Objects.requireNonNull(values.get(column), column));
    }

    private static PgConnection noConnection() {
        throw new IllegalStateException("Only types that the outbox does not have need a connection");
    }

    static OutboxRow read(ResultSet row) throws SQLException {
        return new OutboxRow(
                row.getString(1),
                row.getString(2),
                row.getString(3),
                row.getString(4),
                row.getBytes(5),
                row.getString(6),
                Instant.from(row.getObject(7, OffsetDateTime.class)).toString());
    }
}
