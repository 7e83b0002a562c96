package dev.paysaga.chaos.bench;

import dev.paysaga.cli.client.Http;
import dev.paysaga.cli.processes.PaymentSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The pages of the web console, as a signed-in operator gets them. */
public final class ConsoleClient implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Pattern CSRF = Pattern.compile("name=\"_csrf\" value=\"([^\"]+)\"");

    private final URI address;
    private final HttpClient http = Http.client()
            .cookieHandler(new CookieManager())
            .connectTimeout(TIMEOUT)
            .build();

    /**
     * Signs in.
     *
     * @throws IllegalStateException if the console refuses it
     */
    public ConsoleClient(PaymentSystem system) {
        address = URI.create("http://127.0.0.1:" + system.ports().of("console").number() + "/");
        Matcher csrf = CSRF.matcher(page("/sign-in"));
        if (!csrf.find()) {
            throw new IllegalStateException("The sign-in page has no form.");
        }
        String form = "_csrf=" + encoded(csrf.group(1)) + "&token="
                + encoded(system.secrets().token("operator", null, List.of("ops")));
        send(HttpRequest.newBuilder(address.resolve("/sign-in"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form)));
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /**
     * A page, or the address to which it redirects.
     *
     * @param path with its query
     * @throws IllegalStateException if it is answered with an error
     */
    public String page(String path) {
        return send(HttpRequest.newBuilder(address.resolve(path)));
    }

    private String send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response =
                    Http.send(http, request.timeout(TIMEOUT), HttpResponse.BodyHandlers.ofString());
            boolean signedOut =
                    response.headers().firstValue("Location").orElse("").contains("/sign-in");
            if (response.statusCode() >= 400 || signedOut) {
                throw new IllegalStateException(response.uri() + " responded with " + response.statusCode());
            }
            return response.headers().firstValue("Location").orElse(response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
