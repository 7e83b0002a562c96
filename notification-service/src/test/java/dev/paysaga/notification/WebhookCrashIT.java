package dev.paysaga.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderRefunded;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.notification.client.Receiver;
import dev.paysaga.notification.client.Receiver.Behaviour;
import dev.paysaga.notification.client.Receiver.Request;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.testkit.Records;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.testkit.TestTokens;
import dev.paysaga.wire.ConfluentWire;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Webhooks to a difficult receiver, sent by processes of their own that are killed again and again. */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "saga.consumer.enabled=false",
            "paysaga.webhooks.sending=false",
            "paysaga.webhooks.allow=127.0.0.0/8"
        })
@Tag("chaos")
class WebhookCrashIT {

    private static final int ORDERS = 20;
    private static final int KILLS = 3;
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    /** Shared with the processes that send. */
    private static final Map<String, Object> SERVERS = servers();

    private final String merchant = "m-" + UUID.randomUUID();
    private final AtomicInteger requests = new AtomicInteger();

    @Autowired
    private InboxProcessor processor;

    @Autowired
    private ConfluentWire wire;

    @Autowired
    private JdbcClient jdbc;

    @LocalServerPort
    private int port;

    private static Map<String, Object> servers() {
        var servers = new LinkedHashMap<>(TestServers.properties("notification"));
        servers.put("paysaga.webhooks.key-file", KeyFile.create());
        return servers;
    }

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) {
        SERVERS.forEach((name, value) -> registry.add(name, () -> value));
    }

    @Test
    void each_event_arrives_under_one_id_and_first_arrivals_are_in_order() throws Exception {
        try (Receiver receiver = new Receiver("127.0.0.1", 0, difficult())) {
            call("PUT", "", "{\"url\": \"" + receiver.url() + "\"}");
            var records = new Records(wire, new PaymentSaga());
            for (int i = 0; i < ORDERS; i++) {
                UUID order = newId();
                processor.process(List.of(
                        records.of(newId(), new OrderPaid(order, merchant, "T-" + i, "EUR", 600L, null)),
                        records.of(
                                newId(), new OrderRefunded(order, merchant, "T-" + i, "R", "EUR", 600L, 600L, null))));
            }

            for (int kill = 0; kill < KILLS; kill++) {
                int before = receiver.requests().size();
                Process sender = startSender();
                try {
                    await().atMost(DEADLINE).until(() -> receiver.requests().size() > before + 5 || undelivered() == 0);
                } finally {
                    sender.destroyForcibly().waitFor(1, TimeUnit.MINUTES);
                }
            }
            Process last = startSender();
            try {
                await().atMost(DEADLINE)
                        .untilAsserted(() -> assertThat(undelivered()).isZero());
            } finally {
                last.destroyForcibly().waitFor(1, TimeUnit.MINUTES);
            }

            Map<String, List<Request>> byBody =
                    receiver.requests().stream().collect(Collectors.groupingBy(Request::body));
            assertThat(byBody).hasSize(2 * ORDERS);
            assertThat(byBody.values())
                    .allSatisfy(
                            same -> assertThat(same.stream().map(Request::id).distinct())
                                    .hasSize(1));
            assertThat(firstArrivals(receiver.requests()).values())
                    .allSatisfy(types -> assertThat(types).containsExactly("order.paid", "order.refunded"));
        }
    }

    /** Every other request is answered well; the others fail, each in another way. */
    private Behaviour difficult() {
        List<Behaviour> troubles = List.of(
                (request, answer) -> Receiver.write(answer, Receiver.status(500)),
                (request, answer) -> TimeUnit.SECONDS.sleep(3),
                (request, answer) -> drip(answer),
                (request, answer) -> Receiver.write(answer, Receiver.status(429, "retry-after: 1")),
                (request, answer) -> Receiver.write(answer, Receiver.status(302, "location: http://127.0.0.1:1/")),
                (request, answer) -> Receiver.write(answer, Receiver.status(410)),
                (request, answer) -> hundredMegabytes(answer),
                (request, answer) -> {
                    Receiver.write(answer, "HTTP/1.1 200 OK\r\ncontent-length: 1000\r\n\r\nthe beginning");
                    throw new IOException("dies in the middle of its answer");
                },
                (request, answer) -> {
                    throw new IOException("dies before it answers");
                });
        return (request, answer) -> {
            int number = requests.getAndIncrement();
            if (number % 2 == 0) {
                troubles.get(number / 2 % troubles.size()).answer(request, answer);
            } else {
                Receiver.write(answer, Receiver.status(200));
            }
        };
    }

    private static void hundredMegabytes(OutputStream answer) throws IOException {
        Receiver.write(answer, "HTTP/1.1 200 OK\r\ncontent-length: 100000000\r\n\r\n");
        byte[] part = new byte[100_000];
        for (int i = 0; i < 1_000; i++) {
            answer.write(part);
        }
    }

    private static void drip(OutputStream answer) throws IOException, InterruptedException {
        Receiver.write(answer, "HTTP/1.1 200 OK\r\nx-slow: ");
        for (int i = 0; i < 20; i++) {
            TimeUnit.MILLISECONDS.sleep(200);
            Receiver.write(answer, "x");
        }
    }

    private static Map<String, List<String>> firstArrivals(List<Request> all) {
        Map<String, List<String>> types = new HashMap<>();
        List<String> seen = new ArrayList<>();
        for (Request request : all) {
            if (!seen.contains(request.id())) {
                seen.add(request.id());
                String order = request.body().replaceAll(".*\"orderId\":\"([^\"]+)\".*", "$1");
                types.computeIfAbsent(order, any -> new ArrayList<>())
                        .add(request.body().replaceAll("^\\{\"type\":\"([^\"]+)\".*", "$1"));
            }
        }
        return types;
    }

    /** Answers with 410 have disabled the endpoint: its merchant enables it, and asks for what was held meanwhile. */
    private long undelivered() throws Exception {
        if (call("GET", "", "").contains("\"disabledBecause\":\"GONE\"")) {
            call("POST", "/enable", "{}");
            call("POST", "/recoveries", "{\"since\": \"2026-01-01T00:00:00Z\"}");
        }
        return jdbc.sql("select count(*) from webhook_deliveries where status <> 'DELIVERED'")
                .query(Long.class)
                .single();
    }

    private static Process startSender() throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:MetaspaceSize=256m",
                "-XX:ReservedCodeCacheSize=240m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                NotificationApplication.class.getName(),
                "--saga.consumer.enabled=false",
                "--paysaga.webhooks.allow=127.0.0.0/8",
                "--paysaga.webhooks.timeout=1s",
                "--paysaga.webhooks.lease=3s",
                "--paysaga.webhooks.retries=" + "200ms,".repeat(50) + "200ms"));
        SERVERS.forEach((name, value) -> command.add("--" + name + "=" + value));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "webhook-sender.log").toFile())
                .start();
    }

    /** Sends a request about the endpoint. */
    private String call(String method, String path, String body) throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/webhook-endpoints/shop" + path))
                            .header("Authorization", "Bearer " + TestTokens.token(merchant, "notifications:write"))
                            .header("Content-Type", "application/json")
                            .header("Idempotency-Key", UUID.randomUUID().toString())
                            .method(method, HttpRequest.BodyPublishers.ofString(body))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            return answer.body();
        }
    }

    private static UUID newId() {
        return EventIds.next(System.currentTimeMillis());
    }
}
