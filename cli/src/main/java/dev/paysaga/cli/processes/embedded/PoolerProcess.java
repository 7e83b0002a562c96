package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.Probe;
import dev.paysaga.cli.processes.Secrets;
import dev.paysaga.cli.processes.StackFailure;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The machine's PgBouncer in transaction mode, in front of all primaries. Its settings are those of docs/operate/production.md. */
final class PoolerProcess implements StackProcess {

    static final String NAME = "pooler";

    /** Debian's package installs it here, which is not on the path of ordinary users. */
    private static final String SYSTEM_PROGRAMS = "/usr/sbin";

    /** With round robin, consecutive transactions get different sessions, which exposes any use of session state. */
    private static final String SETTINGS = """
            [databases]
            %s
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = scram-sha-256
            auth_file = users.txt
            pool_mode = transaction
            ignore_startup_parameters = extra_float_digits
            default_pool_size = 60
            max_client_conn = 500
            server_login_retry = 1
            server_round_robin = 1
            log_connections = 0
            log_disconnections = 0
            """;

    private final Topology topology;
    private final Secrets secrets;
    private final Wiring wiring;

    PoolerProcess(Topology topology, Secrets secrets, Wiring wiring) {
        this.topology = topology;
        this.secrets = secrets;
        this.wiring = wiring;
    }

    /** @throws StackFailure if it is not installed */
    static Path program() {
        return program(System.getenv().getOrDefault("PATH", "") + File.pathSeparator + SYSTEM_PROGRAMS);
    }

    static Path program(String searchPath) {
        return Stream.of(searchPath.split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, "pgbouncer").toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(
                        () -> new StackFailure("The pooler needs PgBouncer, which is not installed. Install it with"
                                + " 'apt-get install pgbouncer' or 'brew install pgbouncer'."));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Ports.Port> ports() {
        return List.of(topology.ports().of(NAME));
    }

    @Override
    public List<String> needs() {
        return Databases.ALL.stream().map(Databases::primary).toList();
    }

    @Override
    public Command prepare() {
        UnprivilegedUser user = UnprivilegedUser.find();
        configure(user);
        return new Command(user.command(List.of(program().toString(), "pgbouncer.ini")), Map.of(), folder(), null);
    }

    /** After a failover: PgBouncer does not look for the primary itself. */
    void followPrimaries() {
        configure(UnprivilegedUser.find());
        RunningProcess running = RunningProcess.find(topology.layout(), NAME);
        if (running != null) {
            OperatingSystem.signal("HUP", List.of(running.pid()));
        }
    }

    private void configure(UnprivilegedUser user) {
        // A chaos run can restart the pooler during a failover.
        synchronized (PoolerProcess.class) {
            Layout.createDirectories(folder());
            try {
                Files.setPosixFilePermissions(folder(), PosixFilePermissions.fromString("rwx------"));
            } catch (IOException e) {
                throw new StackFailure("Cannot protect " + folder() + ": " + e.getMessage(), e);
            }
            write(
                    "users.txt",
                    Databases.ALL.stream()
                            .map(Databases::owner)
                            .map(role -> "\"" + role + "\" \"" + secrets.password(role) + "\"\n")
                            .collect(Collectors.joining()));
            String databases = Databases.ALL.stream().map(this::database).collect(Collectors.joining("\n"));
            write(
                    "pgbouncer.ini",
                    SETTINGS.formatted(databases, ports().getFirst().number()));
            user.giveOwnership(folder());
        }
    }

    /** Atomically, because a starting pooler may read the file. */
    private void write(String file, String text) {
        Path draft = folder().resolve(file + ".new");
        Layout.write(draft, text);
        Layout.move(draft, folder().resolve(file));
    }

    private String database(String service) {
        int port = service.equals(Databases.CONSOLE)
                ? topology.primaryPort(service).number()
                : topology.primaryPort(service, wiring);
        return Databases.database(service) + " = host=127.0.0.1 port=" + port;
    }

    private Path folder() {
        return topology.layout().data(NAME);
    }

    @Override
    public boolean ready() {
        return Probe.listens(ports().getFirst().number());
    }
}
