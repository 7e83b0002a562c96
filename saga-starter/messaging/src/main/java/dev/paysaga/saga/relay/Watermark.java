package dev.paysaga.saga.relay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The transaction id below which everything announced is in Kafka, and the marks that prove it.
 *
 * <p>The leader writes marks into the write-ahead log. Each mark has the oldest transaction id that was still running
 * ({@code pg_snapshot_xmin}). Every transaction below it has its commit in the log before the mark. When the stream delivers the mark
 * and Kafka has acknowledged everything before it, each of those transactions has been relayed, and the id becomes the watermark. Row
 * ids and times could not prove this, because transactions do not commit in their order.
 *
 * <p>In a {@link MovedDatabase}, the watermark and the outbox's transaction ids have a distance added.
 *
 * <p>Marks also move the slot while the outbox is idle and other databases write to the same server.
 */
final class Watermark {

    private static final String RAISE = """
            update relay_state set watermark = greatest(watermark, (? + distance)::text::xid8), updated_at = now() where id = 1
            returning (select max(tx) from outbox) >= (? + distance)::text::xid8
            """;

    /** Prefix of the marks among the logical messages of the write-ahead log. */
    static final String PREFIX = "paysaga-watermark";

    /**
     * Without new rows the watermark is stored again only after so many transaction ids: often enough that it does not age, and seldom
     * enough to write next to nothing.
     */
    private static final long REWRITE_AFTER_IDS = 1_000_000;

    private final Connection connection;
    private final Publication publication;
    private long stored = -1;

    /** Whether rows may have been relayed that the stored watermark does not cover. Unknown at first, so true. */
    private boolean behind = true;

    /**
     * @param connection of the application's role, which owns the state: the relay's role cannot write. Not from the service's pool, so
     *     that relaying does not wait for requests
     */
    Watermark(Connection connection, Publication publication) {
        this.connection = connection;
        this.publication = publication;
    }

    /**
     * The content of a mark.
     *
     * @param xmin every transaction below it has its commit in the log before the mark
     * @param term the term of leadership in which it was written
     * @param nanos {@link System#nanoTime} of that leader when it wrote the mark
     */
    record Mark(long xmin, String term, long nanos) {

        static Mark parse(String text) {
            String[] parts = text.split(" ");
            return new Mark(Long.parseUnsignedLong(parts[0]), parts[1], Long.parseLong(parts[2]));
        }
    }

    /** Writes a mark. It is not transactional, so the log has it at once. */
    static void writeMark(Connection connection, String term, long nanos) throws SQLException {
        try (PreparedStatement emit = connection.prepareStatement(
                "select pg_logical_emit_message(false, ?, pg_snapshot_xmin(pg_current_snapshot())::text || ?)")) {
            emit.setString(1, PREFIX);
            emit.setString(2, " " + term + " " + nanos);
            emit.execute();
        }
    }

    /** To be called when rows were relayed: the next mark proves something new. */
    void rowsRelayed() {
        behind = true;
    }

    /** Raises the watermark to a mark that the stream has delivered, if rows were relayed since the last time. */
    void reached(Mark mark) throws SQLException {
        publication.requireUnchanged(connection);
        boolean provesMore = behind && mark.xmin() > stored || mark.xmin() > stored + REWRITE_AFTER_IDS;
        if (!provesMore) {
            return;
        }
        try (PreparedStatement raise = connection.prepareStatement(RAISE)) {
            raise.setLong(1, mark.xmin());
            raise.setLong(2, mark.xmin());
            try (ResultSet row = raise.executeQuery()) {
                if (!row.next()) {
                    throw new IllegalStateException(
                            "The table relay_state is empty. To send all retained outbox rows again,"
                                    + " run: insert into relay_state (watermark) values ('0')");
                }
                behind = row.getBoolean(1);
            }
        }
        stored = mark.xmin();
    }

    /** Adds to the number of rows that were sent by query. */
    void countHealed(long rows) throws SQLException {
        try (PreparedStatement count =
                connection.prepareStatement("update relay_state set healed_rows = healed_rows + ? where id = 1")) {
            count.setLong(1, rows);
            count.executeUpdate();
        }
    }
}
