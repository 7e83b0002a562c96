package dev.paysaga.saga.inbox;

import dev.paysaga.saga.inbox.HandlerInvoker.HandlerFailed;
import dev.paysaga.wire.internal.ControlCharacters;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * One call of an {@link EventHandler} method, which is ended at its time limit.
 *
 * <p>The duration alone does not tell whether the method is at fault: it may have waited for the database, or the process may have been
 * frozen. So time is counted in samples, which a frozen process does not take, and each one notes whether the method is in the driver.
 */
final class HandlerCall {

    static final Duration SAMPLE_INTERVAL = Duration.ofMillis(250);

    /** How long the method gets to return after each of the means to end it. */
    private static final Duration GRACE = Duration.ofMillis(700);

    /** The statement waits for no lock, disk or standby. Behind a pooler the process id is not the server's, so nothing is found. */
    private static final String COMPUTES = """
            select exists (select from pg_stat_activity
                           where pid = ? and state = 'active' and coalesce(wait_event, 'PgSleep') = 'PgSleep')""";

    private static final Logger log = LoggerFactory.getLogger(HandlerCall.class);

    private final Thread thread = Thread.currentThread();
    private final long began = System.nanoTime();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final HandlerMethod method;
    private final ReceivedEvent event;
    private final Connection connection;
    private final Duration limit;
    private final JdbcOperations jdbc;
    private final Consumer<HandlerFailed> onHanging;

    /** Written by the timer alone, like {@link #busy}. */
    private volatile Duration sampled = Duration.ZERO;

    private volatile Duration busy = Duration.ZERO;
    private volatile @Nullable HandlerFailed expiry;
    private volatile boolean hangs;

    /** It has no cause, because a cause of the database would make it temporary. */
    private static final class TooSlow extends RuntimeException {

        TooSlow(String message) {
            super(message);
        }

        @Override
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    HandlerCall(
            HandlerMethod method,
            ReceivedEvent event,
            Connection connection,
            Duration limit,
            JdbcOperations jdbc,
            Consumer<HandlerFailed> onHanging) {
        this.method = method;
        this.event = event;
        this.connection = connection;
        this.limit = limit;
        this.jdbc = jdbc;
        this.onHanging = onHanging;
    }

    Duration took() {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    /** The time that was spent outside the database driver and the pool. */
    Duration busy() {
        return busy;
    }

    /** Null unless the call has exceeded its limit. */
    @Nullable
    HandlerFailed expiry() {
        return expiry;
    }

    boolean hangs() {
        return hangs;
    }

    HandlerFailed tooSlow(Duration exceeded, String setting) {
        return new HandlerFailed(
                method,
                new TooSlow(
                        "it ran for %d s, and outlasted its transaction's limit of %d s (%s). Give its calls a shorter time-out"
                                .formatted(took().toSeconds(), exceeded.toSeconds(), setting)));
    }

    /** Called by the method's thread. No interrupt reaches it afterwards. */
    synchronized void end() {
        ended.countDown();
        if (expiry != null) {
            Thread.interrupted();
        }
    }

    void sample() {
        Duration before = sampled;
        if (before.compareTo(limit) >= 0 || took().compareTo(SAMPLE_INTERVAL) < 0) {
            return;
        }
        StackTraceElement[] stack = thread.getStackTrace();
        sampled = before.plus(SAMPLE_INTERVAL);
        if (Stream.of(stack).noneMatch(HandlerCall::isOfDatabase)) {
            Duration earlier = busy;
            busy = earlier.plus(SAMPLE_INTERVAL);
        }
        if (sampled.compareTo(limit) >= 0) {
            // Not on the timer's thread, because the database may not respond.
            Thread.ofPlatform().daemon().name("saga-handler-limit").start(() -> expire(stack));
        }
    }

    private static boolean isOfDatabase(StackTraceElement frame) {
        return frame.getClassName().startsWith("org.postgresql.")
                || frame.getClassName().startsWith("com.zaxxer.hikari.");
    }

    private void expire(StackTraceElement[] stack) {
        HandlerFailed failure = busy.multipliedBy(2).compareTo(limit) >= 0 || databaseComputes()
                ? tooSlow(limit, "saga.handlers.timeout")
                : new HandlerFailed(
                        method, new QueryTimeoutException("it waited " + took().toSeconds() + " s for the database"));
        failure.thrown().setStackTrace(stack);
        try {
            if (!interrupt(failure) || endsSoon()) {
                return;
            }
            // The driver ignores interrupts. A running statement would not notice its closed socket either, and would
            // keep its locks.
            quietly(() -> connection.unwrap(PGConnection.class).cancelQuery());
            if (endsSoon()) {
                return;
            }
            quietly(() -> connection.abort(Runnable::run));
            if (!endsSoon()) {
                abandon(failure);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean databaseComputes() {
        try {
            int process = connection.unwrap(PGConnection.class).getBackendPID();
            return Boolean.TRUE.equals(jdbc.queryForObject(COMPUTES, Boolean.class, process));
        } catch (SQLException | DataAccessException outage) {
            return false;
        }
    }

    private synchronized boolean interrupt(HandlerFailed failure) {
        if (ended.getCount() == 0) {
            return false;
        }
        expiry = failure;
        thread.interrupt();
        return true;
    }

    private boolean endsSoon() throws InterruptedException {
        return ended.await(GRACE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized void abandon(HandlerFailed failure) {
        if (ended.getCount() > 0) {
            hangs = true;
            log.error(
                    "{} has ignored its interrupt. Its transaction has ended, but its thread is lost until it returns",
                    this,
                    failure);
            // So that the pool replaces it.
            quietly(connection::close);
            onHanging.accept(failure);
        }
    }

    private interface Step {
        void run() throws SQLException;
    }

    /** The connection may be closed already. */
    private void quietly(Step step) {
        try {
            step.run();
        } catch (SQLException | RuntimeException e) {
            log.debug("Could not end the transaction of {}", this, e);
        }
    }

    @Override
    public String toString() {
        return method + " with the event " + event.id() + " (key " + ControlCharacters.escape(event.key()) + ")";
    }
}
