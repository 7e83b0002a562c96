package dev.paysaga.saga.inbox.keys;

import dev.paysaga.saga.inbox.keys.Attempts.Stall;
import dev.paysaga.saga.inbox.keys.HandlerThreads.Outage;
import dev.paysaga.saga.inbox.keys.WaitingEvents.Event;
import dev.paysaga.saga.inbox.keys.WaitingEvents.Key;
import dev.paysaga.wire.CloudEventHeaders;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Decides which key's first event is attempted next. Times are those of {@link System#nanoTime()}. Not thread-safe. */
final class Turns {

    /** After so many conflicts in a row, they come from other replicas or requests, and further attempts get short pauses. */
    private static final int CONFLICTS_WITHOUT_PAUSE = 8;

    private static final int BACKLOG_PER_THREAD = 50;

    private static final long NANOS_BETWEEN_PARKING_CHECKS =
            Duration.ofSeconds(1).toNanos();

    private final int threads;
    private final Processors processors;
    private final long firstPause;
    private final long longestPause;
    private final Contention contention;
    private final RetryBudget budget;

    private final List<Turn> running = new ArrayList<>();
    private final Deque<Turn> ready = new ArrayDeque<>();

    /** Ready, but limited by {@link #contention}. */
    private final Deque<Turn> contended = new ArrayDeque<>();

    private final Queue<Turn> paused = new PriorityQueue<>((one, other) -> Long.signum(one.nanos - other.nanos));

    /** Due, but limited by {@link #budget}. A key that has failed once does not wait behind those that always fail. */
    private final Queue<Turn> retries = new PriorityQueue<>(Comparator.comparingInt(turn -> turn.temporaryFailures));

    private long parkingCheckedNanos;

    /** The attempts of one event. */
    static final class Turn {
        private final Key key;
        private final Event event;
        private Stall stall = Stall.NONE;
        private int conflicts;
        private int temporaryFailures;
        private @Nullable Outage outage;

        /** When its attempt began, or when its pause ends. */
        private long nanos;

        private @Nullable String type;

        private Turn(Key key) {
            this.key = key;
            this.event = key.first();
        }

        Key key() {
            return key;
        }

        Event event() {
            return event;
        }

        private String type() {
            if (type == null) {
                Header header = event.record().headers().lastHeader(CloudEventHeaders.TYPE);
                byte[] name = header == null ? null : header.value();
                type = event.record().topic() + "/" + (name == null ? "" : new String(name, StandardCharsets.UTF_8));
            }
            return type;
        }
    }

    Turns(int threads, Processors processors, Duration firstPause, Duration longestPause, long now) {
        this.threads = threads;
        this.processors = processors;
        this.firstPause = firstPause.toNanos();
        this.longestPause = longestPause.toNanos();
        this.contention = new Contention(threads);
        this.budget = new RetryBudget(now);
        this.parkingCheckedNanos = now;
    }

    void add(Key key) {
        if (key.isActive()) {
            ready.add(new Turn(key));
        }
    }

    /** Returns the turn that begins now; null if none may. */
    @Nullable
    Turn next(long now) {
        if (running.size() >= threads || !processors.admit(computing(now), now)) {
            return null;
        }
        endPauses(now);
        Turn turn = nextRetry(now);
        if (turn == null) {
            turn = nextReady(now);
        }
        if (turn != null) {
            turn.nanos = now;
            running.add(turn);
        }
        return turn;
    }

    private long computing(long now) {
        return running.stream()
                .filter(turn -> Processors.isComputing(now - turn.nanos))
                .count();
    }

    /** Retries may be slow to fail, so they get at most half of the threads. */
    private @Nullable Turn nextRetry(long now) {
        boolean allowed = !retries.isEmpty()
                && running.stream().filter(turn -> turn.outage != null).count() < Math.max(1, threads / 2)
                && budget.take(now);
        return allowed ? retries.remove() : null;
    }

    private @Nullable Turn nextReady(long now) {
        while (true) {
            if (!contended.isEmpty() && admits(contended.element(), now)) {
                return contended.remove();
            }
            Turn turn = ready.poll();
            if (turn == null || !isContended(turn)) {
                return turn;
            }
            contended.add(turn);
        }
    }

