package dev.paysaga.chaos.faults;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The periods whose records a fault may have deleted from {@code order.requests} before order-service read them. Thread-safe. */
public final class RequestGaps {

    private record Period(Instant from, Instant until) {}

    private final List<Period> periods = new CopyOnWriteArrayList<>();
    private final AtomicInteger withCommands = new AtomicInteger();

    void add(Instant from, Instant until) {
        periods.add(new Period(from, until));
    }

    /** For a fault that has also deleted {@code ops.commands}. */
    void addWithCommands(Instant from, Instant until) {
        add(from, until);
        withCommands.incrementAndGet();
    }

    public int withCommands() {
        return withCommands.get();
    }

    public int count() {
        return periods.size();
    }

    /** @param acknowledged when the broker acknowledged a request */
    public boolean cover(Instant acknowledged) {
        return periods.stream()
                .anyMatch(period -> !acknowledged.isBefore(period.from()) && !acknowledged.isAfter(period.until()));
    }
}
