package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.chaos.Chaos;
import dev.paysaga.chaos.verdict.ChaosResult;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.embedded.Stack;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Replaces the replicas of the last release by those of this build, under load and with default settings. */
@Tag("upgrade")
final class RollingUpgradeIT {

    private static final Map<String, Integer> TWO_OF_EACH =
            Map.of("order", 2, "inventory", 2, "account", 2, "notification", 2);
    private static final int CLIENTS_PER_SECOND = 2;
    private static final int PAID_ORDERS_PER_STEP = 20;
    private static final int TIMEOUT_SECONDS = 300;

    private enum Build {
        OLD,
        NEW
    }

    /** Replaces at most one replica of each service, as a rollout of all Kubernetes deployments does. */
    private record Step(Build build, List<String> replicas) {}

    private static final List<Step> STEPS = List.of(
            // New replicas migrate the databases, while old ones relay the events of both.
            new Step(Build.NEW, List.of("order", "inventory", "account", "notification")),
            // Old replicas restart on migrated databases, and new ones take over the relays.
            new Step(Build.OLD, List.of("order#2", "inventory#2", "account#2", "notification#2")),
            // An old replica takes a relay back from a new one.
            new Step(Build.NEW, List.of("order", "console")),
            new Step(Build.NEW, List.of("order#2", "inventory#2", "account#2", "notification#2")));

    private final CommandLine current = new CommandLine("rolling-upgrade");
    private final Stack stack = current.stack();

    @AfterEach
    void down() {
        stack.down();
    }

    @Test
    void old_and_new_replicas_serve_side_by_side_and_the_books_balance() throws IOException {
        CommandLine old = current.of(Release.last());
        stack.clear();
        old.succeed("up", "--no-shop", "--no-archiving", "--replicas=order=2,inventory=2,account=2,notification=2");
        String newVersion = Repository.version();
        String oldVersion = version("order");
        assertThat(oldVersion).isNotEqualTo(newVersion);
        assertThat(stack.inFlight().pending().unknown()).noneMatch(reason -> reason.contains("-db:"));
        Iterator<Step> steps = STEPS.iterator();

        ChaosResult result = new Chaos(stack, TWO_OF_EACH, System.out)
                .inGroups(
                        CLIENTS_PER_SECOND,
                        "replaced",
                        STEPS.stream().map(Step::replicas).toList(),
                        replicas -> {
                            boolean upgrade = steps.next().build() == Build.NEW;
                            replace(replicas, upgrade ? stack : old.stack());
                            assertThat(replicas).map(this::version).containsOnly(upgrade ? newVersion : oldVersion);
                        });

        assertThat(result.pending()).isEmpty();
        assertThat(result.wrong()).isEmpty();
        assertThat(result.evidence().missing()).isEmpty();
        assertThat(result.counts())
                .containsEntry("clients without an answer", 0L)
                .containsEntry("processes that gave up and were started again", 0L);
        assertThat(Databases.SERVICES)
                .allSatisfy(service -> assertThat(count(service, "parked_events"))
                        .as("parked events of " + service)
                        .isZero());
    }

    /** Returns when orders were paid with the replacement, so that every combination of versions does work. */
    private void replace(List<String> replicas, Stack build) {
        replicas.forEach(stack::stop);
        replicas.forEach(build::launch);
        replicas.forEach(
                replica -> Await.until(replica + " is healthy", TIMEOUT_SECONDS, () -> stack.isHealthy(replica)));
        long wanted = paidOrders() + PAID_ORDERS_PER_STEP;
        Await.until("orders are paid after replacing " + replicas, TIMEOUT_SECONDS, () -> paidOrders() >= wanted);
        System.out.println("  replaced " + replicas);
    }

    private String version(String replica) {
        URI info = URI.create(
                "http://127.0.0.1:" + stack.ports().management(replica).number() + "/actuator/info");
        try (InputStream body = info.toURL().openStream()) {
            return JsonMapper.shared().readTree(body).required("version").asString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long paidOrders() {
        return count("order", "orders where payment_captured and stock_committed");
    }

    private long count(String service, String rows) {
        try (Connection connection = stack.databases().connect(service);
                ResultSet count = connection.createStatement().executeQuery("select count(*) from " + rows)) {
            count.next();
            return count.getLong(1);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
