package dev.paysaga.saga.inbox;

import dev.paysaga.saga.jdbc.RoundTrip;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.util.function.SingletonSupplier;

/**
 * Keeps concurrent {@link EventHandler} methods from losing each other's updates. They run at {@code REPEATABLE READ}, where PostgreSQL
 * refuses to change a row that has changed since the transaction began.
 *
 * <p>That alone could refuse an event forever, as when requests keep changing its row. So after two races, every other attempt runs at
 * {@code READ COMMITTED} while no replica runs any other handler. It waits only briefly for those, because new ones wait behind it.
 *
 * <p>A method that takes a lock expects to see what the lock's last holder has committed, which a snapshot hides. So it always runs alone.
 */
final class HandlerIsolation {

    private static final long WAIT_MILLIS = 25;

    /** Only a level that {@link Start} has set is refused. An error of the server ends the transaction even if the method catches it. */
    private static final String REFUSE_SNAPSHOT = """
            do $$ begin
                if current_setting('transaction_isolation') = 'repeatable read' and exists (
                        select from pg_locks
                        where pid = pg_backend_pid() and relation = 'saga_handler_lock'::regclass and mode = 'RowShareLock') then
                    raise exception 'a handler that takes a lock is repeated alone' using errcode = 'serialization_failure';
                end if;
            end $$""";

    private final Supplier<Isolation> byDefault;
    private final Set<HandlerMethod> locking = ConcurrentHashMap.newKeySet();

    HandlerIsolation(JdbcOperations jdbc) {
        byDefault = SingletonSupplier.of(
                () -> "serializable".equals(jdbc.queryForObject("show default_transaction_isolation", String.class))
                        ? Isolation.SERIALIZABLE
                        : Isolation.DEFAULT);
    }

    /** How the transaction of one attempt begins. */
    record Start(Isolation level, long waitAloneMillis) {

        /** The statements must be the first of the transaction. */
        void addTo(RoundTrip trip) {
            trip.update("set transaction isolation level " + level.name().replace('_', ' '));
            if (waitAloneMillis == 0) {
                trip.update("lock table saga_handler_lock in row share mode");
            } else {
                trip.query(row -> {}, "select saga_handle_alone(?)", waitAloneMillis);
            }
        }

        /** Whether PostgreSQL reports each concurrent change itself, so that an optimistic locking failure has another cause. */
        boolean hasOneSnapshot() {
            return level == Isolation.REPEATABLE_READ || level == Isolation.SERIALIZABLE;
        }
    }

    /**
     * @param method null if none takes the event
     * @param races how often the event has lost against a concurrent transaction
     */
    Start start(@Nullable HandlerMethod method, int races) {
        if (method != null && locking.contains(method)) {
            return new Start(Isolation.READ_COMMITTED, waitMillis(races + 2));
        }
        Isolation declared = method == null ? Isolation.DEFAULT : method.isolation();
        boolean alone = races > 0 && races % 2 == 0;
        Isolation level = declared == Isolation.DEFAULT ? byDefault.get() : declared;
        if (level == Isolation.DEFAULT) {
            level = alone ? Isolation.READ_COMMITTED : Isolation.REPEATABLE_READ;
        }
        return new Start(level, alone ? waitMillis(races) : 0);
    }

    private static long waitMillis(int races) {
        return WAIT_MILLIS * Math.min((long) races * races, 1_200);
    }

    /** Fails at the method's first lock if it has a snapshot that it has not asked for. */
    LockWatch.Listener onLock(HandlerMethod method, Connection transaction) {
        return connection -> {
            if (method.isolation() == Isolation.DEFAULT
                    && byDefault.get() == Isolation.DEFAULT
                    && connection.isWrapperFor(PGConnection.class)
                    && connection.unwrap(PGConnection.class).equals(transaction.unwrap(PGConnection.class))) {
                refuseSnapshot(method, connection);
            }
        };
    }

    private void refuseSnapshot(HandlerMethod method, Connection connection) throws SQLException {
        if (locking.add(method)) {
            LoggerFactory.getLogger(HandlerIsolation.class)
                    .info(
                            "{} takes a lock, so it runs while no other handler does. To run it concurrently, declare"
                                    + " @Transactional(isolation = READ_COMMITTED)",
                            method);
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute(REFUSE_SNAPSHOT);
        }
    }
}
