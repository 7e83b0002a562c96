package dev.paysaga.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderRejected;
import dev.paysaga.events.OrderRequested;
import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentCaptured;
import dev.paysaga.events.StockCommitted;
import dev.paysaga.events.StockReserved;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.order.store.LockedOrders;
import dev.paysaga.order.store.OrderStore;
import dev.paysaga.saga.Coded;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.jdbc.Rows;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.testkit.TestTokens;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The service on a real database, called over HTTP and with polls of events. The test classes share one application context. Each
 * test has its own merchant.
 */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "saga.consumer.enabled=false",
            "order.requests.changes=true",
            "order.deadlines.poll=50ms",
            "order.deadlines.unanswered=1h"
        })
public abstract class OrderTestBase {

    /** For a loaded machine; the awaited changes usually take milliseconds. */
    protected static final Duration DEADLINE = Duration.ofMinutes(2);

    private static final JsonMapper JSON = JsonMapper.shared();
    protected static final String TWO_TEAS = """
            {"outTradeNo": "T-1", "payerAccountId": "wallet-1", "currency": "EUR",
             "lines": [{"sku": "tea", "quantity": 2, "unitPrice": 300}]}
            """;

    @Autowired
    private OrderParticipant participant;

    @Autowired
    protected TransactionTemplate transaction;

    @Autowired
    protected JdbcClient jdbc;

    @Autowired
    protected OrderStore store;

    @LocalServerPort
    private int port;

    protected final String merchant = "m-" + UUID.randomUUID();
    private final HttpClient http = HttpClient.newHttpClient();

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) {
        TestServers.properties("order").forEach((name, value) -> registry.add(name, () -> value));
    }

    protected UUID place() throws Exception {
        return place("T-1");
    }

    protected UUID place(String outTradeNo) throws Exception {
        return UUID.fromString(json(post("/v1/orders", TWO_TEAS.replace("T-1", outTradeNo)))
                .get("orderId")
                .asString());
    }

    protected UUID paid() throws Exception {
        UUID id = place();
        pay(id);
        return id;
    }

    protected void pay(UUID id) {
        poll(
                new PaymentAuthorized(id, merchant, "EUR", 600L),
                new StockCommitted(id, merchant),
                new PaymentCaptured(id, merchant, "EUR", 600L));
    }

    protected StockReserved reserved(UUID id) {
        return new StockReserved(id, merchant, "wallet-1", "EUR", 600L, List.of(new OrderLine("tea", 2L, 300L)));
    }

    protected OrderRequested requested(String outTradeNo, long teas) {
        return new OrderRequested(
                merchant, outTradeNo, "wallet-1", "EUR", null, List.of(new OrderLine("tea", teas, 300L)), null);
    }

    /** Handles these events as one poll, and returns the names of the events that answer them. */
    protected List<String> poll(SpecificRecord... events) {
        return poll(Stream.of(events)
                .map(event -> new ReceivedEvent(EventIds.next(System.currentTimeMillis()), event, "t", "k", null))
                .toList());
    }

    protected List<String> poll(List<ReceivedEvent> received) {
        return transaction.execute(status -> {
            LockedOrders orders = participant.load(received);
            var answers = new ArrayList<String>();
            for (ReceivedEvent event : received) {
                participant.react(event, orders).forEach(answer -> answers.add(describe(answer)));
                var own = orders.events().stream()
                        .filter(placed -> placed.cause().equals(event.id()))
                        .toList();
                own.forEach(placed -> placed.events().forEach(answer -> answers.add(describe(answer))));
                orders.events().removeAll(own);
            }
            participant.save(orders);
            return answers;
        });
    }

    protected static String describe(SpecificRecord event) {
        String name = event.getSchema().getName();
        return event instanceof OrderRejected rejected ? name + " " + rejected.getReason() : name;
    }

    protected HttpResponse<String> post(String path, String body) throws Exception {
        return send("POST", path, body, TestTokens.token(merchant, "orders:write"), Map.of());
    }

    protected HttpResponse<String> get(String path) throws Exception {
        return send("GET", path, null, TestTokens.token(merchant, "orders:read"), Map.of());
    }

    protected HttpResponse<String> send(
            String method, String path, @Nullable String body, String token, Map<String, String> headers)
            throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(DEADLINE)
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString());
        headers.forEach(request::setHeader);
        request.method(
                method, body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body));
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    protected static JsonNode json(HttpResponse<String> answer) {
        return JSON.readTree(answer.body());
    }

    protected static String problem(HttpResponse<String> answer) {
        return answer.statusCode() + " " + json(answer).get("type").asString().replace("urn:paysaga:problem:", "");
    }

    protected static List<String> errors(HttpResponse<String> answer) {
        assertThat(problem(answer)).isEqualTo("400 invalid-request");
        var fields = new ArrayList<String>();
        json(answer)
                .get("errors")
                .forEach(error -> fields.add(error.get("field").asString()));
        return fields;
    }

    protected static List<String> ids(JsonNode page) {
        var ids = new ArrayList<String>();
        page.get("orders").forEach(order -> ids.add(order.get("orderId").asString()));
        return ids;
    }

    protected static <T> List<T> atOnce(int times, Callable<T> work) throws Exception {
        var start = new CyclicBarrier(times);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var running = IntStream.range(0, times)
                    .mapToObj(i -> threads.submit(() -> {
                        start.await();
                        return work.call();
                    }))
                    .toList();
            var results = new ArrayList<T>();
            for (var one : running) {
                results.add(one.get());
            }
            return results;
        }
    }

    protected static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(DEADLINE).pollInterval(Duration.ofMillis(20)).until(condition);
    }

    protected void expire(UUID id) {
        jdbc.sql("update orders set deadline_at = now() - interval '1 second' where order_id = ?")
                .param(id)
                .update();
    }

    protected boolean exists(String outTradeNo) {
        return jdbc.sql("select count(*) from orders where merchant_id = ? and out_trade_no = ?")
                        .params(merchant, outTradeNo)
                        .query(Long.class)
                        .single()
                == 1;
    }

    protected UUID idOf(String outTradeNo) {
        return jdbc.sql("select order_id from orders where merchant_id = ? and out_trade_no = ?")
                .params(merchant, outTradeNo)
                .query(UUID.class)
                .single();
    }

    protected int state(UUID id) {
        return jdbc.sql("select state from orders where order_id = ?")
                .param(id)
                .query(Integer.class)
                .single();
    }

    protected @Nullable Instant deadline(UUID id) {
        return jdbc.sql("select deadline_at from orders where order_id = ?")
                .param(id)
                .query((row, n) -> Rows.instant(row.getTimestamp(1)))
                .list()
                .getFirst();
    }

    protected String workOrder(UUID id) {
        return jdbc.sql("select status || ' ' || action || ' ' || actor from work_orders where id = ?")
                .param(id)
                .query(String.class)
                .single();
    }

    protected List<String> published(UUID id) {
        return jdbc.sql("select event_type from outbox where aggregate_id = ? order by seq")
                .param(id.toString())
                .query(String.class)
                .list();
    }

    protected List<UUID> outboxIds(UUID id) {
        return jdbc.sql("select id from outbox where aggregate_id = ? order by seq")
                .param(id.toString())
                .query(UUID.class)
                .list();
    }

    protected List<String> history(UUID id) {
        return jdbc.sql("select from_state, to_state, version from order_events where order_id = ? order by version")
                .param(id)
                .query((row, n) -> Coded.of(OrderStatus.class, row.getInt(1)) + ">"
                        + Coded.of(OrderStatus.class, row.getInt(2)) + " v" + row.getInt(3))
                .list();
    }
}
