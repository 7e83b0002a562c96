package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.results.Rule;
import com.deque.html.axecore.selenium.AxeBuilder;
import dev.paysaga.testtools.browser.Browser;
import dev.paysaga.testtools.browser.Browser.Theme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;

/** The API reference in Chromium. Screenshots go to {@code target/screenshots}. */
@OnSharedStack
@Tag("console")
@EnabledIf(value = "dev.paysaga.testtools.browser.Browser#isInstalled", disabledReason = Browser.MISSING)
class ApiReferencePageIT {

    @AutoClose
    private final Browser browser = Browser.start();

    private final String base = "http://127.0.0.1:" + SharedStack.PAYSAGA.variable("PAYSAGA_ORDER_PORT");

    @Test
    void try_it_out_opens_an_account_and_the_page_loads_nothing_from_other_hosts() throws IOException {
        String merchant = "m-" + UUID.randomUUID();
        String token = SharedStack.PAYSAGA.stack().secrets().token(merchant, merchant, List.of("accounts:write"));

        browser.driver().get(base + "/docs");
        find(".opblock");
        screenshot("reference");
        click(".auth-wrapper .authorize");
        find(".modal-ux input").sendKeys(token);
        click(".modal-ux .authorize");
        click(".modal-ux .close-modal");
        click(".opblock-post [data-path='/v1/accounts']");
        click(".try-out__btn");
        // Swagger UI takes over a parameter when its field loses the focus, or after a delay.
        find("input[placeholder=Idempotency-Key]:enabled").sendKeys("k-1\t");
        click(".execute");

        WebElement response = find(".live-responses-table .response");
        browser.driver().executeScript("arguments[0].scrollIntoView({block: 'end'})", response);
        screenshot("reference-response");
        assertThat(response.getText()).contains("201", merchant, "wallet-1");
        assertThat((List<?>) browser.driver()
                        .executeScript("return performance.getEntriesByType('resource').map(entry => entry.name)"))
                .isNotEmpty()
                .allMatch(url -> url.toString().startsWith(base + "/"));
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void the_page_follows_the_preferred_colors_and_has_no_accessibility_finding() throws IOException {
        browser.driver().get(base + "/docs");
        click(".opblock-post [data-path='/v1/orders']");
        find(".responses-table");

        for (Theme theme : Theme.values()) {
            browser.prefer(theme);
            find(theme == Theme.DARK ? "html.dark-mode" : "html:not(.dark-mode)");
            screenshot("reference-" + theme);
            assertThat(new AxeBuilder()
                            .withTags(List.of("wcag2a", "wcag2aa"))
                            // Swagger UI's long examples have no tabindex. Chromium and Firefox focus them anyway.
                            .disableRules(List.of("scrollable-region-focusable"))
                            .analyze(browser.driver())
                            .getViolations())
                    .as(theme.name())
                    .flatExtracting(Rule::getNodes)
                    .extracting(node -> node.getHtml() + ": " + node.getFailureSummary())
                    .isEmpty();
        }
    }

    private WebElement find(String selector) {
        return browser.await(selector, Duration.ofMinutes(1));
    }

    /** By script, because the page moves while its sections unfold. */
    private void click(String selector) {
        browser.driver().executeScript("arguments[0].click()", find(selector));
    }

    private void screenshot(String name) throws IOException {
        Path folder = Files.createDirectories(Path.of("target", "screenshots"));
        Files.write(folder.resolve(name + ".png"), browser.driver().getScreenshotAs(OutputType.BYTES));
    }
}
