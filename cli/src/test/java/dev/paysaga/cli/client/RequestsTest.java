package dev.paysaga.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.sun.net.httpserver.HttpServer;
import dev.paysaga.cli.processes.PaymentSystem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class RequestsTest {
    private static final int NO_RESPONSE = 0;

    private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final URI address =
            URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");

    RequestsTest() throws IOException {
        server.createContext("/", exchange -> {
            received.add(exchange.getRequestHeaders().getFirst("Idempotency-Key") + " "
                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            int status = statuses.remove();
            if (status != NO_RESPONSE) {
                exchange.getResponseHeaders().add("Location", "/elsewhere");
                exchange.sendResponseHeaders(status, -1);
            }
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void a_merchant_repeats_a_request_with_its_key_and_counts_each_failure() {
        PaymentSystem system = mock(PaymentSystem.class, RETURNS_DEEP_STUBS);
        when(system.ports().url("order")).thenReturn(address);
        var services = new Services(system);
        statuses.addAll(List.of(503, NO_RESPONSE, 429, 422));

        assertThat(services.post("order", "/v1/orders", "{}", "token", "key").status())
                .isEqualTo(422);
        assertThat(received).hasSize(4).containsOnly("key {}");
        assertThat(services.repeats().reasons()).isEqualTo(Map.of("503", 1L, Repeats.BROKEN, 1L, "429", 1L));
    }

    @Test
    void an_operator_sends_once_and_follows_no_redirect() {
        var client = new OperatorClient("account", address, () -> "token");
        statuses.addAll(List.of(503, 307, NO_RESPONSE));

        assertThat(client.post("v1/x", Map.of()).status()).isEqualTo(503);
        assertThat(client.post("v1/x", Map.of()).status()).isEqualTo(307);
        assertThatThrownBy(() -> client.post("v1/x", Map.of())).hasMessageContaining("did not respond");
        assertThat(received).hasSize(3);
    }

    @Test
    void several_files_keep_their_names() {
        statuses.add(200);
        byte[] content = "content".getBytes(UTF_8);

        new LedgerClient(address, () -> "token")
                .importFiles(
                        "main",
                        List.of(
                                Map.entry("März 1.csv", content),
                                Map.entry("счёт.csv", content),
                                Map.entry("a \"b\" 5%.csv", content)),
                        null,
                        null,
                        false,
                        false);

        assertThat(received.getFirst())
                .contains(
                        "filename*=UTF-8''M%C3%A4rz%201.csv",
                        "filename*=UTF-8''%D1%81%D1%87%D1%91%D1%82.csv", "filename*=UTF-8''a%20%22b%22%205%25.csv");
    }
}
