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
import org.junit.jupiter.params.provider.ValueSource;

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
              "payerBalance": {"taken": 1500, "returned": 300, "owedToPayer": 0}, "disputes": [], "newField": 1,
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
    private volatile String refunds = "";
    private HttpServer api;
    private Map<String, String> environment;
    private Shop shop;
    private String url;

    @BeforeEach
    void start() throws IOException {
        api = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        api.createContext("/", request -> {
            Reply reply = new Reply(
                    200,
                    request.getRequestURI().getPath().endsWith("/refunds")
                            ? "{\"refunds\": [" + refunds + "]}"
                            : orders);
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
        HttpResponse<String> change = post("/basket", "sku=tea&change=-2", "Cookie", "shop-basket=" + BASKET);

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
        orders = withLateAttempt("");

        assertThat(get(PAGE).body()).contains("Partially refunded").doesNotContain("later checkout");
    }

    @Test
    void a_later_checkout_of_more_items_is_reported_as_not_placed() throws Exception {
        orders = withLateAttempt(", {\"sku\": \"cup\", \"quantity\": 1}");

        assertThat(get(PAGE).body()).contains("later checkout for 24.00 EUR was not placed", "1 × Stoneware cup");
    }

    @Test
    void each_attempt_in_the_list_links_to_its_own_page() throws Exception {
        orders = withLateAttempt("");
        assertThat(get("/orders").body())
                .contains("href=\"/order?number=S-2\"", "Canceled", "href=\"/order?number=S-1\"");

        orders = ORDERS.replace("PARTIALLY_REFUNDED", "CANCELED\", \"reason\": \"REPLACED");
        assertThat(get("/order?number=S-1").body())
                .contains("has replaced this one", "href=\"" + PAGE)
                .doesNotContain("Try again");
    }

    private static String withLateAttempt(String moreLines) {
        return ORDERS.replace("[{\"orderId\"", """
                [{"outTradeNo": "S-2", "reference": "%s", "status": "CANCELED", "reason": "ALREADY_PAID", "currency": "EUR", "amount": 2400,
                  "payerBalance": {}, "lines": [{"sku": "tea", "quantity": 5}%s]}, {"orderId\"""".formatted(NUMBER, moreLines));
    }

    @ParameterizedTest
    @CsvSource({
        ".tea-5, cup, .cup-1",
        ".tea-5, tea, .tea-1",
        ".tea-2, tea, .tea-1",
        ".tea-6.honey-1, cup, .tea-1.cup-1.honey-1"
    })
    void an_item_that_is_added_to_a_paid_basket_moves_to_a_new_one(String lines, String sku, String next)
            throws Exception {
        String cookies = "shop-basket=" + NUMBER + lines + "; shop-checked-out=" + NUMBER;

        HttpResponse<String> added = post("/basket", "change=1&sku=" + sku, "Cookie", cookies);

        assertThat(added.headers().firstValue("Set-Cookie").orElseThrow())
                .matches("shop-basket=S-[0-9A-F]{16}" + next + ";.*")
                .doesNotContain(NUMBER);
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
                .replace("\"returned\": 300", "\"returned\": 0")
                .replace("\"newField\": 1", "\"nextAction\": " + action);

        String page = get(PAGE + query).body();
        String catalog = get("/", "Cookie", CHECKED_OUT).body();

        assertThat(page).contains(text);
        assertThat(page.contains("pay.example")).isEqualTo(offers);
        assertThat(catalog.contains(BASKET)).isEqualTo(keeps);
        assertThat(catalog.contains("still processing")).isEqualTo(status.equals("PROCESSING"));
    }

    /** The order is for 15.00 EUR. The refunds are all failed ones, as number:failure:providerReason. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # status           | returned | owed  | risk     | refunds                                  | headline              | offers | ships
            PAID               | 0        | 0     | none     |                                          | Thank you             | shop-1 | true
            PAID               | 0        | 0     | OPEN     |                                          | checking your payment | shop-1 | false
            PAID               | 0        | 0     | REJECTED |                                          | could not accept      | shop-1 | false
            PAID               | 0        | 0     | inquiry  |                                          | is disputed           |        | false
            PAID               | 1500     | -1500 | open     |                                          | is disputed           |        | false
            PAID               | 1500     | -1500 | lost     |                                          | has taken money back  |        | false
            PAID               | 0        | 0     | won      |                                          | Thank you             | shop-1 | true
            REFUNDING          | 0        | 1500  | none     |                                          | in progress           |        | false
            PAID               | 0        | 1500  | none     | shop-1:PROVIDER_REFUSED:declined         | owe you 15.00 EUR     | shop-2 | false
            PAID               | 0        | 1500  | none     | shop-1:PROVIDER_REFUSED:merchant_request | refund failed         |        | false
            PAID               | 0        | 1500  | none     | shop-1:PROVIDER_REFUSED:a shop-2:PROVIDER_REFUSED:a | refund failed |     | false
            PAID               | 0        | 900   | none     | staff:PROVIDER_REFUSED:declined          | owe you 9.00 EUR      |        | false
            PAID               | 0        | 900   | none     |                                          | owe you 9.00 EUR      |        | false
            PAID               | 900      | 0     | none     | staff:PROVIDER_REFUSED:declined          | Partially refunded    |        | false
            PAID               | 1500     | 0     | none     | shop-1:PROVIDER_REFUSED:declined         | <h2>Refunded          |        | false
            PAID               | 0        | 0     | none     | shop-1:PROVIDER_REFUSED:declined         | Thank you             |        | true
            PARTIALLY_REFUNDED | 900      | 0     | none     | shop-1:REFUNDED_ELSEWHERE:none           | Partially refunded    |        | false
            PARTIALLY_REFUNDED | 1200     | -600  | none     |                                          | 6.00 EUR too much     |        | false
            CANCELED           | 0        | 1500  | none     |                                          | owe you 15.00 EUR     |        | false
            """)
    void the_page_follows_the_balance_and_offers_only_a_refund_that_is_due(
            String status,
            long returned,
            long owed,
            String risk,
            String failed,
            String headline,
            String offer,
            boolean ships)
            throws Exception {
        script(status, returned, owed, risk, failed);

        String page = get(PAGE).body();
        for (String refundNo : List.of("shop-1", "shop-2")) {
            assertThat(location(post("/refund", "number=" + NUMBER + "&refundNo=" + refundNo)))
                    .isEqualTo(PAGE);
        }

        assertThat(page).contains(headline);
        assertThat(page.contains("id=\"refund\"")).isEqualTo(offer != null);
        assertThat(Paysaga.JSON
                        .treeToValue(Paysaga.JSON.readTree(orders).at("/orders/0"), Order.class)
                        .mayShip())
                .isEqualTo(ships);
        assertThat(posts).hasSize(offer == null ? 0 : 1);
        for (Post post : posts) {
            assertThat(Paysaga.JSON.readTree(post.body())).isEqualTo(Paysaga.JSON.readTree("""
                    {"refundNo": "%s", "amount": 1500, "replaces": {%s}, "alreadyReturned": 0}
                    """.formatted(
                            offer, "shop-2".equals(offer) ? "\"shop-1\": 1500" : "")));
        }
    }

    @Test
    void a_refused_refund_leads_back_to_the_order_with_a_note() throws Exception {
        script("PAID", 0, 0, "none", null);
        replies.add(problem(409, "order-changed"));

        assertThat(get(location(post("/refund", "number=" + NUMBER + "&refundNo=shop-1")))
                        .body())
                .contains("did not start your refund");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATED",
                "STOCK_RESERVED",
                "PROCESSING",
                "AUTHORIZED",
                "CAPTURING",
                "CONFIRMED",
                "PAID",
                "CANCELING",
                "CANCELED",
                "REFUNDING",
                "PARTIALLY_REFUNDED",
                "REFUNDED",
                "ADDED_LATER"
            })
    void no_page_shows_a_code_or_the_text_for_the_merchant(String status) throws Exception {
        orders =
                ORDERS.replace("PARTIALLY_REFUNDED", status + "\", \"reason\": \"TIMED_OUT\", \"detail\": \"The payer");

        for (String path : List.of(PAGE, "/orders")) {
            assertThat(get(path).body().replaceAll("<[^>]*>", " "))
                    .contains("15.00 EUR")
                    .doesNotContain(status, "_", "payer");
        }
    }

    @Test
    void money_that_a_dispute_has_withdrawn_is_not_called_returned() throws Exception {
        script("PAID", 1500, -1500, "open", null);

        assertThat(get(PAGE).body()).contains("taken back by your bank").doesNotContain("Returned to you");
    }

    @Test
    void the_list_shows_what_was_charged_after_a_partial_capture() throws Exception {
        orders = ORDERS.replace("\"taken\": 1500", "\"taken\": 600");

        assertThat(get("/orders").body()).contains("6.00 EUR").doesNotContain("15.00 EUR");
    }

    private void script(String status, long returned, long owed, String risk, String failed) {
        String dispute =
                "\"disputes\": [{\"open\": %s, \"withdrawn\": %d}]".formatted(risk.matches("open|inquiry"), returned);
        orders = ORDERS.replace("PARTIALLY_REFUNDED", status)
                .replace("300, \"owedToPayer\": 0", returned + ", \"owedToPayer\": " + owed)
                .replace(
                        "\"newField\": 1",
                        "\"atRisk\": " + !risk.matches("none|won")
                                + (risk.matches("[A-Z]+") ? ", \"review\": {\"status\": \"" + risk + "\"}" : ""))
                .replace("\"disputes\": []", risk.matches("open|inquiry|lost|won") ? dispute : "\"disputes\": []");
        refunds = failed == null
                ? ""
                : failed.replace(' ', ',')
                        .replaceAll(
                                "([^:,]+):([^:,]+):([^:,]+)",
                                "{\"refundNo\": \"$1\", \"failure\": \"$2\", \"providerReason\": \"$3\"}");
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

        assertThat(storedWebhooks()).hasSize(stored);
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

    @Test
    void webhooks_are_listed_in_the_sequence_of_their_events() throws Exception {
        post("/webhooks", webhook("order.refunded", 3), signed("w-3", webhook("order.refunded", 3), 0));
        post("/webhooks", webhook("order.paid", 2), signed("w-2", webhook("order.paid", 2), 0));

        assertThat(storedWebhooks()).containsExactly("order.paid", "order.refunded");
    }

    private List<String> storedWebhooks() throws IOException {
        return new Webhooks(SECRET, folder.resolve("data")).about(UUID.fromString(ORDER_ID));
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
        "/basket,   sku=tea&change=100,                            400",
        "/basket,   sku=tea&change=one,                            400",
        "/basket,   sku=%zz&change=1,                              400",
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

        assertThat(page.body()).contains("&lt;b&gt;Tea").doesNotContain("/console", "webhooks");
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
