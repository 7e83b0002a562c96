package dev.paysaga.order.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.order.OrderTestBase;
import dev.paysaga.testkit.TestTokens;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/** What a client observes when its order shares a transaction. {@link TwoReplicasIT} has the cases with several processes. */
class GroupedOrdersIT extends OrderTestBase {

    private static final String WALLET = "\"payerAccountId\": \"w\"";
    private static final String CARD =
            "\"payment\": {\"method\": \"CHECKOUT\", \"returnUrl\": \"https://shop.example/back\"}";

    @Autowired
    private ConfigurableTransactionManager transactions;

    @Autowired
    private DataSource dataSource;

    @Autowired
    private MeterRegistry meters;

    private final String token = TestTokens.token(merchant, "orders:write");
    private final CompletableFuture<Connection> committing = new CompletableFuture<>();
    private final CompletableFuture<Void> mayCommit = new CompletableFuture<>();

    /** The first request of a service is slower than a queued caller is patient. */
    @BeforeEach
    void warmUp() throws Exception {
        order("old", "OLD");
    }

    @AfterEach
    void releaseTheWriter() {
        mayCommit.complete(null);
        transactions.setTransactionExecutionListeners(new ArrayList<>());
    }

    @Test
    void known_and_repeated_keys_and_numbers_leave_the_group_and_the_others_share_a_commit() throws Exception {
        var responses = inOneGroup(List.of(
                () -> order("a", "A"),
                () -> order("a", "A"),
                () -> order("a", "OTHER"),
                () -> order("old", "OLD"),
                () -> order("new", "OLD"),
                () -> order("b", "B"),
                () -> order("b2", "B"),
                () -> order("c", "C")));

        assertThat(responses)
                .map(GroupedOrdersIT::outcome)
                .containsExactly("202", "202 replayed", "422", "202 replayed", "202", "202", "202", "202");
        assertThat(responses.get(1).body()).isEqualTo(responses.get(0).body());
        assertThat(responses.get(1).headers().allValues("Location")).containsExactly("/v1/orders/" + idOf("A"));
        assertThat(responses.get(4).body()).isEqualTo(responses.get(3).body());
        assertThat(responses.get(6).body()).isEqualTo(responses.get(5).body());
        assertThat(transactionsOfOrders()).containsExactly("OLD", "FIRST", "A B C");
        assertThat(List.of("A", "B", "C"))
                .allSatisfy(number -> assertThat(published(idOf(number))).containsExactly("OrderPlaced"));
    }

    @ParameterizedTest
    @ValueSource(strings = {WALLET, CARD})
    void only_the_first_order_of_a_reference_joins_the_group(String payment) throws Exception {
        attempt("USED-1", "USED", payment);

        var responses = inOneGroup(List.of(
                () -> attempt("A-1", "A", payment),
                () -> attempt("A-2", "A", payment),
                () -> attempt("USED-2", "USED", payment),
                () -> attempt("B-1", "B", payment),
                () -> order("c", "C")));

        assertThat(responses).map(GroupedOrdersIT::outcome).containsOnly("202");
        assertThat(transactionsOfOrders()).contains("A-1 B-1 C", "A-2", "USED-2");
        assertThat(published(idOf("B-1"))).containsExactly("OrderPlaced");
        assertThat(published(idOf("A-2"))).containsExactly("OrderQueued");
        assertThat(published(idOf("USED-2"))).containsExactly("OrderQueued");
        assertThat(json(responses.get(3))).isEqualTo(json(get("/v1/orders/" + idOf("B-1"))));
    }

    @Test
    void a_second_order_waits_for_the_uncommitted_group_with_its_reference() throws Exception {
        var first = heldBeforeItsCommit(() -> attempt("A-1", "A", CARD));
        var second = start(() -> attempt("A-2", "A", CARD));
        await(() -> second.isDone()
                || jdbc.sql(
                                "select count(*) > 0 from pg_stat_activity where wait_event = 'advisory' and datname = current_database()")
                        .query(Boolean.class)
                        .single());

        mayCommit.complete(null);

        assertThat(List.of(first.get(), second.get()))
                .map(GroupedOrdersIT::outcome)
                .containsOnly("202");
        assertThat(published(idOf("A-2"))).containsExactly("OrderQueued");
    }

    @Test
    void an_order_that_the_database_refuses_fails_alone() throws Exception {
        jdbc.sql("alter table orders add constraint poison check (out_trade_no <> 'POISON') not valid")
                .update();
        try {
            assertThat(inOneGroup(List.of(() -> order("a", "A"), () -> order("p", "POISON"), () -> order("b", "B"))))
                    .map(GroupedOrdersIT::outcome)
                    .containsExactly("202", "500", "202");
        } finally {
            jdbc.sql("alter table orders drop constraint poison").update();
        }

        assertThat(outcome(order("p", "POISON"))).isEqualTo("202");
        assertThat(transactionsOfOrders()).containsExactlyInAnyOrder("OLD", "FIRST", "A", "B", "POISON");
    }

