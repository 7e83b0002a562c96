package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.inbox.FailureClassifier;
import dev.paysaga.saga.inbox.kafka.LaneListener.Failure;
import dev.paysaga.saga.inbox.keys.Handlers;
import dev.paysaga.saga.parking.ParkedEvents;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

/** The health of the consumers of each lane, and how many parked events wait for a decision. */
final class ConsumerHealth implements HealthIndicator {

    /** Longer than a restart of the database takes. */
    private static final Duration TOLERATED = Duration.ofSeconds(30);

    private final ConsumerLifecycle consumers;
    private final @Nullable ParkedEvents parked;
    private final @Nullable Handlers handlers;

    ConsumerHealth(ConsumerLifecycle consumers, @Nullable ParkedEvents parked, @Nullable Handlers handlers) {
        this.handlers = handlers;
        this.consumers = consumers;
        this.parked = parked;
    }

    @Override
    public Health health() {
        var health = Health.up();
        String waitingFor = consumers.waitingFor();
        if (waitingFor != null) {
            health.down().withDetail("waitingFor", waitingFor);
        }
        for (var lane : consumers.lanes()) {
            String name = lane.lane().name().toLowerCase(Locale.ROOT);
            Failure stopped = lane.listener().stopFailure();
            Failure failure = lane.listener().failure();
            if (stopped != null) {
                health.down().withDetail(name, "not listening for " + seconds(stopped) + " s: " + stopped.reason());
            } else if (consumers.isListening() && !lane.container().isRunning()) {
                health.down().withDetail(name, "stopped");
            } else if (failure != null) {
                health.withDetail(name, "trying again for " + seconds(failure) + " s: " + failure.reason());
                if (seconds(failure) > TOLERATED.toSeconds()) {
                    health.down();
                }
            } else {
                health.withDetail(name, consumers.isListening() ? "listening" : "not yet listening");
            }
        }
        List<String> hanging = handlers == null ? List.of() : handlers.hanging().get();
        if (!hanging.isEmpty()) {
            health.down().withDetail("hanging", hanging);
        }
        countParked(health);
        return health.build();
    }

    /** A database that does not answer must not hide the health of the consumers. */
    private void countParked(Health.Builder health) {
        if (parked == null) {
            return;
        }
        try {
            health.withDetail("waitingForAPerson", parked.waiting());
        } catch (DataAccessException | TransactionException e) {
            health.down().withDetail("database", FailureClassifier.withCause(e));
        }
    }

    private static long seconds(Failure failure) {
        return Duration.ofNanos(System.nanoTime() - failure.sinceNanos()).toSeconds();
    }
}
