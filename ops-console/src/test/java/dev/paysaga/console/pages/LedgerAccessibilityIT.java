package dev.paysaga.console.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.testkit.TestTokens;
import dev.paysaga.testkit.browser.Browser;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages about accounts and webhooks, as {@link AccessibilityIT} checks the others. */
@EnabledIf(value = "dev.paysaga.testkit.browser.Browser#isInstalled", disabledReason = Browser.MISSING)
class LedgerAccessibilityIT extends LedgerServer {

    private static Browser browser;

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
        browser.driver().manage().deleteAllCookies();
        String token = URLEncoder.encode(TestTokens.operatorToken("ops"), StandardCharsets.UTF_8);
        browser.driver().get(address("/sign-in") + "#token=" + token);
        browser.await("nav", Duration.ofSeconds(20));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/orders/" + StubLedger.ORDER,
                "/ledger",
                "/ledger/account?merchantId=acme&accountId=%3Da%2Fb%3D1",
                "/ledger/account?merchantId=%7E&accountId=SUSPENSE-EUR",
                "/ledger/trial-balance",
                "/webhooks",
                "/webhooks/" + StubWebhooks.FIRST,
                "/webhooks/several?row=notification:" + StubWebhooks.FIRST
            })
    void a_page_has_no_finding_in_light_and_dark(String page) {
        assertThat(new AccessibilityCheck(browser).findings(address(page), page))
                .isEmpty();
    }

    private String address(String path) {
        return "http://127.0.0.1:" + port + ROOT + path;
    }
}
