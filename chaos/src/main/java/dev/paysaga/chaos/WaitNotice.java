package dev.paysaga.chaos;

import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Prints what a run is waiting for, and repeats it while the wait lasts. */
final class WaitNotice implements AutoCloseable {

    private final PrintStream out;
    private final Duration interval;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
    private @Nullable Future<?> reminder;

    WaitNotice(PrintStream out, Duration interval) {
        this.out = out;
        this.interval = interval;
    }

    /** Ends the previous wait. */
    void until(String condition) {
        until(condition, () -> "");
    }

    /** @param left describes what is still missing; called on another thread */
    void until(String condition, Supplier<String> left) {
        if (reminder != null) {
            reminder.cancel(false);
        }
        out.println("Waiting until " + condition + " ...");
        long start = System.nanoTime();
        reminder = thread.scheduleWithFixedDelay(
                () -> {
                    String detail = describe(left);
                    out.printf(
                            "  still waiting after %d s until %s%s%n",
                            Duration.ofNanos(System.nanoTime() - start).toSeconds(),
                            condition,
                            detail.isEmpty() ? "" : ": " + detail);
                },
                interval.toMillis(),
                interval.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private static String describe(Supplier<String> left) {
        try {
            return left.get();
        } catch (RuntimeException e) {
            return "unknown (" + e.getMessage() + ")";
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
