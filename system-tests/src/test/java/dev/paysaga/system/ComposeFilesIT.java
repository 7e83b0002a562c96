package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Layout;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        Layout.delete(Path.of(docker.variable("PAYSAGA_STATE")));
    }

    @AfterEach
    void removeContainers() {
        compose("down", "--volumes", "--remove-orphans");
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
    void a_database_accepts_new_passwords_without_a_failed_login() throws IOException {
        succeeds("up", "--wait", "order-db");
        for (String role : List.of("order_app", "order_relay")) {
            Files.writeString(secret(role + ".password"), UUID.randomUUID().toString());
        }

        succeeds("up", "--wait", "order-db");

        assertThat(Await.holds(HEALTH_CHECKS, () -> healthCheck() && logIn("app") && logIn("relay")))
                .isTrue();
        assertThat(succeeds("logs", "order-db")).doesNotContain("FATAL");
    }

    private boolean healthCheck() {
        return compose("exec", "-T", "order-db", "bash", "/run/secrets/paysaga/roles.sh")
                        .code()
                == 0;
    }

    @Test
    void the_terminal_names_a_database_that_does_not_start() {
        succeeds("up", "--wait", "order-db");
        succeeds("exec", "-T", "order-db", "bash", "-c", "echo 'no setting' >> $PGDATA/postgresql.conf");
        succeeds("stop", "order-db");
        // Any container that depends on it, without a build.
        Path client = write("client.yml", """
                services:
                  client: { image: "postgres:17", command: "true", depends_on: { order-db: { condition: service_healthy } } }
                """);

        CommandLine.Result up = compose("--file", client.toString(), "up", "client");

        assertThat(up.code()).isNotZero();
        assertThat(up.output()).containsPattern("dependency failed to start: .*order-db");
        assertThat(succeeds("logs", "order-db")).contains("FATAL");
    }

    @Test
    void all_secrets_come_back_from_the_volumes() throws IOException {
        succeeds("run", "--rm", "prepare");
        Map<Path, String> before = secrets();
        Layout.delete(secret(""));

        succeeds("run", "--rm", "prepare");

        assertThat(before).containsKeys(secret("jwt-private.pem"), secret("provider-keys"), secret("webhook-keys"));
        assertThat(secrets()).isEqualTo(before);
    }

    /** A semicolon ends a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # volume  | folder        | then used | kept in a copy
            1 a;      | ' 1  a\\r;;' | 1 a;      |
            1 a;      | 2 b;1 a;      | 2 b;1 a;  |
            2 b;1 a;  | 2 b;          | 2 b;      | 2 b;1 a;
            2 b;1 a;  | 1 a;          | 2 b;1 a;  |
            1 a;      | ''            | 1 a;      |
            """)
    void a_key_file_can_be_rotated_and_no_key_is_lost(String volume, String folder, String used, @Nullable String copy)
            throws IOException {
        startWithKeys(volume);

        startWithKeys(folder);

        assertThat(Files.readString(secret("webhook-keys"))).isEqualToIgnoringWhitespace(lines(used));
        assertThat(keysInVolume()).isEqualToIgnoringWhitespace(lines(used));
        assertThat(replacedKeys()).isEqualTo(copy == null ? List.of() : List.of(lines(copy)));
    }

    @ParameterizedTest
    @CsvSource({"1 a;, 1 b;", "2 b;1 a;, 2 c;1 a;"})
    void other_keys_stop_the_start_and_change_nothing(String volume, String folder) throws IOException {
        startWithKeys(volume);
        Files.writeString(secret("webhook-keys"), lines(folder));
        Map<Path, String> before = secrets();

        CommandLine.Result result = compose("run", "--rm", "prepare");

        assertThat(result.code()).isOne();
        assertThat(result.output()).contains("(webhook-keys)", "rename the folder .paysaga", "down --volumes");
        assertThat(secrets()).isEqualTo(before);
        assertThat(keysInVolume()).isEqualTo(lines(volume));
    }

    @Test
    void a_key_is_replaced_once_its_volume_is_removed() throws IOException {
        startWithKeys("1 a;");
        Map<Path, String> before = secrets();
        succeeds("down");
        Files.delete(secret("jwt-private.pem"));
        String project = docker.variable("COMPOSE_PROJECT_NAME");
        docker.program("docker", "volume", "rm", project + "_notification-secrets", project + "_console-key");

        startWithKeys("1 b;");

        assertThat(keysInVolume()).isEqualTo(lines("1 b;"));
        assertThat(secret("jwt-public.pem")).content().isNotEqualTo(before.get(secret("jwt-public.pem")));
        assertThat(secret("provider-keys")).hasContent(before.get(secret("provider-keys")));
    }

    @Test
    void a_restore_brings_its_own_keys_and_keeps_a_copy_of_the_others() throws IOException {
        startWithKeys("1 a;");
        Files.writeString(secret("webhook-keys"), lines("1 b;"));
        docker.with("PAYSAGA_DOMAIN", "pay.localhost")
                .with("PAYSAGA_PUBLIC_URL", "https://pay.localhost")
                .with("PAYSAGA_OWNER", "0:0");
        String[] prepare = {"--file", clone.resolve(SERVER).toString(), "run", "--rm", "prepare"};
        try {
            assertThat(compose(prepare).output()).contains("(webhook-keys)", "./paysaga down --volumes");
            Files.createFile(secret("").resolveSibling("restoring"));

            succeeds(prepare);

            assertThat(keysInVolume()).isEqualTo(lines("1 b;"));
            assertThat(replacedKeys()).containsExactly(lines("1 a;"));
        } finally {
            compose("--file", clone.resolve(SERVER).toString(), "down", "--volumes");
        }
    }

    private void startWithKeys(String keys) {
        Layout.write(secret("webhook-keys"), lines(keys));
        succeeds("run", "--rm", "prepare");
    }

    private static String lines(String keys) {
        return keys.replace(";", "\n").replace("\\r", "\r");
    }

    private String keysInVolume() {
        return succeeds(
                "--progress",
                "quiet",
                "run",
                "--rm",
                "--entrypoint",
                "cat",
                "prepare",
                "/give/notification/webhook-keys");
    }

    private List<String> replacedKeys() throws IOException {
        return secrets().entrySet().stream()
                .filter(file -> file.getKey().toString().contains(".replaced-"))
                .map(Map.Entry::getValue)
                .toList();
    }

    private Path secret(String name) {
        return Path.of(docker.variable("PAYSAGA_STATE"), "secrets", name);
    }

    private Map<Path, String> secrets() throws IOException {
        var secrets = new HashMap<Path, String>();
        try (Stream<Path> files = Files.list(secret(""))) {
            for (Path file : files.toList()) {
                secrets.put(file, Files.readString(file));
            }
        }
        return secrets;
    }

    private Path write(String name, String content) {
        Layout.write(clone.resolve(name), content);
        return clone.resolve(name);
    }

    @Test
    void the_command_line_reads_the_examples_of_the_clone() throws IOException {
        assertThat(docker.compose("build", "paysaga").code()).isZero();
        Path example = write("examples/mine.xml", Files.readString(Repository.ROOT.resolve("examples/statement.xml")));
        Files.setPosixFilePermissions(example, PosixFilePermissions.fromString("rw-------"));
        Files.setPosixFilePermissions(clone.resolve("examples"), PosixFilePermissions.fromString("rwx------"));

        assertThat(succeeds("run", "--rm", "paysaga", "statements", "read", "examples/mine.xml"))
                .contains("EUR");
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
        assertThat(services.fieldNames())
                .toIterable()
                .contains("backup")
                .doesNotContain("shop", "sandbox", "saga", "cli");
        assertThat(services.toString())
                .doesNotContain("SPRING_APPLICATION_JSON", "ORDER_DEADLINES", "COMPOSEDEMO", "CONSOLE_GUEST");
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
    void a_server_has_no_address_in_the_networks_of_kafka_and_the_registry() throws IOException {
        docker.with("PAYSAGA_DOMAIN", "pay.localhost")
                .with("PAYSAGA_PUBLIC_URL", "https://pay.localhost")
                .with("PAYSAGA_OWNER", "0:0");
        String server = clone.resolve(SERVER).toString();
        try {
            succeeds("--file", server, "up", "--wait", "kafka", "registry");
            succeeds("--file", server, "exec", "-T", "registry", "bash", "-c", "exec 3<>/dev/tcp/kafka/19092");

            for (String container : List.of("paysaga-files-kafka-1", "paysaga-files-registry-1")) {
                JsonNode networks = new ObjectMapper()
                        .readTree(docker.program("docker", "inspect", container).output())
                        .findPath("Networks");
                assertThat(networks.findValuesAsText("NetworkID")).isNotEmpty();
                for (String id : networks.findValuesAsText("NetworkID")) {
                    // The JDK lists no interface that has no address at all.
                    assertThat(Path.of("/sys/class/net/br-" + id.substring(0, 12)))
                            .exists();
                    assertThat(Stream.ofNullable(NetworkInterface.getByName("br-" + id.substring(0, 12)))
                                    .flatMap(NetworkInterface::inetAddresses))
                            .noneMatch(Inet4Address.class::isInstance);
                }
                assertThat(networks.findValuesAsText("GlobalIPv6Address")).containsOnly("");
            }
        } finally {
            compose("--file", server, "down", "--volumes");
        }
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
