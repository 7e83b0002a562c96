package dev.paysaga.chaos.bench.yardstick;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.cli.processes.embedded.ServiceJvm;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.zeroturnaround.exec.ProcessExecutor;

/** The business writes of the four services for each order, without events, committed within the POST in one of two ways. */
public enum Yardstick {
    /** One transaction for each order in one database. */
    ONE_DATABASE(1),

    /**
     * A transaction in the database of each service, all prepared and then committed. There is no log of the coordinator's decisions,
     * which a real one needs, so this is the upper limit for two-phase commit.
     */
    TWO_PHASE_COMMIT(4);

    /** Further requests wait for a connection. */
    static final int CONCURRENT_ORDERS = 8;

    /** By name, because this process does not have Spring on its class path. */
    private static final String FRONT = Yardstick.class.getPackageName() + ".YardstickFront";

    private final List<List<ServiceWrites>> servers;

    Yardstick(int servers) {
        this.servers = ServiceWrites.onServers(servers);
    }

    /** Whether the servers allow it: two-phase commit needs {@code max_prepared_transactions}. */
    public boolean isPossible(Databases databases) throws SQLException {
        if (this == TWO_PHASE_COMMIT) {
            for (List<ServiceWrites> services : servers) {
                if (own(databases).maxPreparedTransactions(services.getFirst().service()) < CONCURRENT_ORDERS) {
                    return false;
                }
            }
        }
        return true;
    }

    /**
     * Creates its databases on the servers of the services. Call {@link #drop} afterwards.
     *
     * @return the process that serves POST /v1/orders on them
     * @throws StackFailure if it is not {@link #isPossible possible}
     */
    public ProcessExecutor create(PaymentSystem system) throws SQLException {
        if (!isPossible(system.databases())) {
            throw new StackFailure("Two-phase commit needs max_prepared_transactions >= " + CONCURRENT_ORDERS
                    + " on the servers of all services.");
        }
        var urls = new ArrayList<String>();
        for (List<ServiceWrites> services : servers) {
            urls.add(own(system.databases()).create(services.getFirst().service(), services));
        }
        Path jar = Path.of(URI.create(
                getClass().getProtectionDomain().getCodeSource().getLocation().toString()));
        return new ProcessExecutor(ServiceJvm.command(Layout.here(), "order", jar, FRONT))
                .environment("SERVER_ADDRESS", "127.0.0.1")
                .environment("SERVER_PORT", "0")
                .environment("MANAGEMENT_SERVER_PORT", "-1")
                .environment("YARDSTICK_URLS", String.join(",", urls))
                .environment("YARDSTICK_USER", Databases.ADMINISTRATOR)
                .environment("YARDSTICK_PASSWORD", system.secrets().password(Databases.ADMINISTRATOR))
                .environment(
                        "SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_PUBLIC_KEY_LOCATION",
                        system.secrets().publicKey().toUri().toString());
    }

    /** How many orders each of its databases has committed. */
    public List<Long> committed(Databases databases) throws SQLException {
        var counts = new ArrayList<Long>();
        for (List<ServiceWrites> services : servers) {
            counts.add(own(databases)
                    .count(services.getFirst().service(), services.getLast().rowPerOrder()));
        }
        return counts;
    }

    public void drop(Databases databases) throws SQLException {
        for (List<ServiceWrites> services : servers) {
            own(databases).drop(services.getFirst().service());
        }
    }

    private YardstickDatabases own(Databases databases) {
        return new YardstickDatabases(databases, this == ONE_DATABASE ? "paysaga_yardstick_one" : "paysaga_yardstick");
    }
}
