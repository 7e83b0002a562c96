package dev.paysaga.console.order;

import static dev.paysaga.console.fixture.StubRefunds.TWO_DEBTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.fixture.LedgerServer;
import dev.paysaga.console.fixture.PageClient;
import dev.paysaga.console.fixture.StubOrders;
import dev.paysaga.console.fixture.StubRefunds;
import dev.paysaga.console.fixture.StubServices;
import dev.paysaga.testkit.TestTokens;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Refunds an order after one of its refunds has failed. */
class RefundRetriesIT extends LedgerServer {

    private static final String FORM = "id=\"order-action\"";
    private static final String CONFIRM = "id=\"confirmation\"";

    private PageClient browser;

    @BeforeEach
    void start() throws Exception {
        browser = new PageClient(port, ROOT);
        browser.signIn(TestTokens.operatorToken("ops"));
        StubServices.POSTS.clear();
    }

    @AfterEach
    void close() {
        browser.close();
        StubOrders.clear();
        LEDGER.payments.clear();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            refund:R-1 | This is a retry of refund R-1. | "replaces":{"R-1":3000}
            new        | This is a new return.          | "replaces":{}
            """)
    void the_confirmed_choice_is_sent(String purpose, String confirmation, String request) throws Exception {
        String form = get(StubRefunds.order(TWO_DEBTS) + "/refund");
        assertThat(form).doesNotContain(" checked", "<R-2>");
        assertThat(submit(form, FORM, Map.of("amount", "30"))).contains("choose what this refund is for");

        String review = submit(form, FORM, Map.of("amount", "30", "purpose", purpose));
        assertThat(review).contains(confirmation);
        assertThat(submit(review, CONFIRM, Map.of("purpose", "refund:<R-2>"))).contains(CONFIRM);
        assertThat(StubServices.POSTS).isEmpty();

        submit(review, CONFIRM, Map.of());
        assertThat(StubServices.POSTS).singleElement().asString().contains(request, "\"alreadyReturned\":0");
    }

    @Test
    void a_retry_is_not_sent_if_its_debt_was_written_off_after_the_review() throws Exception {
        String order = StubRefunds.order("R-1 3000 FAILED owed=3000");
        String review = submit(get(order + "/refund"), FORM, Map.of("amount", "30", "purpose", "refund:R-1"));
        StubRefunds.payment(order.replace("/orders/", ""), "R-1 3000 FAILED waived=3000");

        String form = submit(review, CONFIRM, Map.of());

        assertThat(form).contains("Nothing was done.", "Nothing is owed any more for the failed refund R-1");
        assertThat(submit(form, FORM, Map.of("amount", "30")))
                .contains(CONFIRM, "This is a new return.", "Nothing is owed any more");
        assertThat(StubServices.POSTS).isEmpty();
    }

    @Test
    void the_form_says_that_staff_canceled_a_refund() throws Exception {
        assertThat(get(StubRefunds.order(StubRefunds.CANCELED) + "/refund"))
                .contains("A retry of dashboard refund re_2, up to 30.00 EUR. Staff canceled it");
    }

    @Test
    void no_retry_is_offered_while_a_refund_is_unclear() throws Exception {
        assertThat(get(StubRefunds.order("R-1 3000 FAILED owed=3000; R-2 900 PENDING unclear=900") + "/refund"))
                .contains("Answer the order", "value=\"new\"")
                .doesNotContain("refund:R-1");
    }

    /** The order has no debts by refund, as after release 0.5.0. */
    @Test
    void an_unreadable_debt_is_not_taken_for_none() throws Exception {
        UUID id = StubOrders.add("OLD-1", """
                "payment": {}, "refunds": [{"refundNo": "R-1", "amount": 300, "state": 3}], "balanceFacts": {"promised": 300}""");
        String form = "/orders/" + id + "/refund";

        assertThat(submit(get(form), FORM, Map.of("amount", "3")))
                .contains("could not be read")
                .doesNotContain(CONFIRM);
        StubRefunds.payment(id.toString(), "R-1 300 FAILED");
        assertThat(get(form)).contains("could not be read");
        StubRefunds.payment(id.toString(), "R-1 300 FAILED owed=300");
        assertThat(get(form)).contains("A retry of refund R-1, up to 3.00 EUR");
    }

    @Test
    void the_rest_of_a_failed_wallet_refund_can_be_retried() throws Exception {
        String order = "/orders/" + StubOrders.add("OLD-1", """
                "refunds": [{"refundNo": "~1", "amount": 300, "state": 3}, {"refundNo": "R-2", "amount": 100, "state": 1, "replaces": {"~1": 100}}]""");
        String form = get(order + "/refund");
        assertThat(form).contains("A retry of refund ~1, up to 2.00 EUR");
        assertThat(get(order)).contains("1.00 EUR retries refund ~1");

        submit(submit(form, FORM, Map.of("amount", "2", "purpose", "refund:~1")), CONFIRM, Map.of());

        assertThat(StubServices.POSTS).singleElement().asString().contains("\"replaces\":{\"~1\":200}");
    }

    @Test
    void an_order_shows_what_each_refund_retried_and_owes() throws Exception {
        assertThat(get(StubRefunds.order("""
                        R-1 3000 FAILED owed=2000; R-2 1000 PENDING R-1:1000; R-3 900 PENDING unclear=900; ~re_4 500 FAILED owed=500""")))
                .containsSubsequence(
                        "20.00 EUR still owed",
                        "10.00 EUR retries refund R-1",
                        "Unclear",
                        "re_4",
                        "5.00 EUR still owed");
    }

    private String get(String path) throws Exception {
        return browser.get(path).body();
    }

    private String submit(String page, String form, Map<String, String> fields) throws Exception {
        return browser.submit(page, form, fields).body();
    }
}
