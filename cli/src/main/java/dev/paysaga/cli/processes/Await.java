package dev.paysaga.cli.processes;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for a condition, up to a time limit. */
public final class Await {

    /** Short compared with what is waited for, and long enough to cost little processor time. */
    public static final Duration INTERVAL = Duration.ofMillis(50);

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
        return poll(atMost, interval, condition::getAsBoolean, holds -> holds);
    }

    /** Reads until a result is the wanted one, up to a time limit. Returns the last result. */
    public static <T> T poll(Duration atMost, Duration interval, Supplier<T> read, Predicate<T> wanted) {
        long deadline = System.nanoTime() + atMost.toNanos();
        while (true) {
            T result = read.get();
            if (wanted.test(result)
                    || System.nanoTime() - deadline > 0
                    || Thread.currentThread().isInterrupted()) {
                return result;
            }
            LockSupport.parkNanos(interval.toNanos());
        }
    }

    /** Waits until {@link System#nanoTime} has this value, even if the thread is interrupted. */
    public static void nanoTime(long due) {
        for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    public static void sleep(Duration time) {
        nanoTime(System.nanoTime() + time.toNanos());
    }
}
