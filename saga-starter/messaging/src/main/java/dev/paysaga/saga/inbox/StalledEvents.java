package dev.paysaga.saga.inbox;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The events whose {@link EventHandler} this replica is retrying. Other events of the same consumer thread wait for them, until
 * they succeed or are parked.
 */
public final class StalledEvents {
    /** Kafka's default for {@code max.poll.interval.ms}. An event that has not failed for longer went to another replica. */
    private static final long STALE_NANOS = Duration.ofMinutes(5).toNanos();

    private final Map<UUID, Stall> stalls = new ConcurrentHashMap<>();

    /**
     * @param id also identifies the event once it is parked
     * @param reason the latest failure
     * @param since the first failure
     */
    public record Entry(UUID id, String topic, String key, String reason, int attempts, Instant since) {}

    /**
     * @param unexpected the failures that count towards {@code saga.handlers.attempts}
     * @param conflicts the optimistic locking failures
     * @param failedNanos the latest failure, by {@link System#nanoTime()}
     * @param kind of the latest failure
     * @param parkBecause null unless the next attempt is to park the event
     */
    record Stall(
            Entry entry,
            int unexpected,
            int conflicts,
            long failedNanos,
            FailureKind kind,
            @Nullable String parkBecause) {
        Stall toBeParked(String reason) {
            return new Stall(entry, unexpected, conflicts, failedNanos, kind, reason);
        }
    }

    StalledEvents() {}

    /** Oldest first. */
    public List<Entry> list() {
        forgetStale();
        return stalls.values().stream()
                .map(Stall::entry)
                .sorted(Comparator.comparing(Entry::since))
                .toList();
    }

    /**
     * Has the event parked instead of its next attempt, so that other keys continue.
     *
     * @return empty if this replica is not retrying such an event
     */
    public Optional<Entry> park(UUID id) {
        forgetStale();
        return Optional.ofNullable(stalls.computeIfPresent(
                        id,
                        (key, stall) -> stall.toBeParked(
                                "parked by an operator after: " + stall.entry().reason())))
                .map(Stall::entry);
    }

    @Nullable
    Stall find(UUID id) {
        return stalls.get(id);
    }

    Stall failed(InboxRecord event, FailureKind kind, String reason) {
        Stall stall = stalls.compute(event.id(), (id, before) -> {
            var entry = before == null
                    ? new Entry(id, event.topic(), event.key(), reason, 1, Instant.now())
                    : new Entry(
                            id, event.topic(), event.key(), reason, before.entry.attempts() + 1, before.entry.since());
            return new Stall(
                    entry,
                    (before == null ? 0 : before.unexpected) + (kind == FailureKind.UNEXPECTED ? 1 : 0),
                    (before == null ? 0 : before.conflicts) + (kind == FailureKind.CONFLICT ? 1 : 0),
                    System.nanoTime(),
                    kind,
                    before == null ? null : before.parkBecause);
        });
        forgetStale();
        return stall;
    }

    void giveUp(UUID id) {
        stalls.computeIfPresent(
                id, (key, stall) -> stall.toBeParked(stall.entry().reason()));
    }

    void ended(UUID id) {
        stalls.remove(id);
    }

    private void forgetStale() {
        long now = System.nanoTime();
        stalls.values().removeIf(stall -> now - stall.failedNanos() > STALE_NANOS);
    }
}
