package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.PaymentSystem;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Uses the sample shop's pages and forms without a browser. */
final class ShopVisitor {
    static final Duration TIME_LIMIT = Duration.ofMinutes(3);

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final URI shop;

    ShopVisitor(PaymentSystem system) {
        this.shop = system.ports().url("shop");
    }

    /** Two units of tea, for 6.00 EUR. */
    String newBasket() {
        // The shop of release 0.8.0 reads the quantity instead of the change.
        String cookie = post("/basket", "sku=tea&change=2&quantity=2")
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow();
        return find("=([^;]+)", cookie);
    }

    /** @return the order's page */
    String checkOut(String basket, String method) {
        return submit("/checkout", "basket=" + basket + "&method=" + method).replace("#pay", "");
    }

    /** The fields of the refund form on an order's page. */
    String refundForm(String page) {
        String html = awaitText(page, "id=\"refund\"");
        return "number=" + find("name=\"number\" value=\"([^\"]+)", html) + "&refundNo="
                + find("name=\"refundNo\" value=\"([^\"]+)", html);
    }

    String awaitPaymentPage(String page) {
        return find("id=\"payment-page\" href=\"([^\"]+)", awaitText(page, "id=\"payment-page\""));
    }

    /** @return the page's HTML */
    String awaitText(String page, String text) {
        Await.holds(TIME_LIMIT, () -> get(page).body().contains(text));
        String html = get(page).body();
        assertThat(html).contains(text);
        return html;
    }

    String redirectOf(String path) {
        return location(get(path));
    }

    /** Sends a form, and repeats it after a 503 as the shop's error page asks. Returns the page that follows. */
    String submit(String path, String form) {
        HttpResponse<String> response = post(path, form);
        for (int reloads = 0; response.statusCode() == 503 && reloads < 10; reloads++) {
            response = post(path, form);
        }
        return location(response);
    }

    private static String location(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    private HttpResponse<String> get(String path) {
        return send(HttpRequest.newBuilder(shop.resolve(path)));
    }

    private HttpResponse<String> post(String path, String form) {
        return send(HttpRequest.newBuilder(shop.resolve(path)).POST(HttpRequest.BodyPublishers.ofString(form)));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        return HTTP.sendAsync(request.timeout(TIME_LIMIT).build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
        return found.group(1);
    }
}
