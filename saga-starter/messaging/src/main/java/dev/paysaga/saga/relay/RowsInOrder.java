package dev.paysaga.saga.relay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.TreeMap;

/**
 * Reads outbox rows in the order of {@code seq}, without temporary files, which managed servers limit. That column has no index, because
 * each insert would pay for it. So the rows are read in parts: the server sorts the keys of one part in memory, and then looks up each
 * payload. The driver keeps a whole fetch in memory, so a fetch leaves out large rows, and they are read one at a time.
 */
final class RowsInOrder {

    /** Values of {@code seq} in one part. Sorting their keys takes about 10 MB. */
    static final int PART = 100_000;

    static final int FETCH_SIZE = 500;

    /** The bytes of the largest row in a fetch. */
    private static final int LARGEST_FETCHED = 8 * 1024;

    /** "offset 0" keeps the lookup in a nested loop, which preserves the order of the keys. */
    private static final String ROWS = """
            select found.*, k.id as key_id, k.created_at as key_time, k.seq, k.tx::text::bigint as tx
              from (select id, created_at, seq, tx from outbox where %s and %s order by seq) k
                   left join lateral (
                       select %s from outbox o where o.id = k.id and o.created_at = k.created_at
                          and octet_length(payload) + octet_length(aggregate_id) + octet_length(headers::text) <= %s
                       offset 0) found on true
             order by k.seq
            """;

    private static final String LARGE_ROW =
            "select " + OutboxRow.COLUMNS + " from outbox where id = ? and created_at = ?";

    interface Reader {
        void row(OutboxRow row, long seq, long tx) throws SQLException;
    }

    private RowsInOrder() {}

    /**
     * @param connection in a transaction with one snapshot
     * @param condition on the table {@code outbox}
     */
    static void read(Connection connection, String condition, Reader reader) throws SQLException {
        try (Statement sql = connection.createStatement();
                PreparedStatement large = connection.prepareStatement(LARGE_ROW)) {
            Collection<String> parts = parts(sql, condition);
            sql.setFetchSize(FETCH_SIZE);
            for (String part : parts) {
                try (ResultSet rows =
                        sql.executeQuery(ROWS.formatted(part, condition, OutboxRow.COLUMNS, LARGEST_FETCHED))) {
                    while (rows.next()) {
                        OutboxRow row = rows.getString("id") == null ? lookUp(large, rows) : OutboxRow.read(rows);
                        reader.row(row, rows.getLong("seq"), rows.getLong("tx"));
                    }
                }
            }
        }
    }

    private static OutboxRow lookUp(PreparedStatement large, ResultSet key) throws SQLException {
        large.setObject(1, key.getObject("key_id"));
        large.setObject(2, key.getObject("key_time", OffsetDateTime.class));
        try (ResultSet row = large.executeQuery()) {
            row.next();
            return OutboxRow.read(row);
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
