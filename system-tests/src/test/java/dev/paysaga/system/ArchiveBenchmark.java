package dev.paysaga.system;

import static org.awaitility.Awaitility.await;

import dev.paysaga.cli.processes.Databases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Bursts of wallet orders at a server, in turn with and without its container {@code backup}. Run it on an idle machine:
 *
 * <pre>mvn verify -pl system-tests -Dtest=None -Dsurefire.failIfNoSpecifiedTests=false -Dit.test=ArchiveBenchmark -Dpaysaga.pairs=4</pre>
 */
@ExtendWith(DockerEngine.class)
final class ArchiveBenchmark {

    /** The time between two points of the archive. */
    private static final Duration LENGTH = Duration.ofSeconds(40);

    private static final int CLIENTS = 32;
    private static final int ORDERS_PER_CLIENT = 50;
    private static final String BACKUP = "paysaga-test-server-backup-1";

    /** In microseconds, with either version of cgroups. */
    private static final String CPU_TIME = """
            for id in %s; do docker exec $id sh -c \
                "sed -n 's/usage_usec //p' /sys/fs/cgroup/cpu.stat || sed 's/...$//' /sys/fs/cgroup/cpuacct/cpuacct.usage" 2> /dev/null; done""";

    private final Server server = new Server("measured-server", Repository.ROOT);

    @Test
    void measure() throws IOException {
        server.install();
        try (Server.Client api = server.client(server.createKey("burst"))) {
            new ServerLoad(api, server.sandbox("burst"), 1).close();
            for (int warmUp = 0; warmUp < 3; warmUp++) {
                bursts(api);
            }
            // Each pair reverses the order of the one before, because the tables grow and the machine's speed drifts.
            for (int turn = 1; turn <= 2 * Integer.getInteger("paysaga.pairs", 4); turn++) {
                if (turn / 2 % 2 == 0) {
                    measureWithArchive(api);
                } else {
                    server.succeed("docker stop " + BACKUP);
                    System.out.printf("Without the archive: %.1f orders per second%n", bursts(api));
                }
            }
        } finally {
            Files.writeString(
                    Path.of("target", "measured-server.log"),
                    server.shell("./paysaga logs --no-color").output());
            server.deleteContainersAndVolumes();
        }
    }

    private void measureWithArchive(Server.Client api) {
        server.succeed("docker start " + BACKUP + " && ./paysaga backup");
        long all = cpuTime(Server.all("ps"));
        long archive = cpuTime(BACKUP);
        double rate = bursts(api);
        System.out.printf(
                "With the archive: %.1f orders per second. Its container's share of the CPU time: %.1f%%%n",
                rate, 100.0 * (cpuTime(BACKUP) - archive) / (cpuTime(Server.all("ps")) - all));
    }

    /** Paid orders per second. */
    private double bursts(Server.Client api) {
        // A backup makes checkpoints, after which PostgreSQL logs whole pages.
        Databases.ALL.forEach(service -> server.sql(service, "checkpoint"));
        long before = count("state = 40");
        Instant begin = Instant.now();
        int placed = 0;
        for (; Instant.now().isBefore(begin.plus(LENGTH)); placed += CLIENTS * ORDERS_PER_CLIENT) {
            burst(api);
        }
        long millis = Duration.between(begin, Instant.now()).toMillis();
        long paid = count("state = 40") - before;
        System.out.printf("%d of %d orders were paid in %d ms%n", paid, placed, millis);
        return paid * 1000.0 / millis;
    }

    private void burst(Server.Client api) {
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int client = 0; client < CLIENTS; client++) {
                String wallet = "w" + client % 10;
                clients.execute(() -> {
                    for (int order = 0; order < ORDERS_PER_CLIENT; order++) {
                        place(api, wallet);
                    }
                });
            }
        }
        await().pollInterval(Duration.ofMillis(300))
                .atMost(Duration.ofMinutes(5))
                .until(() -> count("state < 40") == 0);
    }

    private static void place(Server.Client api, String wallet) {
        var lines = List.of(Map.of("sku", "tea", "quantity", 1, "unitPrice", 1));
        String number = UUID.randomUUID().toString();
        api.succeed(
                "/v1/orders",
                Map.of("outTradeNo", number, "currency", "EUR", "lines", lines, "payerAccountId", wallet));
    }

    private long count(String condition) {
        return Long.parseLong(server.sql("order", "select count(*) from orders where " + condition)
                .getFirst());
    }

    private long cpuTime(String containers) {
        return server.succeed(CPU_TIME.formatted(containers))
                .lines()
                .mapToLong(Long::parseLong)
                .sum();
    }
}
