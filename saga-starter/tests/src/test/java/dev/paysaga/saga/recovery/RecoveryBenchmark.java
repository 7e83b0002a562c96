package dev.paysaga.saga.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.outbox.Things;
import dev.paysaga.saga.trace.Traces;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.wire.ConfluentWire;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Restores 100,000 and a million lost events into an outbox, each in a JVM with the same small heap. It is not part of the build:
 *
 * <pre>
 * mvn verify -pl saga-starter/tests -Dtest=None -Dsurefire.failIfNoSpecifiedTests=false -Dit.test=RecoveryBenchmark
 * </pre>
 */
final class RecoveryBenchmark {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryBenchmark.class);

    private static final String HEAP = System.getProperty("bench.heap", "64m");

    @ParameterizedTest
    @ValueSource(ints = {100_000, 1_000_000})
    void ten_times_the_events_fit_the_same_heap(int events) throws Exception {
        LostThings topics = LostThings.produce(events / 2);
        PostgresDatabase database = LostThings.emptyDatabase();

        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx" + HEAP,
                        "-XX:+UseSerialGC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Service.class.getName(),
                        topics.brokers(),
                        topics.published(),
                        topics.received(),
                        database.url(),
                        database.username(),
                        database.password())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        LOG.warn(
                "{} events with -Xmx{}: {}",
                events,
                HEAP,
                output.lines().toList().getLast());
        assertThat(new JdbcTemplate(database.dataSource())
                        .queryForObject("select count(*) from outbox where topic = ?", Long.class, topics.published()))
                .isEqualTo(events);
    }

    /** The starter's recovery in a service that has no state of its own. It checks that each history is complete. */
    static final class Service implements DecisionRecovery {

        private int batches;
        private long liveBytes;

        @Override
        public Set<UUID> restore(List<LostHistory> histories) {
            for (LostHistory history : histories) {
                if (history.published().size() != 2 || history.received().size() != 1) {
                    throw new IllegalStateException("incomplete: " + history);
                }
            }
            if (batches++ % 100 == 0) {
                System.gc();
                liveBytes = Math.max(
                        liveBytes,
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
            }
            return Set.of();
        }

        public static void main(String[] args) {
            var topics = new LostThings(args[0], args[1], args[2]);
            var connection = new SingleConnectionDataSource(args[3], args[4], args[5], true);
            var jdbc = new JdbcTemplate(connection);
            var catalog = new Things();
            ConfluentWire wire = LostThings.wire();
            var outbox = new Outbox(LostThings.SERVICE, jdbc, catalog, wire, () -> null, Traces.OFF);
            var announcer =
                    new WorkOrderAnnouncer(LostThings.SERVICE, new WorkOrders(jdbc), catalog.operations(), outbox);
            var service = new Service();
            long start = System.nanoTime();
            new Restoration(
                            null,
                            service,
                            topics,
                            topics.log(jdbc),
                            new MissingOutboxRows(jdbc, catalog),
                            wire,
                            new RecoveryWorkOrders(LostThings.SERVICE, announcer, jdbc),
                            new SimpleMeterRegistry().counter("recovered"))
                    .restorePublished(
                            Instant.now().minus(Duration.ofHours(1)),
                            new TransactionTemplate(new JdbcTransactionManager(connection)));
            System.out.printf(
                    "at most %d MiB live, %d s, %d s of CPU time%n",
                    service.liveBytes >> 20,
                    Duration.ofNanos(System.nanoTime() - start).toSeconds(),
                    ProcessHandle.current()
                            .info()
                            .totalCpuDuration()
                            .orElseThrow()
                            .toSeconds());
        }
    }
}
