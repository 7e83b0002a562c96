package dev.paysaga.cli.command;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Reports the progress of a long command in plain lines, which suit both a terminal and a log. A command that ends quickly prints
 * nothing, and lines become rarer the longer it runs.
 */
public final class ProgressLines implements Consumer<String> {

    private static final long SHORTEST_GAP = Duration.ofSeconds(2).toNanos();
    private static final long LONGEST_GAP = Duration.ofMinutes(1).toNanos();

    /** The gap after a line is the time so far, divided by this. */
    private static final int GAPS_PER_ELAPSED = 5;

    private final Consumer<String> out;
    private final LongSupplier nanoTime;
    private final long began;
    private long next = SHORTEST_GAP;

    /** Prints to standard error. */
    public ProgressLines() {
        this(Terminal.ERR::println, System::nanoTime);
    }

    ProgressLines(Consumer<String> out, LongSupplier nanoTime) {
        this.out = out;
        this.nanoTime = nanoTime;
        this.began = nanoTime.getAsLong();
    }

    @Override
    public void accept(String status) {
        long elapsed = nanoTime.getAsLong() - began;
        if (elapsed >= next) {
            next = elapsed + Math.clamp(elapsed / GAPS_PER_ELAPSED, SHORTEST_GAP, LONGEST_GAP);
            long seconds = TimeUnit.NANOSECONDS.toSeconds(elapsed);
            out.accept(String.format(Locale.ROOT, "[%d:%02d] %s", seconds / 60, seconds % 60, status));
        }
    }
}
