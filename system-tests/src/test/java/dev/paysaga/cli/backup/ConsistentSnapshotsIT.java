package dev.paysaga.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Here, because the command line's module has no PostgreSQL for tests. */
@Tag("failover")
final class ConsistentSnapshotsIT {

    private static final List<String> SERVICES = List.of("publisher", "consumer");

    private final Map<String, PostgresDatabase> databases = new HashMap<>();

    @BeforeEach
    void create_databases() throws SQLException {
        for (String service : SERVICES) {
            databases.put(service, PostgresServer.shared().createDatabase(service));
            try (Connection database = connect(service)) {
                Sql.execute(
                        database,
                        "create table outbox (id int) partition by range (id)",
                        "create table outbox_default partition of outbox default",
                        "create table inbox (id int)");
            }
        }
    }

    @Test
    void no_snapshot_has_received_an_event_that_its_publisher_lacks() throws Exception {
        var done = new AtomicBoolean();
        var delivered = new AtomicInteger();
        try (var threads = Executors.newSingleThreadExecutor();
                Connection publisher = connect("publisher");
                Connection consumer = connect("consumer")) {
            Future<?> events = threads.submit(() -> {
                while (!done.get()) {
                    Sql.execute(publisher, "insert into outbox values (1)");
                    Sql.execute(consumer, "insert into inbox values (1)");
                    delivered.incrementAndGet();
                }
                return null;
            });
            // A slow process: between two snapshots, events get time to pass unless they are held back.
            ConsistentSnapshots.Connector slow = service -> beforeEachQuery(connect(service), () -> {
                int before = delivered.get();
                Await.holds(Duration.ofMillis(100), () -> delivered.get() > before + 2);
            });
            try (var snapshots = ConsistentSnapshots.take(SERVICES, slow)) {
                int atTheEnd = delivered.get();
                await("events flow during the dump").until(() -> delivered.get() > atTheEnd + 2);

                assertThat(count(snapshots, "consumer", "inbox"))
                        .isLessThanOrEqualTo(count(snapshots, "publisher", "outbox"));
            } finally {
                done.set(true);
            }
            events.get();
        }
    }

    @Test
    void a_long_transaction_delays_the_backup_and_not_the_other_writers() throws Exception {
        try (var threads = Executors.newSingleThreadExecutor();
                Connection slow = connect("consumer");
                Connection other = connect("publisher")) {
            slow.setAutoCommit(false);
            Sql.execute(slow, "insert into outbox values (1)");
            Future<ConsistentSnapshots> backup =
                    threads.submit(() -> ConsistentSnapshots.take(SERVICES, this::connect));
            await().pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> Sql.exists(
                            slow, "select from pg_locks where relation = 'outbox'::regclass and not granted"));

            Sql.execute(other, "set statement_timeout = '30s'", "insert into outbox values (2)");
            slow.commit();

            try (ConsistentSnapshots snapshots = backup.get()) {
                assertThat(count(snapshots, "publisher", "outbox")).isEqualTo(1);
                assertThat(count(snapshots, "consumer", "outbox")).isEqualTo(1);
            }
        }
    }

    private static Connection beforeEachQuery(Connection real, Runnable action) {
        return (Connection) Proxy.newProxyInstance(
                Connection.class.getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("prepareStatement")) {
                        action.run();
                    }
                    return method.invoke(real, arguments);
                });
    }

    private long count(ConsistentSnapshots snapshots, String service, String table) throws SQLException {
        try (Connection database = connect(service)) {
            database.setAutoCommit(false);
            Sql.execute(
                    database,
                    "set transaction isolation level repeatable read",
                    "set transaction snapshot '" + snapshots.id(service) + "'");
            return Sql.number(database, "select count(*) from " + table);
        }
    }

    private Connection connect(String service) throws SQLException {
        return databases.get(service).dataSource().getConnection();
    }
}
