package dev.paysaga.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.fixture.PagesInBrowser;
import dev.paysaga.console.fixture.StubApiKeys;
import dev.paysaga.testtools.browser.Browser;
import dev.paysaga.testtools.browser.Browser.Theme;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/** What people do with the pages in a browser, with the keyboard alone. */
@EnabledIf(value = "dev.paysaga.testtools.browser.Browser#isInstalled", disabledReason = Browser.MISSING)
class BrowserIT extends PagesInBrowser {

    @Test
    void the_token_leaves_the_address_at_the_sign_in() {
        assertThat(browser.driver().getCurrentUrl()).doesNotContain("token");
        assertThat(browser.problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"/api-keys, .filter input", "/orders, .filter input[name=q]"})
    void a_pasted_api_key_is_not_submitted(String page, String selector) {
        browser.driver().get(address(page));
        WebElement field = await(selector);

        field.sendKeys(StubApiKeys.SECRET, Keys.ENTER);

        assertThat(field.getDomProperty("validationMessage")).contains("API key");
        assertThat(browser.driver().getCurrentUrl()).isEqualTo(address(page));
        field.sendKeys(Keys.chord(Keys.CONTROL, "a"), "acme");
        assertThat(field.getDomProperty("validationMessage")).isEmpty();
    }

    @Test
    void pages_are_dark_for_people_who_prefer_it() {
        browser.prefer(Theme.DARK);

        browser.driver().get(address("/"));

        await("h1");
        assertThat(body().getCssValue("background-color")).isEqualTo("rgba(20, 24, 27, 1)");
        browser.prefer(Theme.LIGHT);
    }

    @Test
    void on_a_phone_the_menu_is_collapsed_and_opens_without_a_script() {
        browser.driver()
                .executeCdpCommand(
                        "Emulation.setDeviceMetricsOverride",
                        Map.of("width", 390, "height", 800, "deviceScaleFactor", 1, "mobile", false));
        browser.driver().executeCdpCommand("Emulation.setScriptExecutionDisabled", Map.of("value", true));
        try {
            browser.driver().get(address("/"));
            assertThat(await("#menu").isDisplayed()).isFalse();

            await("button.menu").click();
            await("#menu [aria-label=Operations] a[href='/actions']").click();

            await("#menu a[href='/actions'][aria-current]");
            assertThat(await("#menu").isDisplayed()).isFalse();
        } finally {
            browser.driver().executeCdpCommand("Emulation.setScriptExecutionDisabled", Map.of("value", false));
            browser.driver().executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
        }
    }

    @Test
    void a_chart_has_no_line_where_samples_are_missing() {
        fill();

        browser.driver().get(address("/system"));
        await("[data-series='placed,paid'] canvas");

        assertThat(browser.driver().executeScript("""
                const plot = document.querySelector("[data-series='placed,paid']").plot;
                return plot.series[1].spanGaps + ' ' + plot.data[1].slice(0, 7).map(value => value !== null).join();
                """)).isEqualTo("false true,false,false,false,false,false,true");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void the_browser_tells_the_overview_its_time_zone() {
        browser.driver().executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", "Europe/Berlin"));
        try {
            browser.driver().get(address("/"));
            assertThat(browser.driver().executeScript("return document.cookie"))
                    .asString()
                    .contains("paysaga-console-zone=Europe/Berlin");
        } finally {
            browser.driver().executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", ""));
        }
    }

    @Test
    void a_work_order_is_found_and_decided_with_the_keyboard() {
        UUID id = open("counted 14 cups, expected 10");

        browser.driver().get(address("/"));
        body().sendKeys("g", "w");
        await("a.open");
        body().sendKeys("j");
        browser.driver().switchTo().activeElement().sendKeys(Keys.ENTER);
        await("form:has(input[value=WRITE_OFF]) button").sendKeys(Keys.ENTER);

        await(".note.good");
        assertThat(workOrders.find(id).orElseThrow().isOpen()).isFalse();
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void an_order_is_found_by_its_number_and_names_the_service_that_it_waits_for() {
        UUID id = fill().order();

        browser.driver().get(address("/"));
        body().sendKeys("/");
        browser.driver().switchTo().activeElement().sendKeys("K-1000", Keys.ENTER);

        await("#standing");
        // In one step, because the page replaces this element when it refreshes.
        assertThat((String) browser.driver().executeScript("return document.querySelector('#standing').innerText"))
                .startsWith("account has not handled StockReserved yet");
        assertThat(browser.driver().getCurrentUrl()).endsWith("/orders/" + id);
        assertThat(
                        browser.driver()
                                .executeScript(
                                        "return getComputedStyle(document.querySelector('svg.saga .awaited line')).strokeDasharray"))
                .isEqualTo("6px, 5px");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void a_refresh_between_press_and_release_does_not_swallow_the_click() {
        UUID id = fill().order();
        browser.driver().get(address("/"));
        await("a.open[href$='" + id + "']");
        // By position, because a refresh can replace the element at any time.
        List<?> center = (List<?>) browser.driver().executeScript("""
                const link = document.querySelector(`a.open[href$='${arguments[0]}']`);
                link.scrollIntoView({block: 'center'});
                const box = link.getBoundingClientRect();
                return [box.x + box.width / 2, box.y + box.height / 2];
                """, id.toString());

        new Actions(browser.driver())
                .moveToLocation(((Number) center.get(0)).intValue(), ((Number) center.get(1)).intValue())
                .clickAndHold()
                .perform();
        awaitRefresh();
        new Actions(browser.driver()).release().perform();

        await("#standing");
        assertThat(browser.driver().getCurrentUrl()).endsWith("/orders/" + id);
    }

    @Test
    void a_refresh_keeps_the_keyboard_focus_on_its_row_or_the_row_in_its_place() {
        fill();
        browser.driver().get(address("/"));
        await("a.open");
        body().sendKeys("j", "j");
        String row = focusedLink();

        awaitRefresh();

        assertThat(row).contains("/orders/").isEqualTo(focusedLink());

        // An id begins with a time, which the page's script can only read up to the year 9999.
        jdbc.update("update orders_seen set order_id = ('0' || substr(gen_random_uuid()::text, 2))::uuid");
        awaitRefresh();
        awaitRefresh();

        assertThat(focusedLink()).contains("/orders/").isNotEqualTo(row);
    }

    private static String focusedLink() {
        return String.valueOf(browser.driver().executeScript("return document.activeElement.href"));
    }

    private static void awaitRefresh() {
        browser.driver()
                .executeAsyncScript("addEventListener('htmx:afterRequest', () => arguments[0](), {once: true})");
    }

    private static WebElement body() {
        return browser.driver().findElement(By.tagName("body"));
    }
}
