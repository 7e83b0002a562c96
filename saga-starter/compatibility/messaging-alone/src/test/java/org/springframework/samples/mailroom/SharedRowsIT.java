package org.springframework.samples.mailroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.parking.ParkedEvent;
import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.testkit.KafkaBroker;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Two replicas handle events whose methods share rows. One failed attempt would park an event. */
final class SharedRowsIT {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final RunningMailroom MAIL = new RunningMailroom("shared");
    private static final RunningMailroom SECOND = MAIL.replica();

    private static volatile Runnable afterReading = () -> {};

    record Stamp(String meter) {}

    record Interrupted(String meter) {}

    record Box(int capacity) {}

    record Parcel(String lock) {}

    record Packet(String lock) {}

    record Card(String lock) {}

    static class Franking {
        private final JdbcOperations jdbc;

        Franking(JdbcOperations jdbc) {
            this.jdbc = jdbc;
        }

        @EventHandler(topic = "${mail.topic}")
        public void count(Stamp stamp) {
            List<Integer> used =
                    jdbc.queryForList("select used from meter where name = ?", Integer.class, stamp.meter());
            afterReading.run();
            if (used.isEmpty()) {
                jdbc.update("insert into meter values (?, 1)", stamp.meter());
            } else {
                jdbc.update("update meter set used = ? where name = ?", used.getFirst() + 1, stamp.meter());
            }
        }

        /** Another connection changes its row during each attempt, as a stream of requests would. */
        @EventHandler(topic = "${mail.topic}")
        public void add(Interrupted event) {
            MAIL.jdbc.update("update meter set used = used where name = ?", event.meter());
            jdbc.update("update meter set used = used + 1 where name = ?", event.meter());
        }

        @EventHandler(topic = "${mail.topic}")
        @Transactional(isolation = Isolation.SERIALIZABLE)
        public void fill(Box box) {
            int full = jdbc.queryForObject("select count(*) from box where fits", Integer.class);
            afterReading.run();
            jdbc.update("insert into box values (?)", full < box.capacity());
        }

        @EventHandler(topic = "${mail.topic}")
        public void store(Parcel parcel) {
            jdbc.execute(parcel.lock());
            takeIfFree();
        }

        @EventHandler(topic = "${mail.topic}")
        public void store(Packet packet) {
            jdbc.execute(packet.lock(), (PreparedStatement sql) -> sql.execute());
            takeIfFree();
        }

