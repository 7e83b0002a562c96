package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.SandboxConnection;
import dev.paysaga.cli.client.Services;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.testtools.browser.Browser;
import dev.paysaga.testtools.browser.Browser.Theme;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.support.ui.WebDriverWait;

/** Takes the pictures in {@code docs/images} from a running stack. Only with {@code -Dpaysaga.screenshots}; the fonts are the machine's. */
@OnSharedStack
@Order(SharedStack.FIRST)
@EnabledIfSystemProperty(named = "paysaga.screenshots", matches = ".*")
class ConsoleScreenshotsIT {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final int LARGEST_FILE = 250_000;

    private final CommandLine paysaga = SharedStack.PAYSAGA;

    @Test
    void the_system_page_and_a_card_order_whose_refund_waits_for_the_provider() throws IOException {
        Merchant shop = new Services(paysaga.stack()).merchant("tea-house");
        SandboxAccount provider =
                SandboxConnection.connect(paysaga.stack(), shop.id()).account();
        shop.openMerchantAccount("shop", "EUR");
        shop.receive("tea", "first", 100);
        try (var browser = Browser.start()) {
            browser.driver().get(paysaga.run("console").output().strip());
            browser.await("nav", PATIENCE);
            String console = browser.driver().getCurrentUrl();
            browser.driver().get(console + "system");
            click(browser, "#traffic-button");
            // The first orders of a JVM are slow.
            for (int number = 1038; number < 1042; number++) {
                paid(shop, provider, "K-" + number);
            }
            until(browser, "document.querySelector('#paid')?.textContent >= 30");
            browser.prefer(Theme.DARK);
            size(browser, 1280, 1160, 1);
            save("console-system", browser.driver().getScreenshotAs(OutputType.BYTES));
            click(browser, "#traffic-button");
            until(browser, "document.querySelector('#in-flight')?.textContent == 0");

            provider.failNext(Operation.START, SandboxFault.LOST_RESPONSE);
            String order = paid(shop, provider, "K-1042");
            provider.failAlways(Operation.REFUND, SandboxFault.LOST_REQUEST);
            shop.refund(order, "R-1", 1_250, Map.of());
            browser.driver().get(console + "orders/" + order);
            until(browser, "document.querySelector('svg.saga .call .awaited')");
            // Ends the polling, which would replace the diagram while its picture is taken.
            browser.driver()
                    .executeScript("document.addEventListener('htmx:beforeSwap', event => event.preventDefault())");
            for (Theme theme : Theme.values()) {
                browser.prefer(theme);
                size(browser, 1280, 1100, 2);
                save(
                        theme == Theme.DARK ? "saga-dark" : "saga",
                        browser.await(".diagram", PATIENCE).getScreenshotAs(OutputType.BYTES));
            }
            browser.prefer(Theme.LIGHT);
            size(browser, 1280, 1100, 1);
            save("console-order", browser.driver().getScreenshotAs(OutputType.BYTES));
        } finally {
            provider.release();
        }
    }

    private static String paid(Merchant shop, SandboxAccount provider, String number) {
        List<?> lines = List.of(Map.of("sku", "tea", "quantity", 2, "unitPrice", 1_250));
        String order = shop.place(
                        Merchant.cardOrder(number, "EUR", lines, "AUTOMATIC", URI.create("https://shop.example/")))
                .text("orderId");
        provider.pay(shop.awaitPayPage(order, PATIENCE), TestCard.PAYS);
        assertThat(shop.await(order, Set.of("PAID"), PATIENCE).text("status")).isEqualTo("PAID");
        return order;
    }

    private static void click(Browser browser, String selector) {
        new WebDriverWait(browser.driver(), PATIENCE)
                .until(driver -> StaleElements.holds(() -> {
                    driver.findElement(By.cssSelector(selector)).click();
                    return true;
                }));
    }

    private static void until(Browser browser, String condition) {
        new WebDriverWait(browser.driver(), PATIENCE)
                .withMessage(condition)
                .until(any -> browser.driver().executeScript("return Boolean(" + condition + ")"));
    }

    private static void size(Browser browser, int width, int height, int scale) {
        browser.driver()
                .executeCdpCommand(
                        "Emulation.setDeviceMetricsOverride",
                        Map.of("width", width, "height", height, "deviceScaleFactor", scale, "mobile", false));
    }

    private static void save(String name, byte[] picture) throws IOException {
        Files.write(Repository.ROOT.resolve("docs/images/" + name + ".png"), picture);
        assertThat(picture.length).as(name + " in bytes").isLessThan(LARGEST_FILE);
    }
}
