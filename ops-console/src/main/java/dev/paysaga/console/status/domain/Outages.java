package dev.paysaga.console.status.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Notices services that keep restarting. They pass most checks, and still fail many orders. */
public final class Outages {

    /** Two can be an operator's: a change of settings, and its correction. */
    private static final int TOO_MANY = 3;

    private static final Duration WITHIN = Duration.ofMinutes(15);

    /** The ends of each service's latest outages, oldest first. */
    private final Map<String, Deque<Instant>> ends = new TreeMap<>();

    /** The start of each running service's youngest replica. */
    private final Map<String, Instant> youngest = new HashMap<>();

    private Set<String> down = Set.of();

    /**
     * Records one check.
     *
     * @param stopped the services without a running replica
     * @param starts when each service's replicas started. A restart can be over between two checks, and then only this shows it.
     * @return the services that keep restarting
     */
    public synchronized List<String> record(
            Instant now, Collection<String> stopped, Map<String, List<Instant>> starts) {
        var interrupted = new HashSet<>(stopped);
        starts.forEach((service, replicas) -> {
            Instant known = youngest.get(service);
            if (known != null && !replicas.isEmpty() && replicas.stream().allMatch(known::isBefore)) {
                interrupted.add(service);
            }
            replicas.forEach(start -> youngest.merge(service, start, BinaryOperator.maxBy(Instant::compareTo)));
        });
        // The start that ends a known outage is no second one.
        stopped.forEach(youngest::remove);
        for (String service : interrupted) {
            Deque<Instant> latest = ends.computeIfAbsent(service, unused -> new ArrayDeque<>());
            if (down.contains(service)) {
                latest.removeLast();
            }
            latest.removeIf(end -> end.plus(WITHIN).isBefore(now));
            latest.addLast(now);
        }
        down = Set.copyOf(stopped);
        return ends.entrySet().stream()
                .filter(service -> service.getValue().size() >= TOO_MANY)
                .filter(service -> now.isBefore(service.getValue().getLast().plus(Status.NOTICED_WITHIN)))
                .map(Map.Entry::getKey)
                .toList();
    }
}
