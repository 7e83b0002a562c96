package dev.paysaga.saga.inbox;

import dev.paysaga.saga.jdbc.RoundTrip;
import java.util.function.Supplier;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.util.function.SingletonSupplier;

/**
 * Keeps concurrent {@link EventHandler} methods from losing each other's updates. They run at {@code REPEATABLE READ}, where PostgreSQL
 * refuses to change a row that has changed since the transaction began.
 *
 * <p>That alone could refuse an event forever, as when requests keep changing its row. So after two races, every other attempt runs at
 * {@code READ COMMITTED} while no replica runs any other handler. It waits only briefly for those, because new ones wait behind it.
 */
final class HandlerIsolation {

    private static final long WAIT_MILLIS = 25;

    private final Supplier<Isolation> byDefault;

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
     * @param declared by the method's {@code @Transactional}
     * @param races how often the event has lost against a concurrent transaction
     */
    Start start(Isolation declared, int races) {
        boolean alone = races > 0 && races % 2 == 0;
        Isolation level = declared == Isolation.DEFAULT ? byDefault.get() : declared;
        if (level == Isolation.DEFAULT) {
            level = alone ? Isolation.READ_COMMITTED : Isolation.REPEATABLE_READ;
        }
        return new Start(level, alone ? WAIT_MILLIS * Math.min((long) races * races, 1_200) : 0);
    }
}
