package dev.paysaga.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.fixture.AccessibilityCheck;
import dev.paysaga.console.fixture.LedgerServer;
import dev.paysaga.console.fixture.StubApiKeys;
import dev.paysaga.console.fixture.StubFinance;
import dev.paysaga.console.fixture.StubOrders;
import dev.paysaga.console.fixture.StubScript;
import dev.paysaga.console.fixture.StubServices;
import dev.paysaga.console.fixture.StubSetup;
import dev.paysaga.console.fixture.StubWebhooks;
import dev.paysaga.saga.EventIds;
import dev.paysaga.testkit.TestTokens;
import dev.paysaga.testtools.browser.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcOperations;

/** What the scripts do on every page: forms keep their input, and a page updates or says that it is stale. */
@EnabledIf(value = "dev.paysaga.testtools.browser.Browser#isInstalled", disabledReason = Browser.MISSING)
class OpenPagesIT extends LedgerServer {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The fields that an operator types into, except passwords. */
    private static final String TYPED =
            "[...document.querySelectorAll('main :is(textarea, input:is(:not([type]), [type=search]))')]";

    private static Browser browser;

    @Autowired
    private JdbcOperations jdbc;

    @BeforeAll
    static void start() {
        browser = Browser.start();
    }

    @AfterAll
    static void stop() {
        browser.close();
    }

    @BeforeEach
    void sign_in() {
        StubSetup.POSTS.clear();
        StubServices.POSTS.clear();
        open("/sign-in#token=" + TestTokens.operatorToken("ops"));
        await("nav");
        run("sessionStorage.clear()");
    }

