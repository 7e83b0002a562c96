package dev.paysaga.saga.inbox.kafka;

import static dev.paysaga.saga.inbox.Counters.counter;
import static dev.paysaga.saga.inbox.kafka.Replica.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.paysaga.saga.inbox.Bumped;
import dev.paysaga.saga.inbox.Counters;
import dev.paysaga.saga.inbox.Tally;
import dev.paysaga.saga.parking.ParkedEvent;
import dev.paysaga.saga.parking.ParkedEvents.Outcome;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testkit.TestServers;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.JdbcTemplate;

@Timeout(600)
final class ConsumerIT {

    private static final KafkaBroker BROKER = KafkaBroker.shared();

    /** At one a second they take longer than {@link Replica#TIMEOUT}. */
    private static final int UNDOS = 200;

    private static final AtomicInteger TESTS = new AtomicInteger();

    private Map<String, Object> properties;

    @BeforeEach
    void create_database_and_empty_topics() throws Exception {
        Replica.emptyTopics(BROKER);
        properties = new HashMap<>(TestServers.properties("tally"));
        properties.put("saga.partitions", 1);
        // No test reads from Kafka what a service announces, and a relay takes seconds to stop.
        properties.put("saga.relay.enabled", false);
        // Each test has groups of its own, without members and offsets of earlier tests.
        properties.put("spring.application.name", "tally-" + TESTS.incrementAndGet());
    }

    @Test
    void one_event_always_fails_and_a_thousand_others_in_its_partition_go_on() {
        try (var replica = Replica.start(properties)) {
            var bumps = new ArrayList<Bumped>();
            bumps.add(new Bumped(counter(7), 1, "before"));
            bumps.add(new Bumped(counter(7), Tally.IMPOSSIBLE, "poison"));
            bumps.add(new Bumped(counter(7), 2, "behind"));
            IntStream.range(1_000, 2_000).forEach(i -> bumps.add(new Bumped(counter(i), 1, "other")));
            bumps.add(new Bumped(counter(7), 3, "last"));
            replica.publish(bumps.toArray(Bumped[]::new));
            replica.publishGarbage("garbage", new byte[] {1, 2, 3});
            replica.publishGarbage(null, null);

            await("others", () -> replica.count("bumps where note = 'other'") == 1_000);
            await("all parked", () -> replica.parked.waiting() == 5);
            replica.tally.repaired.add(Tally.IMPOSSIBLE);
            ParkedEvent head = replica.parked.list(ParkedEvent.Status.PARKED, null, 10).stream()
                    .filter(event -> event.key().equals(counter(7).toString()))
                    .findFirst()
                    .orElseThrow();
            assertThat(replica.parked.redrive(head.id()).outcome()).isEqualTo(Outcome.DONE);

            assertThat(replica.notes(7)).containsExactly("before", "poison", "behind", "last");
            await("offsets", () -> replica.committed() == 1_006);
        }
    }

    @Test
    void a_redrive_that_its_process_did_not_survive_is_gone_on_with_by_the_next_one() {
        try (var replica = Replica.start(properties)) {
            replica.publish(new Bumped(counter(7), Tally.IMPOSSIBLE, "poison"), new Bumped(counter(7), 1, "behind"));
            await("both parked", () -> replica.parked.waiting() == 2);
            replica.tally.repaired.add(Tally.IMPOSSIBLE);
            replica.tally.surroundings = bumped -> {
                if (bumped.by() == 1) {
                    throw new CannotAcquireLockException("cut off");
                }
            };
            ParkedEvent head =
                    replica.parked.list(ParkedEvent.Status.PARKED, null, 1).getFirst();
            assertThatThrownBy(() -> replica.parked.redrive(head.id())).hasMessage("cut off");
        }
        try (var next = Replica.start(properties)) {
            await("the one behind", () -> next.parked.waiting() == 0);
            assertThat(next.notes(7)).containsExactly("poison", "behind");
        }
    }

