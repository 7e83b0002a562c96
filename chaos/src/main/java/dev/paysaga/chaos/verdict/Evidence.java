package dev.paysaga.chaos.verdict;

import dev.paysaga.chaos.faults.Fault;
import dev.paysaga.chaos.faults.ScheduledFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What a run has really done. A run without faults or without paid orders finds no difference either, so it must not count as clean.
 *
 * @param work each kind must have succeeded at least once
 * @param finalOrderPaid whether one more order was paid after all faults had ended
 */
public record Evidence(Faults faults, Clients clients, List<Work> work, boolean finalOrderPaid, StepTable steps) {

    /** Of a run that has done nothing. */
    public static final Evidence NONE =
            new Evidence(Faults.injected(0), new Clients(0, 0, "", List.of()), List.of(), false, StepTable.NONE);

    private static final int LEAST_PERCENT_FINISHED = 95;

    private static final String LESS_LOAD = "Lower --rate, or stop other programs on this machine.";

    private static final String SEE_LOGS = "Look for errors in the services' logs.";

    /**
     * @param notInjected each scheduled fault that could not be injected, with the reason
     * @param notRecovered each fault after which no order was paid within the time limit
     * @param notScheduled each kind that the user has named, and that the schedule lacks
     */
    public record Faults(int scheduled, List<String> notInjected, List<String> notRecovered, List<Fault> notScheduled) {

        public Faults {
            notInjected = List.copyOf(notInjected);
            notRecovered = List.copyOf(notRecovered);
            notScheduled = List.copyOf(notScheduled);
        }

        /** Of a run that names no kinds. */
        public Faults(int scheduled, List<String> notInjected, List<String> notRecovered) {
            this(scheduled, notInjected, notRecovered, List.of());
        }

        /** The same for a run that must have each of these kinds. */
        public Faults requiring(Set<Fault> named, List<ScheduledFault> schedule) {
            List<Fault> absent = named.stream()
                    .filter(kind -> schedule.stream().noneMatch(fault -> fault.fault() == kind))
                    .sorted()
                    .toList();
            return new Faults(scheduled, notInjected, notRecovered, absent);
        }

        /** All of these faults were injected. */
        public static Faults injected(int faults) {
            return new Faults(faults, List.of(), List.of());
        }
    }

    /**
     * @param firstReason why the first client gave up; empty if none did
     * @param silentRoutes those that never responded; a rare one would hide among the clients that may give up
     */
    public record Clients(long started, long finished, String firstReason, List<String> silentRoutes) {}

    /** @param what such as {@code card order was paid} */
    public record Work(String what, long times) {}

    /** What the run lacks for a clean verdict, each with what to change; empty if it lacks nothing. */
    public List<String> missing() {
        var missing = new ArrayList<String>();
        if (faults.scheduled() == 0) {
            missing.add("No fault was scheduled. Raise --minutes, or lower --every.");
        }
        faults.notScheduled()
                .forEach(kind -> missing.add(
                        "The run was too short for " + kind.optionName() + ". Raise --minutes, or lower --every."));
        faults.notInjected()
                .forEach(fault -> missing.add("A fault was not injected: " + fault
                        + ". Remove that cause, or raise --every so that fewer faults overlap."));
        faults.notRecovered()
                .forEach(fault -> missing.add("No order was paid for five minutes after " + fault + ". " + LESS_LOAD
                        + " If later faults kept a service down, raise --every."));
        steps.missed()
                .forEach(point -> missing.add("Missed: " + point
                        + ". Its order did not get there, or timed out. Stop other programs on this machine."));
        if (100 * clients.finished() < LEAST_PERCENT_FINISHED * clients.started()) {
            missing.add("Only %d of %d clients finished, and %d%% must. %s The first one gave up because: %s"
                    .formatted(
                            clients.finished(),
                            clients.started(),
                            LEAST_PERCENT_FINISHED,
                            LESS_LOAD,
                            clients.firstReason()));
        }
        clients.silentRoutes().forEach(route -> missing.add(route + " never responded. " + SEE_LOGS));
        work.stream()
                .filter(kind -> kind.times() == 0)
                .forEach(kind -> missing.add("No " + kind.what()
                        + ". Raise --minutes if the run was short, or lower --rate if orders timed out. " + SEE_LOGS));
        if (!finalOrderPaid) {
            missing.add("No order was paid after the faults had ended. " + SEE_LOGS);
        }
        return missing;
    }
}
