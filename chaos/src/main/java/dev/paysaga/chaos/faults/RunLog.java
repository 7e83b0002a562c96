package dev.paysaga.chaos.faults;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The faults of a run and other events, with their times. */
public final class RunLog {

    /** A line of the log. */
    public record Entry(Instant at, String text) {}

    /**
     * A fault that was injected.
     *
     * @param recovery from its end until a new order was paid, or until the time limit if not {@code recovered}
     */
    public record Outage(Fault fault, String label, Instant from, Instant to, Duration recovery, boolean recovered) {}

    private final List<Outage> outages = new CopyOnWriteArrayList<>();
    private final List<Entry> entries = new CopyOnWriteArrayList<>();

    public void add(String text) {
        entries.add(new Entry(Instant.now(), text));
    }

    public void add(Outage outage) {
        outages.add(outage);
    }

    /** By their beginning. */
    public List<Outage> outages() {
        return outages.stream().sorted(Comparator.comparing(Outage::from)).toList();
    }

    public List<Entry> entries() {
        return entries;
    }
}
