package dev.paysaga.console.workorder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.client.Reply;
import dev.paysaga.console.fixture.LedgerServer;
import dev.paysaga.console.fixture.PageClient;
import dev.paysaga.console.fixture.StubLedger;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.testkit.TestTokens;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcOperations;

/** Actions that move money are reviewed and confirmed first. */
class MoneyActionsIT extends LedgerServer {

    private static final String CONFIRM = "name=\"confirmed\"";

    @Autowired
    private WorkOrders workOrders;

    @Autowired
    private JdbcOperations jdbc;

    private PageClient browser;

    @BeforeEach
    void start() throws Exception {
        browser = new PageClient(port, ROOT);
        browser.signIn(TestTokens.operatorToken("ops"));
        LEDGER.posts.clear();
        jdbc.update("delete from actions");
        jdbc.update("delete from differences");
    }

    @AfterEach
    void close() {
        LEDGER.canceled = false;
        LEDGER.refunded = true;
        browser.close();
    }

    @Test
    void a_decimal_comma_is_posted_as_meant_once_and_only_after_the_confirmation() throws Exception {
        String review = post("6,50").body();

        assertThat(actions()).isEmpty();
        assertThat(review)
                .containsSubsequence("6.50 EUR", "m/w", "~/SUSPENSE-EUR")
                .contains("A posting moves real money")
                .doesNotContain("does not match");

        browser.submit(review, CONFIRM, Map.of());
        assertThat(browser.submit(review, CONFIRM, Map.of()).body())
                .contains("Requested.", "6.50 EUR from m/w to ~/SUSPENSE-EUR");
        assertThat(browser.submit(review, CONFIRM, Map.of("confirmed", "")).body())
                .contains("already resolved");
        assertThat(actions()).singleElement().asString().contains("\"amount\":650}");
    }

    @Test
    void an_amount_other_than_the_difference_gets_a_warning() throws Exception {
        assertThat(post("-650").body())
                .containsSubsequence(
                        "-650.00 EUR does not match the difference of 6.50 EUR", "650.00 EUR", "~/SUSPENSE-EUR", "m/w");
    }

