package dev.paysaga.saga.deadline;

import static org.assertj.core.api.Assertions.assertThat;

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
        jdbc.execute("truncate saga_deadlines, outbox");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # wait | overdue for | delivery worked | behind | fires
            PT45S  | PT1S        | PT45S           | PT0S   | true
            PT45S  | -PT9M       | PT1H            | PT0S   | false
            PT45S  | PT1H        | PT44S           | PT0S   | false
            PT45S  | PT1M        | PT1H            | PT9M   | false
            PT45S  | PT9M        | PT1H            | PT1M   | true
            PT0S   | PT1H        | PT0S            | PT0S   | false
            P30D   | PT1H        | PT9M            | PT0S   | false
            P30D   | PT1H        | PT10M           | PT0S   | true
            """)
    void a_deadline_fires_when_earlier_events_are_handled_and_delivery_has_worked_for_its_grace(
            Duration wait, Duration overdue, Duration worked, Duration behind, boolean fires) {
        var event = new PreparedEvent(EventIds.next(1), "Late", new byte[] {'1'}, "{}", new Late(), Map.of());
        new DeadlineTable(jdbc, Duration.ofMinutes(10)).put(new Deadline("t", "k", "n", wait), event);
        jdbc.update("update saga_deadlines set due_at = now() - ? * interval '1 s'", overdue.toSeconds());

        pending.fireOverdue(() -> () -> new Delivery.State(worked, behind));

        assertThat(firedNames()).hasSize(fires ? 1 : 0);
    }

    @Test
    void concurrent_replicas_fire_each_deadline_once_and_in_the_order_of_their_times() {
        insert(2_000, "-1 day");

        IntStream.range(0, 3)
                .mapToObj(replica -> CompletableFuture.runAsync(
                        () -> {
                            while (!pending.list().isEmpty()) {
                                pending.fireOverdue(() -> HEALTHY);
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

        Long buffers = transaction.execute(status -> {
            long before = buffers();
            pending.fireOverdue(() -> () -> new Delivery.State(worked, Duration.ZERO));
            return buffers() - before;
        });

        System.out.println(count + " deadlines, due in " + dueIn + ": " + buffers + " buffers");
        assertThat(buffers).isBetween(1L, 60L);
        assertThat(firedNames()).isEmpty();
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
