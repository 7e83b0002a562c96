package org.springframework.samples.mailroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.parking.ParkedEvent;
import dev.paysaga.saga.parking.ParkedEvents;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.samples.mailroom.Mailroom.Letter;

/** PostgreSQL ends the transaction of a handler that takes too long. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP")
final class TransactionLimitIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int ATTEMPTS = 3;
    private static final RunningMailroom MAIL = new RunningMailroom("limit");

    private final Courier courier = MAIL.bean(Courier.class);
    private final ParkedEvents parked = MAIL.bean(ParkedEvents.class);

    enum Delay {
        LATE_RESPONSE,
        LATE_TIME_OUT,
        DATABASE_OUTAGE,
        FROZEN_PROCESS
    }

    record Parcel(Delay delay) {}

    static class Courier {
        final List<Delay> calls = new CopyOnWriteArrayList<>();
        private final JdbcOperations jdbc;

        Courier(JdbcOperations jdbc) {
            this.jdbc = jdbc;
        }

        @EventHandler(topic = "${mail.topic}")
        void call(Parcel parcel) throws Exception {
            calls.add(parcel.delay());
            boolean inOutage = calls.stream().filter(parcel.delay()::equals).count() <= ATTEMPTS;
            switch (parcel.delay()) {
                case LATE_RESPONSE -> shell("sleep 3");
                case LATE_TIME_OUT -> {
                    shell("sleep 3");
                    throw new SocketTimeoutException();
                }
                case DATABASE_OUTAGE -> {
                    if (inOutage) {
                        jdbc.execute("select pg_terminate_backend(pg_backend_pid()) from pg_sleep(3)");
                    }
                }
                case FROZEN_PROCESS -> {
                    if (inOutage) {
                        shell("kill -STOP $PPID; sleep 3; kill -CONT $PPID");
                    }
                }
            }
        }

        private static void shell(String commands) throws Exception {
            assertThat(new ProcessBuilder("sh", "-c", commands).start().waitFor())
                    .isZero();
        }
    }

    @BeforeAll
    static void start() {
        MAIL.properties.put("saga.handlers.back-off", "10ms");
        MAIL.properties.put("saga.consumer.max-back-off", "100ms");
        MAIL.properties.put(
                "spring.datasource.hikari.connection-init-sql", "set idle_in_transaction_session_timeout = '2s'");
        MAIL.start(Courier.class);
    }

    @AfterAll
    static void stop() {
        MAIL.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"LATE_RESPONSE", "LATE_TIME_OUT"})
    void a_slow_handler_is_named_and_parked_after_three_attempts(Delay delay) {
        handle(delay);

        String reason = "Courier.call: it ran for \\d+ s, and outlasted its transaction's limit of 2 s .*";
        assertThat(courier.calls).filteredOn(delay::equals).hasSize(ATTEMPTS);
        assertThat(parkedFor(delay)).singleElement().satisfies(event -> {
            assertThat(event.reason()).matches(reason);
            assertThat(parked.redrive(event.id()).outcome()).isEqualTo(ParkedEvents.Outcome.STILL_PARKED);
        });
        assertThat(courier.calls).filteredOn(delay::equals).hasSize(ATTEMPTS + 1);
        assertThat(parkedFor(delay).getFirst().reason()).matches(reason);
    }

    @ParameterizedTest
    @EnumSource(names = {"DATABASE_OUTAGE", "FROZEN_PROCESS"})
    void a_delay_that_is_not_the_handlers_is_retried(Delay delay) {
        handle(delay);

        assertThat(parkedFor(delay)).isEmpty();
        assertThat(courier.calls).filteredOn(delay::equals).hasSizeGreaterThan(ATTEMPTS);
    }

    private static void handle(Delay delay) {
        var behind = new Letter("behind " + delay);
        MAIL.publish(delay.name(), new Parcel(delay));
        MAIL.publish(delay.name(), behind);
        await().atMost(PATIENCE)
                .until(() -> MAIL.bean(Mailroom.class).handled.contains(behind)
                        || !MAIL.bean(ParkedEvents.class)
                                .list(ParkedEvent.Status.QUEUED, null, delay.name(), null, 1)
                                .isEmpty());
    }

    private List<ParkedEvent> parkedFor(Delay delay) {
        return parked.list(ParkedEvent.Status.PARKED, null, delay.name(), null, 10);
    }
}
