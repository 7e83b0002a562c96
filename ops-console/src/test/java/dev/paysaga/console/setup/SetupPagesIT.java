package dev.paysaga.console.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.fixture.LedgerServer;
import dev.paysaga.console.fixture.PageClient;
import dev.paysaga.console.fixture.StubApiKeys;
import dev.paysaga.console.fixture.StubFinance;
import dev.paysaga.console.fixture.StubScript;
import dev.paysaga.console.fixture.StubSetup;
import dev.paysaga.testkit.TestTokens;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcOperations;

/** The set-up and stock pages. */
class SetupPagesIT extends LedgerServer {

    private static final String KEY = "sk_test_0123456789";

    @Autowired
    private JdbcOperations jdbc;

    private PageClient browser;

    @BeforeEach
    void signIn() throws Exception {
        StubSetup.POSTS.clear();
        StubFinance.POSTS.clear();
        jdbc.update("delete from actions");
        browser = new PageClient(port, ROOT);
        browser.signIn(TestTokens.operatorToken("ops"));
    }

    @AfterEach
    void close() {
        browser.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            new     | false | CURRENCY STRIPE CALLBACKS KEY WEBHOOK STOCK BOOKS
            teashop | false | STRIPE CALLBACKS KEY WEBHOOK STOCK BOOKS
            acme    | true  | CALLBACKS BOOKS
            """)
    void the_page_names_what_is_missing_and_ends_with_an_order_once_payments_work(
            String id, boolean ready, String missing) throws Exception {
        String page = setup(id);

        assertThat(Pattern.compile("href=\"#([A-Z]+)\"").matcher(page).results().map(link -> link.group(1)))
                .containsExactly(missing.split(" "));
        assertThat(page.contains("curl https://pay.example.com/v1/orders")).isEqualTo(ready);
        assertThat(page).doesNotContain("token=abc");
    }

    @Test
    void the_search_opens_the_stock_of_a_sku_or_lists_the_merchants_that_have_it() throws Exception {
        assertThat(browser.get("/find?q=tea+%26+more").uri())
                .hasPath(ROOT + "/stock")
                .hasParameter("merchantId", "acme")
                .hasParameter("q", "tea & more");
        assertThat(browser.get("/find?q=coffee").body()).contains("Nothing found");

        StubScript.on("GET .*/teashop/stock", 200, "{\"stock\": [{\"sku\": \"tea\"}]}");
        try {
            assertThat(browser.get("/find?q=tea").body())
                    .contains("/stock?merchantId=acme&amp;q=tea", "/stock?merchantId=teashop&amp;q=tea")
                    .doesNotContain("Nothing found");
        } finally {
            StubScript.clear();
        }
    }

    @Test
    void an_id_in_another_case_leads_to_the_existing_merchant() throws Exception {
        assertThat(setup("+TeaShop")).contains("Continue with teashop").doesNotContain("Add currency", "with acme");
    }

    @Test
    void a_currency_is_taken_in_any_case_and_a_pasted_key_is_not_recorded() throws Exception {
        browser.submit(setup("new"), "Add currency", Map.of("currency", " eur"));
        for (String field : List.of("currency", "merchantId")) {
            var form = new HashMap<>(Map.of("currency", "EUR"));
            form.put(field, KEY);
            assertThat(browser.submit(setup("new"), "Add currency", form).statusCode())
                    .isEqualTo(400);
        }

        assertThat(StubSetup.POSTS).containsExactly("/v1/merchants/new/accounts {\"currency\":\"EUR\"}");
        assertThat(recorded()).contains("Open the EUR account of new").doesNotContainIgnoringCase(KEY);
    }

    @Test
    void connecting_stores_the_key_and_creates_the_endpoint_and_the_source_once() throws Exception {
        String page = setup("teashop");

        String connected =
                browser.submit(page, "Connect Stripe", Map.of("apiKey", KEY)).body();
        browser.submit(page, "Connect Stripe", Map.of("apiKey", KEY));

        assertThat(StubSetup.POSTS).hasSize(2);
        assertThat(StubSetup.POSTS.getFirst()).contains(KEY, "\"merchantId\":\"teashop\"");
        assertThat(StubSetup.POSTS.getLast()).contains(StubSetup.PROVIDER + "/webhook-endpoint");
        assertThat(StubFinance.POSTS)
                .singleElement()
                .asString()
                .contains("\"openingBalance\":12345", "\"startDate\":\"2026-01-02\"", StubSetup.PROVIDER);
        assertThat(connected)
                .contains(
                        "Store a Stripe key",
                        "endpoint at Stripe for teashop",
                        "stripe-teashop-eur with the opening balance 123.45 EUR");
        assertThat(connected + recorded()).doesNotContain(KEY);
    }

    @Test
    void a_refused_endpoint_does_not_stop_the_source_and_its_secret_can_be_entered() throws Exception {
        StubSetup.STATUSES.addAll(List.of(200, 409));

        String page = browser.submit(setup("acme"), "Replace key", Map.of("apiKey", KEY))
                .body();

        assertThat(page)
                .contains(
                        "It is refused.",
                        "stripe-acme-eur",
                        "refund.created",
                        "/v1/provider-callbacks/" + StubSetup.PROVIDER);
        assertThat(browser.submit(page, "Store secret", Map.of("secret", "whsec_typed"))
                                .body()
                        + recorded())
                .contains("signing secret for acme")
                .doesNotContain("whsec_typed");
        assertThat(StubSetup.POSTS.getLast()).endsWith("/secrets {\"webhookSecret\":\"whsec_typed\"}");
    }

    @ParameterizedTest
    @CsvSource({"teashop, Connect Stripe, apiKey", "acme, Store secret, secret", "teashop, Create webhook, url"})
    void a_secret_with_an_unknown_outcome_is_neither_kept_nor_retried(String id, String button, String field)
            throws Exception {
        StubSetup.STATUSES.add(503);

        String unknown = browser.submit(setup(id), button, Map.of(field, KEY)).body();

        assertThat(unknown + recorded()).contains("The outcome is unknown").doesNotContain(KEY);
        assertThat(unknown).contains("keeps no secrets").doesNotContain("Retry");
        String retry = "/actions/" + jdbc.queryForObject("select id from actions", String.class);
        browser.submit(unknown.replace("/sign-out", retry), "Sign out", Map.of());
        assertThat(StubSetup.POSTS).hasSize(1);
    }

    @Test
    void the_secret_of_the_shops_webhook_is_shown_once() throws Exception {
        String page = setup("teashop");
        Map<String, String> form = Map.of("url", "https://shop.example/?password=p");

        assertThat(browser.submit(page, "Create webhook", form).body())
                .contains(StubSetup.SECRET, "/setup?merchantId=teashop");

        assertThat(browser.submit(page, "Create webhook", form).body() + recorded())
                .doesNotContain(StubSetup.SECRET, "password=p");
        assertThat(StubSetup.POSTS).hasSize(1);
    }

    @Test
    void the_api_key_comes_from_the_keys_page_which_leads_back() throws Exception {
        assertThat(browser.submit(setup("teashop"), "Create key", Map.of("name", "website"))
                        .body())
                .contains(StubApiKeys.SECRET, "/setup?merchantId=teashop\">Back to set-up");
        assertThat(recorded()).contains("teashop/website with orders:read, orders:write");
    }

    @Test
    void stock_is_listed_as_text_received_and_corrected() throws Exception {
        String page = browser.get("/stock?merchantId=acme").body();
        assertThat(page)
                .contains("&lt;b&gt;cup", "Sold out", "after=tea+%26+more")
                .doesNotContain("<b>cup");

        assertThat(browser.submit(page, "Units received", Map.of("sku", "tea", "quantity", " 12"))
                        .body())
                .contains("Receive 12 units of tea for acme");
        browser.submit(
                page, "SKU to correct", Map.of("sku", "tea", "quantity", "3", "remove", "true", "reason", "broken"));

        assertThat(StubSetup.POSTS).hasSize(2);
        assertThat(StubSetup.POSTS.getFirst()).contains("/v1/merchants/acme/stock/receipts", "\"quantity\":12");
        assertThat(StubSetup.POSTS.getLast()).contains("/stock/adjustments", "\"quantity\":-3", "broken");
    }

    @ParameterizedTest
    @CsvSource({
        "acme, 1.000, whole number",
        "acme, -3, whole number",
        "acme, 0, whole number",
        "Acme, 1, Acme does not exist"
    })
    void a_doubtful_receipt_is_refused_with_its_cause(String id, String quantity, String cause) throws Exception {
        String page = browser.get("/stock?merchantId=acme").body();

        assertThat(browser.submit(page, "Units received", Map.of("merchantId", id, "sku", "tea", "quantity", quantity))
                        .body())
                .contains(cause);
        assertThat(StubSetup.POSTS).isEmpty();
    }

    @Test
    void a_reader_sees_both_pages_and_cannot_act() throws Exception {
        browser.signIn(TestTokens.operatorToken("ops:read"));
        String pages = setup("acme") + browser.get("/stock?merchantId=acme").body();
        var fields = new HashMap<>(
                Map.of("merchantId", "acme", "key", UUID.randomUUID().toString(), "remove", "true", "quantity", "1"));
        Stream.of("currency", "apiKey", "secret", "url", "sku", "reason").forEach(field -> fields.put(field, "EUR"));
        fields.put("_csrf", pages.replaceFirst("(?s).*?name=\"_csrf\" value=\"([^\"]+)\".*", "$1"));

        assertThat(pages).contains("acct_1", "Sold out").doesNotContain("name=\"key\"");
        for (String path : List.of(
                "setup/currency",
                "setup/stripe",
                "setup/callbacks",
                "setup/callback-secret",
                "setup/source",
                "setup/webhook",
                "stock/receipts",
                "stock/adjustments")) {
            assertThat(browser.post("/" + path, fields).body()).as(path).contains("Your role does not allow this");
        }
        assertThat(StubSetup.POSTS).isEmpty();
    }

    private String setup(String merchantId) throws Exception {
        return browser.get("/setup?merchantId=" + merchantId).body();
    }

    private String recorded() {
        return jdbc.queryForList("select a::text from actions a", String.class).toString();
    }
}
