package dev.paysaga.stack.chaos.verdict;

import java.util.ArrayList;
import java.util.List;

/**
 * What a run has really done. A run without faults or without paid orders finds no difference either, so it must not count as clean.
 *
 * @param paidOrders the clients' orders that were paid
 * @param finalOrderPaid whether one more order was paid after all faults had ended
 */
public record Evidence(Faults faults, Clients clients, long paidOrders, boolean finalOrderPaid) {

    /** Of a run that has done nothing. */
    public static final Evidence NONE = new Evidence(Faults.injected(0), new Clients(0, 0, ""), 0, false);

    private static final int LEAST_PERCENT_FINISHED = 95;

    private static final String LESS_LOAD = "Lower --rate, or stop other programs on this machine.";

    /**
     * @param notInjected each scheduled fault that could not be injected, with the reason
     * @param notRecovered each fault after which no order was paid within the time limit
     */
    public record Faults(int scheduled, List<String> notInjected, List<String> notRecovered) {

        public Faults {
            notInjected = List.copyOf(notInjected);
            notRecovered = List.copyOf(notRecovered);
        }

        /** All of these faults were injected. */
        public static Faults injected(int faults) {
            return new Faults(faults, List.of(), List.of());
        }
    }

    /** @param firstReason why the first client gave up; empty if none did */
    public record Clients(long started, long finished, String firstReason) {}

    /** What the run lacks for a clean verdict, each with what to change; empty if it lacks nothing. */
    public List<String> missing() {
        var missing = new ArrayList<String>();
        if (faults.scheduled() == 0) {
            missing.add("No fault was scheduled. Raise --minutes, or lower --every.");
        }
        faults.notInjected()
                .forEach(fault -> missing.add("A fault was not injected: " + fault
                        + ". Remove that cause, or raise --every so that fewer faults overlap."));
        faults.notRecovered()
                .forEach(fault -> missing.add("No order was paid for five minutes after " + fault + ". " + LESS_LOAD));
        if (100 * clients.finished() < LEAST_PERCENT_FINISHED * clients.started()) {
            missing.add("Only %d of %d clients finished, and %d%% must. %s The first one gave up because: %s"
                    .formatted(
                            clients.finished(),
                            clients.started(),
                            LEAST_PERCENT_FINISHED,
                            LESS_LOAD,
                            clients.firstReason()));
        }
        if (paidOrders == 0) {
            missing.add("No client's order was paid. Raise --minutes; if orders timed out, lower --rate.");
        }
        if (!finalOrderPaid) {
            missing.add("No order was paid after the faults had ended. Look for errors in the services' logs.");
        }
        return missing;
    }
}
