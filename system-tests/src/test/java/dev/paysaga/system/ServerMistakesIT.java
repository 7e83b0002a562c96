package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.sandbox.SandboxAccount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * An owner's mistakes on a server that release 0.5.0 has installed. It upgrades to the repository's HEAD, so commit first. With
 * {@code -Dpaysaga.keep-server=true}, the server keeps running afterwards.
 */
@Tag("nightly")
@ExtendWith(DockerEngine.class)
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "mounting a file system needs root")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ServerMistakesIT {

    private static final Duration WAIT = Duration.ofMinutes(5);

    /** The promise of docs/server.md. */
    private static final Duration NOTICED_WITHIN = Duration.ofMinutes(2);

    private static final String ORDER = "paysaga-test-server-order-1";
    private static final String IN_A_VOLUME = "RESTIC_REPOSITORY=storage.localhost/bucket/paysaga";

    private static final Path CHECKOUT = Path.of("target/mistakes-checkout").toAbsolutePath();
    private static final Server SERVER = new Server("mistakes-server", CHECKOUT);
    private static final ServerSurroundings AROUND = new ServerSurroundings(SERVER);

    private static String key = "";

    @AfterAll
    static void end() {
        if (!Boolean.getBoolean("paysaga.keep-server")) {
            SERVER.deleteContainersAndVolumes();
            AROUND.delete();
        }
    }

    @Test
    @Order(1)
    void an_upgrade_refuses_a_repository_in_a_volume_and_then_moves_its_backups() throws IOException {
        Files.createDirectories(CHECKOUT);
        SERVER.paysaga.with("PAYSAGA_TUNED", "yes");
        SERVER.deleteContainersAndVolumes();
        AROUND.delete();
        SERVER.succeed("""
                rm -rf "$PAYSAGA_STATE" && find . -mindepth 1 -delete && chown 0:0 . && mkdir "$PAYSAGA_STATE"
                git init --quiet && git fetch --quiet '%s' HEAD && git tag next FETCH_HEAD
                git checkout --quiet --detach %s
                """.formatted(Repository.ROOT, Release.of("0.5.0").commit()));
        storeBackups(IN_A_VOLUME);
        AROUND.create();
        SERVER.succeed("./paysaga install --no-approval-limits --domain " + Server.DOMAIN);
        key = SERVER.createKey("tea");
        try (Server.Client api = SERVER.client(key);
                ServerLoad load = ServerLoad.throughOutages(api, SERVER.sandbox("tea"), 1)) {
            load.awaitMore(5);
        }
        SERVER.succeed("git merge --quiet --ff-only next");

        assertThat(refusal("./paysaga upgrade"))
                .contains(IN_A_VOLUME + " names a folder inside", "Nothing was upgraded");
        storeBackups("RESTIC_REPOSITORY=/backups");
        assertThat(SERVER.succeed("./paysaga upgrade")).contains("Upgraded.", "set it to /backups/rescued-1");

        storeBackups(IN_A_VOLUME);
        assertThat(refusal("./paysaga backup")).contains("names a folder inside");
        storeBackups("RESTIC_REPOSITORY=/backups/rescued-1");
        assertThat(SERVER.succeed("./paysaga restore --check")).contains("is intact");
        storeBackups("RESTIC_REPOSITORY=/backups");
        assertSells();
    }

    @Test
    @Order(2)
    void git_pull_changes_nothing_and_a_mistyped_setting_is_explained_and_undone() throws IOException {
        String containers = SERVER.succeed("echo " + Server.all("ps"));
        SERVER.succeed("sed -i s/GATEWAY_PUBLICPORT/RENAMED/ deploy/server/docker-compose.server.yml && ./paysaga up");
        assertThat(SERVER.succeed("echo " + Server.all("ps"))).isEqualTo(containers);

        SERVER.succeed("echo SAGA_OPS_APPROVALLIMITS_EUR=1,000.00 >> \"$PAYSAGA_STATE/server.env\"");

        assertThat(refusal("./paysaga up")).contains("1,000.00", "with its previous settings");
        assertSells();
    }

    @Test
    @Order(3)
    void a_restore_after_a_failed_upgrade_and_a_change_of_owner_starts_the_release_that_ran() throws IOException {
        SERVER.succeed("git checkout --quiet . && echo 'ENV SPRING_CONFIG_LOCATION=broken.yml' >> Dockerfile");
        assertThat(refusal("./paysaga upgrade")).contains("broken.yml", "the previous release is running");
        List<String> orders = SERVER.sql("order", "select order_id from orders order by 1");

        SERVER.succeed("chown -R 1234:1234 . \"$PAYSAGA_STATE\" && ./paysaga up && ./paysaga backup");
        SERVER.succeed("./paysaga down --volumes --domain " + Server.DOMAIN);
        AROUND.emptyDisk();
        SERVER.succeed("./paysaga restore");

        assertThat(SERVER.sql("order", "select order_id from orders order by 1"))
                .isEqualTo(orders);
        assertSells();
    }

    @Test
    @Order(4)
    void keys_open_work_orders_and_the_status_fails_only_if_no_provider_account_works() throws IOException {
        SERVER.succeed("./paysaga keys create --merchant tea --name till --scope orders:read --expires "
                + LocalDate.now(ZoneOffset.UTC).plusDays(10));
        SandboxAccount provider = SERVER.sandbox("tea");
        String replacement = provider.rollApiKey();
        try (Server.Client tea = SERVER.client(key);
                Server.Client coffee = SERVER.client(SERVER.createKey("coffee"))) {
            for (int payer = 0; payer < 4; payer++) {
                tea.send(
                        "/v1/orders", order("payment", Map.of("method", "CARD", "returnUrl", "https://shop.example/")));
            }
            SERVER.awaitStatus(503, NOTICED_WITHIN);

            SandboxAccount other = SERVER.sandbox("coffee");
            coffee.succeed(
                    "/v1/provider-accounts",
                    Map.of("provider", "stripe", "apiKey", other.apiKey(), "webhookSecret", other.webhookSecret()));
            SERVER.awaitStatus(200, WAIT);
            assertThat(openAboutKeys()).containsExactly("API_KEY_EXPIRING|tea", "PROVIDER_KEY_REJECTED|tea");

            String id = tea.succeed("/v1/provider-accounts", null)
                    .findPath("providerAccountId")
                    .asText();
            tea.succeed("/v1/provider-accounts/" + id + "/secrets", Map.of("apiKey", replacement));
        }
        SERVER.sql("order", "update api_keys set revoked_at = now(), revoked_by = 'owner' where name = 'till'");
        await().pollInterval(Duration.ofSeconds(3))
                .atMost(WAIT)
                .until(() -> openAboutKeys().isEmpty());
    }

    @Test
    @Order(5)
    void a_dump_that_cannot_fit_is_not_started() throws IOException {
        Path small = Files.writeString(
                SERVER.state.resolve("small.yml"), "services: {cli: {volumes: ['${SMALL_DISK}/work:/work']}}");
        SERVER.succeed("install -d -m 777 \"$SMALL_DISK/work\"");
        AROUND.leaveFree(1050);
        try {
            assertThat(refusal("PAYSAGA_COMPOSE_FILES+=:'" + small + "' ./paysaga backup"))
                    .contains("Not started: the dumps need");
        } finally {
            AROUND.deleteFiller();
        }
        SERVER.succeed("./paysaga backup");
        assertThat(SERVER.sql("console", "select dump_bytes > 0, dumping from backup_status"))
                .containsExactly("t|f");
    }

    @Test
    @Order(6)
    void the_status_fails_while_the_merchant_api_is_cut_off_or_keeps_restarting() {
        SERVER.awaitStatus(200, WAIT);
        SERVER.succeed("docker network disconnect paysaga-test-server_edge " + ORDER);
        assertThat(SERVER.status()).isEqualTo(503);
        SERVER.succeed("docker network connect --alias order paysaga-test-server_edge " + ORDER);
        SERVER.awaitStatus(200, WAIT);

        await().pollInSameThread().atMost(WAIT).until(() -> {
            SERVER.succeed("./paysaga restart order");
            await().pollInterval(Duration.ofSeconds(2))
                    .atMost(WAIT)
                    .until(() -> !lastCheck().contains("Not healthy"));
            return lastCheck().contains("Keeps restarting: order.");
        });
        assertThat(SERVER.status()).isEqualTo(503);
    }

    @Test
    @Order(7)
    void a_reboot_ignores_the_broken_checkout() throws IOException {
        SERVER.succeed("ids=\"%s\" && docker kill $ids && docker start $ids".formatted(Server.all("ps")));

        assertSells();
    }

    private static String lastCheck() {
        return SERVER.succeed("docker logs paysaga-test-server-console-1 2>&1 | grep 'Status: ' | tail -n 1");
    }

    private static List<String> openAboutKeys() {
        return SERVER.sql(
                "console",
                "select kind, merchant_id from work_orders where status = 'OPEN' and kind like '%KEY%' order by 1");
    }

    private static void storeBackups(String setting) throws IOException {
        Files.writeString(SERVER.state.resolve("backup.env"), setting + "\n");
    }

    private static String refusal(String command) {
        CommandLine.Result result = SERVER.shell(command);
        System.out.println(result.output().replaceAll("(?m)^(#\\d+ .*| (Container|Volume|Network) .*|)\n", ""));
        assertThat(result.code()).as(result.output()).isOne();
        return result.output();
    }

    private static void assertSells() throws IOException {
        SERVER.awaitStatus(200, WAIT);
        try (Server.Client api = SERVER.client(key)) {
            String id = api.succeed("/v1/orders", order("payerAccountId", "w0"))
                    .path("orderId")
                    .asText();
            await().pollInterval(Duration.ofSeconds(1))
                    .atMost(WAIT)
                    .until(() -> api.succeed("/v1/orders/" + id, null)
                            .path("status")
                            .asText()
                            .equals("PAID"));
        }
    }

    private static Map<String, ?> order(String field, Object payer) {
        var line = Map.of("sku", "tea", "quantity", 1, "unitPrice", 500);
        return Map.of(
                "outTradeNo", UUID.randomUUID().toString(), "currency", "EUR", "lines", List.of(line), field, payer);
    }
}
