package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.wire.SchemaIdStore;
import java.util.List;
import org.springframework.jdbc.core.JdbcOperations;

/** The table {@code registered_schemas}. */
record RegisteredSchemas(JdbcOperations jdbc) implements SchemaIdStore {

    @Override
    public List<Entry> load() {
        return jdbc.query(
                "select schema_id, subject, schema from registered_schemas",
                (row, n) -> new Entry(row.getInt(1), row.getString(2), row.getString(3)));
    }

    @Override
    public void add(Entry entry) {
        jdbc.update(
                "insert into registered_schemas (schema_id, subject, schema) values (?, ?, ?) on conflict do nothing",
                entry.id(),
                entry.subject(),
                entry.schema());
    }
}
