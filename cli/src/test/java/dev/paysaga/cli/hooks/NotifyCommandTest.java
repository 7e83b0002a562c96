package dev.paysaga.cli.hooks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.paysaga.cli.client.OperatorClient;
import dev.paysaga.cli.processes.StackFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Against a stub of notification-service, which has the endpoint "old". */
class NotifyCommandTest {

    private static final String RESPONSE = """
            {"endpoints": [{"name": "old", "url": "mailto:old@shop.example", "status": "DISABLED"}],
             "delivered": %s, "problem": "no mail server is configured", "secrets": [{"secret": "whsec_1"}]}""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a@shop.example            | true  | PUT new{"url":"mailto:a@shop.example"} POST new/pings POST new/enable | Sent a test
            mailto:a@shop.example     | false | PUT new{"url":"mailto:a@shop.example"} POST new/pings DELETE new | no mail server
            https://shop.example/a@b  | true  | PUT new{"url":"https://shop.example/a@b"} POST new/pings POST new/enable GET new/secrets | whsec_1
            old@shop.example          | true  | POST old/pings POST old/enable | Sent a test
            old@shop.example          | false | POST old/pings                 | Nothing was changed
            --remove old@shop.example | true  | DELETE old                     | Removed
            --remove a@shop.example   | true  | ''                             | gets no notifications
            --remove                  | true  | ''                             | ADDRESS is
            shop.example              | true  | ''                             | must begin with https://
            --                        | true  | ''                             | DISABLED  mailto:old@shop.example
            """)
    void a_new_address_is_kept_only_if_its_test_message_arrives(
            String arguments, boolean delivered, String requests, String printed) throws IOException {
        var received = new StringBuffer();
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/v1/webhook-endpoints", exchange -> {
            received.append(exchange.getRequestMethod() + " " + exchange.getRequestURI()
                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8) + " ");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(RESPONSE.formatted(delivered).getBytes(UTF_8));
            exchange.close();
        });
        server.start();
        var output = new ByteArrayOutputStream();
        var out = new PrintStream(output, true, UTF_8);
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");

        try {
            CommandLine.populateCommand(new NotifyCommand(), arguments.split(" ", -1))
                    .run(new OperatorClient("notification", address, () -> "token"), out);
        } catch (StackFailure | CommandLine.ParameterException e) {
            out.println(e.getMessage());
        } finally {
            server.stop(0);
        }

        assertThat(received.toString()
                        .replaceAll("GET /v1/webhook-endpoints |/v1/webhook-endpoints/|\\{}", "")
                        .replaceAll("notify-[\\w-]+", "new")
                        .strip())
                .isEqualTo(requests);
        assertThat(output.toString(UTF_8)).contains(printed);
    }
}