    @Test
    void a_commit_that_hangs_sends_no_response_and_holds_up_neither_its_retry_nor_other_orders() throws Exception {
        var first = heldBeforeItsCommit();
        var retry = start(() -> order("first", "FIRST"));

        assertThat(outcome(order("a", "A"))).isEqualTo("202");
        assertThat(problem(retry.get())).isEqualTo("409 request-in-progress");
        assertThat(first).isNotDone();
        assertThat(exists("FIRST")).isFalse();

        mayCommit.complete(null);
        assertThat(outcome(first.get())).isEqualTo("202");
    }

    @ParameterizedTest(name = "the server had committed: {0}")
    @ValueSource(booleans = {true, false})
    void a_commit_with_an_unknown_outcome_gets_503_and_its_retry_leaves_one_order(boolean committed) throws Exception {
        var first = heldBeforeItsCommit();
        Connection connection = committing.join();
        if (committed) {
            try (var sql = connection.createStatement()) {
                sql.execute("commit and chain");
            }
        }
        jdbc.sql("select pg_terminate_backend(?, 60000)")
                .param(connection.unwrap(PGConnection.class).getBackendPID())
                .query()
                .singleValue();
        mayCommit.complete(null);

        assertThat(problem(first.get())).isEqualTo("503 unavailable");
        assertThat(outcome(order("first", "FIRST"))).isEqualTo(committed ? "202 replayed" : "202");
        assertThat(published(idOf("FIRST"))).containsExactly("OrderPlaced");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Accept       | application/json, text/plain, */* | 202 | 1
            Accept       | text/html                         | 406 | 0
            Content-Type | application/json; charset=utf-8   | 202 | 1
            Content-Type | application/order+json            | 202 | 0
            Content-Type | text/plain                        | 415 | 0
            """)
    void only_plain_json_is_grouped(String header, String value, int status, int grouped) throws Exception {
        var sizes = meters.get("paysaga.idempotency.group.size").summary();
        double before = sizes.totalAmount();

        assertThat(send("POST", "/v1/orders", TWO_TEAS, token, Map.of(header, value))
                        .statusCode())
                .isEqualTo(status);
        assertThat(sizes.totalAmount() - before).isEqualTo(grouped);
        assertThat(exists("T-1")).isEqualTo(status == 202);
    }

    private Future<HttpResponse<String>> heldBeforeItsCommit() {
        return heldBeforeItsCommit(() -> order("first", "FIRST"));
    }

    private Future<HttpResponse<String>> heldBeforeItsCommit(Callable<HttpResponse<String>> request) {
        transactions.setTransactionExecutionListeners(List.of(new TransactionExecutionListener() {
            @Override
            public void beforeCommit(TransactionExecution execution) {
                if (Thread.currentThread().getName().equals("POST /v1/orders")) {
                    committing.complete(DataSourceUtils.getConnection(dataSource));
                    mayCommit.join();
                }
            }
        }));
        var first = start(request);
        await(committing::isDone);
        return first;
    }

    private List<HttpResponse<String>> inOneGroup(List<Callable<HttpResponse<String>>> requests) throws Exception {
        var first = heldBeforeItsCommit();
        var queued = meters.get("paysaga.idempotency.group.queued").gauge();
        var sent = new ArrayList<Future<HttpResponse<String>>>();
        for (var request : requests) {
            sent.add(start(request));
            Awaitility.await()
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> queued.value() == sent.size());
        }
        mayCommit.complete(null);
        first.get();
        var responses = new ArrayList<HttpResponse<String>>();
        for (var response : sent) {
            responses.add(response.get());
        }
        return responses;
    }

    private HttpResponse<String> order(String key, String number) throws Exception {
        return send("POST", "/v1/orders", TWO_TEAS.replace("T-1", number), token, Map.of("Idempotency-Key", key));
    }

    private HttpResponse<String> attempt(String number, String reference, String payment) throws Exception {
        return send(
                "POST",
                "/v1/orders",
                """
                {"outTradeNo": "%s", "reference": "%s", %s, "currency": "EUR",
                 "lines": [{"sku": "tea", "quantity": 2, "unitPrice": 300}]}""".formatted(number, reference, payment),
                token,
                Map.of("Idempotency-Key", number));
    }

    private List<String> transactionsOfOrders() {
        return jdbc.sql("""
                        select string_agg(out_trade_no, ' ' order by out_trade_no) from orders
                        where merchant_id = ? group by placed_tx order by placed_tx""").param(merchant).query(String.class).list();
    }

    private static String outcome(HttpResponse<String> response) {
        return response.statusCode()
                + response.headers()
                        .firstValue("Idempotency-Replayed")
                        .map(any -> " replayed")
                        .orElse("");
    }

    private static <T> Future<T> start(Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread.startVirtualThread(task);
        return task;
    }
}
