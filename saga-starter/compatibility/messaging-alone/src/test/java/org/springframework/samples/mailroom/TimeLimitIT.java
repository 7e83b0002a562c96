package org.springframework.samples.mailroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.inbox.StalledEvents;
import dev.paysaga.saga.parking.ParkedEvent;
import dev.paysaga.saga.parking.ParkedEvents;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.samples.mailroom.Mailroom.Letter;

/** Handlers that do not return in time. Each first writes a row. The pool has room for only one handler at a time. */
final class TimeLimitIT {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int ATTEMPTS = 3;
    private static final RunningMailroom MAIL = new RunningMailroom("timeout");

    private final Porter porter = MAIL.bean(Porter.class);
    private final ParkedEvents parked = MAIL.bean(ParkedEvents.class);

    enum Wait {
        INTERRUPTIBLY,
        SWALLOWING_THE_INTERRUPT,
        IN_AN_ENDLESS_QUERY,
        IGNORING_THE_INTERRUPT,
        FOR_A_LOCK
    }

    record Crate(Wait waits) {}

    static class Porter {
        final List<Wait> calls = new CopyOnWriteArrayList<>();
        final Semaphore door = new Semaphore(0);
        private final JdbcOperations jdbc;

        Porter(JdbcOperations jdbc) {
            this.jdbc = jdbc;
        }

        @EventHandler(topic = "${mail.topic}")
        void carry(Crate crate) throws InterruptedException {
            jdbc.update("insert into carried values (?)", crate.waits().name());
            calls.add(crate.waits());
            switch (crate.waits()) {
                case INTERRUPTIBLY -> door.acquire();
                case SWALLOWING_THE_INTERRUPT -> {
                    try {
                        door.acquire();
                    } catch (InterruptedException swallowed) {
                        return;
                    }
                }
                case IN_AN_ENDLESS_QUERY -> jdbc.execute("select pg_sleep(600)");
                case IGNORING_THE_INTERRUPT -> door.acquireUninterruptibly();
                case FOR_A_LOCK -> jdbc.execute("select from migrating");
            }
        }
    }

    @BeforeAll
    static void start() {
        MAIL.jdbc.execute("create table carried (waits text primary key); create table migrating ()");
        MAIL.properties.put("saga.handlers.timeout", "1s");
        MAIL.properties.put("saga.handlers.back-off", "10ms");
        MAIL.properties.put("saga.handlers.concurrency", 1);
        MAIL.properties.put("spring.datasource.hikari.maximum-pool-size", ATTEMPTS);
        MAIL.start(Porter.class);
    }

    @AfterAll
    static void stop() {
        MAIL.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"INTERRUPTIBLY", "SWALLOWING_THE_INTERRUPT", "IN_AN_ENDLESS_QUERY"})
    void a_handler_is_ended_at_its_limit_and_each_attempt_counts(Wait waits) throws Exception {
        MAIL.publish(waits.name(), new Crate(waits));

        awaitParked(waits);
        assertThat(MAIL.actuator("GET", "health/listening").body()).contains("\"status\":\"UP\"");
    }

    @Test
    void a_handler_that_ignores_its_interrupt_loses_its_transaction_and_health_names_it_until_it_returns()
            throws Exception {
        Wait waits = Wait.IGNORING_THE_INTERRUPT;
        MAIL.publish(waits.name(), new Crate(waits));

        awaitParked(waits);
        assertThat(MAIL.actuator("GET", "health/listening").body())
                .contains("\"status\":\"DOWN\"", "hanging", "Porter.carry", waits.name());
        MAIL.publish("other", new Letter("later"));
        await().atMost(PATIENCE).until(() -> MAIL.bean(Mailroom.class).handled.contains(new Letter("later")));

        porter.door.release(ATTEMPTS);
        await().atMost(PATIENCE)
                .until(() -> MAIL.actuator("GET", "health/listening").statusCode() == 200);
        assertThat(carried()).doesNotContain(waits.name());
    }

    @Test
    void waiting_for_the_database_is_no_failed_attempt() throws Exception {
        Wait waits = Wait.FOR_A_LOCK;
        try (Connection migration = MAIL.jdbc.getDataSource().getConnection()) {
            migration.setAutoCommit(false);
            migration.createStatement().execute("lock table migrating");
            MAIL.publish(waits.name(), new Crate(waits));

            await().atMost(PATIENCE)
                    .until(() -> porter.calls.stream().filter(waits::equals).count() > ATTEMPTS);
            assertThat(MAIL.bean(StalledEvents.class).list())
                    .singleElement()
                    .satisfies(event -> assertThat(event.reason()).contains("for the database"));
            migration.rollback();
        }

        await().atMost(PATIENCE).until(() -> carried().contains(waits.name()));
    }

    private void awaitParked(Wait waits) {
        var event = await().atMost(PATIENCE)
                .until(
                        () -> parked.list(ParkedEvent.Status.PARKED, null, waits.name(), null, 1),
                        found -> !found.isEmpty())
                .getFirst();

        assertThat(event.reason()).contains("Porter.carry", "limit of 1 s (saga.handlers.timeout)");
        assertThat(porter.calls).filteredOn(waits::equals).hasSize(ATTEMPTS);
        assertThat(carried()).doesNotContain(waits.name());
    }

    private static List<String> carried() {
        return MAIL.jdbc.queryForList("select waits from carried", String.class);
    }
}
