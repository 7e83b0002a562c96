package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.paysaga.sandbox.Books;
import dev.paysaga.sandbox.RecordedSandbox;
import dev.paysaga.sandbox.Sandbox;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.testkit.TestTokens;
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
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Starts the current services where a release stopped: on its databases, topics and sandbox. Orders are named by their numbers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ContinuedRelease {

    static final List<String> SERVICES = List.of("order", "inventory", "account", "notification");
    private static final Duration TIME_LIMIT = Duration.ofMinutes(2);

    private final String version;
    private final HttpClient http = HttpClient.newHttpClient();
    ReleasedTopics topics;
    private Sandbox sandbox;
    SandboxAccount provider;
    private HttpServer receiver;
    ReleasedServices services;

    ContinuedRelease(String version) {
        this.version = version;
    }

    @BeforeAll
    void start_the_current_services_where_the_release_stopped(@TempDir Path folder) throws Exception {
        Path data = ReleasedServices.DATA.resolve(version);
        sandbox = RecordedSandbox.start(data.resolve("sandbox.txt"), folder);
        provider = sandbox.account("acme");
        startReceiver();
        services = new ReleasedServices(
                version, folder, "http://127.0.0.1:" + receiver.getAddress().getPort() + "/");
        topics = new ReleasedTopics(version);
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

    /** Returns when this build has decided about the provider's state of the payment. */
    void inquire(String number) throws Exception {
        String before = lastInquiry(number);
        json(post("account", "/v1/payments/" + id(number) + "/inquiries", merchant(), "{}"));
        eventually(() -> assertThat(lastInquiry(number)).isNotEqualTo(before));
    }

    private String lastInquiry(String number) {
        return services.jdbc("account")
                .queryForObject(
                        "select inquired_at from card_payments where order_id = ?::uuid", String.class, id(number));
    }

    HttpResponse<String> refund(String number, String fields) throws Exception {
        String body = "{\"refundNo\": \"" + UUID.randomUUID() + "\", " + fields + "}";
        return post("order", "/v1/orders/" + id(number) + "/refunds", merchant(), body);
    }

    void resolve(String number, String decision) throws Exception {
        String workOrder = openWorkOrders(number).getFirst().path("id").asString();
        json(post("account", "/v1/work-orders/" + workOrder + "/resolution", operator(), decision));
    }

    void awaitStatus(String number, String status) {
        eventually(() -> assertThat(order(number).path("status").asString()).isEqualTo(status));
    }

    void awaitBalance(String number, long returned, long owed, String workOrder) {
        eventually(() -> {
            assertThat(balance(number)).isEqualTo(balance(returned, owed));
            assertThat(debt(number)).isEqualTo(workOrder);
        });
    }

    String balance(String number) throws Exception {
        return order(number).path("payerBalance").toString();
    }

    static String balance(long returned, long owed) {
        return "{\"taken\":1000,\"returned\":" + returned + ",\"owedToPayer\":" + owed + "}";
    }

    /** The kind and amount of the order's open work order; empty if it has none. */
    String debt(String number) throws Exception {
        return String.join(
                ", ",
                openWorkOrders(number).stream()
                        .map(open -> open.path("kind").asString() + " " + open.at("/subject/amount"))
                        .toList());
    }

    List<JsonNode> openWorkOrders(String number) throws Exception {
        return get("account", "/v1/work-orders?status=OPEN&aggregateId=" + id(number), operator())
                .path("workOrders")
                .valueStream()
                .toList();
    }

    String page(String number) {
        return atProvider(number).page();
    }

    long refundedByProvider(String number) {
        return atProvider(number).refunded();
    }

    Books.Entry atProvider(String number) {
        String id = id(number);
        return provider.books().payments().stream()
                .filter(payment -> id.equals(payment.orderId()))
                .findFirst()
                .orElseThrow();
    }

    JsonNode order(String number) throws Exception {
        return get("order", "/v1/orders/" + id(number), merchant());
    }

    String id(String number) {
        return services.orderId(number);
    }

    ReleasedDatabase.Table recorded(String service, String table) {
        return services.released(service).table(table);
    }

    JsonNode get(String service, String path, String token) throws Exception {
        return json(http.send(request(service, path, token).build(), BodyHandlers.ofString()));
    }

    HttpResponse<String> post(String service, String path, String token, String body) throws Exception {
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

    static JsonNode json(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 202);
        return JsonMapper.shared().readTree(response.body());
    }

    static String merchant() {
        return TestTokens.token("acme", "orders:read", "orders:write");
    }

    static String operator() {
        return TestTokens.operatorToken("ops");
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(TIME_LIMIT)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(assertion);
    }
}
