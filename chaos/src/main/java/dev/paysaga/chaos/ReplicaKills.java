package dev.paysaga.chaos;

import dev.paysaga.chaos.clients.ClientLoad;
import dev.paysaga.chaos.faults.Fault;
import dev.paysaga.chaos.faults.ProcessSupervisor;
import dev.paysaga.chaos.faults.ScheduledFault;
import dev.paysaga.chaos.verdict.Evidence;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;

/** Kills the replica that relays each service's outbox, so that the other one must take over both the relay and the partitions. */
final class ReplicaKills {

    static final Map<String, Integer> REPLICAS =
            Map.of("order", 2, "inventory", 2, "account", 2, "notification", 2, Databases.CONSOLE, 0);

    static final int DEFAULT_RATE = 5;

    private static final long WARM_UP_SECONDS = 60;
    private static final long SECONDS_BETWEEN_KILLS = 15;
    private static final int START_SECONDS = 300;

    private final int rate;
    private final PaymentSystem system;
    private final ScheduleRunner runner;
    private final PrintStream out;
    private Instant warmSince = Instant.MIN;

    ReplicaKills(int rate, PaymentSystem system, ScheduleRunner runner, PrintStream out) {
        this.rate = rate;
        this.system = system;
        this.runner = runner;
        this.out = out;
    }

    String setting() {
        return "One of two replicas of each service killed in turn, " + rate + " clients/s";
    }

    Instant warmSince() {
        return warmSince;
    }

    /** The killed replicas stay down until the load ends, so that each recovery is a takeover, and not a restart. */
    Evidence.Faults run(ClientLoad clients, ProcessSupervisor supervisor, RecoveryProbe recovery) {
        out.println(setting() + ". Warming up for a minute ...");
        var killed = new ArrayList<String>();
        clients.runDuring(rate, () -> {
            clients.awaitFurther(WARM_UP_SECONDS * rate);
            warmSince = Instant.now();
            for (String service : Databases.SERVICES) {
                clients.awaitFurther(SECONDS_BETWEEN_KILLS * rate);
                String victim = relays(service) ? service : service + "#2";
                supervisor.holdDown(victim);
                killed.add(victim);
                kill(victim, recovery);
            }
            clients.awaitFurther(SECONDS_BETWEEN_KILLS * rate);
        });
        out.println("Starting the killed replicas ...");
        killed.forEach(supervisor::release);
        Await.until(
                "the replicas are ready", START_SECONDS, () -> killed.stream().allMatch(system::isReady));
        return runner.evidence(killed.size());
    }

    private boolean relays(String replica) {
        var metrics = URI.create(
                "http://127.0.0.1:" + system.ports().management(replica).number()
                        + "/actuator/prometheus?includedNames=paysaga_relay_leader");
        try (InputStream response = metrics.toURL().openStream()) {
            return new String(response.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .anyMatch(line -> line.matches("paysaga_relay_leader.* 1\\.0"));
        } catch (IOException e) {
            throw new StackFailure(replica + " does not respond. See " + Layout.command("logs " + replica), e);
        }
    }

    private void kill(String victim, RecoveryProbe recovery) {
        Instant now = Instant.now();
        if (!system.kill(victim)) {
            throw new StackFailure(victim + " had ended by itself. See " + Layout.command("logs " + victim));
        }
        var fault = new ScheduledFault(Duration.between(warmSince, now), Fault.KILL, victim, Duration.ZERO);
        runner.awaitRecovery(fault, now, () -> recovery.measureTakeover(system.databases()));
    }
}