    @Test
    void a_transient_fault_is_waited_out_and_order_is_kept() {
        try (var replica = Replica.start(properties)) {
            var failures = new AtomicInteger();
            replica.tally.surroundings = bumped -> {
                if (bumped.by() == 50 && failures.incrementAndGet() < 12) {
                    throw new CannotAcquireLockException("deadlock");
                }
            };
            replica.publish(IntStream.range(0, 200)
                    .mapToObj(i -> new Bumped(counter(1), i + (i >= Tally.IMPOSSIBLE ? 1 : 0), "n" + i))
                    .toArray(Bumped[]::new));

            await("all", () -> replica.notes(1).size() == 200);

            assertThat(failures).hasValue(12);
            assertThat(replica.notes(1))
                    .isEqualTo(IntStream.range(0, 200).mapToObj(i -> "n" + i).toList());
            assertThat(replica.parked.waiting()).isZero();
            await("the end of its trouble", () -> replica.forward().failure() == null);
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void a_failure_after_a_success_begins_with_the_shortest_pause_again(CapturedOutput log) {
        try (var replica = Replica.start(properties)) {
            var attempts = new AtomicInteger();
            replica.tally.surroundings = bumped -> {
                if (attempts.incrementAndGet() % 2 == 1) {
                    throw new DataAccessResourceFailureException("cut off");
                }
            };

            for (int events = 1; events <= 3; events++) {
                int expected = events;
                replica.publish(new Bumped(counter(1), 1, "n"));
                await("the retry", () -> replica.notes(1).size() == expected);
            }

            assertThat(attempts).hasValue(6);
            assertThat(log.getAll()).contains("retried until it succeeds").doesNotContain("attempt 2");
        }
    }

    @Test
    void a_rebalance_in_the_middle_of_a_slow_reaction_gives_one_effect() throws Exception {
        properties.put("spring.kafka.consumer.properties.max.poll.interval.ms", "1500");
        properties.put("spring.kafka.consumer.properties.session.timeout.ms", "6000");
        try (var slow = Replica.start(properties)) {
            var reacting = new CountDownLatch(1);
            var goOn = new CountDownLatch(1);
            slow.tally.surroundings = bumped -> {
                reacting.countDown();
                hold(goOn);
            };
            slow.publish(new Bumped(counter(1), 1, "a"), new Bumped(counter(1), 2, "b"));
            reacting.await();
            try (var second = Replica.start(properties)) {
                await("the second replica has the same records and waits for the first", () -> blocked(second));
                goOn.countDown();
                await("both", () -> second.notes(1).size() == 2);
                second.publish(new Bumped(counter(1), 3, "c"));
                await("the third", () -> second.notes(1).size() == 3);
                await("offsets", () -> second.committed() == 3);
                assertThat(second.notes(1)).containsExactly("a", "b", "c");
                assertThat(second.count("inbox")).isEqualTo(3);
            }
        }
    }

    @Test
    void parking_that_cannot_be_written_stops_the_partition_visibly_and_loses_nothing() {
        try (var replica = Replica.start(properties)) {
            replica.jdbc.execute("alter table parked_events rename to gone");
            replica.publish(
                    new Bumped(counter(7), Tally.IMPOSSIBLE, "poison"),
                    new Bumped(counter(8), 1, "other"),
                    new Bumped(counter(7), 1, "behind"));

            await("trouble", () -> replica.forward().stuckSeconds() > 0);
            assertThat(replica.committed()).isZero();
            assertThat(replica.notes(8)).isEmpty();

            replica.jdbc.execute("alter table gone rename to parked_events");
            await("the other", () -> replica.notes(8).size() == 1);
            await("the two parked", () -> replica.parked.waiting() == 2);
            await("offsets", () -> replica.committed() == 3);
            await("the end of its trouble", () -> replica.forward().stuckSeconds() == 0);
        }
    }

    @Test
    void an_error_does_not_silence_the_lane() {
        try (var replica = Replica.start(properties)) {
            var errors = new AtomicInteger();
            replica.tally.surroundings = bumped -> {
                if (errors.incrementAndGet() <= 2) {
                    throw new OutOfMemoryError("pretended");
                }
            };
            replica.publish(new Bumped(counter(1), 1, "a"));

            await("the event", () -> replica.notes(1).size() == 1);

            assertThat(errors).hasValue(3);
        }
    }

    @Test
    void a_service_starts_without_kafka_and_listens_when_kafka_comes() {
        properties.put("saga.relay.enabled", true);
        BROKER.stop();
        var broker = new AtomicBoolean();
        try (var replica = Replica.start(properties)) {
            await("ready", () -> readiness(replica) == ReadinessState.ACCEPTING_TRAFFIC);
            await(
                    "waiting",
                    () -> String.valueOf(replica.consumers.waitingFor()).startsWith("creating topics"));
            assertThat(health(replica).health().getStatus()).isEqualTo(Status.DOWN);

            BROKER.restart();
            broker.set(true);
            await("listening", replica.consumers::isListening);
            replica.publish(new Bumped(counter(1), 1, "a"));
            await("the event", () -> replica.notes(1).size() == 1);
            assertThat(health(replica).health().getStatus()).isEqualTo(Status.UP);
        } finally {
            if (!broker.get()) {
                BROKER.restart();
            }
        }
    }

    @Test
    void what_a_producer_took_back_has_no_effect_and_a_transactions_marker_is_no_lag() {
        try (var replica = Replica.start(properties)) {
            var group = List.of(properties.get("spring.application.name") + ".forward");
            replica.publishInTransaction(false, new Bumped(counter(1), 1, "taken back"));
            await("no lag behind an aborted transaction", () -> BROKER.isConsumed(group, List.of(Counters.BUMPS)));

            replica.publishInTransaction(true, new Bumped(counter(1), 1, "committed"));
            await("no lag behind a committed transaction", () -> BROKER.isConsumed(group, List.of(Counters.BUMPS)));

            assertThat(replica.notes(1)).containsExactly("committed");
        }
    }

    @Test
    void a_lane_listens_with_the_group_protocol_of_kafka_4() {
        properties.put("spring.kafka.consumer.properties.group.protocol", "consumer");
        try (var replica = Replica.start(properties)) {
            replica.publish(new Bumped(counter(1), 1, "a"));

            await("the event", () -> replica.notes(1).size() == 1);
            assertThat(health(replica).health().getStatus()).isEqualTo(Status.UP);
        }
    }

    @Test
    void a_lane_whose_consumers_cannot_be_made_says_so_and_is_tried_again() {
        properties.put("spring.kafka.consumer.properties.interceptor.classes", RefusingInterceptor.class.getName());
        RefusingInterceptor.REFUSES.set(true);
        try (var replica = Replica.start(properties)) {
            await("the first try", replica.consumers::isListening);
            var health = health(replica).health();
            assertThat(health.getStatus()).isEqualTo(Status.DOWN);
            assertThat(health.getDetails().get("forward").toString()).contains("not listening", "refused by the test");
            assertThat(replica.forward().stuckSeconds()).isPositive();

            RefusingInterceptor.REFUSES.set(false);
            replica.publish(new Bumped(counter(1), 1, "a"));
            await("the event", () -> replica.notes(1).size() == 1);
            assertThat(health(replica).health().getStatus()).isEqualTo(Status.UP);
            assertThat(replica.forward().stuckSeconds()).isZero();
        }
    }

    /** While it refuses, no lane's consumer can be made. The comparison with Kafka, which comes first, reads without a group. */
    public static final class RefusingInterceptor implements ConsumerInterceptor<byte[], byte[]> {

        static final AtomicBoolean REFUSES = new AtomicBoolean();

        @Override
        public void configure(Map<String, ?> settings) {
            if (REFUSES.get() && settings.containsKey("group.id")) {
                throw new IllegalStateException("refused by the test");
            }
        }

        @Override
        public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
            return records;
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

        @Override
        public void close() {}
    }

    @Test
    void the_broker_stamps_the_records_of_topics_to_which_others_write() throws Exception {
        BROKER.createTopics(List.of(Counters.WISHES), 1);
        properties.put("saga.produces", Counters.COUNTS + "," + Counters.WISHES + "," + Counters.MORE_WISHES);
        try (var replica = Replica.start(properties);
                Admin admin = Admin.create(Map.of("bootstrap.servers", BROKER.bootstrapServers()))) {
            await("listening", replica.consumers::isListening);

            var stampedBy = new HashMap<String, String>();
            for (String topic : List.of(Counters.WISHES, Counters.MORE_WISHES, Counters.COUNTS)) {
                var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
                stampedBy.put(
                        topic,
                        admin.describeConfigs(List.of(resource))
                                .values()
                                .get(resource)
                                .get()
                                .get("message.timestamp.type")
                                .value());
            }
            assertThat(stampedBy)
                    .as("one that was there, one that was not, and one of its own")
                    .containsExactlyInAnyOrderEntriesOf(Map.of(
                            Counters.WISHES, "LogAppendTime",
                            Counters.MORE_WISHES, "LogAppendTime",
                            Counters.COUNTS, "CreateTime"));
        }
    }

    @Test
    void a_service_without_its_schemas_is_alive_but_takes_no_traffic() throws Exception {
        var registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext("/", exchange -> {
            byte[] answer = "{\"id\":1}".getBytes(java.nio.charset.StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        properties.put(
                "saga.schema-registry-url",
                "http://127.0.0.1:" + registry.getAddress().getPort());
        // The port is bound, but no request is answered.
        try (var replica = Replica.start(properties)) {
            assertThat(readiness(replica)).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
            assertThat(replica.context.getBean(ApplicationAvailability.class).getLivenessState())
                    .isEqualTo(LivenessState.CORRECT);
            assertThat(replica.consumers.isListening()).isFalse();

            registry.start();
            await("ready", () -> readiness(replica) == ReadinessState.ACCEPTING_TRAFFIC);
            await("listening", replica.consumers::isListening);
        } finally {
            registry.stop(0);
        }
    }

    @Test
    void compensations_have_connections_of_their_own() throws Exception {
        properties.put("spring.datasource.hikari.maximum-pool-size", "3");
        try (var replica = Replica.start(properties)) {
            await("listening", replica.consumers::isListening);
            var database = replica.context.getBean(DataSource.class);
            List<Connection> hoarded = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                hoarded.add(database.getConnection());
            }
            replica.publish(Counters.UNDOS, List.of(new Bumped(counter(1), 1, "undo")));

            try (Connection outside = databaseOf(properties).getConnection();
                    var look = outside.createStatement()) {
                await("the compensation", () -> {
                    try (var rows = look.executeQuery("select from bumps where note = 'undo'")) {
                        return rows.next();
                    } catch (java.sql.SQLException e) {
                        throw new IllegalStateException(e);
                    }
                });
            }
            for (Connection connection : hoarded) {
                connection.close();
            }
        }
    }

    @Test
    void compensations_keep_to_their_limit_and_forward_events_do_not_wait_for_them() {
        properties.put("saga.consumer.compensation-rate", 1);
        try (var replica = Replica.start(properties)) {
            await("listening", replica.consumers::isListening);
            replica.publish(
                    Counters.UNDOS,
                    IntStream.range(0, UNDOS)
                            .mapToObj(i -> new Bumped(counter(i), 1, "undo"))
                            .toList());
            await("some", () -> replica.count("bumps where note = 'undo'") > 0);
            replica.publish(new Bumped(counter(1), 1, "forward"));

            await("forward", () -> replica.count("bumps where note = 'forward'") == 1);
            assertThat(replica.count("bumps where note = 'undo'")).isLessThan(UNDOS);

            replica.context.getBean(CompensationLimit.class).drain(true);
            await("all", () -> replica.count("bumps where note = 'undo'") == UNDOS);
        }
    }

    @Test
    void a_database_that_is_killed_under_load_costs_time_and_nothing_else() {
        try (var server = PostgresServer.start()) {
            properties.putAll(TestServers.properties(server.createDatabase("tally"), BROKER));
            properties.put("saga.partitions", 1);
            try (var replica = Replica.start(properties)) {
                var seen = new AtomicInteger();
                replica.tally.surroundings = bumped -> seen.incrementAndGet();
                var killer = new Thread(() -> {
                    await("some", () -> seen.get() > 300);
                    server.kill();
                    server.restart();
                });
                killer.start();
                for (int i = 0; i < 30; i++) {
                    replica.publish(IntStream.range(0, 50)
                            .mapToObj(n -> new Bumped(counter(n), 1, "n"))
                            .map(bump -> new Bumped(bump.counter(), 1, String.valueOf(seen.get())))
                            .toArray(Bumped[]::new));
                }
                await("killed and back", () -> !killer.isAlive());
                await("offsets", () -> replica.committed() == 1_500);
                assertThat(replica.count("bumps")).isEqualTo(replica.count("inbox"));
                assertThat(replica.parked.waiting()).isZero();
            }
        }
    }

    @Test
    void a_database_server_that_vanishes_without_a_word_is_given_up() throws Exception {
        URI server = URI.create(
                String.valueOf(properties.get("spring.datasource.url")).substring("jdbc:".length()));
        var straight = new JdbcTemplate(databaseOf(properties));
        try (var cable = new Cable(server.getPort())) {
            properties.put(
                    "spring.datasource.url",
                    "jdbc:" + server.toString().replace(":" + server.getPort(), ":" + cable.port()));
            // The socket time-out is three times the lease. Each dead connection in the pool also costs a validation
            // time-out.
            properties.put("saga.idempotency.lease", "2s");
            properties.put("spring.datasource.hikari.maximum-pool-size", 3);
            properties.put("spring.datasource.hikari.validation-timeout", 500);
            try (var replica = Replica.start(properties)) {
                var reached = new CountDownLatch(1);
                replica.tally.surroundings = bumped -> {
                    if (reached.getCount() > 0) {
                        // In the middle of a transaction: its next statement gets no answer.
                        cable.pull();
                        reached.countDown();
                    }
                };
                replica.publish(new Bumped(counter(1), 1, "one"));

                // With a connection of the test: those of the service do not answer.
                await(
                        "one",
                        () -> !straight.queryForList("select note from bumps", String.class)
                                .isEmpty());

                assertThat(reached.getCount()).isZero();
            }
        }
    }

    private static DataSource databaseOf(Map<String, Object> properties) {
        var database = new org.postgresql.ds.PGSimpleDataSource();
        database.setUrl(String.valueOf(properties.get("spring.datasource.url")));
        database.setUser(String.valueOf(properties.get("spring.datasource.username")));
        database.setPassword(String.valueOf(properties.get("spring.datasource.password")));
        return database;
    }

    private static ReadinessState readiness(Replica replica) {
        return replica.context.getBean(ApplicationAvailability.class).getReadinessState();
    }

    private static ConsumerHealth health(Replica replica) {
        return replica.context.getBean(ConsumerHealth.class);
    }

    private static boolean blocked(Replica replica) {
        return replica.count(
                        "pg_stat_activity where datname = current_database() and wait_event_type = 'Lock' and query like '%into inbox%'")
                > 0;
    }

    private static void hold(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
