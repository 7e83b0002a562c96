package dev.paysaga.notification.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.standardwebhooks.Webhook;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The receiver of docs/integrate/webhooks.md runs as it stands there, and accepts what is sent. */
class DocumentedReceiversIT {

    private static final Duration DEADLINE = Duration.ofMinutes(2);

    private static final byte[] SECRET = "0123456789abcdef0123456789abcdef".getBytes(StandardCharsets.US_ASCII);
    private static final String SECRET_TEXT = "whsec_" + Base64.getEncoder().encodeToString(SECRET);
    private static final String BODY = "{\"type\":\"order.paid\",\"data\":{\"note\":\"Grüße\"}}";

    @TempDir
    private Path folder;

    @Test
    void the_receiver_in_java_accepts_signed_webhooks_only_and_drops_repetitions() throws Exception {
        Path source = Files.writeString(folder.resolve("Receiver.java"), code("java"));
        Path library = Path.of(Webhook.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());

        verify(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dfile.encoding=UTF-8",
                "-Dstdout.encoding=UTF-8",
                "-cp",
                library.toString(),
                source.toString()));
    }

    private void verify(List<String> command) throws Exception {
        int port = freePort();
        Path output = folder.resolve("output");
        var words = new java.util.ArrayList<>(command);
        words.addAll(List.of(Integer.toString(port), SECRET_TEXT));
        Process receiver = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        HostResolver loopback = name -> new InetAddress[] {InetAddress.getByName("127.0.0.1")};
        try (var client = new WebhookClient(
                Duration.ofSeconds(15), List.of("127.0.0.0/8"), loopback, InstantSource.system(), null, null)) {
            URI url = URI.create("http://127.0.0.1:" + port + "/hooks");
            UUID id = UUID.randomUUID();
            byte[] body = BODY.getBytes(StandardCharsets.UTF_8);
            byte[] other = new byte[32];

            await().atMost(DEADLINE)
                    .untilAsserted(() -> assertThat(
                                    client.send(new WebhookRequest(url, id, body, List.of(other, SECRET), Map.of()))
                                            .status())
                            .as(Files.readString(output))
                            .isEqualTo(204));
            assertThat(client.send(new WebhookRequest(url, id, body, List.of(SECRET), Map.of()))
                            .status())
                    .isEqualTo(204);
            assertThat(client.send(new WebhookRequest(url, UUID.randomUUID(), body, List.of(other), Map.of()))
                            .status())
                    .isEqualTo(400);

            await().atMost(DEADLINE)
                    .untilAsserted(() -> assertThat(Files.readAllLines(output)).containsExactly(BODY));
        } finally {
            receiver.destroyForcibly().waitFor(1, TimeUnit.MINUTES);
        }
    }

    private static String code(String language) throws IOException {
        Matcher block = Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("../docs/integrate/webhooks.md")));
        assertThat(block.find()).isTrue();
        return block.group(1);
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
