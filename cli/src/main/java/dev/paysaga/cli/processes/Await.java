package dev.paysaga.cli.processes;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a condition, up to a time limit. */
public final class Await {

    /** Short compared with what is waited for, and long enough to cost little processor time. */
    private static final Duration INTERVAL = Duration.ofMillis(50);

    private Await() {}

    /**
     * Waits until the condition holds.
     *
     * @param what the condition as text, for the message
     * @throws StackFailure if it does not hold in time
     */
    public static void until(String what, int seconds, BooleanSupplier condition) {
        if (!holds(Duration.ofSeconds(seconds), condition)) {
            throw new StackFailure("Gave up after " + seconds + " s of waiting until " + what + ".");
        }
    }

    /** Waits until the condition holds; false if it does not hold in time. */
    public static boolean holds(Duration atMost, BooleanSupplier condition) {
        return holds(atMost, INTERVAL, condition);
    }

    /** The same with another interval between two checks. */
    public static boolean holds(Duration atMost, Duration interval, BooleanSupplier condition) {
        long deadline = System.nanoTime() + atMost.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(interval.toNanos());
        }
        return true;
    }
}
