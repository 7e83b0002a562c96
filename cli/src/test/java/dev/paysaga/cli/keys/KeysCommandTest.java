package dev.paysaga.cli.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.paysaga.cli.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The commands against a stub of order-service. */
class KeysCommandTest {

    @TempDir
    Path folder;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Queue<String> responses = new ConcurrentLinkedQueue<>();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final StringWriter errors = new StringWriter();
    private HttpServer server;
    private volatile int status = 200;

    @BeforeEach
    void start() throws IOException {
        Files.writeString(folder.resolve("token"), "a.b.c");
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            requests.add((exchange.getRequestURI() + " "
                            + new String(exchange.getRequestBody().readAllBytes(), UTF_8))
                    .strip());
            byte[] body = responses.remove().getBytes(UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void create_prints_only_the_key_on_standard_output() {
        responses.add("{\"secret\": \"psk_new\", \"notice\": \"acme is new\", \"key\": " + key("1", "AWAITING_APPROVAL")
                + "}");

        assertThat(run("create --merchant acme --name shop --scope orders:write, orders:read --expires 2030-01-31"))
                .isZero();

        assertThat(output.toString(UTF_8)).isEqualTo("psk_new\n");
        assertThat(errors.toString()).contains("acme is new", "another operator");
        assertThat(requests.getFirst())
                .contains(
                        "\"merchantId\":\"acme\"",
                        "\"name\":\"shop\"",
                        "[\"orders:write\",\"orders:read\"]",
                        "\"expiresAt\":\"2030-01-31\"");
    }

    @Test
    void a_refusal_prints_nothing_on_standard_output() {
        status = 409;
        responses.add("{\"detail\": \"The name is taken.\"}");

        assertThat(run("create --merchant acme --name shop --scope orders:read"))
                .isOne();

        assertThat(output.size()).isZero();
        assertThat(errors.toString()).contains("The name is taken.");
    }

    @Test
    void list_reads_all_pages() {
        responses.add("{\"keys\": [" + key("2", "ACTIVE") + "], \"next\": \"2\"}");
        responses.add("{\"keys\": [" + key("1", "REVOKED") + "], \"next\": null}");

        assertThat(run("list")).isZero();

        assertThat(requests).containsExactly("/v1/api-keys", "/v1/api-keys?after=2");
        assertThat(output.toString(UTF_8))
                .containsPattern("acme +shop +psk_…ab12 +active +2030-01-01T12:00:00Z +never +bob +orders:read\n")
                .contains("revoked", "CREATED BY");
    }

    @Test
    void revoke_ends_the_key_that_has_the_name_now() {
        responses.add("{\"keys\": [" + key("2", "EXPIRED") + "," + key("1", "AWAITING_APPROVAL") + "]}");
        responses.add("{}");

        assertThat(run("revoke --merchant acme --name a&b")).isZero();

        assertThat(requests).containsExactly("/v1/api-keys?merchantId=acme&name=a%26b", "/v1/api-keys/1/revocation {}");
    }

    @Test
    void revoke_can_be_repeated_but_fails_for_an_unknown_name() {
        responses.add("{\"keys\": [" + key("1", "REVOKED") + "]}");
        responses.add("{\"keys\": []}");

        assertThat(run("revoke --merchant acme --name shop")).isZero();
        assertThat(run("revoke --merchant acme --name shpo")).isOne();
        assertThat(errors.toString()).contains("no key named shpo");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "revoke --merchant acme --name psk_0123",
                "revoke --merchant psk_0123 --name shop",
                "create --merchant acme --name psk_0123 --scope orders:read",
                "create --merchant psk_0123 --name shop --scope orders:read",
                "list --merchant psk_0123"
            })
    void a_pasted_key_is_neither_sent_nor_printed(String command) {
        responses.add("{\"keys\": []}");

        assertThat(run(command)).isOne();

        assertThat(requests).isEmpty();
        assertThat(errors.toString()).contains("last four characters").doesNotContain("psk_0123");
    }

    private static String key(String id, String state) {
        return """
                {"id": "%s", "merchantId": "acme", "name": "shop", "lastFour": "ab12", "scopes": ["orders:read"], "status": "%s",
                 "createdBy": "bob", "expiresAt": null, "lastUsedAt": "2030-01-01T12:00:00.123456Z"}""".formatted(id, state);
    }

    private int run(String command) {
        CommandLine line = Main.commandLine().setErr(new PrintWriter(errors, true));
        line.setExecutionStrategy(parsed -> {
            parsed.asCommandLineList().getLast().<KeysCommand.Subcommand>getCommand().out =
                    new PrintStream(output, true, UTF_8);
            return new CommandLine.RunLast().execute(parsed);
        });
        return line.execute(("keys " + command + " --service order=http://127.0.0.1:"
                        + server.getAddress().getPort() + " --token-file " + folder.resolve("token"))
                .split(" ", -1));
    }
}
