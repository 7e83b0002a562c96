package dev.paysaga.saga.deadline;

import dev.paysaga.saga.inbox.Delivery;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionOperations;

/** Fires the deadlines that are overdue. Each replica runs it on one thread. */
final class DeadlineJob {
    private static final int BATCH = 500;

    /** The earliest deadline of each grace, with one index probe for each. */
    private static final String EARLIEST = """
            with recursive earliest as (
                (select grace_seconds, due_at from saga_deadlines where not fired order by 1, 2 limit 1)
                union all
                select next.* from earliest, lateral (
                    select grace_seconds, due_at from saga_deadlines
                    where not fired and grace_seconds > earliest.grace_seconds order by 1, 2 limit 1) next)
            select grace_seconds, extract(epoch from now() - due_at) from earliest
            """;

    /** One replica fires at a time, which keeps the order. The time-out frees the lock of a frozen one. */
    private static final String TAKE_TURN = """
            select pg_try_advisory_xact_lock('saga_deadlines'::regclass::oid::bigint),
                   set_config('idle_in_transaction_session_timeout', '30s', true)
            """;

    /**
     * A parked or held event of the key, in any topic, may be the awaited one. A release without the deadline's handler may not read
     * the topics of its answers, and the deadline's own topic may be gone.
     */
    private static final String LOCK_DUE = """
            select id from saga_deadlines
            where id = any(array(
                select due.id from unnest(?::int[]) grace (seconds), lateral (
                    select id, due_at from saga_deadlines d
                    where not fired and grace_seconds = grace.seconds and due_at <= now() - ? * interval '1 ms'
                      and (select topic || '/' || event_type = any(?::text[]))
                      and not exists (select from parked_events p where p.key = d.key and p.closed_at is null)
                    order by due_at limit %1$d) due
                order by due.due_at limit %1$d))
            for update skip locked
            """.formatted(BATCH);

    private final JdbcOperations jdbc;
    private final TransactionOperations transaction;
    private final PendingDeadlines pending;
    private final Supplier<Delivery> delivery;
    private final String[] handlers;
    private List<String> toRemove;
    private volatile double overdueSeconds;

    private record Earliest(int graceSeconds, double overdueSeconds) {}

    /**
     * @param delivery is not asked for without a deadline, because it then starts to poll the broker
     * @param handlers those of this replica, as topic/type
     * @param removed the value of {@code saga.handlers.removed}
     */
    DeadlineJob(
            JdbcOperations jdbc,
            TransactionOperations transaction,
            Supplier<Delivery> delivery,
            Collection<String> handlers,
            List<String> removed) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.pending = new PendingDeadlines(jdbc, transaction);
        this.delivery = delivery;
        this.handlers = handlers.toArray(String[]::new);
        this.toRemove = removed;
    }

    /** Returns whether there were any deadlines, due or not. */
    boolean run() {
        deleteThoseOfRemovedHandlers();
        while (true) {
            List<Earliest> earliest =
                    jdbc.query(EARLIEST, (row, number) -> new Earliest(row.getInt(1), row.getDouble(2)));
            overdueSeconds =
                    earliest.stream().mapToDouble(Earliest::overdueSeconds).reduce(0, Math::max);
            if (earliest.isEmpty()) {
                return false;
            }
            Delivery watched = delivery.get();
            if (elapsedGraces(earliest, watched.state()).length == 0
                    || fireBatch(earliest, watched) < BATCH
                    || Thread.currentThread().isInterrupted()) {
                return true;
            }
        }
    }

    /** How long ago the earliest deadline that has not fired was due; 0 if none is. */
    double overdueSeconds() {
        return overdueSeconds;
    }

    private void deleteThoseOfRemovedHandlers() {
        if (!toRemove.isEmpty()) {
            transaction.executeWithoutResult(status ->
                    jdbc.update("delete from saga_deadlines where topic || '/' || event_type = any(?::text[])", (Object)
                            toRemove.toArray(String[]::new)));
            toRemove = List.of();
        }
    }

    private int fireBatch(List<Earliest> earliest, Delivery watched) {
        Integer fired = transaction.execute(status -> {
            // One snapshot for the transaction could miss an answer that is parked before the state is read.
            jdbc.execute("set transaction isolation level read committed");
            if (!Boolean.TRUE.equals(jdbc.queryForObject(TAKE_TURN, (row, number) -> row.getBoolean(1)))) {
                return 0;
            }
            // Read after the transaction has fixed now(), so that a pause cannot make unread events look handled.
            Delivery.State state = watched.state();
            List<UUID> due = jdbc.query(
                    LOCK_DUE,
                    PendingDeadlines.ID,
                    elapsedGraces(earliest, state),
                    state.behind().toMillis(),
                    handlers);
            return pending.publish(due);
        });
        return fired == null ? 0 : fired;
    }

    /** Of deadlines that are due. */
    private static Integer[] elapsedGraces(List<Earliest> earliest, Delivery.State state) {
        return earliest.stream()
                .filter(first -> first.overdueSeconds() >= 0)
                .map(Earliest::graceSeconds)
                .filter(seconds -> state.hasWorkedFor(Duration.ofSeconds(seconds)))
                .toArray(Integer[]::new);
    }
}
