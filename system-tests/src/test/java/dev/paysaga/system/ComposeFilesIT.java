package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paysaga.stack.processes.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Single containers of {@code docker-compose.yml}, from a clone whose files only their owner can read, as with umask 077. */
@ExtendWith(DockerEngine.class)
@Tag("containers")
final class ComposeFilesIT {

    private static final String SERVER = "deploy/server/docker-compose.server.yml";

    private static final String LOG_IN = """
            PGPASSWORD=$(cat /run/secrets/paysaga/order_%s) \
            psql --host "$(hostname -i)" --username order_%1$s --dbname paysaga_order --command "select 1"
            """;

    private static final String DROP_DATABASE_AND_ROLES = """
            sed -i '/^host all all all /d' "$PGDATA/pg_hba.conf"
            psql --username postgres --command 'drop database paysaga_order with (force)' \
                --command 'drop role order_app' --command 'drop role order_relay' --command 'select pg_reload_conf()'
            """;

    private static final String INCOMPLETE_DATA_FOLDER =
            "mkdir $PGDATA/base $PGDATA/global && echo 17 > $PGDATA/PG_VERSION";

    private static final Duration HEALTH_CHECKS = Duration.ofMinutes(2);

    private final CommandLine docker = new CommandLine("compose-files").with("COMPOSE_PROJECT_NAME", "paysaga-files");

    @TempDir
    private Path clone;

    @BeforeEach
    void copyFiles() throws IOException {
        try (Stream<Path> files = Stream.concat(
                Stream.of("docker-compose.yml", "docker-compose.podman.yml").map(Repository.ROOT::resolve),
                Files.walk(Repository.ROOT.resolve("deploy")))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = clone.resolve(Repository.ROOT.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
                Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
            }
        }
        compose("down", "--volumes");
    }

    @AfterEach
    void removeContainers() {
        compose("down", "--volumes");
    }

    @Test
    void a_database_whose_first_start_was_interrupted_is_completed() {
        succeeds("up", "--wait", "order-db");
        assertThat(logIn("app")).isTrue();
        assertThat(logIn("relay")).isTrue();

        succeeds("exec", "-T", "order-db", "bash", "-euc", DROP_DATABASE_AND_ROLES);
        assertThat(logIn("app")).isFalse();

        assertThat(Await.holds(HEALTH_CHECKS, () -> logIn("app") && logIn("relay")))
                .isTrue();
    }

    @Test
    void a_database_that_was_killed_while_it_wrote_its_first_files_is_created_again() {
        succeeds("run", "--rm", "--entrypoint", "bash", "order-db", "-c", INCOMPLETE_DATA_FOLDER);

        succeeds("up", "--wait", "order-db");

        assertThat(logIn("app")).isTrue();
    }

    @Test
    void a_database_accepts_new_passwords_after_the_old_ones_were_deleted() throws IOException {
        succeeds("up", "--wait", "order-db");
        Path secrets = Path.of(docker.variable("PAYSAGA_STATE"), "secrets");
        for (String role : List.of("order_app", "order_relay")) {
            Files.delete(secrets.resolve(role + ".password"));
        }

        succeeds("up", "--wait", "order-db");

        assertThat(Await.holds(HEALTH_CHECKS, () -> logIn("app") && logIn("relay")))
                .isTrue();
    }

