package dev.paysaga.saga.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testtools.UtcDay;
import java.sql.Connection;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

final class OutboxPartitionsIT {

    private final LocalDate today = UtcDay.lasting(Duration.ofMinutes(2));

    private DataSource dataSource;
    private JdbcClient jdbc;
    private OutboxPartitions partitions;

    @BeforeEach
    void migrate() {
        PostgresDatabase database = PostgresServer.shared().createDatabase("partitions");
        dataSource = database.dataSource();
        Flyway.configure()
                .dataSource(dataSource)
                .locations("classpath:db/saga")
                .placeholders(Map.of("relay_role", database.relayUsername()))
                .load()
                .migrate();
        jdbc = JdbcClient.create(dataSource);
        partitions = new OutboxPartitions(
                new JdbcTemplate(dataSource),
                new TransactionTemplate(new JdbcTransactionManager(dataSource)),
                Duration.ofDays(3));
    }

    @Test
    void days_around_today_are_created_ahead() {
        partitions.maintain();
        partitions.maintain();

        assertThat(partitions.days().names())
                .isEqualTo(Stream.iterate(today.minusDays(1), day -> day.plusDays(1))
                        .limit(5)
                        .map(partitions.days()::nameOf)
                        .toList());
        append(0);
        assertThat(jdbc.sql("select count(*) from outbox_default")
                        .query(Integer.class)
                        .single())
                .isZero();
    }

    @Test
    void a_day_older_than_the_retention_is_dropped_once_it_is_relayed() {
        partitions.maintain();
        createDay(today.minusDays(5));
        append(5);
        append(2);
        relayEverything();

        partitions.maintain();

        assertThat(partitions.days().names()).doesNotContain(partitions.days().nameOf(today.minusDays(5)));
        assertThat(rows()).isEqualTo(1);
    }

    @Test
    void a_stop_does_not_count_towards_the_retention() {
        createDay(today.minusDays(39));
        createDay(today.minusDays(37));
        append(39);
        append(37);
        relayEverything();
        jdbc.sql("update relay_periods set ended_at = now() - interval '35 days'")
                .update();

        partitions.maintain();
        partitions.maintain();

        assertThat(partitions.days().names())
                .first()
                .isEqualTo(partitions.days().nameOf(today.minusDays(37)));
        assertThat(rows()).isEqualTo(1);
    }

    @Test
    void a_day_with_one_unrelayed_row_stays() {
        createDay(today.minusDays(5));
        append(5);
        relayEverything();
        append(5);

        partitions.maintain();

        assertThat(partitions.days().names()).contains(partitions.days().nameOf(today.minusDays(5)));
        assertThat(rows()).isEqualTo(2);
    }

    @Test
    void rows_of_a_day_without_a_partition_are_kept_until_they_are_relayed_and_old() {
        append(9);
        relayEverything();
        append(8);

        partitions.maintain();

        assertThat(rows()).isEqualTo(1);
    }

    @Test
    void maintenance_gives_way_to_writers_and_succeeds_later() throws Exception {
        createDay(today.minusDays(5));
        relayEverything();
        try (Connection writer = dataSource.getConnection()) {
            writer.setAutoCommit(false);
            writer.createStatement().execute("lock table outbox in row exclusive mode");

            // Without a lock time-out this would never return: the writer goes on only afterwards.
            assertTimeoutPreemptively(Duration.ofMinutes(1), partitions::maintain);
            assertThat(partitions.days().names())
                    .isEqualTo(List.of(partitions.days().nameOf(today.minusDays(5))));
            writer.rollback();
        }

        partitions.maintain();
        assertThat(partitions.days().names())
                .hasSize(5)
                .doesNotContain(partitions.days().nameOf(today.minusDays(5)));
    }

    @Test
    void two_replicas_may_maintain_at_once() throws Exception {
        try (var replicas = Executors.newFixedThreadPool(4)) {
            var rounds = Stream.generate(() -> replicas.submit(partitions::maintain))
                    .limit(4)
                    .toList();
            for (var round : rounds) {
                round.get();
            }
        }
        partitions.maintain();
        assertThat(partitions.days().names()).hasSize(5);
    }

    private void createDay(LocalDate day) {
        jdbc.sql("create table %s partition of outbox for values from ('%sT00:00:00Z') to ('%sT00:00:00Z')"
                        .formatted(partitions.days().nameOf(day), day, day.plusDays(1)))
                .update();
    }

    private void append(int daysAgo) {
        jdbc.sql("""
                        insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload, created_at)
                        values (gen_random_uuid(), 'thing', 'a', 'ThingHappened', 'things', '\\x00',
                                date_trunc('day', now(), 'UTC') - make_interval(days => ?))
                        """).param(daysAgo).update();
    }

    /** Not the oldest running transaction, as the relay has it: that can belong to any database of the shared server. */
    private void relayEverything() {
        jdbc.sql("update relay_state set watermark = pg_current_xact_id()").update();
    }

    private int rows() {
        return jdbc.sql("select count(*) from outbox").query(Integer.class).single();
    }
}
