package dev.paysaga.console.status.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Notices services that keep restarting. They pass most checks, and still fail many orders. */
public final class Outages {

    /** Two can be an operator's: a change of settings, and its correction. */
    private static final int TOO_MANY = 3;

    private static final Duration WITHIN = Duration.ofMinutes(15);

    /** The ends of each service's latest outages, oldest first. */
    private final Map<String, Deque<Instant>> ends = new TreeMap<>();

    private Set<String> down = Set.of();

    /**
     * Records one check.
     *
     * @param stopped the services without a running replica
     * @return the services that keep restarting
     */
    public synchronized List<String> record(Instant now, Collection<String> stopped) {
        for (String service : stopped) {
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
