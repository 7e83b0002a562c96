package dev.paysaga.saga.relay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * How far a long {@link BackFill} has come, so that the next leader continues it. Kafka has all its rows up to {@code seq}, except those
 * of transactions from {@code tx} on, which its snapshot may not have shown.
 *
 * @param plan the repair's description of the lost rows that it includes
 */
record BackFillProgress(long seq, long tx, String plan) {

    /** Null if no back-fill was interrupted. */
    static @Nullable BackFillProgress read(Connection connection) throws SQLException {
        try (Statement sql = connection.createStatement();
                ResultSet row = sql.executeQuery("select back_fill_seq, back_fill_tx::text::bigint, back_fill_plan"
                        + " from relay_state where back_fill_seq is not null")) {
            return row.next() ? new BackFillProgress(row.getLong(1), row.getLong(2), row.getString(3)) : null;
        }
    }

    static void clear(Connection connection) throws SQLException {
        try (Statement sql = connection.createStatement()) {
            sql.executeUpdate("update relay_state set back_fill_seq = null where back_fill_seq is not null");
        }
    }

    /** Stores nothing if the watermark has been set to another value meanwhile, which asks for other rows. */
    void store(Connection connection, long watermark) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement("update relay_state set back_fill_seq = ?,"
                + " back_fill_tx = ?::text::xid8, back_fill_plan = ? where watermark = ?::text::xid8")) {
            update.setLong(1, seq);
            update.setLong(2, tx);
            update.setString(3, plan);
            update.setLong(4, watermark);
            update.executeUpdate();
        }
    }

    /** The SQL condition for the rows that are left. */
    String remainingRows() {
        return "(seq > %s or tx >= '%s')".formatted(seq, tx);
    }
}
