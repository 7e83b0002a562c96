package dev.paysaga.saga.recovery;

import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.datasource.ConnectionPool;
import dev.paysaga.saga.recovery.Fence.State;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Watches for a new run of the database server, during which the {@link Fence} refuses writes, and opens the fence again.
 *
 * <pre>
 * the database                           Kafka available      Kafka unavailable
 * was restarted and has all events       open                 open for requests; compared later
 * was restarted and lacks events (1)     recover, then open   the same as above, unless saga.recovery.after-every-restart
 * is on another server or timeline       recover, then open   stays closed
 * </pre>
 *
 * <p>(1) It was restored from a copy of its files.
 */
public final class Recovery implements SmartLifecycle {

    /** Before the relay, and before requests and events are processed. */
    private static final int PHASE = -600;

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** A longer recovery continues in the background, so that start-up probes do not end the process. */
    private static final Duration LONGEST_START = Duration.ofSeconds(30);

    /** A relay may still be sending rows of the old server. It notices the failover and closes its producer within this time. */
    private static final Duration RELAY_ENDED = Duration.ofSeconds(3);

    /** A replica that was frozen during a failover sends such rows when it resumes. So each replica compares once more. */
    private static final Duration LATE_COMPARISON = Duration.ofSeconds(20);

    private static final Logger log = LoggerFactory.getLogger(Recovery.class);

    private final Fence fence;
    private final PublishedLog published;
    private final Restoration restoration;
    private final ApplicationEventPublisher listeners;
    private final RecoveryProperties properties;
    private final PeriodicTask watch =
            PeriodicTask.backingOff("saga-recovery", INTERVAL, INTERVAL.multipliedBy(2), this::watch);
    private final CountDownLatch checked = new CountDownLatch(1);

    /** The state at this replica's last successful check. */
    private @Nullable State known;

    private @Nullable LateComparison late;
    private volatile boolean recovering;
    private volatile @Nullable String problem;
    private volatile @Nullable String missingPermission;
    private volatile boolean comparisonPending;

    private record LateComparison(Instant since, Instant due) {}

    /** Reads the fence at once: at the first start it takes the recovery point from tables that other beans change. */
    Recovery(
            Fence fence,
            PublishedLog published,
            Restoration restoration,
            ApplicationEventPublisher listeners,
            RecoveryProperties properties) {
        this.fence = fence;
        this.published = published;
        this.restoration = restoration;
        this.listeners = listeners;
        this.properties = properties;
        try {
            this.known = fence.read();
        } catch (DataAccessException e) {
            log.debug("Could not read the fence; the first check does it", e);
        }
    }