    @Test
    void a_confirmation_applies_only_to_the_amount_that_was_shown() throws Exception {
        assertThat(browser.submit(post("6,50").body(), CONFIRM, Map.of("amount", "7"))
                        .body())
                .contains("7.00 EUR", CONFIRM);
        assertThat(actions()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'1,234', 1.234 EUR or 1234.00 EUR", "0, must not be zero", "6 50, is not an amount"})
    void a_refused_amount_is_explained_and_stays_in_its_field(String typed, String reason) throws Exception {
        HttpResponse<String> page = post(typed);

        assertThat(page.statusCode()).isEqualTo(400);
        assertThat(page.body()).contains(reason, "value=\"" + typed + "\"");
        assertThat(actions()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Off by 650 EUR. It closes            | Off by 6.50 EUR. It closes
            account m/w has 65000 EUR too much.  | account m/w has 650.00 EUR too much.
            account m/w lacks 1234 KWD, which is | account m/w lacks 1.234 KWD, which is
            Off by 1,000.00 EUR. It closes       | Off by 1,000.00 EUR. It closes
            Off by -6500 JPY. It closes          | Off by -6500 JPY. It closes
            m/voucher 50 EUR: on hand 3          | m/voucher 50 EUR: on hand 3
            """)
    void minor_units_in_the_text_of_an_older_release_are_shown_with_decimals(String stored, String shown)
            throws Exception {
        assertThat(difference(stored)).contains(shown);
    }

    @Test
    void the_amount_is_filled_in_from_the_difference() throws Exception {
        assertThat(difference("off")).contains("value=\"6.50\"");
    }

    @Test
    void a_difference_in_units_of_stock_cannot_be_posted() throws Exception {
        difference("off");
        UUID id = jdbc.queryForObject("update differences set currency = null returning id", UUID.class);

        assertThat(browser.get("/work-orders/console/" + id).body())
                .contains("value=\"WRITE_OFF\"")
                .doesNotContain("value=\"POST_TO_SUSPENSE\"");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            REFUND_SUSPENDED,     650,  RETRY,   '',       ~/SUSPENSE-EUR, acme/alice
            REFUND_SUSPENDED,     650,  RETURN,  '',       ~/SUSPENSE-EUR, acme/till
            REFUND_SUSPENDED,     650,  PAY_OUT, '',       ~/SUSPENSE-EUR, ~/EXTERNAL-EUR
            CAPTURE_SUSPENDED,    650,  RETRY,   '',       ~/SUSPENSE-EUR, acme/till
            CAPTURE_SUSPENDED,    650,  PAY_OUT, '',       ~/SUSPENSE-EUR, ~/EXTERNAL-EUR
            DIFFERENCE_SUSPENDED, 650,  RETURN,  '',       ~/SUSPENSE-EUR, acme/origin
            DIFFERENCE_SUSPENDED, -650, RETURN,  '',       acme/origin,    ~/SUSPENSE-EUR
            DIFFERENCE_SUSPENDED, 650,  PAY_OUT, acme/bob, ~/SUSPENSE-EUR, acme/bob
            DIFFERENCE_SUSPENDED, -650, PAY_OUT, '',       ~/EXTERNAL-EUR, ~/SUSPENSE-EUR
            """)
    void each_action_shows_the_amount_and_both_accounts_first(
            String kind, long amount, String action, String account, String from, String to) throws Exception {
        LEDGER.refunded = false;
        String page =
                browser.get("/work-orders/account/" + LEDGER.open(kind, amount)).body();

        String review = browser.submit(
                        page,
                        "value=\"" + action + "\"",
                        Map.of("amount", amount < 0 ? "-6,50" : "6,50", "account", account))
                .body();
        assertThat(review).containsSubsequence(">6.50 EUR", from, to);
        assertThat(LEDGER.posts).isEmpty();

        assertThat(browser.submit(review, CONFIRM, Map.of()).body()).contains("6.50 EUR from " + from + " to " + to);
        assertThat(LEDGER.posts).singleElement().asString().contains(action, account, "\"amount\":" + amount + "}");
    }

    @Test
    void an_account_without_its_merchant_is_refused_before_the_review() throws Exception {
        String page = browser.get("/work-orders/account/" + LEDGER.open("DIFFERENCE_SUSPENDED", 650))
                .body();

        HttpResponse<String> refused =
                browser.submit(page, "value=\"PAY_OUT\"", Map.of("amount", "6,50", "account", "bob"));

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("Enter the account as merchant/account", "value=\"bob\"");
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void the_capture_of_a_canceled_or_refunded_order_cannot_be_paid_out(boolean canceled, boolean refunded)
            throws Exception {
        LEDGER.canceled = canceled;
        LEDGER.refunded = refunded;
        String id = LEDGER.open("CAPTURE_SUSPENDED", 650);

        for (String page : List.of("account/" + id, "several?row=account:" + id)) {
            assertThat(browser.get("/work-orders/" + page).body())
                    .contains("value=\"RETRY\"")
                    .doesNotContain("PAY_OUT");
        }
        assertThat(browser.get("/work-orders/account/" + id).body()).contains("has since gone back to the payer");
    }

    @Test
    void the_approver_of_a_refund_sees_the_note_of_its_proposer() throws Exception {
        jdbc.update("""
                insert into actions (id, at, actor, service, path, body, target, title, note, status, problem)
                select gen_random_uuid(), now(), actor, 'order', '', '', ?::uuid, 'Refund', 'note of ' || actor, 409, ?
                  from unnest(array['bob', 'ada']) actor
                """, StubLedger.ORDER, Reply.APPROVAL_REQUIRED);

        assertThat(browser.get("/work-orders/account/" + LEDGER.propose("bob")).body())
                .containsSubsequence("note of bob", "Approve and execute")
                .doesNotContain("note of ada");
    }

    private HttpResponse<String> post(String amount) throws Exception {
        return browser.submit(
                difference("off"),
                "value=\"POST_TO_SUSPENSE\"",
                Map.of("account", "m/w", "currency", "EUR", "amount", amount));
    }

    /** The page of a new work order about a wallet with 6.50 EUR too much. */
    private String difference(String detail) throws Exception {
        UUID id = EventIds.next(System.currentTimeMillis());
        workOrders.open(WorkOrder.about(id, "RECONCILIATION_DIFFERENCE", id, "m", detail));
        jdbc.update("""
                insert into differences (id, rule, subject, detail, about, currency, amount, reported_at)
                values (?, 'balance-differs-from-ledger', 'm/w', '', ?, 'EUR', 650, now())
                """, id, id);
        return browser.get("/work-orders/console/" + id).body();
    }

    private List<String> actions() {
        return jdbc.queryForList("select body from actions", String.class);
    }
}
