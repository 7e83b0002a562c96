package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.sandbox.Books;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A server of release 0.4.0 through its second month, while a shop places orders. It upgrades through 0.5.0 to the repository's HEAD, so commit
 * first. With {@code -Dpaysaga.keep-server=true}, the server keeps running afterwards.
 */
@Tag("server-upgrade")
@ExtendWith(DockerEngine.class)
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "mounting a file system needs root")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ServerUpgradeIT {

    /** Not the last release: the upgrade from this one has a migration to fail, and finds no copy of the server's files. */
    private static final Release RELEASE = Release.of("0.4.0");

    static final Duration WAIT = Duration.ofMinutes(5);

    /** The promise of docs/operate/server.md. */
    static final Duration NOTICED_WITHIN = Duration.ofMinutes(2);

    private static final String IN_A_VOLUME = "RESTIC_REPOSITORY=storage.localhost/bucket/paysaga";
    private static final Path CHECKOUT = Path.of("target/server-checkout").toAbsolutePath();
    static final Server SERVER = new Server("upgraded-server", CHECKOUT);
    static final ServerSurroundings AROUND = new ServerSurroundings(SERVER);

    /** By merchant. */
    private static final Map<String, ServerLoad> LOADS = new HashMap<>();

    @AfterAll
    static void end() throws IOException {
        Files.writeString(
                CHECKOUT.resolveSibling("upgraded-server.log"),
                SERVER.shell("./paysaga logs --no-color").output());
        if (!Boolean.getBoolean("paysaga.keep-server")) {
            SERVER.deleteContainersAndVolumes();
            AROUND.delete();
        }
    }

    /** On a server of its own, which the next test deletes. */
    @Test
    @Order(0)
    void the_last_release_is_upgraded_within_the_memory_limits_for_4_gb() throws IOException {
        install(Release.last());

        withOrders(
                "last-release",
                () -> assertThat(SERVER.succeed("git merge --quiet --ff-only next && ./paysaga upgrade"))
                        .contains("Upgraded."));

        SERVER.awaitStatus(200, WAIT);
        assertLimitsFit4Gb();
        assertThat(SERVER.succeed("docker inspect --format '{{.Name}} {{.RestartCount}} {{.State.OOMKilled}}' "
                                + Server.all("ps --all"))
                        .lines())
                .allMatch(container -> container.endsWith(" 0 false"));
        assertThat(SERVER.succeed("./paysaga reconcile")).contains("no difference");
        // This warning replaces the line about the last good backup.
        assertThat(SERVER.succeed("./paysaga doctor"))
                .contains("Backups are on this machine")
                .doesNotContain("No backup has succeeded", "paysaga_archive");
        assertThat(SERVER.sql("order", "select 1 from pg_replication_slots where slot_name = 'paysaga_archive'"))
                .hasSize(1);
        // Only a point of the archive replaces the interval of the dumps.
        assertThat(SERVER.sql("console", "select expected_every from backup_status"))
                .containsExactly("00:05:00");

        // The upgrade began with the last dumps of that release, whose span is one instant.
        List<String> dumps = SERVER.succeed("./paysaga restore --list")
                .lines()
                .filter(line -> line.matches("\\w+ +(\\S+) +\\1 .*"))
                .toList();
        SERVER.succeed("./paysaga down --volumes --domain " + Server.DOMAIN);
        AROUND.emptyDisk();
        SERVER.succeed("./paysaga restore " + dumps.getLast().substring(0, 8) + " && ./paysaga confirm --all");

        assertThat(SERVER.sql("order", "select order_id from orders")).hasSizeGreaterThanOrEqualTo(10);
        assertThat(SERVER.succeed("./paysaga reconcile")).contains("no difference");
        assertThat(SERVER.succeed("./paysaga restore --check")).contains("is intact");
    }

    @Test
    @Order(1)
    void a_server_of_0_4_0_survives_git_pull_and_a_reboot() throws Exception {
        install(RELEASE);

        withOrders("reboot", () -> {
            SERVER.succeed("git merge --quiet --ff-only next");
            SERVER.succeed("ids=\"%s\" && docker kill $ids && docker start $ids".formatted(Server.all("ps")));
            await().pollInterval(Duration.ofSeconds(5))
                    .atMost(WAIT)
                    .until(() -> SERVER.shell("./paysaga status").code() == 0);
        });
    }

    @Test
    @Order(2)
    void it_survives_a_failed_upgrade_with_its_own_images_and_files() throws Exception {
        // V136 creates this table. V134 and V135, and the migrations of the other services, succeed.
        SERVER.sql("account", "create table payment_parts ()");

        withOrders("first-failure", () -> assertUpgradeGoesBack("payment_parts"));

        assertThat(SERVER.sql("order", "select count(*) from order_references")).containsExactly("0");
        assertThat(SERVER.sql("order", "select count(*) from pg_replication_slots where slot_type = 'physical'"))
                .containsExactly("0");
        SERVER.succeed("./paysaga backup && ./paysaga restore --check");
        SERVER.sql("account", "drop table payment_parts");
    }

    @Test
    @Order(3)
    void on_0_5_0_an_upgrade_refuses_a_repository_in_a_volume() throws IOException {
        SERVER.succeed("git checkout --quiet --detach " + Release.of("0.5.0").commit() + " && ./paysaga upgrade");
        SERVER.storeBackups(IN_A_VOLUME);
        SERVER.succeed("./paysaga up && ./paysaga backup --new-repository && git merge --quiet --ff-only next");

        assertThat(SERVER.refusal("./paysaga upgrade"))
                .contains(IN_A_VOLUME + " names a folder inside", "Nothing was upgraded");
    }

    @Test
    @Order(4)
    void it_is_upgraded_to_this_build_which_moves_the_backups_out_of_the_volume() throws Exception {
        SERVER.storeBackups("RESTIC_REPOSITORY=/backups");

        withOrders(
                "upgrade",
                () -> assertThat(SERVER.succeed("./paysaga upgrade"))
                        .contains("Upgraded.", "set it to /backups/rescued-1"));

        SERVER.storeBackups(IN_A_VOLUME);
        assertThat(SERVER.refusal("./paysaga backup")).contains("names a folder inside");
        SERVER.storeBackups("RESTIC_REPOSITORY=/backups/rescued-1");
        assertThat(SERVER.succeed("./paysaga restore --check")).contains("is intact");
        SERVER.storeBackups("RESTIC_REPOSITORY=/backups");
        SERVER.awaitStatus(200, WAIT);
        assertThat(SERVER.succeed("docker image ls --quiet paysaga-test-server/previous"))
                .isBlank();
        assertLimitsFit4Gb();
    }

    @Test
    @Order(5)
    void an_upgrade_whose_migration_fails_goes_back_and_later_backups_can_be_restored() throws Exception {
        Path settings = SERVER.state.resolve("server.env");
        String before = Files.readString(settings);
        Files.writeString(settings, "PAYSAGA_BACKUP_EVERY=2h\n", StandardOpenOption.APPEND);
        SERVER.succeed("""
                migrations=src/main/resources/db/migration
                echo 'alter table orders add column later text' > order-service/$migrations/V900__works.sql
                echo 'alter table payments add column later text not null' > account-service/$migrations/V900__fails.sql
                sed -i 's/mem_limit: 448m/mem_limit: 440m/' deploy/server/docker-compose.server.yml
                """);

        withOrders("second-failure", () -> assertUpgradeGoesBack("contains null values"));

        SERVER.awaitStatus(200, WAIT);
        assertThat(settings).hasContent(before);
        assertThat(Path.of(settings + ".failed")).content().contains("=2h");
        assertThat(SERVER.sql("order", "select count(later) from orders")).containsExactly("0");
        String running = containers();
        SERVER.succeed("./paysaga up");
        assertThat(containers()).isEqualTo(running);
        SERVER.succeed("git checkout --quiet . && git clean --quiet --force && ./paysaga backup");
        assertThat(SERVER.succeed("./paysaga restore --check")).contains("is intact");
    }

    @Test
    @Order(6)
    void a_filling_disk_opens_a_work_order_and_then_fails_the_status() throws Exception {
        withOrders("full-disk", () -> {
            AROUND.leaveFree(3000);
            await().pollInterval(Duration.ofSeconds(2)).atMost(WAIT).until(() -> isOpen("DISK_LOW"));
            assertThat(SERVER.status()).isEqualTo(200);

            AROUND.leaveFree(0);
            SERVER.awaitStatus(503, NOTICED_WITHIN);
            await().pollInterval(Duration.ofSeconds(2))
                    .atMost(WAIT)
                    .until(() -> SERVER.succeed("docker inspect --format '{{.RestartCount}}' " + Server.all("ps --all"))
                            .lines()
                            .anyMatch(crashes -> Integer.parseInt(crashes) > 1));
            assertThat(SERVER.status()).isEqualTo(503);

            AROUND.deleteFiller();
            SERVER.awaitStatus(200, WAIT.multipliedBy(2));
        });

        await().pollInterval(Duration.ofSeconds(2)).atMost(WAIT).until(() -> !isOpen("DISK_LOW"));
    }

    @Test
    @Order(7)
    void an_outage_without_orders_and_overdue_backups_fail_the_status() {
        for (String container : List.of("kafka", "inventory-db", "console")) {
            SERVER.succeed("docker pause paysaga-test-server-%s-1".formatted(container));
            try {
                SERVER.awaitStatus(503, NOTICED_WITHIN);
            } finally {
                SERVER.succeed("docker unpause paysaga-test-server-%s-1".formatted(container));
            }
            SERVER.awaitStatus(200, WAIT);
        }

        SERVER.succeed("docker stop paysaga-test-server-backup-1");
        SERVER.sql("console", "update backup_status set succeeded_at = now() - interval '3 hours'");
        SERVER.awaitStatus(503, NOTICED_WITHIN);
        SERVER.succeed("./paysaga up");
        SERVER.awaitStatus(200, WAIT);
    }

    @Test
    @Order(8)
    void kafka_is_replaced_as_the_runbook_describes() throws Exception {
        withOrders("new-kafka", () -> {
            SERVER.succeed(
                    "docker rm --force paysaga-test-server-kafka-1 && docker volume rm paysaga-test-server_kafka");
            // Here, the volume is a folder of the small disk, whose files Docker leaves.
            SERVER.succeed("find \"$SMALL_DISK/kafka\" -mindepth 1 -delete && ./paysaga up");
            SERVER.awaitStatus(200, WAIT);
        });
    }

    @Test
    @Order(9)
    void a_lost_server_is_restored_from_remote_storage() throws Exception {
        String storage = AROUND.startStorage();
        Files.writeString(SERVER.state.resolve("backup.env"), storage);
        SERVER.succeed("./paysaga up && ./paysaga backup");
        String passphrase = Files.readString(SERVER.state.resolve("secrets/backup.password"));
        String authority = Files.readString(SERVER.state.resolve("storage.crt"));

        SERVER.deleteContainersAndVolumes();
        AROUND.emptyDisk();
        SERVER.succeed("rm -rf \"$PAYSAGA_STATE\" && mkdir \"$PAYSAGA_STATE\"");
        Files.writeString(SERVER.state.resolve("backup.env"), storage);
        Files.writeString(SERVER.state.resolve("storage.crt"), authority);
        SERVER.succeed("echo " + passphrase + " | ./paysaga restore && ./paysaga confirm --all");

        withOrders("restored", () -> SERVER.awaitStatus(200, WAIT));
        LOADS.forEach(ServerUpgradeIT::assertSettledOnce);
        assertThat(SERVER.succeed("./paysaga reconcile")).contains("no difference");
    }

    /** JUnit runs a nested class after the methods above. */
    @Nested
    final class Mistakes extends ServerMistakes {}

    /** Replaces the server. In its checkout, the tag {@code next} is the repository's HEAD. */
    private static void install(Release release) throws IOException {
        Files.createDirectories(CHECKOUT);
        SERVER.deleteContainersAndVolumes();
        AROUND.delete();
        LOADS.clear();
        SERVER.succeed("""
                rm -rf "$PAYSAGA_STATE" && find . -mindepth 1 -delete && chown 0:0 .
                git init --quiet && git fetch --quiet '%s' HEAD && git tag next FETCH_HEAD
                git checkout --quiet --detach %s
                """.formatted(Repository.ROOT, release.commit()));
        AROUND.create();
        SERVER.succeed("./paysaga install --no-approval-limits --domain " + Server.DOMAIN);
    }

    private static void assertLimitsFit4Gb() {
        assertThat(SERVER.succeed("docker inspect --format '{{.HostConfig.Memory}}' " + Server.all("ps"))
                        .lines()
                        .mapToLong(Long::parseLong)
                        .sum())
                .isLessThanOrEqualTo(3584L << 20);
    }

    private static void assertUpgradeGoesBack(String cause) {
        String before = containers();

        assertThat(SERVER.refusal("./paysaga upgrade"))
                .contains("account did not become ready", cause, "the previous release is running");
        assertThat(containers()).isEqualTo(before);
        SERVER.succeed("./paysaga status");
    }

    /** The name, image and memory limit of each running container. */
    private static String containers() {
        return SERVER.succeed(
                "docker inspect --format '{{.Name}} {{.Config.Image}} {{.Image}} {{.HostConfig.Memory}}' %s | sort"
                        .formatted(Server.all("ps")));
    }

    private static void withOrders(String merchant, Runnable event) throws IOException {
        try (Server.Client api = SERVER.client(SERVER.createKey(merchant))) {
            ServerLoad load = ServerLoad.throughOutages(api, SERVER.sandbox(merchant), merchant.hashCode());
            try (load) {
                load.awaitMore(10);
                event.run();
                load.awaitMore(10);
            }
            LOADS.put(merchant, load);
            assertSettledOnce(merchant, load);
        }
    }

    /** An order that an outage has held up may be canceled. Then its payer has paid nothing. */
    private static void assertSettledOnce(String merchant, ServerLoad load) {
        assertThat(load.failures).isEmpty();
        String orders = "select order_id from orders where merchant_id = '" + merchant + "'";
        assertThat(SERVER.sql("order", orders))
                .containsExactlyInAnyOrderElementsOf(
                        load.accepted.stream().map(ServerLoad.Order::id).toList());
        // PAID is 40, and CANCELED 51.
        await().pollInterval(Duration.ofSeconds(2))
                .atMost(WAIT)
                .untilAsserted(() -> assertThat(SERVER.sql("order", orders + " and state not in (40, 51)"))
                        .isEmpty());

        var paid = new ArrayList<>(load.accepted);
        List<String> canceled = SERVER.sql("order", orders + " and state = 51");
        paid.removeIf(order -> canceled.contains(order.id()));
        System.out.printf("%s: %d orders paid, %d canceled%n", merchant, paid.size(), canceled.size());
        long total = paid.stream().mapToLong(ServerLoad.Order::amount).sum();
        long byCard = paid.stream()
                .filter(ServerLoad.Order::card)
                .mapToLong(ServerLoad.Order::amount)
                .sum();
        assertThat(paid).hasSizeGreaterThanOrEqualTo(10);
        try (Server.Client api = SERVER.client(SERVER.createKey(merchant))) {
            assertThat(api.succeed("/v1/accounts/shop", null).path("posted").asLong())
                    .isEqualTo(total);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(SERVER.sql(
                        "account", "select sum(posted) from accounts where account_key like '" + merchant + "/w%'"))
                .containsExactly(Long.toString(ServerLoad.DEPOSIT - (total - byCard)));
        Books provider = load.provider.books();
        assertThat(provider.payments()).extracting(Books.Entry::orderId).doesNotHaveDuplicates();
        assertThat(provider.net("EUR")).isEqualTo(byCard);
        for (String service : List.of("order", "inventory", "account", "notification")) {
            assertThat(SERVER.sql(service, "select event_type from parked_events"))
                    .as(service)
                    .isEmpty();
        }
    }

    private static boolean isOpen(String kind) {
        return !SERVER.sql("console", "select 1 from work_orders where status = 'OPEN' and kind = '" + kind + "'")
                .isEmpty();
    }
}
