package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.Secrets;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.cli.processes.StackFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;

/** The streaming standby of a service's PostgreSQL instance. */
final class StandbyProcess implements StackProcess {

    /** Includes the crash recovery of a primary on a busy machine. */
    private static final int WAIT_SECONDS = 120;

    private static final String SLOTS = "pg_replslot";

    private final Layout layout;
    private final Topology topology;
    private final Secrets secrets;
    private final PostgresBinaries binaries;
    private final String service;

    StandbyProcess(Topology topology, Secrets secrets, PostgresBinaries binaries, String service) {
        this.layout = topology.layout();
        this.topology = topology;
        this.secrets = secrets;
        this.binaries = binaries;
        this.service = service;
    }

    @Override
    public String name() {
        return Databases.standby(service);
    }

    @Override
    public List<Ports.Port> ports() {
        return List.of(topology.standbyPort(service));
    }

    @Override
    public List<String> needs() {
        return List.of(Databases.primary(service));
    }

    @Override
    public String stopSignal() {
        return "INT";
    }

    /**
     * Copies the files of the stopped primary, unless the standby has files. The embedded binaries do not include {@code pg_basebackup}.
     * Like that program, this leaves out the replication slots.
     */
    void seed() {
        if (Files.exists(data())) {
            return;
        }
        Path draft = layout.data(name() + ".new");
        Layout.delete(draft);
        Layout.copy(primaryData(), draft);
        Layout.delete(draft.resolve(SLOTS));
        Layout.createDirectories(draft.resolve(SLOTS));
        Layout.write(draft.resolve("standby.signal"), "");
        Layout.move(draft, data());
    }

    /** Deletes the standby's files, and its slot, which would retain the primary's log. Both servers must be stopped. */
    void remove() {
        Layout.delete(data());
        Layout.delete(primaryData().resolve(SLOTS).resolve(ReplicationSettings.STANDBY));
    }

    /**
     * Discards the primary's files, and gives its role to the standby. Both servers must be stopped. The next start of the primary seeds a
     * new standby first and promotes afterwards, so there is no moment at which commits have no standby to wait for.
     */
    void replacePrimary() {
        requireFiles();
        PostgresProcess.clearAfterCrash(primaryData());
        Path discarded = layout.data(Databases.primary(service) + ".old");
        Layout.delete(discarded);
        Layout.move(primaryData(), discarded);
        Layout.move(data(), primaryData());
        topology.swapPorts(service);
        Layout.delete(discarded);
    }

    @Override
    public Command prepare() {
        requireFiles();
        binaries.initialise(data(), streamingSettings());
        PostgresProcess.clearAfterCrash(data());
        var environment = new HashMap<>(PostgresBinaries.environment());
        environment.put("PGPASSWORD", secrets.password(Databases.ADMINISTRATOR));
        return new Command(
                binaries.server(data(), topology.standbyPort(service).number()), environment, layout.state(), null);
    }

    private void requireFiles() {
        if (!Files.exists(data())) {
            throw new StackFailure(
                    name() + " has no files. Seed it with: " + Layout.command("restart " + Databases.primary(service)));
        }
    }

    @Override
    public boolean ready() {
        return holds("pg_is_in_recovery()");
    }

    @Override
    public void complete() {
        if (RunningProcess.find(layout, Databases.primary(service)) != null) {
            connect();
        }
    }

    /** Resumes replication if it was cut, and waits until the standby has everything that was committed before this call. */
    void connect() {
        reload(streamingSettings());
        Await.until(name() + " has caught up with its primary", WAIT_SECONDS, this::catchesUp);
    }

    private boolean catchesUp() {
        try {
            String position = select(topology.primaryPort(service), "pg_current_wal_flush_lsn()");
            return Await.holds(Duration.ofSeconds(5), () -> holds("pg_last_wal_replay_lsn() >= '" + position + "'"));
        } catch (SQLException primaryUnavailable) {
            return false;
        }
    }

    /** Cuts replication: the standby has all earlier commits and receives no later one. Does nothing if it is already cut. */
    void disconnect() {
        String disconnected =
                "current_setting('primary_conninfo') = '' and not exists (select from pg_stat_wal_receiver)";
        if (!holds(disconnected)) {
            connect();
            reload(ReplicationSettings.disconnectedStandby());
            Await.until(name() + " has disconnected", WAIT_SECONDS, () -> holds(disconnected));
        }
    }

    private void reload(String settings) {
        RunningProcess running = RunningProcess.find(layout, name());
        if (running == null) {
            throw notRunning();
        }
        binaries.configure(data(), settings);
        OperatingSystem.signal("HUP", List.of(running.pid()));
    }

    StackFailure notRunning() {
        return new StackFailure(name() + " is not running. Start it with: " + Layout.command("start " + name()));
    }

    private String streamingSettings() {
        return ReplicationSettings.standby(
                topology.mode(), topology.primaryPort(service).number());
    }

    private boolean holds(String condition) {
        try {
            return "t".equals(select(topology.standbyPort(service), condition));
        } catch (SQLException unavailable) {
            return false;
        }
    }

    private String select(Ports.Port server, String expression) throws SQLException {
        try (Connection connection =
                new Databases(any -> server, secrets).connect(service, "postgres", Databases.ADMINISTRATOR)) {
            return Sql.list(connection, "select " + expression, row -> row.getString(1))
                    .getFirst();
        }
    }

    private Path data() {
        return layout.data(name());
    }

    private Path primaryData() {
        return layout.data(Databases.primary(service));
    }
}
