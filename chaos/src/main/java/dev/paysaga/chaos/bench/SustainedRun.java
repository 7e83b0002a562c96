package dev.paysaga.chaos.bench;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What was observed at one fixed rate, and whether the system sustained it.
 *
 * @param rate orders per second
 * @param refused orders that were not accepted
 * @param late orders that were not paid within {@link #LATENCY}
 * @param unread samples of the events that consumers had not finished, at equal intervals
 * @param unreconciled samples of the seconds of orders that reconciliation had not compared
 */
record SustainedRun(int rate, Duration duration, long refused, long late, List<Long> unread, List<Long> unreconciled) {

    /** The limit for the 99th percentile from POST to PAID. */
    static final Duration LATENCY = Duration.ofSeconds(5);

    private static final int EVENTS_PER_ORDER = 7;

    /** Reconciliation runs once a minute, so its backlog can differ by that much without growing. */
    private static final int RECONCILIATION_SECONDS = 60;

    /** The next rate to try: a tenth less, and a multiple of 5 from 50 up. It is 0 after 1. */
    static int below(int rate) {
        int lower = rate * 9 / 10;
        return lower < 50 ? lower : lower - lower % 5;
    }

    /** A failure that the rest of the run cannot undo. */
    Optional<String> earlyFailure() {
        if (refused > 0) {
            return Optional.of(String.format(Locale.ROOT, "refused orders: %,d", refused));
        }
        if (100 * late > rate * duration.toSeconds()) {
            return Optional.of("p99 is above " + LATENCY.toSeconds() + " s");
        }
        return Optional.empty();
    }

    /** Why the finished run was not sustained; empty if it was. */
    Optional<String> failure() {
        return earlyFailure()
                .or(() -> growth(unread, (long) EVENTS_PER_ORDER * rate, "unread events"))
                .or(() -> growth(unreconciled, RECONCILIATION_SECONDS, "seconds to reconcile"));
    }

    /** Compares the lowest samples of the first and the last quarter, because periodic jobs cause peaks that pass. */
    private static Optional<String> growth(List<Long> samples, long tolerance, String unit) {
        if (samples.isEmpty()) {
            return Optional.empty();
        }
        int quarter = Math.ceilDiv(samples.size(), 4);
        long first = Collections.min(samples.subList(0, quarter));
        long last = Collections.min(samples.subList(samples.size() - quarter, samples.size()));
        return last - first > tolerance
                ? Optional.of(String.format(Locale.ROOT, "the backlog grew from %,d to %,d %s", first, last, unit))
                : Optional.empty();
    }
}
