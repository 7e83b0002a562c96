package dev.paysaga.saga.inbox;

import dev.paysaga.saga.inbox.HandlerInvoker.HandlerFailed;
import dev.paysaga.saga.inbox.StalledEvents.Stall;
import dev.paysaga.saga.inbox.keys.Attempts;
import dev.paysaga.saga.inbox.keys.Attempts.Outcome;
import dev.paysaga.saga.parking.Reprocessor.Attempt;
import dev.paysaga.wire.internal.ControlCharacters;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/** Attempts an event of an {@link EventHandler}, and decides what follows a failure. Thread-safe. */
final class HandlerRetries {

    private static final String UNIQUE_VIOLATION = "23505";

    /** Two events that both create a missing row violate its key. The attempt after these runs alone. */
    private static final int RACES_FOR_A_KEY = 2;

    /** So many optimistic locking failures are no failed attempts, where real conflicts can cause them. */
    private static final int FREE_CONFLICTS = 20;

    private static final Logger log = LoggerFactory.getLogger(HandlerRetries.class);

    private final HandlerProperties properties;
    private final StalledEvents stalled;
    private final SlowHandlers slow;
    private final HandlerIsolation isolation;

    /** Its message is the reason that health shows. */
    static final class EventStalled extends RuntimeException {
        EventStalled(String reason, Throwable cause) {
            super(reason, cause);
        }
    }

    private record Kept(UUID id, StalledEvents stalled) implements Attempts.Stall {

        @Override
        public boolean isToBeParked() {
            return stalled.find(id) instanceof Stall stall && stall.parkBecause() != null;
        }

        @Override
        public void forget() {
            stalled.ended(id);
        }
    }

    HandlerRetries(HandlerProperties properties, StalledEvents stalled, SlowHandlers slow, HandlerIsolation isolation) {
        this.properties = properties;
        this.stalled = stalled;
        this.slow = slow;
        this.isolation = isolation;
    }

    /**
     * Makes all attempts on the calling thread, for a catch-up or a repair.
     *
     * @throws EventStalled after a temporary failure
     */
    void run(InboxRecord event, @Nullable HandlerMethod method, Attempt work) {
        while (true) {
            var outcome = new AtomicReference<@Nullable Outcome>();
            attempt(
                    event,
                    method,
                    work,
                    ended -> outcome.set(ended instanceof Attempts.Hanging hangs ? hangs.then() : ended));
            stalled.release(event.id());
            switch (outcome.get()) {
                case Attempts.Finished finished -> {
                    return;
                }
                case Attempts.Displaced displaced -> throw displaced.cause();
                case Attempts.Unavailable failure -> throw new EventStalled(failure.reason(), failure.cause());
                case Attempts.Failed failed -> sleep(failed.pause());
                case null, default -> sleep(Duration.ofMillis(10));
            }
        }
    }

    /** As {@link Attempts#attempt}. */
    void attempt(InboxRecord event, @Nullable HandlerMethod method, Attempt work, Consumer<Outcome> ended) {
        Stall stall = stalled.find(event.id());
        String parkBecause = stall == null ? null : stall.parkBecause();
        HandlerIsolation.Start start = start(method, stall == null ? 0 : stall.races());
        var abandoned = new AtomicBoolean();
        RuntimeException failure = null;
        try {
            slow.watch(
                    () -> {
                        work.accept(start::addTo, parkBecause);
                        return null;
                    },
                    expired -> {
                        abandoned.set(true);
                        ended.accept(new Attempts.Hanging(afterFailure(event, expired, start)));
                    });
        } catch (RuntimeException e) {
            failure = e;
        }
        if (abandoned.get()) {
            return;
        }
        if (failure == null) {
            stalled.ended(event.id());
            ended.accept(new Attempts.Finished());
        } else if (failure instanceof DatabaseBehind behind) {
            stalled.ended(event.id());
            ended.accept(new Attempts.Displaced(behind));
        } else if (parkBecause != null) {
            throw failure;
        } else {
            ended.accept(afterFailure(event, failure, start));
        }
    }

    HandlerIsolation.Start start(@Nullable HandlerMethod method, int races) {
        return isolation.start(method, races);
    }

    private Outcome afterFailure(InboxRecord event, RuntimeException thrown, HandlerIsolation.Start start) {
        Throwable failure = thrown instanceof UnexpectedFailures all
                ? all.byEvent().values().iterator().next()
                : thrown;
        // The application's declarations do not apply to the inbox's own statements.
        Throwable cause = failure instanceof HandlerFailed failed ? failed.thrown() : failure;
        FailureKind kind = refine(
                failure instanceof HandlerFailed ? FailureKind.of(cause, properties) : FailureKind.byDefault(cause),
                cause,
                stalled.find(event.id()),
                start);
        Stall stall = stalled.failed(event, kind, FailureClassifier.reason(failure));
        String reason = ControlCharacters.escape(stall.entry().reason());
        String key = ControlCharacters.escape(event.key());
        var kept = new Kept(event.id(), stalled);

        if (kind == FailureKind.FINAL || stall.unexpected() >= properties.attempts()) {
            log.error(
                    "Parking event {} after attempt {}",
                    event.id(),
                    stall.entry().attempts(),
                    failure);
            stalled.giveUp(event.id());
            return new Attempts.Failed(kept, Duration.ZERO);
        }
        if (kind == FailureKind.TEMPORARY) {
            return new Attempts.Unavailable(
                    kept,
                    "event " + event.id() + " with the key " + key + " in " + event.topic() + ": " + reason,
                    cause);
        }
        if (kind.isConflict()) {
            log.debug("Retrying event {} after a conflict: {}", event.id(), reason);
            return new Attempts.Conflict(kept);
        }
        log.warn(
                "Attempt {} of {} failed for event {} (key {}): {}",
                stall.unexpected(),
                properties.attempts(),
                event.id(),
                key,
                reason);
        return new Attempts.Failed(kept, properties.pauseAfter(stall.unexpected()));
    }

    /** Whether a concurrent transaction can be the cause depends on how the attempt ran. */
    private static FailureKind refine(
            FailureKind kind, Throwable cause, @Nullable Stall before, HandlerIsolation.Start start) {
        if (kind == FailureKind.CONFLICT) {
            return start.hasOneSnapshot() || before != null && before.conflicts() >= FREE_CONFLICTS
                    ? FailureKind.UNEXPECTED
                    : kind;
        }
        boolean duplicateKey = NestedExceptionUtils.getMostSpecificCause(cause) instanceof SQLException sql
                && UNIQUE_VIOLATION.equals(sql.getSQLState());
        return kind == FailureKind.UNEXPECTED
                        && duplicateKey
                        && (before == null || before.unexpected() == 0 && before.races() < RACES_FOR_A_KEY)
                ? FailureKind.RACE
                : kind;
    }

    private static void sleep(Duration pause) {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EventStalled("interrupted before the next attempt", e);
        }
    }
}