    @AfterEach
    void reset() {
        browser.driver().get("about:blank");
        block(List.of());
        jdbc.update("delete from actions");
        WEBHOOKS.disabledBecause = "\"GONE\"";
        StubOrders.clear();
        StubScript.clear();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/setup?merchantId=teashop",
                "/setup?merchantId=acme",
                "/stock?merchantId=acme",
                "/api-keys",
                "/orders/ORDER/refund",
                "/orders/ORDER/paid-another-way",
                "/orders/ORDER/paid-another-way/removal",
                "/finance/open",
                "/finance/sources",
                "/finance/sources/main",
                "/work-orders/account/" + StubFinance.WORK_ORDER,
                "/ledger/account?merchantId=acme&accountId=%3Da%2Fb%3D1",
                "/webhooks/" + StubWebhooks.FIRST,
                "/webhooks/several?row=notification:" + StubWebhooks.FIRST
            })
    void every_form_keeps_its_input_after_back_and_is_sent_once(String page) {
        // Nothing can be resent to a disabled endpoint.
        WEBHOOKS.disabledBecause = "null";
        String address = page.replace("ORDER", StubOrders.add("K-7", "").toString());
        open(address);
        run(
                TYPED
                        + ".forEach(field => { field.value = 'typed'; field.dispatchEvent(new Event('input', {bubbles: true})); })");

        open("/actions");
        browser.driver().navigate().back();

        see("[...new Set(" + TYPED + ".map(field => field.value))].join()", "typed");
        assertThat(run("""
                const forms = [...document.querySelectorAll('main form[method=post]:not(#upload)')];
                const submit = form => form.dispatchEvent(new Event('submit', {bubbles: true, cancelable: true}));
                return [...new Set(forms.map(form => submit(form) + ' ' + submit(form)))].join();""")).isEqualTo("true false");

        open("/actions");
        open(address);
        assertThat(run("return " + TYPED + ".some(field => field.value === 'typed')"))
                .isEqualTo(false);
    }

    @ParameterizedTest
    @CsvSource({"name, psk_", "url, " + StubSetup.SECRET})
    void a_double_click_in_the_set_up_shows_the_secret_and_no_draft_keeps_one(String field, String secret) {
        open("/setup?merchantId=teashop");
        await("[name=apiKey]").sendKeys("a-password");
        await("[name=currency]").sendKeys(StubApiKeys.SECRET);
        await("main [name=" + field + "]").sendKeys("https://shop.example/");

        run("const button = document.querySelector('main [name=" + field + "]').form.querySelector('button');"
                + "button.click(); setTimeout(() => button.click(), 5)");

        assertThat(await("#created").getText()).contains(secret);
        see("sessionStorage.getItem('forms').match(/a-password|psk_|shop.example/) ?? 'nothing'", "nothing");
    }

    @Test
    void cancel_returns_to_the_refund_as_typed_and_back_after_it_to_a_new_form() {
        open("/orders/" + StubOrders.add("K-7", "") + "/refund");
        await("[name=note]").sendKeys("broken cup");
        await("[name=amount]").sendKeys(Keys.chord(Keys.CONTROL, "a"), "3,50", Keys.ENTER);

        await("#confirmation a").click();
        see(values("amount", "note"), "3,50 broken cup");

        await("#order-action button").click();
        await("#confirmation button").click();
        await(".outcome");
        browser.driver().navigate().back();

        see(values("amount", "note"), "14.00 EUR ");
        assertThat(StubServices.POSTS).hasSize(1);
    }

    @Test
    void back_returns_to_the_results_of_a_search_and_a_link_does_not() {
        StubOrders.add("K-7", "\"email\": \"pat@example.com\"");
        StubOrders.add("K-8", "\"email\": \"pat@example.com\"");
        open("/orders");
        await("#find").sendKeys("pat@example.com", Keys.ENTER);
        see("document.querySelector('h1').textContent", "Orders found");

        await("a.open").click();
        await("#standing");
        browser.driver().navigate().back();
        see("document.querySelector('h1').textContent", "Orders found");

        await("nav a[href$='/orders']").click();
        await("form.filter.grid");
    }

    @Test
    void a_quantity_that_the_console_or_the_service_refuses_returns_to_the_form() {
        open("/stock?merchantId=acme");
        await("[name=sku]").sendKeys("tea");
        await("[name=quantity]").sendKeys("1,200", Keys.ENTER);

        assertThat(await("#refused .note").getText()).contains("whole number");
        see(values("sku", "quantity"), "tea 1,200");
        check("stock, invalid");

        StubSetup.STATUSES.add(422);
        await("[name=quantity]").sendKeys(Keys.chord(Keys.CONTROL, "a"), "1200", Keys.ENTER);
        await(".outcome.bad");
        see(values("sku", "quantity"), "tea 1200");

        await("[name=quantity]").sendKeys(Keys.ENTER);
        await(".outcome.good");
        see(values("sku", "quantity"), " ");
    }

    @Test
    void a_download_that_is_refused_returns_to_its_form() {
        StubScript.on("v1/ledger/journal", 400, "{\"detail\": \"Mars is not a time zone.\"}");
        open("/finance/journal");

        await("[name=timeZone]").sendKeys("Mars", Keys.ENTER);

        assertThat(await("#refused .note").getText()).contains("Mars is not a time zone.");
        see(values("timeZone"), "Mars");
    }

    @Test
    void a_form_that_meets_an_ended_session_has_its_input_after_the_sign_in() {
        open("/stock?merchantId=acme");
        await("[name=sku]").sendKeys("tea");
        jdbc.update("delete from spring_session");

        await("[name=quantity]").sendKeys("5", Keys.ENTER);
        await("#token");
        run("document.getElementById('token').value = '" + TestTokens.operatorToken("ops") + "'");
        await("#sign-in button").click();

        see(values("sku", "quantity"), "tea 5");
    }

    @Test
    void stock_does_not_go_to_another_merchant_than_the_one_that_is_chosen() {
        open("/stock?merchantId=acme");
        await("select[name=merchantId]").sendKeys("teashop");
        await("[name=sku]").sendKeys("tea");

        await("[name=quantity]").sendKeys("1", Keys.ENTER);

        assertThat(await("#refused .note").getText()).contains("This form is for acme, but you have chosen teashop");
        assertThat(await("form[action$=receipts]").getText()).contains("for acme");
        assertThat(StubSetup.POSTS).isEmpty();
    }

    @Test
    void the_message_of_a_capture_changes_when_the_provider_refuses_it() {
        UUID order = StubOrders.add("K-7", "\"state\": 25, \"paymentCaptured\": false");
        open("/orders/" + order + "/capture");
        await("#order-action button").click();
        await(".outcome.warn");
        check("capture, requested");

        StubOrders.clear();
        StubOrders.add("K-7", """
                "state": 25, "paymentCaptured": false, "deadlineAt": "2024-03-09T16:31:00Z",
                "captures": [{"captureNo": "console-1", "status": "FAILED", "failure": "PROVIDER_REFUSED"}]""");

        assertThat(await(".outcome.bad").getText()).contains("Failed. Capture 14.00 EUR", "Provider refused");
        see(
                "document.getElementById('standing').textContent.match(/deadline has passed|is canceled at/g).join()",
                "deadline has passed");
        check("capture, failed");
    }

    @Test
    void a_settled_order_shows_a_refund_that_fails_later() {
        String refunded = "\"state\": 62, \"refunds\": [{\"refundNo\": \"R-1\", \"amount\": 1400, \"state\": %d}]";
        open("/orders/" + StubOrders.add("K-7", refunded.formatted(2)));
        await("#standing.settled");
        awaitRefresh();

        StubOrders.clear();
        StubOrders.add("K-7", refunded.formatted(3));

        see(
                "document.querySelector('[aria-label=Refunds] [data-label=State]').textContent.startsWith('Failed') + ''",
                "true");
    }

    @Test
    void the_overview_shows_what_needs_attention_since_it_was_opened() {
        open("/");

        StubScript.on("GET /inventory/v1/work-orders", 200, """
                {"workOrders": [{"id": "%1$s", "aggregateId": "%1$s", "kind": "DISK_LOW", "detail": "", "status": "OPEN"}]}""".formatted(StubFinance.LINE));

        await(".tiles a[href*=DISK_LOW]");
    }

    @Test
    void an_import_shows_its_lines(@TempDir Path folder) throws IOException {
        StubScript.on("main/lines", 200, "{}");
        open("/finance/sources/main");
        await("[type=file]")
                .sendKeys(Files.writeString(folder.resolve("a.sta"), "x").toString());
        await("#upload button").click();
        assertThat(await("#lines").getText()).contains("No lines.");
        StubScript.clear();

        await("#store").click();

        await("#lines [aria-label^=Lines]");
        assertThat(await("#result").getText()).contains("Imported 1 new line");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/system", "/feed", "/webhooks", "/orders/" + StubServices.AUTHORIZED})
    void a_page_that_cannot_update_says_so_until_it_can(String page) {
        open(page);

        block(List.of("*"));
        assertThat(await("#stale p:not([hidden])").getText()).contains("not updating", "does not respond");
        check("stale " + page);

        block(List.of());
        await("#stale p[hidden]");
    }

    @Test
    void the_feed_names_the_link_of_an_event_without_a_type() {
        jdbc.update("""
                insert into published_events (event_id, topic, partition, "offset", key, type, source, at, recorded_at)
                values (?, 'order.requests', 0, 0, 'untyped', '', '', now(), now())""", EventIds.next(System.currentTimeMillis()));

        open("/feed");

        assertThat(await("[aria-label=Events]").getText()).contains("No type");
        check("feed with an event without a type");
    }

    @Test
    void every_other_page_says_how_old_it_is() {
        open("/actions");
        List<?> pages = (List<?>) run("return [...document.querySelectorAll('nav a')].map(link => link.href)");

        for (Object page : pages) {
            browser.driver().get(page.toString());
            assertThat(run("""
                    const banner = document.querySelector('#stale p');
                    const before = banner.hidden;
                    const later = Date.now() + 121000;
                    Date.now = () => later;
                    document.dispatchEvent(new Event('visibilitychange'));
                    return `${before} ${banner.hidden} ${banner.textContent}`;""")).asString().as("%s", page).startsWith("true false This page may be out of date.");
        }
        check("old page");
    }

    @Test
    void a_refresh_does_not_replace_a_form_that_is_being_filled_in() {
        StubScript.on("POST .*/receipts", 202, "{}");
        open("/stock?merchantId=acme");
        await("[name=sku]").sendKeys("tea");
        await("[name=quantity]").sendKeys("5", Keys.ENTER);
        await(".outcome.warn");
        run("document.querySelector('[name=reason]').value = 'typed'");

        awaitRefresh();

        see(values("reason"), "typed");
    }

    /** Between the end of the old session and the response with the new cookie, a refresh has no session. */
    @Test
    void an_open_page_survives_a_sign_in_in_another_tab() {
        open("/system");
        run("const stopped = Date.now(); Date.now = () => stopped");

        jdbc.update("delete from spring_session");
        assertThat(await("#stale p:not([hidden])").getText()).contains("Your session has ended");
        String tab = browser.driver().getWindowHandle();
        browser.driver().switchTo().newWindow(WindowType.TAB);
        open("/sign-in#token=" + TestTokens.operatorToken("ops"));
        await("nav");
        browser.driver().close();
        browser.driver().switchTo().window(tab);

        await("#stale p[hidden]");
        assertThat(await("h1").getText()).isEqualTo("System");
    }

    private static String values(String... names) {
        return "['" + String.join("', '", names)
                + "'].map(name => document.querySelector(`main [name=${name}]`).value).join(' ')";
    }

    /** Pages navigate and replace their elements at any time. */
    private static void see(String expression, String expected) {
        Awaitility.await()
                .pollInSameThread()
                .atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(run("return " + expression)).isEqualTo(expected));
    }

    /** The page as it is. Its failed requests are intended. */
    private static void check(String name) {
        assertThat(new AccessibilityCheck(browser).findings(() -> {}, name))
                .filteredOn(finding -> !finding.matches("(?s).*(Failed to load resource|htmx:).*"))
                .isEmpty();
    }

    private static void block(List<String> addresses) {
        browser.driver().executeCdpCommand("Network.enable", Map.of());
        browser.driver().executeCdpCommand("Network.setBlockedURLs", Map.of("urls", addresses));
    }

    private static void awaitRefresh() {
        browser.driver()
                .executeAsyncScript("addEventListener('htmx:afterRequest', () => arguments[0](), {once: true})");
    }

    private static Object run(String script) {
        return browser.driver().executeScript(script);
    }

    private static WebElement await(String selector) {
        return browser.await(selector, PATIENCE);
    }

    private void open(String path) {
        browser.driver().get("http://127.0.0.1:" + port + ROOT + path);
    }
}
