package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** At most one attempt of a key commits, even if its process is killed or slow. Two replicas share the database. */
final class InterruptedRequestsIT {

    /** @param purchases after the retry */
    private record Kill(String where, int purchases, boolean alreadyExecuted) {}

    private static final List<Kill> KILLS = List.of(
            new Kill("before-commit", 1, false),
            new Kill("after-commit", 1, true),
            new Kill("between-transactions", 1, true),
            new Kill("after-separate", 1, true),
            new Kill("after-auto-commit", 1, true),
            new Kill("after-procedure", 1, true),
            new Kill("after-implicit-commit", 1, true),
            new Kill("after-begin-as-sql", 1, true),
            new Kill("after-commit-as-sql", 1, true),
            new Kill("after-updatable-row", 1, true),
            new Kill("after-reading", 1, false));

    private static final TestShop SHOP = new TestShop();

    private static Customer customer;

    @BeforeAll
    static void start() throws Exception {
        SHOP.properties.put("saga.consumer.enabled", false);
        SHOP.properties.put("saga.idempotency.lease", "1h");
        SHOP.properties.put("spring.datasource.hikari.maximum-pool-size", 20);
        customer = SHOP.start(TransactionStyles.class).visitor().signIn("user");
    }

    @AfterAll
    static void stop() {
        SHOP.close();
    }

    @Test
    void a_retry_after_a_kill_runs_only_if_nothing_was_committed() throws Exception {
        var requests = KILLS.stream()
                .map(kill -> new Submission(SHOP, "pause/" + kill.where(), ""))
                .toList();
        try (var replica = new ShopProcess(SHOP, TransactionStyles.class);
                Connection pause = pause()) {
            Customer first = replica.awaitCustomer();
            for (Submission request : requests) {
                var unused = request.sendWithKey(first);
            }
            awaitPaused(KILLS.size());
            replica.kill();
            pause.rollback();
        }
        for (Submission request : requests) {
            assertThat(request.sendWithKey(customer).get().body())
                    .as(request.route())
                    .contains("request-in-progress");
        }
        endLeases();

        for (int i = 0; i < KILLS.size(); i++) {
            Kill kill = KILLS.get(i);
            HttpResponse<String> retry = requests.get(i).sendWithKey(customer).get();

            assertThat(retry.statusCode()).as(kill.where()).isEqualTo(kill.alreadyExecuted() ? 500 : 200);
            assertThat(retry.body().contains("urn:paysaga:problem:already-executed"))
                    .as(kill.where())
                    .isEqualTo(kill.alreadyExecuted());
            assertThat(requests.get(i).row()).as(kill.where()).containsEntry("purchases", kill.purchases());
        }
    }

    @Test
    void a_holder_that_was_overtaken_commits_nothing() throws Exception {
        var request = new Submission(SHOP, "pause/before-commit", "");
        try (Connection pause = pause()) {
            var overtaken = request.sendWithKey(customer);
            awaitPaused(1);
            endLeases();
            var retry = request.sendWithKey(customer);
            awaitPaused(2);
            pause.rollback();

            assertThat(overtaken.get().body()).contains("request-in-progress");
            assertThat(retry.get().statusCode()).isEqualTo(200);
        }
        assertThat(request.row()).containsEntry("purchases", 1);
    }

    @Test
    void a_slow_holder_that_has_committed_is_not_overtaken_and_its_response_is_stored() throws Exception {
        var request = new Submission(SHOP, "pause/between-transactions", "");
        try (Connection pause = pause()) {
            var slow = request.sendWithKey(customer);
            awaitPaused(1);
            endLeases();
            assertThat(request.sendWithKey(customer).get().body()).contains("already-executed");
            pause.rollback();

            assertThat(slow.get().statusCode()).isEqualTo(200);
        }
        assertThat(request.sendWithKey(customer).get().statusCode()).isEqualTo(200);
        assertThat(request.row()).containsEntry("purchases", 2);
    }

    @Test
    void twenty_duplicates_have_one_effect() throws Exception {
        var request = new Submission(SHOP, "buy", "");
        var duplicates = new ArrayList<CompletableFuture<HttpResponse<String>>>();
        for (int i = 0; i < 20; i++) {
            duplicates.add(request.sendWithKey(customer));
        }

        assertThat(duplicates)
                .extracting(sent -> sent.get().statusCode())
                .contains(200)
                .isSubsetOf(200, 409);
        assertThat(request.row()).containsEntry("purchases", 1);
    }

    /** Requests pause until this connection's transaction ends. */
    private static Connection pause() throws SQLException {
        Connection connection = SHOP.database.dataSource().getConnection();
        connection.setAutoCommit(false);
        try (Statement sql = connection.createStatement()) {
            sql.execute("select pg_advisory_xact_lock(" + TransactionStyles.PAUSE + ")");
        }
        return connection;
    }

    private static void awaitPaused(int requests) {
        String paused = "select from pg_stat_activity where datname = current_database() and wait_event = 'advisory'";
        await().atMost(TestShop.PATIENCE)
                .until(() -> SHOP.jdbc.queryForList(paused).size() == requests);
    }

    private static void endLeases() {
        SHOP.jdbc.update(
                "update idempotency_keys set leased_until = leased_until - interval '1h', finished_at = finished_at - interval '1h'");
    }
}
