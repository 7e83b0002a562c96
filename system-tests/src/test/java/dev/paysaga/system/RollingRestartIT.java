package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.chaos.Chaos;
import dev.paysaga.chaos.Rollout;
import dev.paysaga.cli.client.Repeats;
import dev.paysaga.cli.processes.embedded.Stack;
import dev.paysaga.cli.reconcile.Reconciliation;
import dev.paysaga.cli.restart.GracefulRestart;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two replicas of each service hand over their work, in a graceful restart under load and when one is paused. */
@Tag("chaos")
final class RollingRestartIT {

    private static final List<String> SERVICES = List.of("order", "inventory", "account", "notification");
    private static final Map<String, Integer> TWO_OF_EACH =
            Map.of("order", 2, "inventory", 2, "account", 2, "notification", 2, "console", 0);
    private static final int CLIENTS_PER_SECOND = 3;

    /** The answers after which a client must retry. */
    private static final List<String> TEMPORARY = List.of(
            Repeats.REFUSED,
            Repeats.BROKEN,
            Repeats.TIMED_OUT,
            "409 request-in-progress",
            "429 rate-limited",
            "503 unavailable");

    /** All requests and events that a replica is handling are finished within this time. */
    private static final Duration DRAINED = Duration.ofSeconds(20);

    private static final Duration TAKEN_OVER = Duration.ofMinutes(3);

    private static final Stack STACK = new CommandLine("rolling-restart").stack();

    @BeforeAll
    static void up() {
        STACK.clear();
        STACK.up(TWO_OF_EACH);
    }

    @AfterAll
    static void down() {
        STACK.down();
    }

    @Test
    void clients_see_only_temporary_errors_and_replicas_finish_their_work() {
        var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        List<String> replicas = SERVICES.stream()
                .flatMap(service -> Stream.of(service, service + "#2"))
                .toList();

        Rollout rollout = new Chaos(STACK, TWO_OF_EACH, out).rollout(CLIENTS_PER_SECOND, replicas);

        out.printf("retries: %s; longest wait for an answer: %s%n", rollout.repeats(), rollout.longestAnswer());
        assertThat(rollout.result().pending()).isEmpty();
        assertThat(rollout.result().wrong()).isEmpty();
        assertThat(rollout.result().evidence().missing()).isEmpty();
        assertThat(rollout.result().counts())
                .containsEntry("clients without an answer", 0L)
                .containsEntry("processes that gave up and were started again", 0L);
        assertThat(rollout.repeats().keySet()).isSubsetOf(TEMPORARY);
        assertThat(rollout.restarts()).extracting(GracefulRestart::replica).containsExactlyElementsOf(replicas);
        assertThat(rollout.restarts()).allSatisfy(restart -> {
            assertThat(restart.ending().graceful()).as(restart.toString()).isTrue();
            assertThat(restart.ending().exitCode()).as(restart.toString()).isEqualTo(128 + 15);
            assertThat(restart.ending().took()).as(restart.toString()).isLessThan(DRAINED);
        });
        // One replica of each service was the leader.
        assertThat(rollout.restarts().stream()
                        .filter(restart -> restart.handOver().isPresent())
                        .map(restart -> restart.replica().replaceFirst("#.*", "")))
                .containsAll(SERVICES);
    }

    @Test
    void only_one_of_two_replicas_relays_after_the_leader_was_paused() {
        var orders = new WalletOrders(STACK);
        await().atMost(TAKEN_OVER).until(() -> leads("order") != leads("order#2"));
        String leader = leads("order") ? "order" : "order#2";
        String other = leader.equals("order") ? "order#2" : "order";

        // The operating system still acknowledges packets, so the database does not notice the paused process.
        STACK.pause(leader);
        try {
            await().atMost(TAKEN_OVER).until(() -> leads(other));
        } finally {
            STACK.resume(leader);
        }

        orders.place(200).assertPaid().assertSentInOrder();
        await().atMost(TAKEN_OVER).until(() -> leads(leader) != leads(other));
        assertThat(Reconciliation.of(STACK).differences()).isEmpty();
    }

    private static boolean leads(String replica) {
        return new Actuator(STACK, replica).metric("paysaga_relay_leader") == 1;
    }
}
