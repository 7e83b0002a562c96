package dev.paysaga.saga.inbox;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

/** Counts received events by outcome. */
final class InboxMetrics {

    private final Counter applied;
    private final Counter duplicate;
    private final Counter parked;
    private final Counter queued;
    private final Counter ignored;
    private final Counter refused;

    InboxMetrics(MeterRegistry meters) {
        this.applied = outcome(meters, "applied");
        this.duplicate = outcome(meters, "duplicate");
        this.parked = outcome(meters, "parked");
        this.queued = outcome(meters, "queued");
        this.ignored = outcome(meters, "ignored");
        this.refused = Counter.builder("paysaga.transition.refused")
                .description("Events that were impossible in the state of their aggregate")
                .register(meters);
    }

    private static Counter outcome(MeterRegistry meters, String outcome) {
        return Counter.builder("paysaga.inbox.events")
                .description("Received events by outcome")
                .tag("outcome", outcome)
                .register(meters);
    }

    void applied() {
        applied.increment();
    }

    void parked() {
        parked.increment();
    }

    void ignored(int events) {
        ignored.increment(events);
    }

    /**
     * Counts a batch that has committed.
     *
     * @param newlyParked those of the parked events that were not parked before
     * @param newlyQueued those of them that need no operator: they wait behind another event, or for a handler
     * @param refusals parked events whose reaction refused them
     */
    void batch(int received, int notInInbox, int allParked, int newlyParked, int newlyQueued, int refusals) {
        parked.increment(newlyParked - newlyQueued);
        queued.increment(newlyQueued);
        duplicate.increment(received - notInInbox + allParked - newlyParked);
        applied.increment(notInInbox - allParked);
        refused.increment(refusals);
    }
}
