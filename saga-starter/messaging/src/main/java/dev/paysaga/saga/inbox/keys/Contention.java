package dev.paysaga.saga.inbox.keys;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides how many events of the types that have had conflicts may run at once. A conflict wastes an attempt and repeats its calls, so
 * each one halves the number, and successes raise it slowly, as in TCP's congestion control. Not thread-safe.
 */
final class Contention {

    /** If all events conflict, about one attempt in so many is wasted. */
    private static final int SUCCESSES_PER_STEP = 32;

    private static final long LEAST_PATIENCE = Duration.ofMillis(250).toNanos();

    private final int threads;
    private final Set<String> types = new HashSet<>();
    private int limit;
    private int successes;
    private long patience = LEAST_PATIENCE;

    Contention(int threads) {
        this.threads = threads;
        this.limit = threads;
    }

    boolean exists() {
        return !types.isEmpty();
    }

    boolean concerns(String type) {
        return types.contains(type);
    }

    int limit() {
        return limit;
    }

    /** An attempt that has run for longer no longer counts toward the limit, so that a hanging one holds up no other. */
    long patienceNanos() {
        return patience;
    }

    void conflicted(String type) {
        types.add(type);
        limit = Math.max(1, limit / 2);
        successes = 0;
    }

    void succeeded(String type, long tookNanos) {
        if (!types.contains(type)) {
            return;
        }
        // It at most doubles, because a single slow event must not raise it far.
        patience = Math.max(LEAST_PATIENCE, 2 * Math.min(tookNanos, patience));
        if (++successes == SUCCESSES_PER_STEP) {
            successes = 0;
            if (++limit >= threads) {
                limit = threads;
                types.clear();
            }
        }
    }
}
