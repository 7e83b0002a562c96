package dev.paysaga.saga.relay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** PostgreSQL's replication slot: it stores up to which position the write-ahead log has been relayed, and keeps the log from there. */
final class ReplicationSlot {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicationSlot.class);

    /** The columns invalidation_reason and failover exist since PostgreSQL 17. Read through jsonb, they are null before. */
    private static final String STATE = """
            select plugin, database = current_database() as here, active_pid,
                   coalesce(to_jsonb(slot) ->> 'invalidation_reason', case wal_status when 'lost' then 'lost' end) as lost,
                   to_jsonb(slot) ->> 'failover' = 'false' as lacks_failover
            from pg_replication_slots slot where slot_name = ?
            """;

    /** An oid has up to ten digits, and a name up to 63 characters. */
    private static final String OWN_NAME_IF_NEEDED = """
            select own from (select wanted, left(wanted, 52) || '_' || oid as own
                               from pg_database, (select ?::text as wanted) setting where datname = current_database()) names
             where exists (select from pg_replication_slots
                            where slot_name = own or slot_name = wanted and database is distinct from current_database())
            """;

    private static final int FAILOVER_SLOTS_SINCE = 17;

    private final String name;

    ReplicationSlot(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    /** This slot, or one that also has the database's oid in its name: names are unique on a server, and another database may have this one. */
    ReplicationSlot availableOn(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(OWN_NAME_IF_NEEDED)) {
            query.setString(1, name);
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? new ReplicationSlot(row.getString(1)) : this;
            }
        }
    }

    /** State of the slot before {@link #ensure}. */
    enum Found {
        HEALTHY,
        MISSING,
        LOST
    }

    /**
     * Creates the slot if it is missing, and replaces it if it is lost. In both cases the stream misses rows, which have to be sent by
     * query.
     *
     * @throws SQLException if the database refuses
     * @throws IllegalStateException if another database or plugin uses the name
     */
    Found ensure(Connection connection) throws SQLException {
        State state = state(connection);
        if (state == null) {
            create(connection);
            return Found.MISSING;
        }
        if (!state.here() || !"pgoutput".equals(state.plugin())) {
            throw new IllegalStateException(
                    "The replication slot " + name + " is used by another database or plugin of this"
                            + " server: set saga.relay.slot-name to a name of its own");
        }
        if (state.lost() == null) {
            return Found.HEALTHY;
        }
        LOG.error(
                "ALARM: the replication slot {} is lost ({}). It is replaced, and every retained outbox row that may not"
                        + " have been relayed is sent again",
                name,
                state.lost());
        terminateReader(connection, state);
        drop(connection);
        create(connection);
        return Found.LOST;
    }

    /**
     * Ends the session that reads the slot. Only for the holder of the relay's lock: any other reader belongs to a process that hangs
     * or has lost its other connections.
     */
    void terminateReader(Connection connection) throws SQLException {
        State state = state(connection);
        if (state != null && state.here()) {
            terminateReader(connection, state);
        }
    }

    /**
     * Turns an existing slot into a failover slot, the only kind that {@code synchronized_standby_slots} holds back. The slot must have
     * no reader.
     */
    void enableFailover(Connection connection, RelayDatabase database) throws SQLException {
        State state = state(connection);
        if (state == null || !state.lacksFailover()) {
            return;
        }
        // There is no SQL function for this.
        try (Connection replication = database.forReplication().connectWithTimeout("relay slot");
                Statement command = replication.createStatement()) {
            command.execute("ALTER_REPLICATION_SLOT \"" + name + "\" (FAILOVER true)");
        }
        LOG.info("Enabled failover for the replication slot {}", name);
    }

    /** Bytes of write-ahead log the server keeps because of this slot; 0 if there is no slot. */
    long retainedBytes(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(
                "select coalesce(pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn), 0)::bigint"
                        + " from pg_replication_slots where slot_name = ?")) {
            query.setString(1, name);
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? row.getLong(1) : 0;
            }
        }
    }

    private @Nullable State state(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(STATE)) {
            query.setString(1, name);
            try (ResultSet row = query.executeQuery()) {
                return row.next()
                        ? new State(
                                row.getString(1), row.getBoolean(2), row.getInt(3), row.getString(4), row.getBoolean(5))
                        : null;
            }
        }
    }

    private void terminateReader(Connection connection, State state) throws SQLException {
        if (state.activePid() == 0) {
            return;
        }
        LOG.warn(
                "Terminating the server process {}, which still reads the replication slot {}",
                state.activePid(),
                name);
        // The second argument is how long to wait for its end, in milliseconds.
        try (PreparedStatement terminate = connection.prepareStatement("select pg_terminate_backend(?, 3000)")) {
            terminate.setInt(1, state.activePid());
            terminate.execute();
        }
    }

    private void create(Connection connection) throws SQLException {
        String failover =
                connection.getMetaData().getDatabaseMajorVersion() >= FAILOVER_SLOTS_SINCE ? ", failover => true" : "";
        try (PreparedStatement create = connection.prepareStatement(
                "select pg_create_logical_replication_slot(?, 'pgoutput'" + failover + ")")) {
            create.setString(1, name);
            create.execute();
            LOG.info("Created the replication slot {}", name);
        } catch (SQLException e) {
            // 42710, duplicate_object: another replica has created it at the same time.
            if (!"42710".equals(e.getSQLState()) || !(state(connection) instanceof State created && created.here())) {
                throw e;
            }
        }
    }

    private void drop(Connection connection) throws SQLException {
        try (PreparedStatement drop = connection.prepareStatement("select pg_drop_replication_slot(?)")) {
            drop.setString(1, name);
            drop.execute();
        } catch (SQLException e) {
            if (!PSQLState.UNDEFINED_OBJECT.getState().equals(e.getSQLState())) {
                throw e;
            }
        }
    }

    private record State(
            @Nullable String plugin,
            boolean here,
            int activePid,
            @Nullable String lost,
            boolean lacksFailover) {}
}
