package dev.paysaga.saga.deadline;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.saga.outbox.PreparedEvent;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Which deadlines fire. {@code -Dpaysaga.deadlines=1000000} measures the cost of more waiting ones. */
final class PendingDeadlinesIT {
    private static final Delivery HEALTHY = () -> new Delivery.State(Duration.ofHours(1), Duration.ZERO);

    private static JdbcTemplate jdbc;
    private static TransactionTemplate transaction;
    private static PendingDeadlines pending;

    private record Late() {}

    @BeforeAll
    static void migrate() {
        PostgresDatabase database = PostgresServer.shared().createDatabase("deadlines");
        DataSource dataSource = database.dataSource();
        Flyway.configure()
                .dataSource(dataSource)
                .locations("classpath:db/saga")
                .placeholders(Map.of("relay_role", database.relayUsername()))
                .load()
                .migrate();
        jdbc = new JdbcTemplate(dataSource);
        transaction = new TransactionTemplate(new JdbcTransactionManager(dataSource));
        pending = new PendingDeadlines(jdbc, transaction);
    }

    @BeforeEach
    void clear() {
        jdbc.execute("truncate saga_deadlines, outbox, parked_events");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # wait | overdue for | delivery worked | behind | fires
            PT45S  | PT1S        | PT45S           | PT0S   | true
            PT45S  | -PT9M       | PT1H            | PT0S   | false
            PT45S  | PT1H        | PT44S           | PT0S   | false
            PT45S  | PT1M        | PT1H            | PT9M   | false
            PT45S  | PT9M        | PT1H            | PT1M   | true
            PT121S | PT1H        | PT120S          | PT0S   | false
            PT121S | PT1H        | PT130S          | PT0S   | true
            PT0S   | PT1H        | PT0S            | PT0S   | false
            P30D   | PT1H        | PT9M            | PT0S   | false
            P30D   | PT1H        | PT10M           | PT0S   | true
            """)
    void a_deadline_fires_when_earlier_events_are_handled_and_delivery_has_worked_for_its_grace(
            Duration wait, Duration overdue, Duration worked, Duration behind, boolean fires) {
        var event = new PreparedEvent(EventIds.next(1), "Late", new byte[] {'1'}, "{}", new Late(), Map.of());
        new DeadlineTable(jdbc, Duration.ofMinutes(10), () -> {}).put(new Deadline("t", "k", "n", wait), event);
        jdbc.update("update saga_deadlines set due_at = now() - ? * interval '1 s'", overdue.toSeconds());

        job(() -> new Delivery.State(worked, behind)).run();

        assertThat(firedNames()).hasSize(fires ? 1 : 0);
    }

    @Test
    void concurrent_replicas_fire_each_deadline_once_and_in_the_order_of_their_times() {
        insert(2_000, "-1 day");

        IntStream.range(0, 3)
                .mapToObj(replica -> CompletableFuture.runAsync(
                        () -> {
                            while (!pending.list().isEmpty()) {
                                job(HEALTHY).run();
                            }
                        },
                        Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(firedNames())
                .isEqualTo(IntStream.rangeClosed(1, 2_000).boxed().toList());
    }

    @ParameterizedTest
    @CsvSource({"1 day, PT1H", "-1 day, PT1S"})
    void deadlines_that_wait_for_their_time_or_their_grace_are_not_read(String dueIn, Duration worked) {
        int count = Integer.getInteger("paysaga.deadlines", 20_000);
        insert(count, dueIn);
        jdbc.execute("analyze saga_deadlines");

        long buffers = buffersOf(job(() -> new Delivery.State(worked, Duration.ZERO)));

        assertThat(buffers).isBetween(1L, 60L);
        assertThat(firedNames()).isEmpty();
    }

    @Test
    void firing_a_deadline_does_not_read_those_that_wait() {
        insert(Integer.getInteger("paysaga.deadlines", 20_000), "1 day");
        jdbc.update(
                "update saga_deadlines set due_at = now() - interval '1 s' where topic = 't' and key = 'k' and name = '7'");
        jdbc.execute("analyze saga_deadlines");

        long buffers = buffersOf(job(HEALTHY));

        assertThat(buffers).isBetween(1L, 120L);
        assertThat(firedNames()).containsExactly(7);
    }

    /** A held event, and one behind a parked event, is queued. */
    @ParameterizedTest
    @CsvSource({"k, PARKED, false", "k, QUEUED, false", "k, REDRIVEN, true", "k, SKIPPED, true", "other, PARKED, true"})
    void a_waiting_event_of_its_key_holds_a_deadline_back_which_the_gauge_shows(
            String key, String status, boolean fires) {
        insert(1, "-1 hour");
        jdbc.update("""
                insert into parked_events (id, consumer, topic, partition, "offset", key, reason, status, closed_at)
                values (gen_random_uuid(), 'c', 'answers', 0, 0, ?, '', ?, case when ? in ('REDRIVEN', 'SKIPPED') then now() end)
                """, key, status, status);
        DeadlineJob job = job(HEALTHY);

        job.run();
        job.run();

        assertThat(firedNames()).hasSize(fires ? 1 : 0);
        assertThat(job.overdueSeconds() > 3_500).isEqualTo(!fires);
    }

    @Test
    void a_replica_without_the_handler_leaves_a_deadline_to_others_unless_the_handler_is_removed() {
        insert(1, "-1 hour");

        new DeadlineJob(jdbc, transaction, () -> HEALTHY, List.of("t/Other"), List.of("t/Gone")).run();
        assertThat(pending.list()).hasSize(1);

        new DeadlineJob(jdbc, transaction, () -> HEALTHY, List.of("t/Other"), List.of("t/Late")).run();
        assertThat(pending.list()).isEmpty();
        assertThat(firedNames()).isEmpty();
    }

    @Test
    void without_deadlines_the_broker_is_not_watched() {
        var job = new DeadlineJob(jdbc, transaction, () -> fail("Delivery was asked for"), List.of(), List.of());

        assertThat(job.run()).isFalse();
    }

    private static DeadlineJob job(Delivery delivery) {
        return new DeadlineJob(jdbc, transaction, () -> delivery, List.of("t/Late"), List.of());
    }

    private static long buffersOf(DeadlineJob job) {
        long buffers = requireNonNull(transaction.execute(status -> {
            long before = buffers();
            job.run();
            return buffers() - before;
        }));
        System.out.println(jdbc.queryForObject("select count(*) from saga_deadlines", Long.class) + " deadlines: "
                + buffers + " buffers");
        return buffers;
    }

    /** For one key, with three graces. Each has its number as name and payload, and is due a millisecond after the previous one. */
    private static void insert(int count, String dueIn) {
        jdbc.update("""
                insert into saga_deadlines (topic, key, name, id, wait_millis, grace_seconds, due_at, event_type, payload, headers)
                select 't', 'k', n, lpad(to_hex(n), 32, '0')::uuid, 0, 10 + n % 3, now() + ?::interval + n * interval '1 ms',
                       'Late', n::text::bytea, '{}'
                from generate_series(1, ?) n""", dueIn, count);
    }

    private static List<Integer> firedNames() {
        return jdbc.queryForList("select encode(payload, 'escape')::int from outbox order by seq", Integer.class);
    }

    private static long buffers() {
        return jdbc.queryForObject(
                "select sum(pg_stat_get_xact_blocks_fetched(oid)) from pg_class where relname like 'saga_deadlines%'",
                Long.class);
    }
}
