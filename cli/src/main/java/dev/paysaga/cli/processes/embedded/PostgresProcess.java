package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.Secrets;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The primary PostgreSQL instance of a service, with its database and two roles: the owner, and the relay of the outbox. */
final class PostgresProcess implements StackProcess {

    private final Layout layout;
    private final Topology topology;
    private final Secrets secrets;
    private final PostgresBinaries binaries;
    private final String service;

    PostgresProcess(Topology topology, Secrets secrets, PostgresBinaries binaries, String service) {
        this.layout = topology.layout();
        this.topology = topology;
        this.secrets = secrets;
        this.binaries = binaries;
        this.service = service;
    }

    @Override
    public String name() {
        return service + "-db";
    }

    @Override
    public List<Ports.Port> ports() {
        return List.of(topology.primaryPort(service));
    }

    /** SIGINT is PostgreSQL's fast shutdown, which disconnects clients. */
    @Override
    public String stopSignal() {
        return "INT";
    }

    @Override
    public Command prepare() {
        Path data = layout.data(name());
        binaries.initialise(data, ReplicationSettings.primary(topology.mode()));
        clearAfterCrash(data);
        if (topology.hasStandbys()) {
            new StandbyProcess(topology, secrets, binaries, service).seed();
        }
        List<String> command =
                binaries.server(data, topology.primaryPort(service).number());
        return new Command(command, PostgresBinaries.environment(), layout.state(), null);
    }

    /**
     * Removes what keeps a killed server from starting again: children that still use its shared memory, and a pid file whose number can
     * belong to another process by now. Both are safe to remove, because the server itself has ended.
     */
    static void clearAfterCrash(Path data) {
        List<Long> orphans = OperatingSystem.workingIn(data);
        if (!orphans.isEmpty()) {
            OperatingSystem.signal("KILL", orphans);
            Await.until(
                    "all children of the killed server in " + data + " have ended",
                    60,
                    () -> OperatingSystem.workingIn(data).isEmpty());
        }
        try {
            Files.deleteIfExists(data.resolve("postmaster.pid"));
        } catch (IOException e) {
            throw new StackFailure("Cannot delete " + data.resolve("postmaster.pid") + ": " + e.getMessage(), e);
        }
    }

    @Override
    public boolean ready() {
        try (Connection connection = connect()) {
            return connection.isValid(10);
        } catch (SQLException e) {
            return false;
        }
    }

    @Override
    public void complete() {
        try {
            assumePrimaryRole();
            new Databases(topology::primaryPort, secrets).create(service, service);
            limitIdleTransactions();
        } catch (SQLException e) {
            throw new StackFailure(
                    "Cannot prepare the database of " + service + ": " + e.getMessage() + ". See "
                            + Layout.command("logs " + name()),
                    e);
        }
    }

    /** Promotes the server if its files are those of a standby, and creates the slot for its own standby. */
    private void assumePrimaryRole() throws SQLException {
        try (Connection connection = connect()) {
            Sql.execute(connection, "select pg_promote(wait_seconds => 300) where pg_is_in_recovery()");
            if (topology.hasStandbys()) {
                Sql.execute(connection, """
                        select pg_create_physical_replication_slot('%1$s', true)
                         where not exists (select from pg_replication_slots where slot_name = '%1$s')
                        """.formatted(ReplicationSettings.STANDBY));
            }
        }
    }

    /** Behind a pooler, the role has the time-out that a service otherwise sets for its sessions. */
    private void limitIdleTransactions() throws SQLException {
        try (Connection connection = connect()) {
            // A synchronous standby starts only after this.
            Sql.execute(connection, "set synchronous_commit = local");
            Sql.execute(
                    connection,
                    "alter role " + Databases.owner(service) + " set idle_in_transaction_session_timeout = "
                            + (topology.hasPooler() ? "'30s'" : "default"));
        }
    }

    private Connection connect() throws SQLException {
        return new Databases(topology::primaryPort, secrets).connect(service, "postgres", Databases.ADMINISTRATOR);
    }
}
