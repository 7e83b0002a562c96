package dev.paysaga.saga.recovery;

import static dev.paysaga.saga.jdbc.Rows.column;

import dev.paysaga.wire.EventCatalog;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.springframework.jdbc.core.JdbcOperations;
import tools.jackson.databind.json.JsonMapper;

/**
 * Adds published events to a restored outbox that lacks them, so that it lists all that was announced. The relay publishes them
 * again with the same ids, so they are duplicates to their receivers.
 */
final class MissingOutboxRows {

    private static final String MISSING = """
            select e.id from unnest(?::uuid[]) e(id) where not exists (select from outbox o where o.id = e.id)
            """;

    private static final String INSERT = """
            insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload, headers, created_at)
            select id, aggregate_type, aggregate_id, event_type, topic, payload, headers::jsonb, created_at
              from unnest(?::uuid[], ?::text[], ?::text[], ?::text[], ?::text[], ?::bytea[], ?::text[], ?::timestamptz[])
                as row (id, aggregate_type, aggregate_id, event_type, topic, payload, headers, created_at)
            on conflict do nothing
            """;

    private static final String SEQUENCE_IS_BEHIND = """
            select coalesce((select seq from outbox order by tx desc limit 1), 0)
                   > coalesce(pg_sequence_last_value(pg_get_serial_sequence('outbox', 'seq')::regclass), 0)
            """;

    private static final JsonMapper JSON = JsonMapper.shared();

    private final JdbcOperations jdbc;
    private final EventCatalog catalog;

    MissingOutboxRows(JdbcOperations jdbc, EventCatalog catalog) {
        this.jdbc = jdbc;
        this.catalog = catalog;
    }

    /** Logical replication does not copy sequences. New rows would then come before the older ones of their key. */
    void requireSequence() {
        if (Boolean.TRUE.equals(jdbc.queryForObject(SEQUENCE_IS_BEHIND, Boolean.class))) {
            throw new IllegalStateException("The database was copied without the values of its sequences."
                    + " Stop the service, and set all sequences to their values on the old server");
        }
    }

    /** Those of these events that the outbox lacks, in the same order. */
    List<PublishedRecord> missing(List<PublishedRecord> published) {
        if (published.isEmpty()) {
            return published;
        }
        Set<UUID> missing = new HashSet<>(jdbc.query(
                MISSING,
                (row, number) -> row.getObject(1, UUID.class),
                column(published, UUID[]::new, PublishedRecord::id)));
        return published.stream().filter(row -> missing.contains(row.id())).toList();
    }

    /** Adds these records, given with their decoded events, in the order of the map. */
    void add(Map<PublishedRecord, SpecificRecord> events) {
        add(
                events.keySet(),
                events.values().stream()
                        .map(event -> catalog.route(event).aggregateType())
                        .toList());
    }

    void add(Collection<PublishedRecord> rows, List<String> aggregateTypes) {
        jdbc.update(
                INSERT,
                column(rows, UUID[]::new, PublishedRecord::id),
                aggregateTypes.toArray(String[]::new),
                column(rows, String[]::new, PublishedRecord::key),
                column(rows, String[]::new, PublishedRecord::type),
                column(rows, String[]::new, row -> row.record().topic()),
                column(rows, byte[][]::new, row -> row.record().value()),
                column(rows, String[]::new, row -> JSON.writeValueAsString(row.furtherHeaders())),
                column(rows, String[]::new, row -> row.at().toString()));
    }
}
