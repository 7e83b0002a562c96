package dev.paysaga.console.differences;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.paysaga.reconciliation.Statements;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.testkit.TestTokens;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The console is ready before order-service. */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"paysaga.reconciliation.every=300ms", "paysaga.reconciliation.poll=20ms"})
@DirtiesContext
class ReconciliationStartIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final AtomicBoolean ORDER_STARTED = new AtomicBoolean();

    /** Requests for order-service's statement that got no response. */
    private static final AtomicInteger DROPPED = new AtomicInteger();

    private static HttpServer services;

    @Autowired
    private ReconciliationJobs jobs;

    @Autowired
    private ReconciliationStore reconciliations;

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) throws IOException {
        TestServers.properties("early_console").forEach((name, value) -> registry.add(name, () -> value));
        services = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        services.createContext("/", ReconciliationStartIT::respond);
        services.start();
        for (String service : Statements.SERVICES) {
            registry.add(
                    "paysaga.reconciliation.services." + service,
                    () -> "http://127.0.0.1:" + services.getAddress().getPort() + "/" + service + "/");
        }
        String signingKey = TestTokens.signingKey().toString();
        registry.add("paysaga.reconciliation.signing-key", () -> signingKey);
    }

    private static void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            if (!path.endsWith("/v1/statement")) {
                exchange.sendResponseHeaders(404, -1);
            } else if (path.startsWith("/order/") && !ORDER_STARTED.get()) {
                DROPPED.incrementAndGet();
            } else {
                byte[] body = "{\"complete\":true}".getBytes(UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    @AfterAll
    static void stop() {
        services.stop(0);
    }

    @Test
    void only_a_requested_reconciliation_starts_before_all_services_respond() {
        awaitTries();
        assertThat(all()).isEmpty();

        UUID requested = jobs.request("an operator").reconciliationId();
        await().atMost(TIMEOUT).until(() -> reconciliations.latest().isPresent());
        awaitTries();
        assertThat(all()).singleElement().satisfies(run -> {
            assertThat(run.reconciliationId()).isEqualTo(requested);
            assertThat(run.failure()).contains("the statement of order cannot be read");
        });

        ORDER_STARTED.set(true);
        await().atMost(TIMEOUT).until(() -> reconciliations.lastDone().isPresent());
        assertThat(all())
                .filteredOn(run -> run.status().equals("FAILED"))
                .extracting(Reconciliation::reconciliationId)
                .containsExactly(requested);
    }

    /** So many tries take longer than the time between two scheduled reconciliations. */
    private static void awaitTries() {
        int before = DROPPED.get();
        await().atMost(TIMEOUT).until(() -> DROPPED.get() > before + 40);
    }

    private List<Reconciliation> all() {
        return reconciliations.list(null, 100);
    }
}
