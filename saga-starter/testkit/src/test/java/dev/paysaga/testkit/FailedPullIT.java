package dev.paysaga.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Against a mock of the Docker Engine API, which reports a failed pull by its status or, once the pull has begun, inside a 200.
 * Testcontainers chooses its engine once per JVM, so each case starts one.
 */
final class FailedPullIT {

    private final List<String> pulls = new CopyOnWriteArrayList<>();

    @TempDir
    Path home;

    static final class UsersTest {
        public static void main(String[] arguments) {
            PostgresServer.start().close();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgres            | 500 | no such host   | {"message": "dial tcp: no such host"}
            postgres            | 200 | unexpected EOF | {"status": "Pulling"} {"error": "unexpected EOF", "errorDetail": {"message": "unexpected EOF"}}
            testcontainers/ryuk | 500 | no such host   | {"message": "dial tcp: no such host"}
            """)
    void a_failed_pull_is_not_repeated_and_names_the_setting(String missing, int status, String cause, String body)
            throws Exception {
        var engine = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", call -> {
            String path = call.getRequestURI().getPath();
            if (path.endsWith("/images/create")) {
                pulls.add(call.getRequestURI().getQuery());
                respond(call, status, body);
            } else if (path.endsWith("/images/json")) {
                respond(call, 200, "[]");
            } else if (path.contains("/images/" + missing)) {
                respond(call, 404, "{\"message\": \"No such image\"}");
            } else {
                respond(call, 200, "{\"OSType\": \"linux\", \"IndexServerAddress\": \"127.0.0.1\"}");
            }
        });
        engine.start();
        try {
            assertThat(runTestWith(engine))
                    .contains("could not pull the image " + missing, "PAYSAGA_TEST_SERVERS=embedded", cause);
            assertThat(pulls).singleElement().asString().contains(missing);
        } finally {
            engine.stop(0);
        }
    }

    private String runTestWith(HttpServer engine) throws IOException, InterruptedException {
        var command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Duser.home=" + home,
                        UsersTest.class.getName())
                .redirectErrorStream(true);
        command.environment().clear();
        command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        command.environment()
                .put("DOCKER_HOST", "tcp://127.0.0.1:" + engine.getAddress().getPort());
        Process test = command.start();
        String output = new String(test.getInputStream().readAllBytes(), UTF_8);
        assertThat(test.waitFor()).as(output).isOne();
        return output;
    }

    private static void respond(HttpExchange call, int status, String json) throws IOException {
        try (call) {
            call.getResponseHeaders().set("Content-Type", "application/json");
            call.sendResponseHeaders(status, 0);
            call.getResponseBody().write(json.getBytes(UTF_8));
        }
    }
}
