package dev.paysaga.cli.operators;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The commands against a stub of the console. */
class OperatorsCommandTest {

    private static final String LINK = "https://pay.example/invitation#0a1b";

    @TempDir
    Path folder;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final StringWriter errors = new StringWriter();
    private HttpServer server;
    private volatile String path;
    private volatile String body;
    private volatile int status = 200;
    private volatile String response = """
            {"name": "alice", "role": "approver", "link": "%s", "expiresAt": "2026-01-02T09:30:00.000000Z"}""".formatted(LINK);

    @BeforeEach
    void start() throws IOException {
        Files.writeString(folder.resolve("token"), "a.b.c");
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            path = exchange.getRequestURI().toString();
            body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(response.getBytes(UTF_8));
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            invite --name alice --role approver   | invitations  | {"name": "alice", "role": "approver"} | LINK
            recover --name alice                  | recoveries   | {"name": "alice"}                     | LINK
            set-role --name alice --role operator | role-changes | {"name": "alice", "role": "operator"} | Changed the role of alice.
            remove --name alice                   | removals     | {"name": "alice"}                     | Removed alice.
            remove --name alice --keep a/b c/d    | removals     | {"name": "alice", "keep": ["a/b", "c/d"]} | Removed alice.
            set-role --name al --role x --revoke all | role-changes | {"name": "al", "role": "x", "revoke": ["all"]} | Changed the role of al.
            """)
    void a_command_calls_the_console_and_prints_one_line(String command, String route, String sent, String printed)
            throws IOException {
        assertThat(run(command)).isZero();

        var json = new ObjectMapper();
        assertThat(path).isEqualTo("/v1/operators/" + route);
        assertThat(json.readTree(body)).isEqualTo(json.readTree(sent));
        assertThat(output.toString(UTF_8).lines()).containsExactly(printed.replace("LINK", LINK));
        assertThat(errors.toString()).doesNotContain(LINK);
    }

    @ParameterizedTest
    @CsvSource({"remove --name alice", "set-role --name alice --role read-only"})
    void a_secret_in_use_is_named_and_the_command_fails(String command) {
        status = 409;
        response = """
                {"detail": "alice may still have other access.", "credentials": [
                  {"label": "acme/shop", "outcome": "UNDECIDED", "detail": "It still works."},
                  {"label": "webhook:acme/default", "outcome": "KEPT", "detail": "Webhooks.", "newSecret": "whsec_1"}]}""";

        assertThat(run(command)).isEqualTo(1);

        assertThat(output.toString(UTF_8).lines())
                .containsExactly(
                        "acme/shop: It still works.", "webhook:acme/default: Webhooks.", "  New secret: whsec_1");
        assertThat(errors.toString()).contains("may still have other access", "--keep all", "--revoke all");
    }

    @Test
    void the_list_has_a_row_for_each_operator() {
        response = """
                {"operators": [{"name": "bob", "role": "operator", "passkeys": 0, "linkExpiresAt": "2026-01-02T09:30:00.000000Z"}],
                 "accessRemains": ["alice"], "suspended": ["bob"]}""";

        assertThat(run("list")).isZero();

        assertThat(output.toString(UTF_8)).containsPattern("bob +operator +0 +- +2026-01-02 09:30 UTC");
        assertThat(errors.toString()).contains("alice may still have access", "bob is suspended", "confirm");
    }

    @Test
    void a_refusal_prints_its_reason_and_no_link() {
        status = 409;
        response = "{\"detail\": \"alice already has a passkey.\"}";

        assertThat(run("invite --name alice --role approver")).isEqualTo(1);

        assertThat(errors.toString()).contains("alice already has a passkey.");
        assertThat(output.size()).isZero();
    }

    private int run(String command) {
        CommandLine line = Main.commandLine().setErr(new PrintWriter(errors, true));
        line.setExecutionStrategy(parsed -> {
            parsed.asCommandLineList().getLast().<OperatorsCommand.ConsoleCall>getCommand().out =
                    new PrintStream(output, true, UTF_8);
            return new CommandLine.RunLast().execute(parsed);
        });
        return line.execute(("operators " + command + " --service console=http://127.0.0.1:"
                        + server.getAddress().getPort() + " --token-file " + folder.resolve("token"))
                .split(" ", -1));
    }
}
