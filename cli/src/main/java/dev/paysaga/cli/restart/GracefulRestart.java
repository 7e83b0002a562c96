package dev.paysaga.cli.restart;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.cli.processes.StopResult;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * A step of a rolling update: a replica stops gracefully, hands over the relay, and starts again.
 *
 * @param replica such as {@code order#2}
 * @param handOver empty if it did not relay, or if there was no other replica
 * @param healthy the time until the new process was healthy
 */
public record GracefulRestart(String replica, StopResult ending, Optional<HandOver> handOver, Duration healthy) {

    private static final int HEALTHY_SECONDS = 300;

    /** Whether this is a replica of a service that relays an outbox. */
    public static boolean isFor(String name) {
        return Databases.SERVICES.contains(serviceOf(name));
    }

    /**
     * Restarts a replica and waits until it is healthy.
     *
     * @throws StackFailure if it did not run, does not become healthy, or if no other replica takes over the relay
     */
    public static GracefulRestart of(PaymentSystem system, String replica) {
        boolean alone = system.states().stream()
                .filter(PaymentSystem.State::isReady)
                .map(PaymentSystem.State::name)
                .noneMatch(other -> !other.equals(replica) && serviceOf(other).equals(serviceOf(replica)));
        try (var relay = new RelayWatch(system.databases(), serviceOf(replica));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            RelayWatch.Term term = relay.begin();
            Future<Optional<StopResult>> stopping = threads.submit(() -> system.stop(replica));
            Optional<HandOver> handOver = alone ? Optional.empty() : term.watch(stopping::isDone);
            StopResult ending = stopping.get()
                    .orElseThrow(() -> new StackFailure(replica + " cannot be restarted, because it does not run."));
            long begin = System.nanoTime();
            system.start(replica);
            Await.until(replica + " is healthy", HEALTHY_SECONDS, () -> system.isHealthy(replica));
            return new GracefulRestart(replica, ending, handOver, Duration.ofNanos(System.nanoTime() - begin));
        } catch (SQLException | ExecutionException e) {
            throw new StackFailure("Cannot restart " + replica + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            throw StackFailure.interrupted(e);
        }
    }

    private static String serviceOf(String replica) {
        return replica.replaceFirst("#.*", "");
    }

    @Override
    public String toString() {
        return "%-14s %s after %s%s, healthy again after %s%s"
                .formatted(
                        replica,
                        ending.graceful() ? "ended" : "had to be killed",
                        seconds(ending.took()),
                        ending.exitCode() == null ? "" : " (exit code " + ending.exitCode() + ")",
                        seconds(healthy),
                        handOver.map(relay -> "; relay given up after %s, taken over after %s"
                                        .formatted(seconds(relay.released()), seconds(relay.taken())))
                                .orElse(""));
    }

    private static String seconds(Duration duration) {
        return "%.2f s".formatted(duration.toMillis() / 1e3);
    }
}
