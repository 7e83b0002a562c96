package dev.paysaga.saga.inbox.keys;

import java.time.Duration;

/**
 * Limits the retries after temporary failures, of all keys together. In an outage, two per second find out whether it has ended. Each
 * one that succeeds allows two more, so the keys continue quickly afterwards. Not thread-safe.
 */
final class RetryBudget {

    private static final long NANOS_PER_RETRY = Duration.ofMillis(500).toNanos();
    private static final int BURST = 8;

    private double retries = BURST;
    private long refilledNanos;

    RetryBudget(long now) {
        refilledNanos = now;
    }

    boolean take(long now) {
        retries = Math.min(BURST, retries + (double) (now - refilledNanos) / NANOS_PER_RETRY);
        refilledNanos = now;
        if (retries < 1) {
            return false;
        }
        retries--;
        return true;
    }

    void succeeded() {
        retries += 2;
    }
}