    @Override
    public void start() {
        watch.start();
        try {
            if (!checked.await(LONGEST_START.toSeconds(), TimeUnit.SECONDS)) {
                log.warn("The database is still being checked; the service starts and refuses writes meanwhile");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the next check is urgent. */
    private boolean watch() {
        try {
            finish();
            problem = null;
            return needsRecentState();
        } catch (RuntimeException e) {
            if (problem == null && isRunning()) {
                log.warn("Could not check or recover the database; retrying every second", e);
            }
            problem = NestedExceptionUtils.getMostSpecificCause(e).toString();
            return true;
        } finally {
            checked.countDown();
        }
    }

    /** The last state of a server with a synchronous standby is the proof that a failover has lost nothing. */
    private synchronized boolean needsRecentState() {
        return late != null || known == null || known.synchronousAt() != null;
    }

    /**
     * Returns when the database has all that the service has published.
     *
     * @throws KafkaException if the broker is needed and unavailable
     * @throws dev.paysaga.wire.RegistryUnavailable if the schema registry is
     */
    public synchronized void finish() {
        // Retrying clients must not take the connections that the recovery needs.
        ConnectionPool.COMPENSATION.run(() -> {
            State state = fence.read();
            State before = Objects.requireNonNullElse(known, state);
            Instant since = state.since().isBefore(before.since()) ? state.since() : before.since();
            for (; !state.compared(); state = fence.read()) {
                comparisonPending = true;
                if (state.recovering()) {
                    recover(state, before);
                } else if (wasReplaced(state)) {
                    fence.close(state.since());
                } else {
                    fence.open(state);
                }
            }
            recovering = false;
            comparisonPending = false;
            if (!state.server().equals(before.server())) {
                late = new LateComparison(
                        late == null ? since : late.since(), state.now().plus(LATE_COMPARISON));
            }
            known = state;
            keepUpToDate(state);
        });
    }

    /**
     * Recovers, because the database was found to lack something that it had committed.
     *
     * @param lastWritten when the database was last written to, or an earlier time
     * @throws KafkaException if the broker is unavailable
     * @throws dev.paysaga.wire.RegistryUnavailable if the schema registry is
     */
    public void again(Instant lastWritten) {
        fence.close(lastWritten.minus(Fence.CLOCK_DIFFERENCE));
        finish();
    }

    /** Refuses writes at once, because the database lacks something that it had committed, and recovers in the background. */
    public void begin() {
        fence.close(fence.read().since());
        watch.wake();
    }

    private boolean wasReplaced(State state) {
        if (properties.afterEveryRestart() || !fence.server().equals(state.server())) {
            return true;
        }
        try {
            return lacksEvents(state.since());
        } catch (KafkaException e) {
            if (!state.open()) {
                fence.openForRequests(state);
                log.warn(
                        "The database was restarted and Kafka is unavailable. Requests are accepted without a comparison. If the database"
                                + " was restored from a snapshot or a file copy, stop this service until Kafka is back");
            }
            throw e;
        }
    }

    private boolean lacksEvents(Instant since) {
        try {
            missingPermission = null;
            return published.isAheadOfDatabase(since);
        } catch (AuthorizationException e) {
            missingPermission = restoration.needsPublishedEvents() ? e.getMessage() : null;
            log.error(
                    "This service may not read the topics that it writes to ({}). Grant it READ: it needs them after a failover or a restore",
                    e.getMessage());
            return false;
        }
    }

    private void recover(State state, State before) {
        if (!recovering) {
            log.warn(
                    "The database was replaced. Requests get 503 until the events since {} have been recovered",
                    state.since());
        }
        recovering = true;
        restoration.requireCompleteCopy();
        published.awaitBroker();
        pause(RELAY_ENDED);
        listeners.publishEvent(new DatabaseReplaced(state.since()));
        TransactionOperations transaction = fence.bypass(state);
        if (restoration.needsPublishedEvents()) {
            restoration.restorePublished(state.since(), transaction);
        }
        restoration.catchUp(transaction);
        if (!restoration.needsPublishedEvents() && lacksEvents(state.since())) {
            restoration.restorePublished(state.since(), transaction);
        }
        if (!fence.continues(before)) {
            restoration.reportLostRequests(state.since(), transaction);
        }
        fence.open(state);
        log.warn("Recovery has ended; requests are accepted again");
    }

    private void keepUpToDate(State state) {
        LateComparison pending = late;
        if (pending == null) {
            fence.advance(state);
        } else if (state.now().isAfter(pending.due())) {
            if (lacksEvents(pending.since())) {
                fence.close(pending.since());
            }
            late = null;
        }
    }

    private static void pause(Duration time) {
        try {
            TimeUnit.MILLISECONDS.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the service stops during a recovery; its next start continues it", e);
        }
    }

    /** Asks the database, which may have been replaced since the last check. An unavailable one is not open. */
    boolean isOpen() {
        try {
            return fence.read().open();
        } catch (DataAccessException e) {
            return false;
        }
    }

    boolean isRecovering() {
        return recovering;
    }

    Health health() {
        String failure = problem;
        String denied = missingPermission;
        if (recovering) {
            return down("the database was replaced, and recovery "
                    + (failure == null ? "is running" : "is waiting: " + failure));
        }
        if (comparisonPending && failure != null) {
            return down("the database was restarted, and events wait for its comparison with Kafka: " + failure);
        }
        return denied == null
                ? Health.up().build()
                : down("a failover needs READ on the service's own topics; grant it and restart: " + denied);
    }

    private static Health down(String reason) {
        return Health.down().withDetail("reason", reason).build();
    }

    @Override
    public void stop() {
        watch.stop();
    }

    @Override
    public boolean isRunning() {
        return watch.isRunning();
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