    /** An event that has had a conflict runs alone among those of the contended types. */
    private boolean admits(Turn turn, long now) {
        List<Turn> rivals = running.stream()
                .filter(other -> isContended(other) && now - other.nanos < contention.patienceNanos())
                .toList();
        boolean alone = turn.conflicts > 0 || rivals.stream().anyMatch(other -> other.conflicts > 0);
        return rivals.size() < (alone ? 1 : contention.limit());
    }

    private boolean isContended(Turn turn) {
        return contention.exists() && contention.concerns(turn.type());
    }

    private void endPauses(long now) {
        while (!paused.isEmpty() && now - paused.element().nanos >= 0) {
            Turn turn = paused.remove();
            if (turn.outage != null) {
                retries.add(turn);
            } else {
                (turn.conflicts > 0 ? contended : ready).addFirst(turn);
            }
        }
        if (now - parkingCheckedNanos > NANOS_BETWEEN_PARKING_CHECKS) {
            parkingCheckedNanos = now;
            Predicate<Turn> toBeParked = turn -> turn.stall.isToBeParked() && ready.offerFirst(turn);
            paused.removeIf(toBeParked);
            retries.removeIf(toBeParked);
        }
    }

    void finished(Turn turn, long now) {
        running.remove(turn);
        if (turn.outage != null) {
            budget.succeeded();
        }
        if (contention.exists()) {
            contention.succeeded(turn.type(), now - turn.nanos);
        }
    }

    void conflicted(Turn turn, Stall stall, long now) {
        contention.conflicted(turn.type());
        turn.conflicts++;
        turn.outage = null;
        pause(turn, stall, turn.conflicts <= CONFLICTS_WITHOUT_PAUSE ? now : now + firstPause);
    }

    void failed(Turn turn, Stall stall, Duration pause, long now) {
        turn.conflicts = 0;
        turn.outage = null;
        pause(turn, stall, now + pause.toNanos());
    }

    void unavailable(Turn turn, Stall stall, String reason, long now) {
        turn.conflicts = 0;
        turn.outage = new Outage(turn.outage == null ? now : turn.outage.sinceNanos(), reason);
        double doubled = firstPause * Math.pow(2, turn.temporaryFailures++);
        pause(turn, stall, now + (long) Math.min(doubled, (double) longestPause));
    }

    private void pause(Turn turn, Stall stall, long until) {
        running.remove(turn);
        if (!stall.equals(Stall.NONE)) {
            turn.stall = stall;
        }
        turn.nanos = until;
        if (turn.key.isActive()) {
            paused.add(turn);
        } else {
            turn.stall.forget();
        }
    }

    /** Removes the waiting turns of keys that are no longer active. */
    void removeInactive() {
        for (Collection<Turn> queue : List.of(ready, contended, paused, retries)) {
            queue.stream().filter(turn -> !turn.key.isActive()).forEach(turn -> turn.stall.forget());
            queue.removeIf(turn -> !turn.key.isActive());
        }
    }

    /** The age of the latest attempt that still runs for an inactive key. */
    Optional<Duration> youngestInactive(long now) {
        return running.stream()
                .filter(turn -> !turn.key.isActive())
                .map(turn -> Duration.ofNanos(now - turn.nanos))
                .min(Comparator.naturalOrder());
    }

    /** Whether a thread is free, and an event of another key could use it. */
    boolean lacksKeys() {
        return running.size() < threads && ready.isEmpty() && contended.isEmpty();
    }

    /** Whether so many keys are ready that a new one would wait for a while. */
    boolean hasBacklog() {
        return ready.size() >= BACKLOG_PER_THREAD * threads;
    }

    /** Whether {@link #next} can give a turn later without any other change. */
    boolean dependOnTime() {
        boolean waitsForProcessors = running.size() < threads && !ready.isEmpty();
        return waitsForProcessors || !(paused.isEmpty() && retries.isEmpty() && contended.isEmpty());
    }

    @Nullable
    Outage longestOutage() {
        return Stream.of(running, paused, retries)
                .flatMap(Collection::stream)
                .map(turn -> turn.outage)
                .filter(Objects::nonNull)
                .min((one, other) -> Long.signum(one.sinceNanos() - other.sinceNanos()))
                .orElse(null);
    }
}
