package dev.paysaga.saga.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** While the database is unavailable, requests get 503 and never 500. Afterwards the same requests succeed. */
final class IdempotencyOutageIT {

    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final int SESSIONS = 4;
    private static final int OTHER_SESSIONS = SESSIONS - 1;

    private PostgresServer server;
    private PostgresDatabase database;
    private BookingService till;

    @BeforeEach
    void open() {
        server = PostgresServer.start();
        database = server.createDatabase("till");
        till = new BookingService(
                database,
                "spring.datasource.hikari.connection-timeout=3000",
                "spring.datasource.hikari.maximum-pool-size=" + SESSIONS,
                // Longer than the test: a claim that is not released would block its key.
                "saga.idempotency.lease=10m",
                "logging.level.com.zaxxer=OFF");
    }

    @AfterEach
    void close() {
        till.close();
        server.close();
    }

    @Test
    void a_session_that_ends_during_a_request_rolls_back_and_releases_the_key() throws Exception {
        String waiting = "{\"amount\":5,\"how\":\"wait\"}";
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<HttpResponse<String>> first = threads.submit(till.sending(booking("ended", waiting)));
            assertThat(BookingService.ENTERED
                            .computeIfAbsent("ended", any -> new CountDownLatch(1))
                            .await(1, TimeUnit.MINUTES))
                    .isTrue();
            useAllOtherSessions();

            endAllSessions();
            BookingService.GATES
                    .computeIfAbsent("ended", any -> new CountDownLatch(1))
                    .countDown();

            comeBack(first.get());
        }
        assertThat(till.keys()).isEqualTo(OTHER_SESSIONS);
        assertThat(till.bookings()).isEqualTo(OTHER_SESSIONS);
        // The pool may hold more sessions that the server has ended: each leads to one more 503.
        Awaitility.await()
                .atMost(DEADLINE)
                .until(() -> till.send(booking("ended", waiting)).statusCode() == 202);
        assertThat(till.bookings()).isEqualTo(OTHER_SESSIONS + 1);
    }

    @Test
    void a_session_that_ends_at_the_commit_is_unavailable_and_not_a_fault() throws Exception {
        till.jdbc.sql("""
                        create function hang_up() returns trigger language plpgsql as
                        'begin perform pg_terminate_backend(pg_backend_pid()); return null; end'""").update();
        till.jdbc.sql("""
                        create constraint trigger hang_up after insert on bookings deferrable initially deferred
                        for each row when (new.amount = 13) execute function hang_up()""").update();

        comeBack(till.send(booking("1", "{\"amount\":13}")));

        assertThat(till.keys()).isZero();
        assertThat(till.bookings()).isZero();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void while_the_database_is_down_requests_get_503_and_succeed_afterwards(CapturedOutput log) throws Exception {
        assertThat(till.send(booking("1", "{\"amount\":5}")).statusCode()).isEqualTo(202);

        server.kill();
        for (int i = 0; i < 5; i++) {
            comeBack(till.send(booking("1", "{\"amount\":5}")));
        }
        assertThat(log.getAll()).containsPattern("got 503.*total=0, active=0");
        server.restart();

        HttpResponse<String> answer = Awaitility.await()
                .atMost(DEADLINE)
                .until(() -> till.send(booking("1", "{\"amount\":5}")), again -> again.statusCode() == 202);
        assertThat(answer.headers().firstValue("Idempotency-Replayed")).hasValue("true");
        assertThat(till.bookings()).isEqualTo(1);
    }

    private HttpRequest.Builder booking(String place, String body) {
        return till.post("/v1/tills/" + place + "/bookings", body).header("Idempotency-Key", "k");
    }

    /** The pool does not check sessions that were used a moment ago, so releasing the key gets each of these. */
    private void useAllOtherSessions() throws Exception {
        String waiting = "{\"amount\":1,\"how\":\"wait\"}";
        var gate = BookingService.GATES.computeIfAbsent("others", any -> new CountDownLatch(1));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<HttpResponse<String>>> others = new ArrayList<>();
            for (int i = 0; i < OTHER_SESSIONS; i++) {
                others.add(threads.submit(
                        till.sending(booking("others", waiting).setHeader("Idempotency-Key", "other-" + i))));
            }
            Awaitility.await().atMost(DEADLINE).until(() -> till.keys() == 1 + OTHER_SESSIONS);
            gate.countDown();
            for (Future<HttpResponse<String>> other : others) {
                assertThat(other.get().statusCode()).isEqualTo(202);
            }
        }
    }

    private void endAllSessions() {
        server.administer("select pg_terminate_backend(pid, 10000) from pg_stat_activity where datname = '"
                + database.name() + "'");
    }

    private static void comeBack(HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(503);
        assertThat(answer.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        assertThat(answer.headers().firstValue("Retry-After")).hasValue("1");
        assertThat(answer.body()).contains("urn:paysaga:problem:unavailable").doesNotContain("Exception");
    }
}
