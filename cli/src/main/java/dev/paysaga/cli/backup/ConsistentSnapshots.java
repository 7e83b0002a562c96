package dev.paysaga.cli.backup;

import dev.paysaga.cli.processes.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One exported snapshot of each database, such that no database has the effect of an event that its publisher lacks.
 *
 * <p>Services affect each other only through their outboxes. While all outboxes are locked, no event can be committed. So an event
 * that one snapshot has received was committed before the locks, and is in the snapshot of its publisher.
 */
final class ConsistentSnapshots implements AutoCloseable {

    /** Writers queue behind a waiting lock, so it gives up soon. If this process freezes, the server ends its locks. */
    private static final String LIMITS = "set lock_timeout = '200ms'; set idle_in_transaction_session_timeout = '2s'";

    /** SQLSTATEs of these two limits. */
    private static final List<String> TIMED_OUT = List.of("55P03", "25P03");

    private static final int ATTEMPTS = 60;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Opens a connection to the database of a service. */
    interface Connector {
        Connection connect(String service) throws SQLException;
    }

    private final List<Connection> connections = new ArrayList<>();
    private final Map<String, String> ids = new HashMap<>();
    private Instant time = Instant.EPOCH;

    private ConsistentSnapshots() {}

    /** @param services in the order of locking: the last one waits least */
    static ConsistentSnapshots take(List<String> services, Connector connector)
            throws SQLException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            var snapshots = new ConsistentSnapshots();
            try {
                snapshots.export(services, connector);
                return snapshots;
            } catch (SQLException e) {
                snapshots.close();
                if (attempt == ATTEMPTS || !TIMED_OUT.contains(String.valueOf(e.getSQLState()))) {
                    throw e;
                }
            }
            Thread.sleep(PAUSE);
        }
    }

    private void export(List<String> services, Connector connector) throws SQLException {
        var readers = new HashMap<String, Connection>();
        var lockers = new ArrayList<Connection>();
        for (String service : services) {
            Connection reader = open(connector, service);
            reader.setAutoCommit(false);
            // These locks take no snapshot yet. They keep old partitions from being dropped before they are dumped.
            Sql.execute(
                    reader,
                    "set transaction isolation level repeatable read, read only",
                    "lock table outbox, inbox in access share mode");
            readers.put(service, reader);
            Connection locker = open(connector, service);
            Sql.execute(locker, LIMITS);
            locker.setAutoCommit(false);
            lockers.add(locker);
        }
        for (Connection locker : lockers) {
            Sql.execute(locker, "lock table only outbox in share mode");
        }
        time = Instant.now();
        for (String service : services) {
            ids.put(
                    service,
                    Sql.list(
                                    Objects.requireNonNull(readers.get(service)),
                                    "select pg_export_snapshot()",
                                    row -> row.getString(1))
                            .getFirst());
        }
        for (Connection locker : lockers.reversed()) {
            // Fails if the lock has ended early.
            locker.commit();
        }
    }

    private Connection open(Connector connector, String service) throws SQLException {
        Connection connection = connector.connect(service);
        connections.add(connection);
        return connection;
    }

    /** For {@code pg_dump --snapshot}; valid until this object is closed. */
    String id(String service) {
        return Objects.requireNonNull(ids.get(service));
    }

    /** The snapshots have every event that was committed before this time, and no later one. */
    Instant time() {
        return time;
    }

    @Override
    public void close() throws SQLException {
        for (Connection connection : connections) {
            connection.close();
        }
    }
}
