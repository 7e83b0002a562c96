package dev.paysaga.saga.inbox;

import dev.paysaga.saga.inbox.HandlerInvoker.HandlerFailed;
import dev.paysaga.saga.inbox.StalledEvents.Stall;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Attempts one event of an {@link EventHandler} until it is handled or parked. After a temporary failure it fails the poll instead,
 * which the lane fetches again after a pause.
 */
final class HandlerRetries {
    /** A poll that has taken longer is failed before the next pause, so that it ends within {@code max.poll.interval.ms}. */
    private static final long POLL_NANOS = Duration.ofSeconds(30).toNanos();

    private static final Logger log = LoggerFactory.getLogger(HandlerRetries.class);

    private final HandlerProperties properties;
    private final StalledEvents stalled;
    private final SlowHandlers slow;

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

    HandlerRetries(HandlerProperties properties, StalledEvents stalled, SlowHandlers slow) {
        this.properties = properties;
        this.stalled = stalled;
        this.slow = slow;
    }

    /**
     * @param pollBegan by {@link System#nanoTime()}
     * @param attempt processes the event in one transaction, and parks it if the map has a reason for its id
     */
    void run(InboxRecord event, long pollBegan, Consumer<Map<UUID, String>> attempt) {
        while (true) {
            Stall stall = stalled.find(event.id());
            String parkBecause = stall == null ? null : stall.parkBecause();
            if (stall != null && parkBecause == null && stall.kind() == FailureKind.UNEXPECTED) {
                pause(stall);
            }
            try {
                slow.watch(() -> {
                    attempt.accept(parkBecause == null ? Map.of() : Map.of(event.id(), parkBecause));
                    return null;
                });
                stalled.ended(event.id());
                return;
            } catch (RuntimeException e) {
                if (e instanceof DatabaseBehind || parkBecause != null) {
                    throw e;
                }
                afterFailure(event, e, pollBegan);
            }
        }
    }

    private void afterFailure(InboxRecord event, RuntimeException thrown, long pollBegan) {
        Throwable failure = thrown instanceof UnexpectedFailures all
                ? all.byEvent().values().iterator().next()
                : thrown;
        // The application's declarations do not apply to the inbox's own statements.
        Throwable cause = failure instanceof HandlerFailed failed ? failed.thrown() : failure;
        FailureKind kind =
                failure instanceof HandlerFailed ? FailureKind.of(cause, properties) : FailureKind.byDefault(cause);
        Stall stall = stalled.failed(event, kind, FailureClassifier.reason(failure));
        if (kind == FailureKind.FINAL || stall.unexpected() >= properties.attempts()) {
            log.error(
                    "Parking event {} after attempt {}",
                    event.id(),
                    stall.entry().attempts(),
                    failure);
            stalled.giveUp(event.id());
        } else if (kind == FailureKind.TEMPORARY || System.nanoTime() - pollBegan > POLL_NANOS) {
            throw new EventStalled(stall.entry(), cause);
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

    private void pause(Stall stall) {
        try {
            Thread.sleep(properties.pauseAfter(stall.unexpected()).minusNanos(System.nanoTime() - stall.failedNanos()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EventStalled(stall.entry(), e);
        }
    }
}
