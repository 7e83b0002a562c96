package dev.paysaga.console.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.finance.LedgerPages;
import dev.paysaga.console.fixture.LedgerServer;
import dev.paysaga.console.fixture.PageClient;
import dev.paysaga.console.fixture.StubCards;
import dev.paysaga.console.fixture.StubLedger;
import dev.paysaga.console.page.Text;
import dev.paysaga.console.recording.OrderIndex;
import dev.paysaga.console.recording.SeenOrder;
import dev.paysaga.testkit.TestTokens;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcOperations;

class CardPagesIT extends LedgerServer {

    private static final String ORDER = "/orders/" + StubCards.ORDER;

    private PageClient browser;

    @BeforeEach
    void start() throws Exception {
        browser = new PageClient(port, ROOT);
        browser.signIn(TestTokens.operatorToken("ops"));
        LEDGER.posts.clear();
    }

    @AfterEach
    void close() {
        browser.close();
    }

    @Test
    void an_order_shows_its_wait_its_payment_and_its_basket() throws Exception {
        assertThat(browser.get(ORDER).body())
                .containsSubsequence(
                        "Waiting for the provider to complete a refund", "a work order opens at", "2126-01-08 12:00")
                .containsSubsequence("Insufficient funds", "pi_1", "dp_1", "Needs response", "7.00 EUR", "6.50 EUR")
                .containsSubsequence("Capture C-1", "Accepted", "Refund R-1", "Unknown", "HTTP 500", "req_2")
                .containsSubsequence(
                        "&lt;Sencha&gt;", "Stocked", "6.00 EUR", "Shipping", "Discount", "-0.50 EUR", "7.00 EUR")
                .containsSubsequence(
                        "under fraud review", "prv_1", "Lost or stolen card", "re_1", "Charge pending", "re_2")
                .contains("Card, Visa, ending in 4242", "&lt;alice&gt;@example.com")
                .contains("&lt;c-17&gt;", "OrderDisputed dp_1/1")
                .containsSubsequence("The payer disputed 7.00 EUR.", "6.50 EUR withdrawn", "Evidence is due", "<svg");
        assertThat(browser.get("/orders/" + StubLedger.ORDER).body()).doesNotContain("Inquire now");
    }

    @Test
    void an_order_links_to_its_trace(@Autowired OrderIndex orders) throws Exception {
        UUID trace = UUID.fromString("0bf92f35-77b3-4da6-a3ce-929d0e0e4736");
        orders.merge(List.of(new SeenOrder(
                        UUID.fromString(StubLedger.ORDER),
                        "acme",
                        "K-1",
                        "alice",
                        "EUR",
                        700L,
                        "OrderPlaced",
                        Instant.EPOCH)
                .with(trace, null, null, null)));

        assertThat(browser.get("/orders/" + StubLedger.ORDER).body())
                .contains("href=\"https://traces.example/trace/0bf92f3577b34da6a3ce929d0e0e4736\"");
        assertThat(browser.get(ORDER).body()).doesNotContain("Trace id");
    }

    @Test
    void two_clicks_are_one_inquiry(@Autowired JdbcOperations jdbc) throws Exception {
        String page = browser.get(ORDER).body();

        browser.submit(page, "Inquire now", Map.of());

        assertThat(browser.submit(page, "Inquire now", Map.of()).body()).contains("Requested.");
        assertThat(LEDGER.posts).hasSize(1);
        assertThat(jdbc.queryForList("select path from actions", String.class))
                .containsOnlyOnce("v1/payments/" + StubCards.ORDER + "/inquiries");
    }

    @Test
    void a_token_for_reading_cannot_inquire() throws Exception {
        try (var reader = new PageClient(port, ROOT)) {
            reader.signIn(TestTokens.operatorToken("ops:read"));
            String page = reader.get(ORDER).body();

            assertThat(page).doesNotContain("Inquire now");
            assertThat(reader.submit(
                                    page.replace("/sign-out", ORDER + "/inquiries"),
                                    "Sign out",
                                    Map.of("key", StubCards.ORDER))
                            .statusCode())
                    .isEqualTo(403);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"re_1", " re_1\u200B ", "~re_1"})
    void an_id_of_the_provider_opens_its_order(String typed) throws Exception {
        assertThat(browser.get("/find?q=" + Text.encoded(typed)).uri()).hasPath(ROOT + ORDER);
    }

    @Test
    void an_unknown_id_is_no_outage() throws Exception {
        assertThat(browser.get("/find?q=re_2").body())
                .contains("Nothing found")
                .doesNotContain("This page is incomplete");
    }

    @Test
    void provider_accounts_with_a_problem_come_first() throws Exception {
        assertThat(browser.get("/providers").body())
                .containsSubsequence(
                        "books",
                        "Changes are stale",
                        "cups",
                        "Key rejected",
                        "Never",
                        "HTTP 401",
                        "pots",
                        "Refuses payments",
                        "Disabled")
                .containsOnlyOnce("Changes are stale")
                .containsSubsequence(
                        "unknown outcome",
                        ROOT + ORDER,
                        "3.00 EUR",
                        "expire within",
                        "500 JPY",
                        "Open disputes",
                        "7.00 EUR");
    }

    @Test
    void a_clearing_account_shows_its_charges() throws Exception {
        assertThat(browser.get(LedgerPages.address("~", StubCards.CLEARING)).body())
                .containsSubsequence(">Clearing<", "Charge", "ch_1", "-7.00 EUR", ORDER);
    }

    @ParameterizedTest
    @CsvSource({"REFUND_UNKNOWN, RETURN", "PROVIDER_MISMATCH, WRITE_OFF", "PROVIDER_MISMATCH, RETURN"})
    void a_work_order_without_money_is_resolved_without_a_transfer(String kind, String action) throws Exception {
        String page = browser.get("/work-orders/account/" + LEDGER.open(kind, "R-1", null))
                .body();

        browser.submit(page, "value=\"" + action + "\"", Map.of());

        assertThat(LEDGER.posts).containsExactly("{\"action\":\"" + action + "\"}");
    }

    @Test
    void money_that_a_card_could_not_take_back_is_not_refunded_again() throws Exception {
        String page = browser.get("/work-orders/account/" + LEDGER.open("REFUND_SUSPENDED", "~kept-1", 700L))
                .body();

        assertThat(page).contains("PAY_OUT", "unrefunded amount 1").doesNotContain("RETRY", "~kept");
        assertThat(browser.submit(page, "value=\"RETURN\"", Map.of("amount", "7"))
                        .body())
                .containsSubsequence("7.00 EUR", "~/SUSPENSE-EUR", "acme/till");
        assertThat(LEDGER.posts).isEmpty();
    }

    @Test
    void a_waiting_card_order_is_listed_but_needs_no_attention(@Autowired OrderIndex orders) throws Exception {
        orders.merge(List.of(new SeenOrder(
                UUID.fromString(StubCards.ORDER),
                "acme",
                "K-CARD",
                "",
                "EUR",
                1000L,
                "OrderAuthorized",
                Instant.EPOCH)));

        assertThat(browser.get("/orders?unsettled=true&method=CARD").body())
                .contains("K-CARD", "via provider")
                .doesNotContain("K-1<");
        assertThat(browser.get("/").body()).doesNotContain("without an event");
    }
}
