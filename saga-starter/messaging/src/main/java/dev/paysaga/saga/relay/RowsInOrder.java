package dev.paysaga.saga.relay;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
import java.util.TreeMap;

/**
 * Reads outbox rows in the order of {@code seq}, without temporary files, which managed servers limit. That column has no index, because
 * each insert would pay for it. So the rows are read in parts: the server sorts the keys of one part in memory, and then looks up each
 * payload.
 */
final class RowsInOrder {

    /** Values of {@code seq} in one part. Sorting their keys takes about 10 MB. */
    static final int PART = 100_000;

    static final int FETCH_SIZE = 500;

    /** "offset 0" keeps the lookup in a nested loop, which preserves the order of the keys. */
    private static final String ROWS = """
            select found.*, k.seq, k.tx::text::bigint as tx
              from (select id, created_at, seq, tx from outbox where %s and %s order by seq) k,
                   lateral (select %s from outbox o where o.id = k.id and o.created_at = k.created_at offset 0) found
             order by k.seq
            """;

    interface Reader {
        void row(OutboxRow row, long seq, long tx) throws SQLException;
    }

    private RowsInOrder() {}

    /**
     * @param connection in a transaction with one snapshot
     * @param condition on the table {@code outbox}
     */
    static void read(Connection connection, String condition, Reader reader) throws SQLException {
        try (Statement sql = connection.createStatement()) {
            Collection<String> parts = parts(sql, condition);
            sql.setFetchSize(FETCH_SIZE);
            for (String part : parts) {
                try (ResultSet rows = sql.executeQuery(ROWS.formatted(part, condition, OutboxRow.COLUMNS))) {
                    while (rows.next()) {
                        reader.row(OutboxRow.read(rows), rows.getLong("seq"), rows.getLong("tx"));
                    }
                }
            }
        }
    }

    /** The condition for each part, in order. With its range of transactions, it can use the index on {@code tx}. */
    private static Collection<String> parts(Statement sql, String condition) throws SQLException {
        var parts = new TreeMap<Long, String>();
        sql.execute("set local work_mem = '32MB'");
        // The planner cannot know that there are few parts, and might group by sorting.
        sql.execute("set local enable_sort = off");
        try (ResultSet part = sql.executeQuery(
                "select seq / %s, min(tx), max(tx) from outbox where %s group by 1".formatted(PART, condition))) {
            while (part.next()) {
                parts.put(
                        part.getLong(1),
                        "seq / %s = %s and tx between '%s' and '%s'"
                                .formatted(PART, part.getLong(1), part.getString(2), part.getString(3)));
            }
        }
        sql.execute("set local enable_sort = on");
        return parts.values();
    }
}
