package dev.paysaga.saga.inbox;

import dev.paysaga.saga.inbox.HandlerInvoker.HandlerFailed;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Blames an {@link EventHandler} method that outlasted its transaction. PostgreSQL closes the connection then, which looks like an outage
 * and would be retried without limit.
 *
 * <p>The duration alone does not tell: the method may have waited for the database, or the process may have been frozen. So a timer
 * counts how often it finds the method outside the database driver. It does not run while the process is frozen.
 */
final class SlowHandlers {

    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(250);
    private static final long SAMPLES_UNTIL_WARNING = Duration.ofSeconds(30).dividedBy(SAMPLE_INTERVAL);

    private static final String LIMIT = """
            select name, setting::bigint from pg_settings
            where name in ('idle_in_transaction_session_timeout', 'transaction_timeout') and setting <> '0'
            order by 2 limit 1
            """;

    private static final Logger log = LoggerFactory.getLogger(SlowHandlers.class);

    private final JdbcOperations jdbc;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("saga-slow-handlers").factory());

    /** Set while this thread is in {@link #watch}. */
    private final ThreadLocal<@Nullable AtomicReference<@Nullable Call>> current = new ThreadLocal<>();

    /** @param busy the part of {@code took} that was spent outside the database driver */
    private record Call(HandlerMethod method, Duration took, Duration busy) {}

    private record Limit(String setting, Duration value) {}

    /** It has no cause, because a cause of the database would make it temporary. */
    private static final class TooSlow extends RuntimeException {
        private static final long serialVersionUID = 1;

        TooSlow(Call call, Limit limit) {
            super(
                    "it ran for %d s, and outlasted its transaction's limit of %d s (%s). Give its calls a shorter time-out"
                            .formatted(call.took().toSeconds(), limit.value().toSeconds(), limit.setting()));
        }

        @Override
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    SlowHandlers(JdbcOperations jdbc) {
        this.jdbc = jdbc;
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(1, TimeUnit.MINUTES);
        timer.allowCoreThreadTimeOut(true);
    }

    void measure(HandlerMethod method, ReceivedEvent event, Runnable invocation) {
        Thread thread = Thread.currentThread();
        var samples = new AtomicLong();
        long began = System.nanoTime();
        Future<?> sampling = timer.scheduleWithFixedDelay(
                () -> sample(thread, samples, method, event),
                SAMPLE_INTERVAL.toMillis(),
                SAMPLE_INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
        try {
            invocation.run();
        } finally {
            sampling.cancel(false);
            AtomicReference<@Nullable Call> call = current.get();
            if (call != null) {
                Duration took = Duration.ofNanos(System.nanoTime() - began);
                call.set(new Call(method, took, SAMPLE_INTERVAL.multipliedBy(samples.get())));
            }
        }
    }

    /** A method that never returns causes no failure, so this warning is its only trace. */
    private static void sample(Thread thread, AtomicLong samples, HandlerMethod method, ReceivedEvent event) {
        StackTraceElement[] stack = thread.getStackTrace();
        if (Stream.of(stack).noneMatch(frame -> frame.getClassName().startsWith("org.postgresql."))
                && samples.incrementAndGet() == SAMPLES_UNTIL_WARNING) {
            var place = new TimeoutException("the method is here");
            place.setStackTrace(stack);
            log.warn("{} is still handling event {} (key {}), and others wait", method, event.id(), event.key(), place);
        }
    }

    /** @throws HandlerFailed also if a slow method has lost this transaction */
    <T extends @Nullable Object> T watch(Supplier<T> transaction) {
        AtomicReference<@Nullable Call> call = new AtomicReference<>();
        current.set(call);
        try {
            return transaction.get();
        } catch (UnexpectedFailures | HandlerFailed rolledBack) {
            // The rollback has succeeded, so the transaction was alive.
            throw rolledBack;
        } catch (RuntimeException e) {
            throw explain(e, call.get());
        } finally {
            current.remove();
        }
    }

    /** The same transactions, each within {@link #watch}. */
    TransactionOperations watching(TransactionOperations transactions) {
        return new TransactionOperations() {
            @Override
            public <T extends @Nullable Object> T execute(TransactionCallback<T> action) {
                return watch(() -> transactions.execute(action));
            }
        };
    }

    private RuntimeException explain(RuntimeException failure, @Nullable Call call) {
        if (call == null || call.busy().isZero() || FailureKind.byDefault(failure) != FailureKind.TEMPORARY) {
            return failure;
        }
        for (Limit limit : limit()) {
            // Half is enough, because a busy machine delays the samples.
            if (call.took().compareTo(limit.value()) >= 0
                    && call.busy().compareTo(limit.value().dividedBy(2)) >= 0) {
                var slow = new HandlerFailed(call.method(), new TooSlow(call, limit));
                slow.addSuppressed(failure);
                return slow;
            }
        }
        return failure;
    }

    /** Empty if there is none, or if the database is unavailable. */
    private List<Limit> limit() {
        try {
            return jdbc.query(LIMIT, (row, number) -> new Limit(row.getString(1), Duration.ofMillis(row.getLong(2))));
        } catch (DataAccessException outage) {
            return List.of();
        }
    }
}