    @Test
    void the_broker_accepts_all_compressions_and_writes_no_log_files() throws Exception {
        succeeds("up", "--wait", "kafka");
        String broker = "127.0.0.1:" + docker.variable("PAYSAGA_KAFKA_PORT");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker))) {
            admin.createTopics(List.of(new NewTopic("compressed", 1, (short) 1)))
                    .all()
                    .get();
        }

        for (String compression : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            assertThat(send(broker, compression)).as(compression).isNotNegative();
        }
        assertThat(succeeds("exec", "-T", "kafka", "ls", "/usr/logs")).isBlank();
    }

    @Test
    void the_file_for_podman_has_no_start_interval() {
        String settings = succeeds(
                "--file",
                clone.resolve("docker-compose.podman.yml").toString(),
                "--profile",
                "observability",
                "config");

        // The templates at the end are not services.
        assertThat(settings.substring(0, settings.indexOf("\nx-")))
                .contains("start_period")
                .doesNotContain("start_interval");
    }

    @Test
    void a_server_publishes_only_caddy_and_fits_in_three_and_a_half_gibibytes() throws IOException {
        docker.with("PAYSAGA_DOMAIN", "pay.localhost")
                .with("PAYSAGA_PUBLIC_URL", "https://pay.localhost")
                .with("PAYSAGA_OWNER", "0:0");

        String settings = succeeds("--file", clone.resolve(SERVER).toString(), "config", "--format", "json");

        JsonNode services = new ObjectMapper().readTree(settings).path("services");
        assertThat(services.fieldNames()).toIterable().contains("backup").doesNotContain("shop", "sandbox", "cli");
        assertThat(services.findValues("ports")).containsExactly(services.at("/caddy/ports"));
        assertThat(services.at("/caddy/ports").findValuesAsText("published")).containsExactly("80", "443");
        assertThat(services.findValuesAsText("pull_policy")).containsOnly("never");
        assertThat(services.findValuesAsText("ORDER_REQUESTS_CHANGES")).containsExactly("false");
        assertThat(services.findValuesAsText("SAGA_OPS_MONEYSCOPE")).hasSize(5).containsOnly("ops:money");
        assertThat(services)
                .allMatch(service -> service.at("/logging/options").has("max-size") && service.has("mem_limit"));
        assertThat(services.valueStream()
                        .filter(service -> service.path("restart").asText().equals("unless-stopped"))
                        .mapToLong(service -> service.path("mem_limit").asLong()))
                .hasSize(services.size() - 1)
                .satisfies(limits -> assertThat(
                                limits.stream().mapToLong(limit -> limit).sum())
                        .isLessThanOrEqualTo(3584L << 20));
    }

    @Test
    void caddy_responds_without_the_services_and_refuses_requests_during_an_upgrade() throws IOException {
        String port = docker.variable("PAYSAGA_SHOP_PORT");
        String url = "https://pay.localhost:" + port;
        docker.with("PAYSAGA_DOMAIN", "pay.localhost")
                .with("PAYSAGA_LOCAL_DOMAIN", "pay.localhost")
                .with("PAYSAGA_PUBLIC_URL", url)
                .with("PAYSAGA_OWNER", "0:0")
                .with("PAYSAGA_BIND_ADDRESS", "127.0.0.1")
                .with("PAYSAGA_HTTPS_PORT", port)
                .with("PAYSAGA_HTTP_PORT", docker.variable("PAYSAGA_CONSOLE_PORT"));
        String server = clone.resolve(SERVER).toString();
        try {
            succeeds("--file", server, "up", "--wait", "caddy");
            assertThat(Await.holds(HEALTH_CHECKS, () -> get(url + "/status").equals("Service Unavailable 503")))
                    .isTrue();
            assertThat(get(url + "/v1/orders"))
                    .contains("problem:unavailable", "\"status\":502")
                    .endsWith("} 502");
            assertThat(get(url + "/orders"))
                    .startsWith("The console is not responding")
                    .endsWith(" 502");
            Path large = Files.write(clone.resolve("large"), new byte[400_000]);
            assertThat(get(url + "/v1/orders", "--data-binary", "@" + large))
                    .contains("payload-too-large")
                    .endsWith("} 413");

            succeeds("--file", server, "exec", "-T", "caddy", "touch", "/certificates/closed");
            succeeds("--file", server, "restart", "--no-deps", "caddy");
            succeeds("--file", server, "up", "--wait", "--no-deps", "caddy");

            assertThat(get(url + "/status")).isEqualTo("Service Unavailable 503");
            assertThat(get(url + "/v1/orders")).contains("urn:paysaga:problem:").endsWith("} 503");
            assertThat(get(url + "/orders"))
                    .startsWith("Paysaga is being upgraded")
                    .endsWith(" 503");
        } finally {
            compose("--file", server, "down", "--volumes");
        }
    }

    /** The body and the status. The certificate is from Caddy's own authority. */
    private String get(String url, String... options) {
        var arguments = new ArrayList<>(
                List.of("--silent", "--insecure", "--noproxy", "*", "--write-out", " %{http_code}", url));
        arguments.addAll(List.of(options));
        return docker.program("curl", arguments.toArray(String[]::new)).output();
    }

    @Test
    void the_demo_does_not_start_with_the_secrets_of_a_server() throws IOException {
        Path state = Files.createDirectories(clone.resolve("server"));
        Files.createFile(state.resolve("server.env"));
        docker.with("PAYSAGA_STATE", state.toString());

        CommandLine.Result result = compose("run", "--rm", "prepare");

        assertThat(result.output()).contains("This is a server installation");
        assertThat(result.code()).isOne();
    }

    private static long send(String broker, String compression) throws ExecutionException, InterruptedException {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", broker, "compression.type", compression),
                new StringSerializer(),
                new StringSerializer())) {
            return producer.send(new ProducerRecord<>("compressed", "tea ".repeat(1_000)))
                    .get()
                    .offset();
        }
    }

    private boolean logIn(String role) {
        return compose("exec", "-T", "order-db", "bash", "-euc", LOG_IN.formatted(role))
                        .code()
                == 0;
    }

    private String succeeds(String... arguments) {
        CommandLine.Result result = compose(arguments);
        assertThat(result.code()).as(result.output()).isZero();
        return result.output();
    }

    private CommandLine.Result compose(String... arguments) {
        var command = new ArrayList<>(List.of(
                "compose",
                "--project-directory",
                clone.toString(),
                "--file",
                clone.resolve("docker-compose.yml").toString()));
        command.addAll(List.of(arguments));
        return docker.program("docker", command.toArray(String[]::new));
    }
}
