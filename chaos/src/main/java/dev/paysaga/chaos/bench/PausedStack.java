package dev.paysaga.chaos.bench;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.PaymentSystem;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Stops the execution of everything but the services' databases while a yardstick runs, so that it has the machine to itself. Paused and
 * not ended: the JVMs stay warm, and a pass takes seconds and not minutes.
 */
final class PausedStack {

    private static final Duration DRAINED = Duration.ofSeconds(60);
    private static final int RECOVERED_SECONDS = 120;

    private final PaymentSystem system;

    /** Services first, and then the servers that they use. */
    private final List<String> paused;

    private PausedStack(PaymentSystem system) {
        this.system = system;
        this.paused = system.alive().stream()
                .filter(name -> !isDatabaseOfService(name))
                .sorted(Comparator.comparing(PausedStack::isServer).thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /**
     * Waits until no event is in flight, pauses, runs the action, and resumes. Returns when all services work again: their servers have
     * closed connections in the meantime.
     */
    static void during(PaymentSystem system, Runnable action) {
        system.inFlight().await(DRAINED);
        var stack = new PausedStack(system);
        var resumeAtExit = new Thread(stack::resume, "resume");
        Runtime.getRuntime().addShutdownHook(resumeAtExit);
        try {
            stack.paused.forEach(system::pause);
            action.run();
        } finally {
            stack.resume();
            Runtime.getRuntime().removeShutdownHook(resumeAtExit);
        }
        Await.until(
                "all services work again",
                RECOVERED_SECONDS,
                () -> stack.paused.stream().filter(name -> !isServer(name)).allMatch(system::isHealthy));
    }

    private static boolean isDatabaseOfService(String name) {
        return Databases.SERVICES.stream().anyMatch(service -> name.startsWith(service + "-db"));
    }

    private static boolean isServer(String name) {
        return name.contains("-db")
                || Set.of("kafka", "registry", "sandbox", "shop").contains(name);
    }

    private void resume() {
        paused.reversed().forEach(system::resume);
    }
}
