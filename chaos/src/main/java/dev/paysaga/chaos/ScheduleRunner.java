package dev.paysaga.chaos;

import dev.paysaga.chaos.clients.Concurrently;
import dev.paysaga.chaos.faults.Fault;
import dev.paysaga.chaos.faults.RunLog;
import dev.paysaga.chaos.faults.ScheduledFault;
import dev.paysaga.chaos.verdict.Evidence;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.reconciliation.Difference;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Injects each fault of a schedule at its time, and records whether that worked and how long the recovery took. */
final class ScheduleRunner {

    private final RunLog log;
    private final PrintStream out;
    private final List<String> notInjected = new CopyOnWriteArrayList<>();
    private final List<String> notRecovered = new CopyOnWriteArrayList<>();
    private final List<Difference> failedFailovers = new CopyOnWriteArrayList<>();

    /** @param out receives a line for each fault */
    ScheduleRunner(RunLog log, PrintStream out) {
        this.log = log;
        this.out = out;
    }

    /**
     * Returns when the load and all faults have ended. Each fault has its own thread, so that the schedule does not wait for its end.
     *
     * @param injector causes a fault and ends it; throws if it cannot
     * @param recovery {@link RecoveryProbe#measure}
     */
    Evidence.Faults run(
            List<ScheduledFault> schedule,
            Consumer<ScheduledFault> injector,
            Supplier<Duration> recovery,
            Runnable load) {
        long start = System.nanoTime();
        var tasks = new ArrayList<>(List.of(load));
        for (ScheduledFault fault : schedule) {
            tasks.add(() -> {
                Await.nanoTime(start + fault.at().toNanos());
                Instant began = Instant.now();
                if (inject(fault, injector)) {
                    awaitRecovery(fault, began, recovery);
                }
            });
        }
        Concurrently.run(tasks);
        return evidence(schedule.size());
    }

    Evidence.Faults evidence(int scheduled) {
        return new Evidence.Faults(scheduled, notInjected, notRecovered);
    }

    private boolean inject(ScheduledFault fault, Consumer<ScheduledFault> injector) {
        log.add(fault.toString());
        try {
            injector.accept(fault);
            return true;
        } catch (RuntimeException failed) {
            notInjected.add(fault + " (" + failed.getMessage() + ")");
            if (fault.fault() == Fault.FAILOVER) {
                failedFailovers.add(new Difference("failover-failed", fault.target(), failed.toString()));
            }
            report(fault, "could not be done: " + failed);
            return false;
        }
    }

    /** Measures and reports the recovery from a fault that has just ended. */
    void awaitRecovery(ScheduledFault fault, Instant began, Supplier<Duration> recovery) {
        Instant ended = Instant.now();
        Duration after = recovery.get();
        log.add(new RunLog.Outage(fault.fault(), fault.toString(), began, ended, after, RecoveryProbe.paid(after)));
        if (!RecoveryProbe.paid(after)) {
            notRecovered.add(fault.toString());
        }
        report(fault, RecoveryProbe.describe(after));
    }

    private void report(ScheduledFault fault, String outcome) {
        log.add(fault + ": " + outcome);
        out.printf("  %5.1f s  %-50s %s%n", fault.at().toMillis() / 1e3, fault, outcome);
    }

    /** The time from the end of each fault until an order was paid, by kind of fault. */
    Map<Fault, List<Duration>> recoveries() {
        return log.outages().stream()
                .collect(Collectors.groupingBy(
                        RunLog.Outage::fault, Collectors.mapping(RunLog.Outage::recovery, Collectors.toList())));
    }

    List<Difference> failedFailovers() {
        return List.copyOf(failedFailovers);
    }
}
