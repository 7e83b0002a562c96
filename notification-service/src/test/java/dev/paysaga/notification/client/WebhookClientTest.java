package dev.paysaga.notification.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.standardwebhooks.Webhook;
import dev.paysaga.notification.client.Receiver.Behaviour;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests to receivers on loopback. All names are resolved by the tests themselves. */
class WebhookClientTest {

    private static final String SECRET = "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=";
    private static final String BODY = "{\"type\":\"order.paid\",\"timestamp\":\"2026-12-22T16:26:40.000Z\",\"data\":{"
            + "\"orderId\":\"018f0000-0000-7000-8000-00000000000a\",\"outTradeNo\":\"T-1001\",\"merchantId\":\"acme\","
            + "\"status\":\"PAID\",\"currency\":\"EUR\",\"amount\":600,"
            + "\"payerBalance\":{\"owedToPayer\":0,\"returned\":0,\"taken\":600},\"sequence\":1}}";

    /** Long enough for a loaded machine, and short enough to wait for. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final InstantSource CLOCK = InstantSource.system();

    @Test
    void the_signature_is_that_of_the_documentation() {
        var request = request(URI.create("https://shop.example/hooks"));

        assertThat(Signatures.of(request, 1798000000)).isEqualTo("v1,uZ794M8g5LKq/z0DUqxc8C55wG+JOJprwuKgCMeBV/Q=");
    }

    @Test
    void each_secret_signs_and_the_specification_s_library_accepts_both() throws Exception {
        byte[] other = new byte[32];
        try (Receiver receiver = Receiver.answering(Receiver.status(200));
                WebhookClient client = client(loopback(), CLOCK)) {
            WebhookRequest request = request(receiver.url());

            client.send(new WebhookRequest(
                    request.url(),
                    request.id(),
                    request.body(),
                    List.of(other, request.secrets().getFirst()),
                    Map.of()));

            Receiver.Request received = receiver.requests().getFirst();
            assertThat(received.body()).isEqualTo(BODY);
            assertThat(received.headers())
                    .containsEntry("content-type", "application/json")
                    .containsEntry("user-agent", "Paysaga-Webhooks/0.1");
            Map<String, List<String>> headers = new HashMap<>();
            received.headers().forEach((name, value) -> headers.put(name, List.of(value)));
            new Webhook(SECRET).verify(received.body(), headers);
            new Webhook(other).verify(received.body(), headers);
        }
    }

    @Test
    void a_success_is_delivered_whatever_becomes_of_its_body() throws Exception {
        assertThat(answer((request, output) -> Receiver.write(output, Receiver.status(204)))
                        .problem())
                .isNull();
        assertThat(answer((request, output) -> {
                            Receiver.write(output, "HTTP/1.1 200 OK\r\ncontent-length: 1000\r\n\r\nthe beginning");
                            throw new IOException("dies in the middle of its answer");
                        })
                        .problem())
                .isNull();
    }

    @Test
    void a_large_body_is_not_read_to_its_end() throws Exception {
        var written = new AtomicInteger();
        WebhookResponse response = answer((request, output) -> {
            Receiver.write(output, "HTTP/1.1 200 OK\r\ncontent-length: 100000000\r\n\r\n");
            byte[] part = new byte[100_000];
            Arrays.fill(part, (byte) 'x');
            for (int i = 0; i < 1_000; i++) {
                output.write(part);
                written.incrementAndGet();
            }
        });

        assertThat(response.problem()).isNull();
        assertThat(written).hasValueLessThan(1_000);
    }

    @Test
    void a_receiver_that_hangs_or_sends_single_bytes_ends_with_the_time_out() throws Exception {
        var end = new CountDownLatch(1);
        WebhookResponse silent = answer((request, output) -> end.await());
        WebhookResponse dripping = answer((request, output) -> {
            Receiver.write(output, "HTTP/1.1 200 OK\r\nx-header: ");
            while (!end.await(100, TimeUnit.MILLISECONDS)) {
                Receiver.write(output, "x");
            }
        });
        end.countDown();

        assertThat(List.of(silent, dripping)).allSatisfy(response -> {
            assertThat(response.status()).isNull();
            assertThat(response.problem()).isEqualTo("no response within 3 s");
            assertThat(Duration.ofMillis(response.tookMillis())).isBetween(TIMEOUT, TIMEOUT.multipliedBy(3));
        });
    }

    /** Its queue is full, so that the system answers no further connection. */
    @Test
    void a_name_with_many_addresses_that_do_not_answer_ends_with_the_time_out() throws Exception {
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        InetAddress[] addresses = Collections.nCopies(10, loopback).toArray(InetAddress[]::new);
        List<Socket> waiting = new ArrayList<>();
        try (var full = new ServerSocket(0, 1, loopback);
                WebhookClient client = client(name -> addresses, CLOCK)) {
            for (int i = 0; i < 3; i++) {
                var socket = new Socket();
                waiting.add(socket);
                try {
                    socket.connect(full.getLocalSocketAddress(), 200);
                } catch (SocketTimeoutException isFull) {
                    break;
                }
            }

            WebhookResponse response =
                    client.send(request(URI.create("http://shop.example:" + full.getLocalPort() + "/hooks")));

            assertThat(response.status()).isNull();
            assertThat(Duration.ofMillis(response.tookMillis())).isLessThan(TIMEOUT.multipliedBy(2));
        } finally {
            for (Socket socket : waiting) {
                socket.close();
            }
        }
    }

