package dev.paysaga.account.settlement;

import java.util.concurrent.TimeUnit;

/** Interleaves one thread's bulk work with pauses, so that payments keep most of the CPU and disk. Work counts from its creation. */
public final class BackgroundPace {

    private static final long SHORTEST_WORK = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long LONGEST_PAUSE = TimeUnit.SECONDS.toNanos(1);

    private final int pauseFactor;
    private long resumed = System.nanoTime();

    /** @param pauseFactor a pause is so many times as long as the work before it */
    public BackgroundPace(int pauseFactor) {
        this.pauseFactor = pauseFactor;
    }

    /** Call it between steps, as often as is convenient. An interrupt ends the pause and stays set. */
    public void pause() {
        long nanos = pauseAfter(System.nanoTime() - resumed);
        if (nanos > 0) {
            try {
                TimeUnit.NANOSECONDS.sleep(nanos);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            resumed = System.nanoTime();
        }
    }

    long pauseAfter(long workedNanos) {
        return workedNanos < SHORTEST_WORK ? 0 : Math.min(pauseFactor * workedNanos, LONGEST_PAUSE);
    }
}
