package dev.paysaga.chaos.faults;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * The times, kinds and targets of faults. The same seed gives the same schedule.
 *
 * <p>Kinds and targets are drawn without replacement until all were used. So a run of three minutes has each kind of fault, and a run of an
 * hour has each kind for each target. Failovers are not drawn but evenly spaced, so that each database gets one.
 */
public final class FaultSchedule {

    /** Time for a process to start on a busy machine before it gets the next fault. */
    private static final Duration PAUSE_AFTER_FAULT = Duration.ofSeconds(20);

    private static final Duration LONGEST_FAILOVER_INTERVAL = Duration.ofSeconds(75);

    /** A fault that waits for unread records needs clients that still send orders. */
    private static final Duration LOAD_FOR_UNREAD_RECORDS = Duration.ofSeconds(40);

    private final Random random;
    private final Map<Fault, List<String>> targets;
    private final Deque<Fault> faults = new ArrayDeque<>();
    private final Map<Fault, Deque<String>> undrawn = new EnumMap<>(Fault.class);
    private final Map<String, Duration> busyUntil = new HashMap<>();
    private int failovers;

    private FaultSchedule(long seed, Map<Fault, List<String>> targets) {
        // The algorithm is part of Java's specification, so a seed gives the same schedule on all machines and
        // versions.
        this.random = new Random(seed);
        this.targets = targets;
    }

    /**
     * The faults of a run, ordered by time.
     *
     * @param length of the load; all faults end before it does
     * @param interval between the starts of two faults
     * @param targets the possible targets by kind; a kind without targets does not occur
     */
    public static List<ScheduledFault> of(
            long seed, Duration length, Duration interval, Map<Fault, List<String>> targets) {
        var present = new EnumMap<Fault, List<String>>(Fault.class);
        targets.forEach((fault, possible) -> {
            if (!possible.isEmpty()) {
                present.put(fault, List.copyOf(possible));
            }
        });
        var schedule = new FaultSchedule(seed, present);
        var injections = new ArrayList<ScheduledFault>();
        for (Duration at = interval; at.compareTo(length) < 0 && !present.isEmpty(); at = at.plus(interval)) {
            ScheduledFault next = schedule.failover(at, length);
            if (next == null) {
                next = schedule.next(at, length.minus(at));
            }
            if (next != null) {
                injections.add(next);
            }
        }
        return List.copyOf(injections);
    }

    /** Null if none is due, or if the databases whose turn it is are busy with other faults. */
    private @Nullable ScheduledFault failover(Duration at, Duration length) {
        int databases = targets.getOrDefault(Fault.FAILOVER, List.of()).size();
        Duration interval = Collections.min(List.of(LONGEST_FAILOVER_INTERVAL, length.dividedBy(databases + 1L)));
        if (databases == 0 || at.compareTo(interval.multipliedBy(failovers + 1L)) < 0) {
            return null;
        }
        ScheduledFault failover = plan(Fault.FAILOVER, at, length.minus(at));
        if (failover != null) {
            failovers++;
        }
        return failover;
    }

    private @Nullable ScheduledFault next(Duration at, Duration left) {
        if (faults.isEmpty()) {
            faults.addAll(shuffled(targets.keySet().stream()
                    .filter(fault -> fault != Fault.FAILOVER)
                    .sorted()
                    .toList()));
        }
        if (faults.isEmpty()) {
            return null;
        }
        Fault fault = faults.removeFirst();
        if (fault.needsUnreadRecords() && left.compareTo(LOAD_FOR_UNREAD_RECORDS) < 0) {
            return null;
        }
        ScheduledFault planned = plan(fault, at, left);
        if (planned == null && fault.isPermanent()) {
            // Most of these kinds occupy the broker. Without a second chance, a short run would lack some of them.
            faults.addLast(fault);
        }
        return planned;
    }

    private @Nullable ScheduledFault plan(Fault fault, Duration at, Duration left) {
        String target = target(fault, at);
        if (target == null) {
            return null;
        }
        Duration lasting = lasting(fault);
        if (lasting.compareTo(left) > 0) {
            lasting = left;
        }
        Duration free = at.plus(lasting).plus(PAUSE_AFTER_FAULT);
        ScheduledFault.occupied(fault, target).forEach(name -> busyUntil.put(name, free));
        return new ScheduledFault(at, fault, target, lasting);
    }

    private @Nullable String target(Fault fault, Duration at) {
        List<String> all = targets.getOrDefault(fault, List.of());
        Deque<String> left = undrawn.computeIfAbsent(fault, kind -> new ArrayDeque<>());
        if (left.isEmpty()) {
            left.addAll(shuffled(all));
        }
        for (String target : List.copyOf(left)) {
            if (ScheduledFault.occupied(fault, target).stream()
                    .allMatch(
                            name -> busyUntil.getOrDefault(name, Duration.ZERO).compareTo(at) <= 0)) {
                left.remove(target);
                return target;
            }
        }
        return null;
    }

    private Duration lasting(Fault fault) {
        return switch (fault) {
            case KILL -> milliseconds(0, 6_000);
            // Short pauses are not noticed, long ones lead to time-outs: each causes different errors.
            case PAUSE -> random.nextBoolean() ? milliseconds(200, 3_000) : milliseconds(5_000, 15_000);
            case DELAY, LAG, FAILOVER -> milliseconds(5_000, 15_000);
            // Sometimes long enough for sessions and leases to expire.
            case PARTITION -> random.nextBoolean() ? milliseconds(500, 4_000) : milliseconds(10_000, 25_000);
            case FULL_DISK -> milliseconds(2_000, 12_000);
            case REPLICA -> milliseconds(20_000, 40_000);
            case CLOCK -> milliseconds(30_000, 50_000);
            case RECORDS_EXPIRED, TOPIC_RECREATED -> milliseconds(4_000, 10_000);
            case RESTART, CUT_CONNECTIONS, REPLAY, REWIND, PARTITIONS_ADDED, REGISTRY_EMPTIED, KAFKA_EMPTIED ->
                Duration.ZERO;
        };
    }

    private Duration milliseconds(int least, int most) {
        return Duration.ofMillis(least + random.nextInt(most - least + 1));
    }

    private <T> List<T> shuffled(List<T> all) {
        var copy = new ArrayList<>(all);
        Collections.shuffle(copy, random);
        return copy;
    }
}
