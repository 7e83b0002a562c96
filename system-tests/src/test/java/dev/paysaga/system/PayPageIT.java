package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.results.Rule;
import com.deque.html.axecore.selenium.AxeBuilder;
import dev.paysaga.testtools.browser.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;

/** A payer in Chromium. Screenshots go to {@code target/screenshots}. */
@OnSharedStack
@EnabledIf(value = "dev.paysaga.testtools.browser.Browser#isInstalled", disabledReason = Browser.MISSING)
class PayPageIT {
    @AutoClose
    private final CardShop shop = new CardShop();

    @AutoClose
    private final Browser browser = Browser.start();

    @Test
    void a_declined_payer_pays_once_with_a_second_card_and_3d_secure() throws IOException {
        openSample();
        click("label", "Declined");
        click("button", "Pay EUR 25.00");
        assertThat(browser.await("[role=alert]", CardShop.TIME_LIMIT).getText()).contains("insufficient funds");
        assertAccessible("declined");
        click("label", "3-D Secure");
        click("button", "Pay EUR 25.00");
        browser.await("[name=challenge]", CardShop.TIME_LIMIT);
        assertAccessible("challenge");
        assertThat(shop.order().text("status")).isEqualTo("STOCK_RESERVED");
        click("button", "Complete authentication");

        shop.awaitSettled("PAID", 2500, "CHARGE");
        shop.awaitOneWebhook("order.paid");
        assertThat(browser.driver().getCurrentUrl())
                .isEqualTo(CardShop.STACK.ports().sandboxUrl() + "/");
        browser.driver().get(shop.page);
        assertThat(browser.driver().getTitle()).startsWith("Payment received");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void a_debit_cannot_be_paid_twice_and_its_failure_cancels_the_order() throws IOException {
        openSample("--method", "checkout");
        assertAccessible("methods");
        click("label", "SEPA Direct Debit");
        click("button", "Pay EUR 25.00");
        shop.awaitStatus("PROCESSING");
        browser.driver().get(shop.page);
        assertThat(browser.driver().findElements(By.tagName("form"))).isEmpty();
        assertAccessible("processing");

        shop.provider.failDebit(shop.page);

        shop.awaitSettled("CANCELED", 0);
        assertThat(shop.order().text("reason")).isEqualTo("PAYMENT_FAILED");
        browser.driver().get(shop.page);
        assertThat(browser.driver().getTitle()).startsWith("Payment failed");
        assertAccessible("failed");
    }

    private void openSample(String... options) {
        String output = SharedStack.PAYSAGA.succeed(
                Stream.concat(Stream.of("sandbox", "--merchant", shop.merchant.id(), "--order"), Stream.of(options))
                        .toArray(String[]::new));
        Matcher printed = Pattern.compile("Pay order (\\S+) at:\\s+(\\S+)").matcher(output);
        assertThat(printed.find()).as(output).isTrue();
        shop.orderId = printed.group(1);
        shop.page = printed.group(2);
        browser.driver().get(shop.page);
    }

    private void click(String element, String text) {
        browser.driver()
                .findElement(By.xpath("//%s[contains(., '%s')]".formatted(element, text)))
                .click();
    }

    private void assertAccessible(String name) throws IOException {
        Path folder = Files.createDirectories(Path.of("target", "screenshots"));
        for (Browser.Theme theme : Browser.Theme.values()) {
            browser.prefer(theme);
            Files.write(
                    folder.resolve("pay-" + name + "-" + theme + ".png"),
                    browser.driver().getScreenshotAs(OutputType.BYTES));
            assertThat(new AxeBuilder().analyze(browser.driver()).getViolations())
                    .extracting(Rule::getHelp)
                    .isEmpty();
        }
    }
}
