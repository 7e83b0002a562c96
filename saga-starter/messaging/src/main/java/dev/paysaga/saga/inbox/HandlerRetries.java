package dev.paysaga.saga.inbox;

import dev.paysaga.saga.inbox.HandlerInvoker.HandlerFailed;
import dev.paysaga.saga.inbox.StalledEvents.Stall;
import dev.paysaga.saga.parking.Reprocessor.Attempt;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Attempts one event of an {@link EventHandler} until it is handled or parked. After a temporary failure it fails the poll instead,
 * which the lane fetches again after a pause.
 */
final class HandlerRetries {
    /** A poll that has taken longer is failed before the next pause, so that it ends within {@code max.poll.interval.ms}. */
    private static final long POLL_NANOS = Duration.ofSeconds(30).toNanos();

    /** Of the attempts that follow an optimistic locking failure, each so many is a {@link ConflictProbe}. */
    private static final int PROBE_INTERVAL = 5;

    private static final long LONGEST_CONFLICT_PAUSE_MILLIS = 200;

    private static final Logger log = LoggerFactory.getLogger(HandlerRetries.class);

    private final HandlerProperties properties;
    private final StalledEvents stalled;
    private final SlowHandlers slow;
    private final JdbcOperations jdbc;

    /** Its message is the reason that health shows. */
    static final class EventStalled extends RuntimeException {
        private static final long serialVersionUID = 1;

        EventStalled(StalledEvents.Entry event, Throwable cause) {
            super(
                    "event " + event.id() + " with the key " + event.key() + " in " + event.topic() + ": "
                            + event.reason(),
                    cause);
        }
    }

    HandlerRetries(HandlerProperties properties, StalledEvents stalled, SlowHandlers slow, JdbcOperations jdbc) {
        this.jdbc = jdbc;
        this.properties = properties;
        this.stalled = stalled;
        this.slow = slow;
    }

    /**
     * Thread-safe.
     *
     * @param pollBegan by {@link System#nanoTime()}
     */
    void run(InboxRecord event, long pollBegan, TransactionOperations transaction, Attempt attempt) {
        while (true) {
            Stall stall = stalled.find(event.id());
            String parkBecause = stall == null ? null : stall.parkBecause();
            boolean probes = false;
            if (stall != null && parkBecause == null) {
                pause(stall);
                probes = stall.kind() == FailureKind.CONFLICT && stall.conflicts() % PROBE_INTERVAL == 0;
            }

            TransactionOperations used = probes ? new ConflictProbe(jdbc, transaction) : transaction;
            try {
                slow.watch(() -> {
                    attempt.accept(used, parkBecause);
                    return null;
                });
                stalled.ended(event.id());
                return;
            } catch (RuntimeException e) {
                if (e instanceof DatabaseBehind || parkBecause != null) {
                    throw e;
                }
                afterFailure(event, e, probes ? stall : null, pollBegan);
            }
        }
    }

    /** @param probed the conflict that this attempt has probed; null for an ordinary attempt */
    private void afterFailure(InboxRecord event, RuntimeException thrown, @Nullable Stall probed, long pollBegan) {
        Throwable failure = thrown instanceof UnexpectedFailures all
                ? all.byEvent().values().iterator().next()
                : thrown;
        // The application's declarations do not apply to the inbox's own statements.
        Throwable cause = failure instanceof HandlerFailed failed ? failed.thrown() : failure;
        FailureKind kind =
                failure instanceof HandlerFailed ? FailureKind.of(cause, properties) : FailureKind.byDefault(cause);
        Stall stall = probed == null
                ? stalled.failed(event, kind, FailureClassifier.reason(failure))
                : stalled.failed(
                        event,
                        kind == FailureKind.CONFLICT ? FailureKind.UNEXPECTED : kind,
                        probed.entry().reason());

        if (kind == FailureKind.FINAL || stall.unexpected() >= properties.attempts()) {
            log.error(
                    "Parking event {} after attempt {}",
                    event.id(),
                    stall.entry().attempts(),
                    failure);
            stalled.giveUp(event.id());
        } else if (kind == FailureKind.TEMPORARY || System.nanoTime() - pollBegan > POLL_NANOS) {
            throw new EventStalled(stall.entry(), cause);
        } else if (stall.kind().isConflict()) {
            log.debug(
                    "Retrying event {} after a conflict: {}",
                    event.id(),
                    stall.entry().reason());
        } else {
            log.warn(
                    "Attempt {} of {} failed for event {} (key {}): {}",
                    stall.unexpected(),
                    properties.attempts(),
                    event.id(),
                    event.key(),
                    stall.entry().reason());
        }
    }

    /** The lane pauses after a temporary failure. Rivals pause for a random time, so that they do not collide again. */
    private void pause(Stall stall) {
        Duration pause = switch (stall.kind()) {
            case UNEXPECTED -> properties.pauseAfter(stall.unexpected());
            case RACE, CONFLICT ->
                Duration.ofMillis(ThreadLocalRandom.current()
                        .nextLong(Math.min(
                                LONGEST_CONFLICT_PAUSE_MILLIS,
                                10L * stall.entry().attempts())));
            case TEMPORARY, FINAL -> Duration.ZERO;
        };
        try {
            Thread.sleep(pause.minusNanos(System.nanoTime() - stall.failedNanos()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EventStalled(stall.entry(), e);
        }
    }
}
