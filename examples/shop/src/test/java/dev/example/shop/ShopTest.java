package dev.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.standardwebhooks.Webhook;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shop against a scripted API. {@code ShopIT} of the system tests uses the real one. */
class ShopTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String SECRET = "whsec_" + Base64.getEncoder().encodeToString(new byte[32]);
    private static final String ORDER_ID = "018f0000-0000-7000-8000-00000000000a";
    private static final String NUMBER = "S-0123456789ABCDEF";
    private static final String BASKET = NUMBER + ".tea-2.cup-1";
    private static final String CHECKOUT = "method=wallet&basket=" + BASKET;
    private static final String CHECKED_OUT = "shop-basket=" + BASKET + "; shop-checked-out=" + NUMBER;
    private static final String PAGE = "/order?number=" + NUMBER;

    private static final String ORDERS = """
            {"orders": [{"orderId": "%s", "outTradeNo": "S-1", "reference": "%s", "status": "PARTIALLY_REFUNDED", "currency": "EUR", "amount": 1500,
              "capturedAmount": 1500, "refundedAmount": 300, "version": 7, "newField": 1,
              "lines": [{"sku": "tea", "description": "<b>Tea</b>", "quantity": 5, "unitPrice": 300}]}]}
            """.formatted(ORDER_ID, NUMBER);

    /** Status 0 closes the connection without a response. */
    private record Reply(int status, String body) {}

    private record Post(String key, String token, String body) {}

    private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
    private final List<Post> posts = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    private volatile String orders = ORDERS;
    private HttpServer api;
    private Map<String, String> environment;
    private Shop shop;
    private String url;

    @BeforeEach
    void start() throws IOException {
        api = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        api.createContext("/", request -> {
            Reply reply = new Reply(200, orders);
            if (request.getRequestMethod().equals("POST")) {
                var headers = request.getRequestHeaders();
                String body = new String(request.getRequestBody().readAllBytes(), UTF_8);
                posts.add(new Post(headers.getFirst("Idempotency-Key"), headers.getFirst("Authorization"), body));
                reply = replies.isEmpty() ? new Reply(202, "{}") : replies.remove();
            }
            try (request) {
                if (reply.status() != 0) {
                    request.sendResponseHeaders(reply.status(), 0);
                    request.getResponseBody().write(reply.body().getBytes(UTF_8));
                }
            }
        });
        api.start();
        int port;
        try (var free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            port = free.getLocalPort();
        }
        url = "http://127.0.0.1:" + port;
        environment = Map.of(
                "PAYSAGA_URL", "http://127.0.0.1:" + api.getAddress().getPort() + "/",
                "PAYSAGA_TOKEN_FILE",
                        Files.writeString(folder.resolve("token"), "secret\r\n").toString(),
                "PAYSAGA_WEBHOOK_SECRET", SECRET,
                "SHOP_PORT", Integer.toString(port),
                "SHOP_DATA", folder.resolve("data").toString());
        shop = Shop.from(environment);
        shop.start();
    }

    @AfterEach
    void stop() {
        shop.close();
        api.stop(0);
    }

    @Test
    void a_checkout_is_retried_as_one_order_and_the_next_is_another_with_the_same_reference() throws Exception {
        replies.addAll(List.of(new Reply(0, ""), new Reply(502, "<html>"), problem(409, "request-in-progress")));

        HttpResponse<String> first = post("/checkout", CHECKOUT, "Cookie", "other=1; shop-basket=" + BASKET);
        HttpResponse<String> second = post("/checkout", CHECKOUT + "&unitPrice=1");

        assertThat(List.of(first, second)).map(ShopTest::location).containsOnly(PAGE);
        assertThat(posts).hasSize(5);
        assertThat(posts.subList(0, 4)).containsOnly(posts.getFirst()).doesNotContain(posts.getLast());
        for (Post post : posts) {
            assertThat(post.token()).isEqualTo("Bearer secret");
            assertThat(Paysaga.JSON.readTree(post.body())).isEqualTo(Paysaga.JSON.readTree("""
                    {"outTradeNo": "%s", "reference": "S-0123456789ABCDEF", "payerAccountId": "wallet-1", "currency": "EUR", "lines": [
                      {"sku": "tea", "description": "Green tea", "quantity": 2, "unitPrice": 300},
                      {"sku": "cup", "description": "Stoneware cup", "quantity": 1, "unitPrice": 900}]}
                    """.formatted(post.key())));
        }
    }

    @Test
    void the_basket_keeps_its_number_while_the_outcome_is_unknown() throws Exception {
        api.removeContext("/");
        api.createContext("/", request -> request.close());
        shop.close();
        var paysaga = new Paysaga(URI.create(environment.get("PAYSAGA_URL")), () -> "", Duration.ofMillis(200));
        shop = new Shop(Settings.from(environment, false), paysaga, SECRET);
        shop.start();

        HttpResponse<String> checkout = post("/checkout", CHECKOUT, "Cookie", "shop-basket=" + BASKET);
        HttpResponse<String> change = post("/basket", "sku=tea&quantity=0", "Cookie", "shop-basket=" + BASKET);

        assertThat(checkout.statusCode()).isEqualTo(503);
        assertThat(checkout.headers().allValues("Set-Cookie"))
                .singleElement()
                .asString()
                .startsWith("shop-checked-out=" + NUMBER);
        assertThat(get("/", "Cookie", CHECKED_OUT).body()).contains(BASKET);
        assertThat(change.headers().firstValue("Set-Cookie").orElseThrow())
                .startsWith("shop-basket=" + NUMBER + ".cup-1;");
    }

    @Test
    void the_page_of_a_basket_shows_its_paid_order_and_not_a_later_attempt() throws Exception {
        orders = ORDERS.replace(
                "[{\"orderId\"", "[{\"status\": \"CANCELED\", \"reason\": \"ALREADY_PAID\"}, {\"orderId\"");

        assertThat(get(PAGE).body()).contains("Partially refunded");
    }

    @Test
    void a_basket_that_was_paid_in_another_way_is_not_offered_again() throws Exception {
        orders = ORDERS.replace("PARTIALLY_REFUNDED", "CANCELED\", \"reason\": \"PAID_ANOTHER_WAY");

        assertThat(get(PAGE).body()).contains("You have already paid").doesNotContain("Try again");
    }

    @ParameterizedTest
    @CsvSource({"'de-CH,de;q=0.9', de-CH", "'nl;q=1, en', nl", "*, ''", "german, ''", "'', ''"})
    void a_payment_at_the_provider_offers_all_methods_in_the_language_of_the_browser(String accepted, String locale)
            throws Exception {
        post("/checkout", "method=provider&basket=" + BASKET, "Accept-Language", accepted);

        var payment = Paysaga.JSON.readTree(posts.getFirst().body()).path("payment");
        assertThat(payment.path("method").asText()).isEqualTo("CHECKOUT");
        assertThat(payment.path("returnUrl").asText()).isEqualTo(url + PAGE + "&returned=true");
        assertThat(payment.path("cancelUrl").asText()).isEqualTo(url + PAGE);
        assertThat(payment.path("locale").asText()).isEqualTo(locale);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # status,       query,          text,                     offers, keeps the basket
            STOCK_RESERVED, '',             Waiting for your payment, true,   true
            STOCK_RESERVED, &returned=true, Confirming your payment,  false,  true
            PROCESSING,     &returned=true, payment instructions,     true,   false
            CANCELING,      '',             you will get a refund,    false,  true
            CANCELED,       &returned=true, S-0123456789ABCDEF.tea-5, false,  true
            ALREADY_PAID,   '',             You have already paid,    false,  false
            PAID,           &returned=true, Thank you,                false,  false
            """)
    void the_basket_stays_until_it_has_a_payment(
            String status, String query, String text, boolean offers, boolean keeps) throws Exception {
        String action = status.matches("STOCK_RESERVED|PROCESSING") ? "{\"url\": \"https://pay.example/1\"}" : "null";
        orders = ORDERS.replace(
                        "PARTIALLY_REFUNDED", status.replace("ALREADY_PAID", "CANCELED\", \"reason\": \"ALREADY_PAID"))
                .replace("\"newField\": 1", "\"nextAction\": " + action);

        String page = get(PAGE + query).body();
        String catalog = get("/", "Cookie", CHECKED_OUT).body();

        assertThat(page).contains(text);
        assertThat(page.contains("pay.example")).isEqualTo(offers);
        assertThat(catalog.contains(BASKET)).isEqualTo(keeps);
        assertThat(catalog.contains("still processing")).isEqualTo(status.equals("PROCESSING"));
    }

    @Test
    void a_refund_form_refunds_the_rest_once_and_an_outdated_one_nothing() throws Exception {
        for (int version : List.of(7, 7, 5)) {
            assertThat(location(post("/refund", "number=" + NUMBER + "&version=" + version)))
                    .isEqualTo(PAGE);
        }

        assertThat(posts).hasSize(2).containsOnly(posts.getFirst());
        assertThat(posts.getFirst().body()).contains("\"amount\":1200");
    }

    @ParameterizedTest
    @CsvSource({
        "as signed,    order.paid,   0,    204, 1",
        "changed body, order.closed, 0,    400, 0",
        "old,          order.paid,   3600, 400, 0"
    })
    void a_webhook_is_stored_once_if_its_signature_is_valid(String what, String type, int age, int status, int stored)
            throws Exception {
        String body = webhook("order.paid", 1);
        String[] headers = signed("w-1", body, age);

        for (int delivery = 0; delivery < 2; delivery++) {
            assertThat(post("/webhooks", body.replace("order.paid", type), headers)
                            .statusCode())
                    .as(what)
                    .isEqualTo(status);
        }

        assertThat(get(PAGE).body().split("Signature verified", -1)).hasSize(stored + 1);
    }

    @ParameterizedTest
    @CsvSource({
        "PAID,     false, true,  Thank you",
        "PAID,     true,  false, checking your payment",
        "REFUNDED, false, false, Refunded"
    })
    void an_order_ships_if_it_is_paid_and_not_at_risk(String status, boolean atRisk, boolean ships, String summary)
            throws IOException {
        Order order =
                Paysaga.JSON.readValue("{\"status\": \"%s\", \"atRisk\": %s}".formatted(status, atRisk), Order.class);

        assertThat(order.mayShip()).isEqualTo(ships);
        assertThat(order.summary(false)).contains(summary);
    }

    @Test
    void only_the_first_of_simultaneous_deliveries_is_new() {
        var webhooks = new Webhooks(SECRET, folder);
        Callable<Boolean> delivery = () -> webhooks.storeIfNew(UUID.fromString(ORDER_ID), "w-1", "{}");

        try (var threads = Executors.newFixedThreadPool(8)) {
            assertThat(Stream.generate(() -> threads.submit(delivery)).limit(8).toList())
                    .map(Future::get)
                    .containsOnlyOnce(true);
        }
    }

    @ParameterizedTest
    @CsvSource({"order.refund_failed, order.refunded, false", "order.refunded, order.refund_failed, true"})
    void the_page_says_if_the_latest_refund_failed(String earlier, String later, boolean failed) throws Exception {
        post("/webhooks", webhook(later, 3), signed("w-3", webhook(later, 3), 0));
        post("/webhooks", webhook(earlier, 2), signed("w-2", webhook(earlier, 2), 0));

        assertThat(get(PAGE).body().contains("Your last refund failed")).isEqualTo(failed);
    }

    @ParameterizedTest
    @CsvSource({"401, 503", "403, 503", "400, 422"})
    void a_rejected_token_is_not_reported_as_the_customers_mistake(int refusal, int status) throws Exception {
        replies.add(problem(refusal, "any"));

        assertThat(post("/checkout", CHECKOUT).statusCode()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({
        "https://shop.example:443/, https://shop.example",
        "' HTTP://Shop.Example:80', http://shop.example",
        "https://shop.example:80,   https://shop.example:80",
        "http://shop.example:8080/, http://shop.example:8080"
    })
    void the_public_url_is_written_as_browsers_send_it(String configured, String origin) {
        assertThat(Settings.from(Map.of("SHOP_URL", configured), false).publicUrl())
                .hasToString(origin);
    }

    @ParameterizedTest
    @CsvSource({
        "/basket,   sku=tea&quantity=100,                          400",
        "/basket,   sku=tea&quantity=-1,                           400",
        "/basket,   sku=%zz&quantity=1,                            400",
        "/checkout, method=wallet&basket=S-0123456789ABCDEF,       400",
        "/checkout, method=wallet&basket=K-1.tea-1,                400",
        "/checkout, method=cash&basket=S-0123456789ABCDEF.tea-1,   400",
        "/refund,   number=S-0123456789ABCDEF,                     400",
        "/webhooks, {},                                            400",
        "/console,  a=b,                                           404"
    })
    void an_invalid_form_is_refused_without_a_call(String path, String form, int status) throws Exception {
        assertThat(post(path, form).statusCode()).isEqualTo(status);
        assertThat(posts).isEmpty();
    }

    @Test
    void an_oversized_form_and_a_form_of_another_site_are_refused() throws Exception {
        assertThat(post("/checkout", CHECKOUT + "&a=" + "x".repeat(65_536)).statusCode())
                .isEqualTo(413);
        assertThat(post("/checkout", CHECKOUT, "Origin", "https://other.example")
                        .statusCode())
                .isEqualTo(403);
        assertThat(posts).isEmpty();
    }

    @Test
    void pages_are_served_under_one_host_name_only() throws Exception {
        shop.close();
        Settings usual = Settings.from(environment, false);
        var elsewhere = new Settings(usual.address(), URI.create("https://shop.example"), "", folder, false);
        shop = new Shop(elsewhere, Shop.client(environment, () -> ""), SECRET);
        shop.start();

        assertThat(location(get(PAGE))).isEqualTo("https://shop.example" + PAGE);
    }

    @Test
    void a_page_escapes_text_has_a_strict_policy_and_no_demo_links() throws Exception {
        HttpResponse<String> page = get(PAGE);

        assertThat(page.body()).contains("&lt;b&gt;Tea", "Refund 12.00 EUR").doesNotContain("/console");
        assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                .startsWith("default-src 'none'")
                .doesNotContain("unsafe");
        assertThat(get("/console").statusCode()).isEqualTo(404);
    }

    @Test
    void a_missing_setting_is_named() {
        assertThatThrownBy(() -> Shop.from(Map.of())).hasMessageContaining("PAYSAGA_TOKEN_FILE");
    }

    @ParameterizedTest
    @CsvSource({"5, EUR, 0.05 EUR", "120000, EUR, '1,200.00 EUR'", "500, JPY, 500 JPY", "1234, KWD, 1.234 KWD"})
    void amounts_have_the_decimals_of_their_currency(long minorUnits, String currency, String text) {
        assertThat(Money.format(minorUnits, currency)).isEqualTo(text);
    }

    private static String webhook(String type, int sequence) {
        return "{\"type\": \"%s\", \"data\": {\"orderId\": \"%s\", \"sequence\": %d}}"
                .formatted(type, ORDER_ID, sequence);
    }

    private static String[] signed(String id, String body, int ageSeconds) throws Exception {
        long time = Instant.now().getEpochSecond() - ageSeconds;
        return new String[] {
            "webhook-id", id,
            "webhook-timestamp", Long.toString(time),
            "webhook-signature", new Webhook(SECRET).sign(id, time, body)
        };
    }

    private static Reply problem(int status, String type) {
        return new Reply(status, "{\"type\": \"urn:paysaga:problem:" + type + "\"}");
    }

    private static String location(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    private HttpResponse<String> get(String path, String... headers) throws Exception {
        return send(HttpRequest.newBuilder(URI.create(url + path)), headers);
    }

    private HttpResponse<String> post(String path, String body, String... headers) throws Exception {
        return send(
                HttpRequest.newBuilder(URI.create(url + path)).POST(HttpRequest.BodyPublishers.ofString(body)),
                headers);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request, String... headers) throws Exception {
        if (headers.length > 0) {
            request.headers(headers);
        }
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
