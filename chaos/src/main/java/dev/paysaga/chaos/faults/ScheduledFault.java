package dev.paysaga.chaos.faults;

import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A fault of a schedule.
 *
 * @param at the time since the start of the load
 * @param target a process, connection or topic
 * @param lasting zero for faults without a duration
 */
public record ScheduledFault(Duration at, Fault fault, String target, Duration lasting) {

    /** The target, and the processes that no other fault may disturb meanwhile. Sorted, so that locking them cannot deadlock. */
    static SortedSet<String> occupied(Fault fault, String target) {
        var occupied = new TreeSet<>(List.of(target));
        if (fault.isPermanent() && !fault.deletesFiles()) {
            occupied.add("kafka");
            TargetTopic.named(target).services().forEach(service -> occupied.addAll(List.of(service, service + "#2")));
        }
        return occupied;
    }

    @Override
    public String toString() {
        if (fault.isPermanent()) {
            return fault.deletesFiles() ? fault.text() : target + ": " + fault.text();
        }
        return target + " " + fault.text()
                + (lasting.isZero() ? "" : " for %.1f s".formatted(lasting.toMillis() / 1e3));
    }
}
