package dev.paysaga.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.fixture.LedgerServer;
import dev.paysaga.console.fixture.PageClient;
import dev.paysaga.console.fixture.StubScript;
import dev.paysaga.console.fixture.StubWebhooks;
import dev.paysaga.testkit.TestTokens;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a loss of data, no page says that something works while it is suspended. */
class SuspendedPagesIT extends LedgerServer {

    private static final String LIST = "GET .*v1/suspensions";

    @AfterEach
    void reset() {
        StubScript.clear();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /webhooks              | webhook-endpoint | acme/shop   | All endpoints are healthy
            /webhooks              | webhook-endpoint | acme/shop   | Resend selected
            /webhooks/FIRST        | webhook-endpoint | acme/shop   | Sends the webhook now
            /api-keys              | api-key          | acme/till   | >Active<
            /providers             | provider-account | acme/acct_1 | "Status">Active
            /setup?merchantId=acme | api-key          | acme/till   | Ready for payments
            /setup?merchantId=acme | provider-account | acme/acct_1 | Your first order
            /setup?merchantId=acme | wallet-payments  | acme        | Ready for payments
            """)
    void a_page_names_what_is_suspended_instead_of_claiming_that_it_works(
            String page, String kind, String name, String claim) throws Exception {
        String path = page.replace("FIRST", StubWebhooks.FIRST);
        String id = "018f0000-0000-7000-8000-0000000000c2";
        StubScript.on("GET .*v1/troubled-webhook-endpoints", 200, "{}");
        StubScript.on("GET .*sections=providerAccounts", 200, """
                {"providerAccounts": [{"providerAccountId": "%s", "merchantId": "acme", "provider": "stripe", "status": "ACTIVE",
                                       "changesAt": "2999-01-01T00:00:00Z"}]}""".formatted(id));
        try (var browser = new PageClient(port, ROOT)) {
            browser.signIn(TestTokens.operatorToken("ops"));
            StubScript.on(LIST, 404, "{}");
            assertThat(browser.get(path).body()).contains(claim).doesNotContain("loss of data");

            StubScript.on(LIST, 200, """
                    {"suspensions": [{"kind": "%s", "id": "%s", "name": "%s"}]}""".formatted(kind, id, name));

            assertThat(browser.get(path).body())
                    .containsSubsequence("Suspended after a loss of data", name, "./paysaga confirm")
                    .doesNotContain(claim);
        }
    }
}
