package dev.paysaga.saga.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Requests to a service whose URL names a standby first. */
final class StandbyRequestsIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String WAITING = " from pg_stat_activity where wait_event = 'SyncRep'";

    private static PostgresServer primary;
    private static PostgresServer standby;
    private static BookingService service;

    @BeforeAll
    static void start() {
        primary = PostgresServer.startEmbedded();
        PostgresDatabase database = primary.createDatabase("till");
        standby = primary.startStandby("second");
        service = new BookingService(
                database,
                "spring.datasource.url=jdbc:postgresql://127.0.0.1:%d,127.0.0.1:%d/%s"
                        .formatted(standby.port(), primary.port(), database.name()),
                "spring.datasource.hikari.maximum-pool-size=2",
                "saga.idempotency.lease=10m");
    }

    @AfterAll
    static void stop() {
        service.close();
        standby.close();
        primary.close();
    }

    @AfterEach
    void releaseCommits() {
        primary.set("synchronous_standby_names", "");
        await().atMost(PATIENCE).until(() -> waiting().isEmpty());
    }

    @Test
    void a_read_only_connection_gets_503_and_is_replaced() throws Exception {
        DataSource pool = service.bean(DataSource.class);
        try (var first = pool.getConnection();
                var second = pool.getConnection()) {
            for (Connection connection : List.of(first, second)) {
                try (var sql = connection.createStatement()) {
                    sql.execute("set default_transaction_read_only = on");
                }
            }
        }

        assertThat(post("read-only").statusCode()).isEqualTo(503);
        assertThat(post("read-only").statusCode()).isIn(202, 503);
        assertThat(post("read-only").statusCode()).isEqualTo(202);
    }

    @ParameterizedTest
    @ValueSource(strings = {"request", "transaction", "auto-commit"})
    void a_commit_whose_wait_is_canceled_waits_again(String kind) {
        Runnable insert = () -> service.bean(JdbcTemplate.class).update("insert into bookings values ('acme', 1)");
        holdBackCommits();
        var commit = inBackground(
                switch (kind) {
                    case "request" ->
                        () -> assertThat(post("canceled").statusCode()).isEqualTo(202);
                    case "transaction" ->
                        () -> service.bean(TransactionTemplate.class).executeWithoutResult(status -> insert.run());
                    default -> insert;
                });

        for (int i = 0; i < 2; i++) {
            List<String> canceled = awaitWaiting(commit, List.of());
            primary.administer("select pg_cancel_backend(pid)" + WAITING);
            awaitWaiting(commit, canceled);
        }

        primary.set("synchronous_standby_names", "second");
        assertThat(commit).succeedsWithin(PATIENCE);
    }

    @Test
    void a_replay_waits_for_the_standby_if_the_first_session_ended_while_waiting() {
        holdBackCommits();
        var first = inBackground(() -> assertThat(post("ended").statusCode()).isEqualTo(503));
        awaitWaiting(first, List.of());
        primary.administer("select pg_terminate_backend(pid, 60000)" + WAITING);
        assertThat(first).succeedsWithin(PATIENCE);

        var replay = inBackground(() -> assertThat(post("ended").headers().firstValue("Idempotency-Replayed"))
                .hasValue("true"));

        awaitWaiting(replay, List.of());
        primary.set("synchronous_standby_names", "second");
        assertThat(replay).succeedsWithin(PATIENCE);
    }

    /** The server applies the setting with a delay, so commits are tried until one waits. */
    private static void holdBackCommits() {
        primary.set("synchronous_standby_names", "missing");
        while (waiting().isEmpty()) {
            var probe = inBackground(() ->
                    service.jdbc.sql("insert into bookings values ('probe', 1)").update());
            await().atMost(PATIENCE).until(() -> probe.isDone() || !waiting().isEmpty());
        }
        primary.administer("select pg_terminate_backend(pid, 60000)" + WAITING);
    }

    private static List<String> awaitWaiting(CompletableFuture<Void> commit, List<String> except) {
        List<String> transactions = await().atMost(PATIENCE)
                .until(StandbyRequestsIT::waiting, now -> commit.isDone() || !except.containsAll(now));
        assertThat(commit).isNotDone();
        return transactions;
    }

    private static List<String> waiting() {
        return service.jdbc
                .sql("select backend_xid::text" + WAITING + " and backend_xid is not null")
                .query(String.class)
                .list();
    }

    private static CompletableFuture<Void> inBackground(Runnable work) {
        return CompletableFuture.runAsync(work, Thread::startVirtualThread);
    }

    private static HttpResponse<String> post(String key) {
        try {
            return service.send(
                    service.post("/v1/tills/1/bookings", "{\"amount\":5}").header("Idempotency-Key", key));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
