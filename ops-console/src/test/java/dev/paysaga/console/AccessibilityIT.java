package dev.paysaga.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.fixture.AccessibilityCheck;
import dev.paysaga.console.fixture.PagesInBrowser;
import dev.paysaga.testtools.browser.Browser;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.JavascriptExecutor;
import org.openqa.selenium.Keys;

/** Each page while account-service is down: no finding about accessibility, and no breach of the content security policy. */
@EnabledIf(value = "dev.paysaga.testtools.browser.Browser#isInstalled", disabledReason = Browser.MISSING)
class AccessibilityIT extends PagesInBrowser {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/orders",
                "/work-orders",
                "/parked-events",
                "/differences",
                "/ledger",
                "/webhooks",
                "/feed",
                "/system",
                "/actions",
                "/find?q=1000",
                "/sign-in"
            })
    void a_page_has_no_finding_whether_it_is_empty_or_full(String page) {
        List<String> findings = new ArrayList<>(check(page, "empty"));
        fill();
        findings.addAll(check(page, "full"));

        assertThat(findings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/orders/ORDER",
                "/work-orders/console/WORK-ORDER",
                "/parked-events/console/EVENT",
                "/parked-events/console/UNREADABLE"
            })
    void a_page_about_one_thing_has_no_finding(String page) {
        Shown shown = fill();

        assertThat(check(
                        page.replace("WORK-ORDER", text(shown.workOrder()))
                                .replace("ORDER", text(shown.order()))
                                .replace("EVENT", text(shown.event()))
                                .replace("UNREADABLE", text(shown.unreadableEvent())),
                        "full"))
                .isEmpty();
    }

    @Test
    void the_confirmation_of_a_transfer_has_no_finding() {
        UUID workOrder = fill().workOrder();
        Runnable review = () -> {
            browser.driver().get(address("/work-orders/console/" + workOrder));
            await("input[name=amount]").clear();
            await("input[name=amount]").sendKeys("6,50", Keys.ENTER);
            await("#confirmation");
        };

        assertThat(new AccessibilityCheck(browser).findings(review, "confirmation"))
                .isEmpty();
    }

    @Test
    void the_api_keys_with_a_new_one_have_no_finding() {
        Runnable create = () -> {
            browser.driver().get(address("/api-keys"));
            await("#new-key input[value='orders:write']").click();
            await("#new-key input[name=merchantId]").sendKeys("acme");
            await("#new-key input[name=name]").sendKeys("shop", Keys.ENTER);
            await("#created");
            await("td summary").click();
        };

        assertThat(new AccessibilityCheck(browser).findings(create, "api keys")).isEmpty();
    }

    @Test
    void a_double_click_sends_the_form_for_a_new_key_once() {
        browser.driver().get(address("/api-keys"));
        await("#new-key input[name=merchantId]").sendKeys("acme");
        await("#new-key input[name=name]").sendKeys("shop");

        Object blocked = ((JavascriptExecutor) browser.driver()).executeScript("""
                const blocked = [];
                document.addEventListener('submit', event => blocked.push(event.defaultPrevented));
                const button = document.querySelector('#new-key button');
                button.click();
                button.click();
                return blocked.join();""");

        assertThat(blocked).isEqualTo("false,true");
        await("#created");
    }

    private static String text(UUID id) {
        return id.toString();
    }

    private List<String> check(String page, String content) {
        return new AccessibilityCheck(browser).findings(address(page), page + ", " + content);
    }
}
