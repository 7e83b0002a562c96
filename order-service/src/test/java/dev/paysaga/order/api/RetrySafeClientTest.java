package dev.paysaga.order.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client of docs/integrate/http.md behind a gateway, which answers the first attempt; the service answers the second. */
final class RetrySafeClientTest {

    private final AtomicInteger attempts = new AtomicInteger();
    private HttpServer gateway;

    @BeforeEach
    void start() throws IOException {
        gateway = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        gateway.start();
    }

    @AfterEach
    void stop() {
        gateway.stop(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {408, 429, 500, 501, 502, 503, 504, 507, 520, 522, 524, 529, 599})
    void an_answer_that_is_not_final_is_retried(int status) throws Exception {
        assertThat(post(status, null).statusCode()).isEqualTo(202);
        assertThat(attempts).hasValue(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {201, 400, 401, 402, 403, 404, 409, 413, 415, 422})
    void a_decision_is_final(int status) throws Exception {
        assertThat(post(status, null).statusCode()).isEqualTo(status);
        assertThat(attempts).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0",
                "Fri, 31 Dec 1999 23:59:59 GMT",
                "Fri Dec 31 23:59:59 1999",
                "soon",
                "-1",
                "1.5",
                "",
                "99999999999999999999"
            })
    void a_date_or_an_invalid_retry_after_does_not_end_the_attempts(String retryAfter) throws Exception {
        assertThat(post(503, retryAfter).statusCode()).isEqualTo(202);
        assertThat(attempts).hasValue(2);
    }

    private HttpResponse<String> post(int first, @Nullable String retryAfter) throws Exception {
        gateway.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            if (retryAfter != null) {
                exchange.getResponseHeaders().set("Retry-After", retryAfter);
            }
            exchange.sendResponseHeaders(attempts.incrementAndGet() == 1 ? first : 202, -1);
            exchange.close();
        });
        URI address = URI.create("http://127.0.0.1:" + gateway.getAddress().getPort());
        return new RetrySafeClient(() -> address, () -> "token").post("/v1/orders", "key", "{}", Duration.ofMinutes(1));
    }
}
