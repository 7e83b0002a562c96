package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.paysaga.sandbox.Books;
import dev.paysaga.sandbox.RecordedSandbox;
import dev.paysaga.sandbox.Sandbox;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.testkit.TestTokens;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The current services continue the orders of release 0.5.0, on its databases, topics and sandbox: see its README under {@code
 * src/test/resources/data}. {@link ReleasedDataIT} reads the same rows unchanged.
 *
 * <p>The consumer groups start after all recorded events. So an unfinished order continues only if its service resumes at the position
 * that the release stored in the database.
 */
@Tag("rules")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ReleasedOrdersIT {

    private static final String VERSION = "0.5.0";
    private static final List<String> SERVICES = List.of("order", "inventory", "account", "notification");
    private static final Duration TIME_LIMIT = Duration.ofMinutes(2);

    private final HttpClient http = HttpClient.newHttpClient();
    private ReleasedTopics topics;
    private Sandbox sandbox;
    private SandboxAccount provider;
    private HttpServer receiver;
    private ReleasedServices services;

    @BeforeAll
    void start_the_current_services_where_the_release_stopped(@TempDir Path folder) throws Exception {
        Path data = ReleasedServices.DATA.resolve(VERSION);
        sandbox = RecordedSandbox.start(data.resolve("sandbox.txt"), folder);
        provider = sandbox.account("acme");
        startReceiver();
        services = new ReleasedServices(
                VERSION, folder, "http://127.0.0.1:" + receiver.getAddress().getPort() + "/");
        topics = new ReleasedTopics(VERSION);
        topics.restore();
        var settings = new HashMap<>(topics.settings());
        settings.put("account.stripe.api-base", sandbox.url().toString());
        settings.put("account.cards.key-file", services.keyFile().toString());
        // The sandbox needs no pauses between requests.
        settings.put("account.cards.requests-per-second", 1000);
        for (String service : SERVICES) {
            topics.commitEnds(
                    ReleasedDatabase.read(data.resolve(service + ".txt")).table("lane_positions"));
            services.start(service, settings);
        }
        String account = recorded("account", "provider_accounts")
                .column("provider_account_id")
                .getFirst();
        provider.sendCallbacksTo(services.address("account", "/v1/provider-callbacks/" + account));
    }

    @AfterAll
    void stop() throws Exception {
        // First, so that it sends no callback to a stopped service.
        sandbox.close();
        services.close();
        topics.close();
        receiver.stop(0);
        http.close();
    }

    /** Runs first, because other tests change these orders. Each was paid with 1000. */
    @Order(1)
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            refund-owed              | 0    | 300   | REFUND_OWED 300
            refund-refused           | 0    | 600   | REFUND_OWED 600
            refund-failed-twice      | 0    | 300   | REFUND_OWED 300
            refund-two-failed        | 0    | 500   | REFUND_OWED 500
            refund-retried-in-part   | 100  | 200   | REFUND_OWED 200
            refund-retried           | 300  | 0     | ''
            refund-then-larger       | 500  | 0     | ''
            refund-by-staff          | 300  | 0     | ''
            refund-by-both           | 600  | 0     | ''
            refund-in-dashboard      | 300  | 0     | ''
            refund-overtaken         | 400  | 0     | ''
            refund-paid-elsewhere    | 300  | 0     | ''
            refund-waived            | 0    | 0     | ''
            ideal-canceled           | 0    | 1000  | REFUND_SUSPENDED 1000
            card-charged-back        | 1000 | -1000 | CHARGED_BACK 1000
            debit-repaid-twice       | 1300 | -1000 | REPAID_TWICE 1000
            """)
    void an_inquiry_changes_neither_the_balance_nor_the_work_order(
            String number, long returned, long owed, String workOrder) throws Exception {
        inquire(number);

        assertThat(balance(number)).isEqualTo(balance(returned, owed));
        assertThat(debt(number)).isEqualTo(workOrder);
        assertThat(openWorkOrders(number))
                .map(open -> open.path("id").asString())
                .containsExactlyInAnyOrderElementsOf(recorded("account", "work_orders")
                        .where("aggregate_id", id(number))
                        .where("status", "OPEN")
                        .column("id"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"refund-retry-pending", "refund-dashboard-pending"})
    void a_pending_replacement_of_a_failed_refund_completes_and_nothing_is_owed(String number) throws Exception {
        inquire(number);

        awaitBalance(number, 300, 0, "");
        awaitStatus(number, "PARTIALLY_REFUNDED");
        assertThat(refundedByProvider(number)).isEqualTo(300);
    }

    /** Each retry is of R-1, and unstated, as a program for that release sends it. */
    @ParameterizedTest
    @CsvSource({"refund-owed, 300, 300, 0", "refund-retried-in-part, 200, 300, 0", "refund-two-failed, 300, 300, 200"})
    void an_unstated_retry_is_paid_and_staff_confirm_it(String number, long amount, long returned, long owed)
            throws Exception {
        assertThat(refund(number, "\"amount\": " + amount).statusCode()).isEqualTo(202);
        eventually(() -> assertThat(debt(number)).isEqualTo("REFUND_UNCLEAR " + amount));

        resolve(number, "{\"action\": \"RETRY\", \"refundNo\": \"R-1\"}");

        awaitBalance(number, returned, owed, owed == 0 ? "" : "REFUND_OWED " + owed);
        assertThat(refundedByProvider(number)).isEqualTo(returned);
    }

    @Test
    void a_second_item_leaves_the_debt_and_a_stated_retry_pays_it() throws Exception {
        String number = "refund-owed-2";

        assertThat(refund(number, "\"amount\": 400, \"replaces\": {}").statusCode())
                .isEqualTo(202);
        awaitBalance(number, 400, 300, "REFUND_OWED 300");
        assertThat(refund(number, "\"amount\": 300, \"replaces\": {\"R-1\": 300}")
                        .statusCode())
                .isEqualTo(202);

        awaitBalance(number, 700, 0, "");
    }

    @Test
    void a_retry_after_a_write_off_is_not_sent() throws Exception {
        assertThat(refund("refund-waived", "\"amount\": 300").statusCode()).isEqualTo(202);

        awaitBalance("refund-waived", 0, 300, "REFUND_UNCLEAR 300");
        resolve("refund-waived", "{\"action\": \"RETRY\"}");
        awaitBalance("refund-waived", 0, 0, "");
        assertThat(refundedByProvider("refund-waived")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"refund-failed-twice, PAY_OUT, 300", "refund-refused, WRITE_OFF, 0", "ideal-canceled, PAY_OUT, 1000"})
    void staff_can_end_an_open_debt(String number, String action, long returned) throws Exception {
        resolve(number, "{\"action\": \"" + action + "\"}");

        awaitBalance(number, returned, 0, "");
        assertThat(refundedByProvider(number)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"refund-retried", "refund-by-staff", "refund-in-dashboard"})
    void the_debt_returns_if_the_replacement_fails_too(String number) throws Exception {
        provider.failRefund(page(number));

        awaitBalance(number, 0, 300, "REFUND_OWED 300");
    }

    @Test
    void after_a_payment_elsewhere_a_retry_is_refused_and_a_further_refund_is_paid() throws Exception {
        String number = "refund-paid-elsewhere";

        assertThat(refund(number, "\"amount\": 300").statusCode()).isEqualTo(409);
        assertThat(refund(number, "\"amount\": 200, \"alreadyReturned\": 300").statusCode())
                .isEqualTo(202);

        awaitBalance(number, 300, 200, "REFUND_UNCLEAR 200");
        resolve(number, "{\"action\": \"RETURN\"}");
        awaitBalance(number, 500, 0, "");
        assertThat(refundedByProvider(number)).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "acme-05, PARTIALLY_REFUNDED,",
        "acme-06, PAID,",
        "acme-07, PAID,",
        "acme-08, CANCELED, CANCELED_BY_MERCHANT",
        "acme-09, PAID,",
        "basket-wallet-1, CANCELED, REPLACED",
        "basket-wallet-2, PAID,",
        "basket-queued-2, CANCELED, REPLACED",
        "basket-late-1, PAID,",
        "basket-late-2, CANCELED, ALREADY_PAID"
    })
    void an_unfinished_order_finishes(String number, String status, String reason) throws Exception {
        awaitStatus(number, status);

        assertThat(order(number).path("reason").stringValue(null)).isEqualTo(reason);
    }

    @Test
    void a_queued_order_gets_its_page_once_the_replaced_page_is_closed() throws Exception {
        eventually(() ->
                assertThat(order("basket-queued-3").hasNonNull("nextAction")).isTrue());

        assertThat(order("basket-queued-1").path("status").asString()).isEqualTo("CANCELED");
        assertThat(provider.pay(page("basket-queued-1"), TestCard.PAYS)).isFalse();
        assertThat(provider.pay(page("basket-queued-3"), TestCard.PAYS)).isTrue();
        awaitStatus("basket-queued-3", "PAID");
    }

    @Test
    void a_paid_reference_stays_taken() throws Exception {
        String placed = json(post("order", "/v1/orders", merchant(), """
                {"outTradeNo": "basket-paid-4", "reference": "B-paid", "payerAccountId": "wallet-1", "currency": "EUR", "amount": 300}
                """))
                .path("orderId")
                .asString();

        JsonNode order = get("order", "/v1/orders/" + placed, merchant());

        assertThat(order.path("reason").asString()).isEqualTo("ALREADY_PAID");
        assertThat(order.path("paidOrderId").asString()).isEqualTo(id("basket-paid-2"));
    }

    /** Runs last, so that it also covers the events of the other tests. */
    @Order(Integer.MAX_VALUE)
    @ParameterizedTest
    @FieldSource("SERVICES")
    void a_service_reads_exactly_the_events_after_its_stored_positions_and_parks_none(String service) throws Exception {
        long unread = topics.eventsAfter(recorded(service, "lane_positions"));
        MeterRegistry meters = services.running().get(service).getBean(MeterRegistry.class);

        eventually(() -> assertThat(meters.get("paysaga.lane.read.again").counters().stream()
                        .mapToDouble(Counter::count)
                        .sum())
                .isEqualTo(unread));
        assertThat(get(service, "/v1/parked-events", operator()).path("parkedEvents"))
                .hasSameSizeAs(recorded(service, "parked_events").rows());
    }

    /** Returns when this build has decided about the provider's state of the payment. */
    private void inquire(String number) throws Exception {
        String before = lastInquiry(number);
        json(post("account", "/v1/payments/" + id(number) + "/inquiries", merchant(), "{}"));
        eventually(() -> assertThat(lastInquiry(number)).isNotEqualTo(before));
    }

    private String lastInquiry(String number) {
        return services.jdbc("account")
                .queryForObject(
                        "select inquired_at from card_payments where order_id = ?::uuid", String.class, id(number));
    }

    private HttpResponse<String> refund(String number, String fields) throws Exception {
        String body = "{\"refundNo\": \"" + UUID.randomUUID() + "\", " + fields + "}";
        return post("order", "/v1/orders/" + id(number) + "/refunds", merchant(), body);
    }

    private void resolve(String number, String decision) throws Exception {
        String workOrder = openWorkOrders(number).getFirst().path("id").asString();
        json(post("account", "/v1/work-orders/" + workOrder + "/resolution", operator(), decision));
    }

    private void awaitStatus(String number, String status) {
        eventually(() -> assertThat(order(number).path("status").asString()).isEqualTo(status));
    }

    private void awaitBalance(String number, long returned, long owed, String workOrder) {
        eventually(() -> {
            assertThat(balance(number)).isEqualTo(balance(returned, owed));
            assertThat(debt(number)).isEqualTo(workOrder);
        });
    }

    private String balance(String number) throws Exception {
        return order(number).path("payerBalance").toString();
    }

    private static String balance(long returned, long owed) {
        return "{\"taken\":1000,\"returned\":" + returned + ",\"owedToPayer\":" + owed + "}";
    }

    /** The kind and amount of the order's open work order; empty if it has none. */
    private String debt(String number) throws Exception {
        return String.join(
                ", ",
                openWorkOrders(number).stream()
                        .map(open -> open.path("kind").asString() + " " + open.at("/subject/amount"))
                        .toList());
    }

    private List<JsonNode> openWorkOrders(String number) throws Exception {
        return get("account", "/v1/work-orders?status=OPEN&aggregateId=" + id(number), operator())
                .path("workOrders")
                .valueStream()
                .toList();
    }

    private String page(String number) {
        return atProvider(number).page();
    }

    private long refundedByProvider(String number) {
        return atProvider(number).refunded();
    }

    private Books.Entry atProvider(String number) {
        String id = id(number);
        return provider.books().payments().stream()
                .filter(payment -> id.equals(payment.orderId()))
                .findFirst()
                .orElseThrow();
    }

    private JsonNode order(String number) throws Exception {
        return get("order", "/v1/orders/" + id(number), merchant());
    }

    private String id(String number) {
        return services.orderId(number);
    }

    private ReleasedDatabase.Table recorded(String service, String table) {
        return services.released(service).table(table);
    }

    private JsonNode get(String service, String path, String token) throws Exception {
        return json(http.send(request(service, path, token).build(), BodyHandlers.ofString()));
    }

    private HttpResponse<String> post(String service, String path, String token, String body) throws Exception {
        HttpRequest request = request(service, path, token)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .POST(BodyPublishers.ofString(body))
                .build();
        return http.send(request, BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String service, String path, String token) {
        return HttpRequest.newBuilder(services.address(service, path)).header("Authorization", "Bearer " + token);
    }

    private void startReceiver() throws Exception {
        receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        receiver.createContext("/", request -> {
            request.sendResponseHeaders(204, -1);
            request.close();
        });
        receiver.start();
    }

    private static JsonNode json(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 202);
        return JsonMapper.shared().readTree(response.body());
    }

    private static String merchant() {
        return TestTokens.token("acme", "orders:read", "orders:write");
    }

    private static String operator() {
        return TestTokens.operatorToken("ops");
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(TIME_LIMIT)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(assertion);
    }
}
