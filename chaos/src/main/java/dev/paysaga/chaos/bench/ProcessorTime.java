package dev.paysaga.chaos.bench;

import dev.paysaga.cli.processes.PaymentSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The processor time that has been used up to a moment, from the operating system.
 *
 * @param at {@link System#nanoTime}
 * @param byProcess of each process that is measured
 * @param load of this command, which sends the orders
 * @param machine of all programs; null if the operating system does not tell
 */
record ProcessorTime(
        long at,
        Map<String, Duration> byProcess,
        Duration load,
        @Nullable Duration machine) {

    private static final Path STAT = Path.of("/proc/stat");

    /** The unit of /proc/stat: 1/100 s on every platform that Java runs on (USER_HZ). */
    private static final Duration TICK = Duration.ofMillis(10);

    static ProcessorTime now(PaymentSystem system) {
        return now(system, Map.of());
    }

    /** @param more processes by name that are measured with those of the system */
    static ProcessorTime now(PaymentSystem system, Map<String, ProcessHandle> more) {
        var byProcess = new TreeMap<>(system.processorTimes());
        more.forEach((name, process) -> byProcess.put(name, of(process)));
        return new ProcessorTime(System.nanoTime(), byProcess, of(ProcessHandle.current()), machineTime());
    }

    private static Duration of(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private static @Nullable Duration machineTime() {
        try {
            return Files.isReadable(STAT) ? busy(Files.readString(STAT)) : null;
        } catch (IOException e) {
            return null;
        }
    }

    /** The sum of the first line, "cpu user nice system idle iowait irq softirq steal ...", without idle and iowait. */
    static Duration busy(String stat) {
        String[] fields = stat.lines().findFirst().orElseThrow().split(" +");
        long ticks = 0;
        for (int i = 1; i <= 8; i++) {
            if (i != 4 && i != 5) {
                ticks += Long.parseLong(fields[i]);
            }
        }
        return TICK.multipliedBy(ticks);
    }

    /** What was used since an earlier moment. */
    Used since(ProcessorTime earlier) {
        var used = new TreeMap<String, Duration>();
        byProcess.forEach((name, time) -> {
            Duration before = earlier.byProcess.getOrDefault(name, Duration.ZERO);
            // A process that was restarted in between counts from its start.
            used.put(name, time.compareTo(before) < 0 ? time : time.minus(before));
        });
        Duration ofLoad = load.minus(earlier.load);
        Duration others = null;
        if (machine != null && earlier.machine != null) {
            Duration known = used.values().stream().reduce(ofLoad, Duration::plus);
            Duration rest = machine.minus(earlier.machine).minus(known);
            others = rest.isNegative() ? Duration.ZERO : rest;
        }
        return new Used(Duration.ofNanos(at - earlier.at), used, ofLoad, others);
    }

    /**
     * The processor time of an interval.
     *
     * @param interval its length
     * @param others of all programs that were not measured; null if the operating system does not tell
     */
    record Used(
            Duration interval,
            Map<String, Duration> byProcess,
            Duration load,
            @Nullable Duration others) {

        /** Of all measured processes. */
        Duration total() {
            return byProcess.values().stream().reduce(Duration.ZERO, Duration::plus);
        }

        /** How many cores a processor time of this interval corresponds to. */
        double cores(Duration time) {
            return (double) time.toNanos() / interval.toNanos();
        }

        static double millisOf(Duration time, long orders) {
            return orders == 0 ? Double.NaN : time.toNanos() / 1e6 / orders;
        }
    }
}