    @Test
    void a_tls_handshake_of_single_bytes_ends_with_the_time_out() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                WebhookClient client = client(loopback(), CLOCK)) {
            Thread.ofVirtual().start(() -> {
                try (Socket socket = server.accept()) {
                    // The header of a handshake record of 16 KiB.
                    socket.getOutputStream().write(new byte[] {22, 3, 3, 64, 0});
                    while (true) {
                        TimeUnit.MILLISECONDS.sleep(100);
                        socket.getOutputStream().write(0);
                    }
                } catch (IOException | InterruptedException closed) {
                    // The client has ended.
                }
            });

            WebhookResponse response =
                    client.send(request(URI.create("https://shop.example:" + server.getLocalPort() + "/hooks")));

            assertThat(response.problem()).isEqualTo("no response within 3 s");
            assertThat(Duration.ofMillis(response.tookMillis())).isLessThan(TIMEOUT.multipliedBy(2));
        }
    }

    @Test
    void a_redirect_is_not_followed_and_its_address_is_told() throws Exception {
        try (Receiver other = Receiver.answering(Receiver.status(200));
                Receiver moved = Receiver.answering(Receiver.status(302, "location: " + other.url()));
                WebhookClient client = client(loopback(), CLOCK)) {
            WebhookResponse response = client.send(request(moved.url()));

            assertThat(response.status()).isEqualTo(302);
            assertThat(response.problem())
                    .isEqualTo("responded with 302 and a redirect to " + other.url() + "; redirects are not followed");
            assertThat(other.connections()).isZero();
        }
    }

    @Test
    void an_answer_tells_when_to_come_back() throws Exception {
        WebhookResponse response =
                answer((request, output) -> Receiver.write(output, Receiver.status(429, "retry-after: 60")));

        assertThat(response)
                .extracting(WebhookResponse::status, WebhookResponse::retryAfter, WebhookResponse::problem)
                .containsExactly(429, "60", "responded with 429");
    }

    @Test
    void the_answer_of_an_address_that_is_not_public_is_not_kept() throws Exception {
        WebhookResponse response = answer(
                (request, output) -> Receiver.write(output, "HTTP/1.1 500 Oops\r\ncontent-length: 6\r\n\r\nsecret"));

        assertThat(response.problem()).isEqualTo("responded with 500");
        assertThat(response.answer()).isNull();
    }

    @Test
    void tls_that_cannot_be_verified_is_a_failure() throws Exception {
        try (Receiver plain = Receiver.answering(Receiver.status(200));
                WebhookClient client = client(loopback(), CLOCK)) {
            WebhookResponse response = client.send(request(URI.create("https://localhost:" + plain.port() + "/hooks")));

            assertThat(response.status()).isNull();
            assertThat(response.problem()).isNotNull();
            assertThat(plain.requests()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"localhost", "127.0.0.1", "2130706433", "127.1", "[::ffff:127.0.0.1]", "[::1]", "shop.example"})
    void no_spelling_of_an_inner_address_leads_to_a_connection(String host) throws Exception {
        var asked = new AtomicInteger();
        HostResolver resolver = name -> {
            asked.incrementAndGet();
            return new InetAddress[] {InetAddress.getLoopbackAddress()};
        };
        try (Receiver inside = Receiver.answering(Receiver.status(200));
                WebhookClient client = new WebhookClient(TIMEOUT, List.of(), resolver, CLOCK, null, null)) {
            WebhookResponse response =
                    client.send(request(URI.create("http://" + host + ":" + inside.port() + "/hooks")));

            assertThat(asked).hasValue(1);
            assertThat(response.refused()).isTrue();
            assertThat(response.problem()).endsWith("has an address that is not public");
            assertThat(inside.connections()).isZero();
        }
    }

    /** Here 127.0.0.2 plays the public address, and 127.0.0.1 the one inside. */
    @Test
    void a_name_that_changes_its_address_between_check_and_connection_leads_nowhere_else() throws Exception {
        InetAddress outer = InetAddress.getByName("127.0.0.2");
        InetAddress inner = InetAddress.getByName("127.0.0.1");
        var asked = new AtomicInteger();
        HostResolver changing = name -> new InetAddress[] {asked.incrementAndGet() == 1 ? outer : inner};
        Behaviour once = (request, output) -> Receiver.write(output, Receiver.status(200, "connection: close"));
        try (Receiver outside = new Receiver("127.0.0.2", 0, once);
                Receiver inside = new Receiver("127.0.0.1", outside.port(), once);
                WebhookClient client =
                        new WebhookClient(TIMEOUT, List.of("127.0.0.2/32"), changing, CLOCK, null, null)) {
            URI url = URI.create("http://shop.example:" + outside.port() + "/hooks");

            assertThat(client.send(request(url)).problem()).isNull();
            assertThat(client.send(request(url)).refused()).isTrue();

            assertThat(asked).hasValue(2);
            assertThat(outside.connections()).isEqualTo(1);
            assertThat(inside.connections()).isZero();
        }
    }

    @Test
    void one_inner_address_refuses_the_whole_name() throws Exception {
        HostResolver both =
                name -> new InetAddress[] {InetAddress.getByName("127.0.0.2"), InetAddress.getByName("127.0.0.1")};
        try (Receiver outside = new Receiver("127.0.0.2", 0, (request, output) -> {});
                WebhookClient client = new WebhookClient(TIMEOUT, List.of("127.0.0.2/32"), both, CLOCK, null, null)) {
            WebhookResponse response =
                    client.send(request(URI.create("http://shop.example:" + outside.port() + "/hooks")));

            assertThat(response.refused()).isTrue();
            assertThat(outside.connections()).isZero();
        }
    }

    @Test
    void a_name_without_an_address_is_a_failure() throws Exception {
        HostResolver unknown = name -> {
            throw new UnknownHostException(name);
        };
        try (WebhookClient client = new WebhookClient(TIMEOUT, List.of(), unknown, CLOCK, null, null)) {
            WebhookResponse response = client.send(request(URI.create("https://shop.example/hooks")));

            assertThat(response.problem()).isEqualTo("the host name cannot be resolved");
            assertThat(response.refused()).isFalse();
        }
    }

    @Test
    void a_webhook_is_signed_with_the_time_of_the_attempt() throws Exception {
        try (Receiver receiver = Receiver.answering(Receiver.status(200));
                WebhookClient client = client(loopback(), () -> Instant.ofEpochSecond(1798000000, 999_999_999))) {
            client.send(request(receiver.url()));

            assertThat(receiver.requests().getFirst().headers())
                    .containsEntry("webhook-id", "01900000-0000-7000-8000-000000000001")
                    .containsEntry("webhook-timestamp", "1798000000")
                    .containsEntry("webhook-signature", "v1,uZ794M8g5LKq/z0DUqxc8C55wG+JOJprwuKgCMeBV/Q=");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1, 9695,",
        "1, 100000,",
        "300, 100,",
        "1, 200000, the response headers exceed 128 KiB",
        "200, 1000, the response headers exceed 128 KiB"
    })
    void response_headers_are_limited_by_their_total_size(int count, int length, String problem) throws Exception {
        String[] headers =
                Collections.nCopies(count, "x-policy: " + "x".repeat(length)).toArray(String[]::new);

        assertThat(answer((request, output) -> Receiver.write(output, Receiver.status(200, headers)))
                        .problem())
                .isEqualTo(problem);
    }

    @Test
    void a_pooled_connection_that_the_receiver_closed_costs_no_attempt() throws Exception {
        Behaviour closing = (request, output) -> {
            Receiver.write(output, Receiver.status(200));
            output.close();
        };
        try (Receiver receiver = new Receiver("127.0.0.1", 0, closing);
                WebhookClient client = client(loopback(), CLOCK)) {
            for (int i = 0; i < 5; i++) {
                assertThat(client.send(request(receiver.url())).problem()).isNull();
            }
            assertThat(receiver.requests()).hasSize(5);
        }
    }

    @Test
    void a_request_that_fails_on_a_new_connection_is_not_repeated() throws Exception {
        try (Receiver receiver = new Receiver("127.0.0.1", 0, (request, output) -> output.close());
                WebhookClient client = client(loopback(), CLOCK)) {
            assertThat(client.send(request(receiver.url())).problem()).isEqualTo("the connection broke off");
            assertThat(receiver.requests()).hasSize(1);
        }
    }

    private static WebhookResponse answer(Behaviour behaviour) throws IOException {
        try (Receiver receiver = new Receiver("127.0.0.1", 0, behaviour);
                WebhookClient client = client(loopback(), CLOCK)) {
            return client.send(request(receiver.url()));
        }
    }

    private static WebhookClient client(HostResolver resolver, InstantSource clock) {
        return new WebhookClient(TIMEOUT, List.of("127.0.0.0/8"), resolver, clock, null, null);
    }

    private static HostResolver loopback() {
        return name -> new InetAddress[] {InetAddress.getByName("127.0.0.1")};
    }

    private static WebhookRequest request(URI url) {
        return new WebhookRequest(
                url,
                UUID.fromString("01900000-0000-7000-8000-000000000001"),
                BODY.getBytes(StandardCharsets.UTF_8),
                List.of(Base64.getDecoder().decode(SECRET)),
                Map.of());
    }
}
