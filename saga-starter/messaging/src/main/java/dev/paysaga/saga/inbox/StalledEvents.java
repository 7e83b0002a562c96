package dev.paysaga.saga.inbox;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The events whose {@link EventHandler} this replica is retrying. Later events of their keys wait for them.
 */
public final class StalledEvents {
    /** An event of a catch-up or a repair that has not failed for longer went to another replica. */
    private static final long STALE_NANOS = Duration.ofMinutes(5).toNanos();

    private final Map<UUID, Stall> stalls = new ConcurrentHashMap<>();

    /** The events that never become stale, because a lane reports when it gives them up. */
    private final Set<UUID> kept = ConcurrentHashMap.newKeySet();

    /**
     * @param id also identifies the event once it is parked
     * @param reason the latest failure
     * @param since the first failure
     */
    public record Entry(UUID id, String topic, String key, String reason, int attempts, Instant since) {}

    /**
     * @param unexpected the failures that count towards {@code saga.handlers.attempts}
     * @param races the deadlocks and serialization failures since the last failure of another kind
     * @param conflicts the optimistic locking failures
     * @param failedNanos the latest failure, by {@link System#nanoTime()}
     * @param parkBecause null unless the next attempt is to park the event
     */
    record Stall(
            Entry entry,
            int unexpected,
            int races,
            int conflicts,
            long failedNanos,
            @Nullable String parkBecause) {
        Stall toBeParked(String reason) {
            return new Stall(entry, unexpected, races, conflicts, failedNanos, reason);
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
     * Has the event parked instead of its next attempt.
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
        kept.add(event.id());
        return stalls.compute(event.id(), (id, before) -> {
            var entry = before == null
                    ? new Entry(id, event.topic(), event.key(), reason, 1, Instant.now())
                    : new Entry(
                            id, event.topic(), event.key(), reason, before.entry.attempts() + 1, before.entry.since());
            return new Stall(
                    entry,
                    (before == null ? 0 : before.unexpected) + (kind == FailureKind.UNEXPECTED ? 1 : 0),
                    kind == FailureKind.RACE ? (before == null ? 0 : before.races) + 1 : 0,
                    (before == null ? 0 : before.conflicts) + (kind == FailureKind.CONFLICT ? 1 : 0),
                    System.nanoTime(),
                    before == null ? null : before.parkBecause);
        });
    }

    void giveUp(UUID id) {
        stalls.computeIfPresent(
                id, (key, stall) -> stall.toBeParked(stall.entry().reason()));
    }

    void ended(UUID id) {
        stalls.remove(id);
        release(id);
    }

    void release(UUID id) {
        kept.remove(id);
    }

    private void forgetStale() {
        long now = System.nanoTime();
        stalls.values()
                .removeIf(stall -> !kept.contains(stall.entry().id()) && now - stall.failedNanos() > STALE_NANOS);
    }
}
