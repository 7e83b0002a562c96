package dev.paysaga.saga.inbox;

import dev.paysaga.saga.inbox.HandlerInvoker.HandlerFailed;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Applies the time limit of {@link EventHandler} methods: a timer samples each {@link HandlerCall} while any is in progress.
 *
 * <p>It also blames a method that has outlasted a shorter limit of PostgreSQL. The server closes the connection then, which looks like an
 * outage and would be retried without limit.
 */
final class SlowHandlers {

    private static final String DATABASE_LIMIT = """
            select name, setting::bigint from pg_settings
            where name in ('idle_in_transaction_session_timeout', 'transaction_timeout') and setting <> '0'
            order by 2 limit 1
            """;

    private final JdbcOperations jdbc;
    private final Duration limit;
    private final Set<HandlerCall> calls = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean sampling = new AtomicBoolean();
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("saga-slow-handlers").factory());

    /** Set while this thread is in {@link #watch}. */
    private final ThreadLocal<@Nullable Watch> current = new ThreadLocal<>();

    private static final class Watch {
        final Consumer<HandlerFailed> hangs;

        @Nullable
        HandlerCall call;

        Watch(Consumer<HandlerFailed> hangs) {
            this.hangs = hangs;
        }
    }

    private record Limit(String setting, Duration value) {}

    SlowHandlers(JdbcOperations jdbc, Duration limit) {
        this.jdbc = jdbc;
        this.limit = limit;
        timer.setKeepAliveTime(1, TimeUnit.MINUTES);
        timer.allowCoreThreadTimeOut(true);
    }

    /**
     * Runs a transaction that may call a method. The limit also covers the flush and the transaction's listeners.
     *
     * @param hangs is called by another thread if the method ignores its interrupt. Its transaction has ended by then
     * @throws HandlerFailed also if a slow method has lost this transaction
     */
    <T extends @Nullable Object> T watch(Supplier<T> transaction, Consumer<HandlerFailed> hangs) {
        var watch = new Watch(hangs);
        current.set(watch);
        try {
            return transaction.get();
        } catch (RuntimeException e) {
            throw watch.call == null ? e : explain(e, watch.call);
        } finally {
            current.remove();
            if (watch.call != null) {
                watch.call.end();
                calls.remove(watch.call);
            }
        }
    }

    /** The same transactions, each within {@link #watch}. */
    TransactionOperations watching(TransactionOperations transactions) {
        return new TransactionOperations() {
            @Override
            public <T extends @Nullable Object> T execute(TransactionCallback<T> action) {
                return watch(() -> transactions.execute(action), failure -> {});
            }
        };
    }

    /** @param connection of the method's transaction, as the pool gave it */
    void invoke(HandlerMethod method, ReceivedEvent event, Connection connection, Runnable invocation) {
        Watch watch = current.get();
        if (watch == null || watch.call != null) {
            invocation.run();
            return;
        }
        var call = new HandlerCall(method, event, connection, limit, jdbc, watch.hangs);
        watch.call = call;
        calls.add(call);
        scheduleSample();
        invocation.run();
        // It may have swallowed its interrupt, and skipped some of its work.
        if (call.expiry() instanceof HandlerFailed expired) {
            throw expired;
        }
    }

    /** Describes the methods that have ignored their interrupt, and have not returned yet. */
    List<String> hanging() {
        return calls.stream()
                .filter(HandlerCall::hangs)
                .map(HandlerCall::toString)
                .toList();
    }

    private void scheduleSample() {
        if (!calls.isEmpty() && sampling.compareAndSet(false, true)) {
            timer.schedule(this::sample, HandlerCall.SAMPLE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void sample() {
        try {
            calls.forEach(HandlerCall::sample);
        } finally {
            sampling.set(false);
            scheduleSample();
        }
    }

    private RuntimeException explain(RuntimeException failure, HandlerCall call) {
        call.end();
        if (call.expiry() instanceof HandlerFailed expired) {
            return expired;
        }
        // After these the rollback has succeeded, so the transaction was alive.
        if (failure instanceof UnexpectedFailures
                || failure instanceof HandlerFailed
                || call.busy().isZero()
                || FailureKind.byDefault(failure) != FailureKind.TEMPORARY) {
            return failure;
        }
        Duration took = call.took();
        for (Limit other : databaseLimit()) {
            // Half is enough, because a busy machine delays the samples.
            if (took.compareTo(other.value()) >= 0
                    && call.busy().compareTo(other.value().dividedBy(2)) >= 0) {
                HandlerFailed slow = call.tooSlow(other.value(), other.setting());
                slow.addSuppressed(failure);
                return slow;
            }
        }
        return failure;
    }

    /** Empty if there is none, or if the database is unavailable. */
    private List<Limit> databaseLimit() {
        try {
            return jdbc.query(
                    DATABASE_LIMIT, (row, number) -> new Limit(row.getString(1), Duration.ofMillis(row.getLong(2))));
        } catch (DataAccessException outage) {
            return List.of();
        }
    }
}
