package dev.paysaga.order.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.testkit.TestServers;
import dev.paysaga.testkit.TestTokens;
import dev.paysaga.testtools.api.ApiContract;
import dev.paysaga.testtools.api.HostileClient;
import dev.paysaga.testtools.api.OddBodies;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;

/** The whole API: its document, invalid input of any kind, the examples of the guide, and the constraints of the tables. */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"saga.consumer.enabled=false", "order.deadlines.poll=1d"})
class OrderApiContractIT {

    private static final String CAPTURES = "/v1/orders/{orderId}/captures";
    private static final String CAPTURE = """
            {"captureNo": "C-1", "lines": [{"sku": "tea", "quantity": 1}, {"sku": "sale", "amount": -50}]}""";

    @LocalServerPort
    private int port;

    @Autowired
    private DataSource dataSource;

    @Autowired
    private JdbcClient jdbc;

    private final String merchant = "m-" + UUID.randomUUID();
    private final String token = TestTokens.token(merchant, "orders:write", "orders:read");
    private HostileClient hostile;

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) {
        TestServers.properties("order").forEach((name, value) -> registry.add(name, () -> value));
    }

    @BeforeEach
    void connect() throws Exception {
        hostile = new HostileClient(URI.create("http://127.0.0.1:" + port), dataSource);
    }

    @AfterEach
    void disconnect() {
        hostile.close();
    }

    @Test
    void odd_text_in_any_field_causes_no_server_error_and_takes_little_memory() throws Exception {
        assertThat(OddBodies.send(URI.create("http://127.0.0.1:" + port))).isPositive();
    }

    @Test
    void a_misspelt_filter_is_refused_by_every_list() throws Exception {
        assertThat(hostile.sendUnknownParameters(TestTokens.operatorToken("ops")))
                .isPositive();
    }

    @Test
    void the_document_is_current_and_compatible() {
        ApiContract.verify("order", hostile.document());
    }

    @Test
    void no_body_sent_to_any_post_causes_a_5xx_and_refused_ones_write_nothing() throws Exception {
        assertThat(hostile.posts())
                .containsExactly(
                        "/v1/api-keys",
                        "/v1/api-keys/{id}/approval",
                        "/v1/api-keys/{id}/revocation",
                        // OrderSearchIT sends bad input to this.
                        "/v1/order-searches",
                        "/v1/orders",
                        "/v1/orders/{orderId}/cancel",
                        "/v1/orders/{orderId}/captures",
                        // It reads no body.
                        "/v1/orders/{orderId}/paid-another-way",
                        "/v1/orders/{orderId}/refunds");
        UUID paid = paid();
        Iterator<UUID> placed = Stream.generate(this::place).limit(50).toList().iterator();

        assertThat(hostile.sendMutated("/v1/orders", () -> "/v1/orders", token, this::order, 250))
                .isPositive();
        assertThat(hostile.sendMutated("/v1/orders", () -> "/v1/orders", token, this::cardOrder, 250))
                .isPositive();
        UUID authorized = authorized();
        assertThat(hostile.sendMutated(CAPTURES, () -> capturesOf(authorized), token, () -> CAPTURE, 150))
                .isPositive();
        assertThat(hostile.sendMutated(
                        "/v1/orders/{orderId}/cancel",
                        () -> "/v1/orders/" + placed.next() + "/cancel",
                        token,
                        () -> "{}",
                        50))
                .isPositive();
        assertThat(hostile.sendMutated(
                        "/v1/orders/{orderId}/refunds",
                        () -> "/v1/orders/" + paid + "/refunds",
                        token,
                        OrderApiContractIT::refund,
                        300))
                .isPositive();
    }

    @Test
    void no_body_sent_by_an_operator_causes_a_5xx_and_refused_ones_write_nothing() throws Exception {
        String ops = TestTokens.operatorToken("ops");

        assertThat(hostile.sendMutatedResolutions(
                        "ANY", "m", ops, "{\"action\": \"WRITE_OFF\", \"note\": \"counted\"}", 100))
                .isPositive();
        assertThat(hostile.sendMutatedReleases("order", ops, 60)).isPositive();
        Supplier<String> key = () -> """
                {"merchantId": "%s", "name": "%s", "scopes": ["orders:read"], "expiresAt": "2999-01-01"}""".formatted(merchant, UUID.randomUUID());
        assertThat(hostile.sendMutated("/v1/api-keys", () -> "/v1/api-keys", ops, key, 100))
                .isPositive();
        hostile.checkFields("/v1/api-keys", () -> "/v1/api-keys", ops, key);
    }

    @Test
    void each_field_accepts_what_the_document_says() throws Exception {
        UUID paid = paid();

        hostile.checkFields("/v1/orders", () -> "/v1/orders", token, this::order, Set.of("payerAccountId"));
        hostile.checkFields("/v1/orders", () -> "/v1/orders", token, this::cardOrder, Set.of("payment", "lines"));
        hostile.checkFields(CAPTURES, () -> capturesOf(authorized()), token, () -> CAPTURE);
        hostile.checkFields(
                "/v1/orders/{orderId}/refunds",
                () -> "/v1/orders/" + paid + "/refunds",
                token,
                OrderApiContractIT::refund);
    }

    @Test
    void the_unique_index_alone_prevents_a_second_order() {
        UUID first = place();

        assertThatThrownBy(() -> jdbc.sql("""
                                insert into orders
                                select (jsonb_populate_record(o, jsonb_build_object('order_id', gen_random_uuid()))).*
                                from orders o where order_id = ?""").param(first).update())
                .isInstanceOf(DuplicateKeyException.class)
                .hasMessageContaining("out_trade_no");
    }

    @Test
    void the_unique_index_alone_prevents_a_second_refund() {
        UUID paid = paid();
        post("/v1/orders/" + paid + "/refunds", refund());

        assertThatThrownBy(() -> jdbc.sql("""
                                insert into refunds
                                select (jsonb_populate_record(r, jsonb_build_object('amount', 2))).*
                                from refunds r where order_id = ?""").param(paid).update())
                .isInstanceOf(DuplicateKeyException.class)
                .hasMessageContaining("refunds_pkey");
    }

    /** Forty requests wait. The pool has sixteen connections, so the seventeenth order could not be placed if each held one. */
    @Test
    void a_waiting_request_holds_no_connection() throws Exception {
        int clients = 40;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var http = HttpClient.newHttpClient()) {
            Callable<HttpResponse<String>> waiting = () -> http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/orders"))
                            .header("Authorization", "Bearer " + token)
                            .header("Idempotency-Key", UUID.randomUUID().toString())
                            .header("Content-Type", "application/json")
                            .header("Prefer", "wait=30")
                            .POST(HttpRequest.BodyPublishers.ofString(order()))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            var answers = Stream.generate(() -> threads.submit(waiting))
                    .limit(clients)
                    .toList();
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> undecided() == clients);
            assertThat(answers).noneMatch(Future::isDone);

            jdbc.sql("update orders set state = 30 where merchant_id = ?")
                    .param(merchant)
                    .update();
            for (var answer : answers) {
                assertThat(answer.get().statusCode()).isEqualTo(201);
                assertThat(answer.get().headers().firstValue("Preference-Applied"))
                        .hasValue("wait=30");
            }
        }
    }

    private int undecided() {
        return jdbc.sql("select count(*) from orders where merchant_id = ? and state = 10")
                .param(merchant)
                .query(Integer.class)
                .single();
    }

    @Test
    void the_examples_of_the_guide_get_the_answers_it_names() throws Exception {
        List<CurlExample> examples = CurlExample.in(guide());
        assertThat(examples).hasSizeGreaterThan(8);
        Map<String, String> variables = Map.of(
                "API",
                "http://127.0.0.1:" + port,
                "TOKEN",
                token,
                "KEY",
                UUID.randomUUID().toString());

        for (CurlExample example : examples) {
            HttpResponse<String> answer =
                    HttpClient.newHttpClient().send(example.request(variables), HttpResponse.BodyHandlers.ofString());

            assertThat(example.outcome(answer)).as(example.command()).isEqualTo(example.expected());
        }
    }

    private static String guide() throws Exception {
        return Files.readString(Path.of("../docs/integrate/http.md"));
    }

    private String order() {
        return """
                {"outTradeNo": "%s", "payerAccountId": "w", "currency": "EUR", "amount": 600,
                 "notifyUrl": "https://shop.example/hook",
                 "lines": [{"sku": "tea", "quantity": 2, "unitPrice": 300}]}""".formatted(UUID.randomUUID());
    }

    private String cardOrder() {
        return """
                {"outTradeNo": "%s", "currency": "EUR", "metadata": {"cart": "c-42"},
                 "payment": {"method": "CARD", "returnUrl": "https://shop.example/done", "capture": "MANUAL", "timeoutSeconds": 600},
                 "lines": [{"sku": "tea", "quantity": 2, "unitPrice": 300, "description": "Green tea"},
                           {"sku": "sale", "quantity": 1, "unitPrice": -100, "kind": "DISCOUNT"}]}""".formatted(UUID.randomUUID());
    }

    private UUID authorized() {
        UUID order =
                UUID.fromString(post("/v1/orders", cardOrder()).get("orderId").asString());
        jdbc.sql("update orders set state = 25 where order_id = ?").param(order).update();
        return order;
    }

    private static String capturesOf(UUID order) {
        return CAPTURES.replace("{orderId}", order.toString());
    }

    private static String refund() {
        return """
                {"refundNo": "%s", "amount": 1, "reason": "broken", "restock": []}""".formatted(UUID.randomUUID());
    }

    private UUID place() {
        return UUID.fromString(post("/v1/orders", order()).get("orderId").asString());
    }

    /** An order whose row says that it is paid. */
    private UUID paid() {
        UUID order = place();
        jdbc.sql("""
                        update orders set state = 40, stock_committed = true, payment_captured = true, deadline_at = null
                        where order_id = ?""").param(order).update();
        return order;
    }

    private JsonNode post(String path, String body) {
        return RestClient.create()
                .post()
                .uri("http://127.0.0.1:" + port + path)
                .header("Authorization", "Bearer " + token)
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .contentType(MediaType.APPLICATION_JSON)
                .body(body)
                .retrieve()
                .body(JsonNode.class);
    }
}
