package dev.paysaga.saga.inbox.keys;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.DoubleSupplier;

/**
 * Limits the attempts that compete for busy processors. Further threads would handle no more events, and take time from requests and from
 * the JIT compiler. Not thread-safe.
 */
final class Processors {

    /** An attempt that has run for longer is probably waiting for another system. */
    private static final long COMPUTING_NANOS = Duration.ofMillis(20).toNanos();

    private static final long NANOS_BETWEEN_SAMPLES = Duration.ofMillis(250).toNanos();
    private static final double BUSY = 0.95;

    private final int count;
    private final DoubleSupplier load;
    private long sampledNanos;
    private boolean busy;

    /** @param load from 0 to 1, since the previous call; negative if it is unknown */
    Processors(int count, DoubleSupplier load, long now) {
        this.count = count;
        this.load = load;
        this.sampledNanos = now;
    }

    /** Those of the machine, or of the container if it has a limit. */
    static Processors available(long now) {
        var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        return new Processors(system.getAvailableProcessors(), system::getCpuLoad, now);
    }

    static boolean isComputing(long ranNanos) {
        return ranNanos < COMPUTING_NANOS;
    }

    /** Admits one more than there are processors, because one is usually waiting for its commit. */
    boolean admit(long computing, long now) {
        if (computing <= count) {
            return true;
        }
        if (now - sampledNanos >= NANOS_BETWEEN_SAMPLES) {
            sampledNanos = now;
            busy = load.getAsDouble() >= BUSY;
        }
        return !busy;
    }
}