        @EventHandler(topic = "${mail.topic}")
        public void store(Card card) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    store(new Parcel(card.lock()));
                }
            });
        }

        private void takeIfFree() {
            jdbc.update("insert into stored select 'handler' where not exists (select from stored)");
        }
    }

    @BeforeAll
    static void start() {
        MAIL.jdbc.execute("create table meter (name text primary key, used int); create table box (fits boolean)");
        MAIL.jdbc.execute("create table locker as select 1 as id; create table stored (owner text)");
        MAIL.properties.put("saga.partitions", 2);
        MAIL.properties.put("saga.handlers.attempts", 1);
        MAIL.start(Franking.class);
        SECOND.start(Franking.class);
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", KafkaBroker.shared().bootstrapServers()))) {
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(admin.describeConsumerGroups(List.of("shared.forward"))
                                    .all()
                                    .get()
                                    .get("shared.forward")
                                    .members())
                            .hasSize(2)
                            .noneMatch(member ->
                                    member.assignment().topicPartitions().isEmpty()));
        }
    }

    @AfterAll
    static void stop() {
        SECOND.close();
        MAIL.close();
    }

    @AfterEach
    void nothingIsParked() {
        afterReading = () -> {};
        assertThat(MAIL.bean(ParkedEvents.class).waiting()).isZero();
    }

    @Test
    void all_keys_create_and_update_one_row_and_the_sum_is_exact() {
        letReadTogether(4);

        IntStream.range(0, 500).forEach(key -> MAIL.publish("stamp-" + key, new Stamp("all")));

        awaitHandled();
        assertThat(used("all")).isEqualTo(500);
    }

    @Test
    void an_event_whose_row_changes_during_each_attempt_takes_effect() {
        MAIL.jdbc.update("insert into meter values ('busy', 0)");

        MAIL.publish("busy", new Interrupted("busy"));

        awaitHandled();
        assertThat(used("busy")).isEqualTo(1);
    }

    @Test
    void a_method_gets_the_isolation_that_it_declares() {
        letReadTogether(4);

        IntStream.range(0, 20).forEach(key -> MAIL.publish("box-" + key, new Box(2)));

        awaitHandled();
        assertThat(MAIL.jdbc.queryForList("select fits from box", Boolean.class))
                .hasSize(20)
                .filteredOn(fits -> fits)
                .hasSize(2);
    }

    @Test
    void the_watched_pool_keeps_its_metrics() {
        assertThat(MAIL.bean(MeterRegistry.class)
                        .find("jdbc.connections.active")
                        .gauge())
                .isNotNull();
    }

    static Stream<Arguments> locks() {
        String row = "select from locker for update";
        String advisory = "select pg_advisory_xact_lock(1)";
        return Stream.of(
                arguments(new Parcel(row), row),
                arguments(new Packet(advisory), advisory),
                arguments(new Card(row), row));
    }

    @ParameterizedTest
    @MethodSource("locks")
    void after_a_lock_a_method_sees_what_its_last_holder_has_committed(Record event, String lock) throws SQLException {
        MAIL.jdbc.update("delete from stored");
        try (Connection request = MAIL.jdbc.getDataSource().getConnection();
                Statement sql = request.createStatement()) {
            request.setAutoCommit(false);
            sql.execute(lock);
            sql.execute("insert into stored values ('request')");

            MAIL.publish("locker", event);
            await().atMost(PATIENCE)
                    .until(() -> MAIL.jdbc.queryForObject(
                            "select exists (select from pg_stat_activity where wait_event_type = 'Lock' and query = ?)",
                            Boolean.class,
                            lock));
            request.commit();
        }

        awaitHandled();
        assertThat(MAIL.jdbc.queryForList("select owner from stored", String.class))
                .containsExactly("request");
    }

    @Test
    void a_redrive_loses_neither_a_concurrent_update_nor_an_event_that_is_queued_meanwhile() {
        MAIL.jdbc.update("insert into meter values ('redriven', 0)");
        ParkedEvents parked = MAIL.bean(ParkedEvents.class);
        afterReading = () -> {
            throw new IllegalStateException("out of ink");
        };
        MAIL.publish("parked", new Stamp("redriven"));
        ParkedEvent event = await().atMost(PATIENCE)
                .until(() -> parked.list(ParkedEvent.Status.PARKED, null, 1), found -> !found.isEmpty())
                .getFirst();

        afterReading = () -> {
            afterReading = () -> {};
            CompletableFuture.runAsync(
                            () -> Stream.of("parked", "other").forEach(key -> MAIL.publish(key, new Stamp("redriven"))))
                    .join();
            await().atMost(PATIENCE).until(() -> used("redriven") == 1);
        };
        parked.redrive(event.id());

        awaitHandled();
        assertThat(used("redriven")).isEqualTo(3);
    }

    /** The first so many calls all read before any of them writes. */
    private static void letReadTogether(int calls) {
        var together = new CountDownLatch(calls);
        afterReading = () -> {
            together.countDown();
            await().atMost(PATIENCE).pollDelay(Duration.ZERO).pollInSameThread().until(() -> together.getCount() == 0);
        };
    }

    private static int used(String meter) {
        return MAIL.jdbc.queryForObject("select used from meter where name = ?", Integer.class, meter);
    }

    private static void awaitHandled() {
        await().atMost(PATIENCE)
                .until(() -> MAIL.jdbc.queryForObject(
                        "select (select count(*) from outbox where topic = 'shared') = (select count(*) from inbox)",
                        Boolean.class));
    }
}
