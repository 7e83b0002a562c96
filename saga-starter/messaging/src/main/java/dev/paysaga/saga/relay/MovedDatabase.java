package dev.paysaga.saga.relay;

import dev.paysaga.saga.relay.internal.Resends;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the watermark valid in a database that is on another server, after {@code pg_upgrade}, a dump or logical replication.
 *
 * <p>The watermark still separates the old rows that Kafka has from the others. But each server counts its own transaction ids, so new
 * rows could fall below it. From now on they get a distance added that puts them above it. The few that were written here before the
 * relay started get such an id, too.
 */
final class MovedDatabase {

    private static final Logger LOG = LoggerFactory.getLogger(MovedDatabase.class);

    private static final String HAS_MOVED = """
            select server <> ? or watermark > next or (select max(tx) from outbox) >= next
              from relay_state, lateral (select (pg_snapshot_xmax(pg_current_snapshot())::text::bigint + distance)::text::xid8 as next) n
            """;

    /**
     * Writers queue behind the lock, so the wait for it is short; a later term tries again. It is longer than deadlock_timeout, after
     * which autovacuum gives way.
     */
    private static final String LOCK = "set local lock_timeout = '3s'; lock table outbox in access exclusive mode";

    private static final String NEW_DISTANCE = """
            select greatest(distance, greatest(watermark, (select max(tx) from outbox))::text::bigint + 1
                                      - pg_snapshot_xmin(pg_current_snapshot())::text::bigint)
              from relay_state
            """;

    /**
     * Rows below the watermark that were written on this server. Two tests find them, because the first needs
     * synchronized clocks and the second an unchanged relay_state. The second finds the rows whose tx is the transaction that stored
     * them here, after the relay's state; a copied row has the tx of its original. The update is not sent to the stream.
     */
    private static final String RENUMBER = """
            update outbox o set tx = default from relay_state r
             where o.tx < r.watermark
               and (o.created_at >= r.updated_at
                    or pg_current_xact_id()::text::bigint + r.distance - o.tx::text::bigint between age(o.xmin) and age(r.xmin) - 1)
            """;

    /** Kafka may be new, too. The repair would not notice that for other topics than these, so all their rows are sent again. */
    private static final String STORE = """
            update relay_state
               set distance = ?, watermark = least(watermark, (select min(tx) from outbox where topic <> all (?)))
            """;

    /** SQLSTATE, PostgreSQL's appendix A. */
    private static final String INSUFFICIENT_PRIVILEGE = "42501";

    private final RelayDatabase owner;
    private final Resends resends;

    /** @param owner the database as the application's role, on the server that is relayed from */
    MovedDatabase(RelayDatabase owner, Resends resends) {
        this.owner = owner;
        this.resends = resends;
    }

    /** To be called before rows are selected by the watermark. */
    void adopt() throws SQLException {
        // Without a time-out: after a move this reads the whole outbox.
        try (Connection connection = owner.connect("relay server")) {
            @Nullable Long server = systemIdentifier(connection);
            connection.setAutoCommit(false);
            if (hasMoved(connection, server)) {
                translate(connection);
            }
            if (server != null) {
                storeServer(connection, server);
            }
            connection.commit();
        }
    }

    private void translate(Connection connection) throws SQLException {
        Object[] watched = resends.watchedTopics().toArray();
        try (Statement sql = connection.createStatement();
                PreparedStatement store = connection.prepareStatement(STORE)) {
            sql.execute(LOCK);
            long distance = first(sql, NEW_DISTANCE).getLong(1);
            sql.execute("alter table outbox alter column tx set default (pg_current_xact_id()::text::bigint + "
                    + distance + ")::text::xid8");
            sql.executeUpdate(RENUMBER);
            store.setLong(1, distance);
            store.setArray(2, connection.createArrayOf("text", watched));
            store.executeUpdate();
        }
        LOG.info("This database is on another server now. The relay sends the outbox rows that Kafka may lack");
    }

    /** The result is closed with the statement's next use. */
    private static ResultSet first(Statement sql, String query) throws SQLException {
        ResultSet row = sql.executeQuery(query);
        row.next();
        return row;
    }

    private static void storeServer(Connection connection, long server) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement("update relay_state set server = ? where server is distinct from ?")) {
            update.setLong(1, server);
            update.setLong(2, server);
            update.executeUpdate();
        }
    }

    private static boolean hasMoved(Connection connection, @Nullable Long server) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(HAS_MOVED)) {
            query.setObject(1, server, Types.BIGINT);
            try (ResultSet row = query.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        }
    }

    /** The server's identifier in its control file; null if the service's role may not read it. */
    private static @Nullable Long systemIdentifier(Connection connection) throws SQLException {
        try (Statement query = connection.createStatement()) {
            return first(query, "select system_identifier from pg_control_system()")
                    .getLong(1);
        } catch (SQLException e) {
            if (INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                return null;
            }
            throw e;
        }
    }
}
