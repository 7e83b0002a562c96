package dev.paysaga.saga.deadline;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.Delivery;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.transaction.support.TransactionOperations;

/** The deadlines that have not fired yet. Firing adds a deadline's event to the outbox. Tests on PostgreSQL can do that early. */
public final class PendingDeadlines {
    private static final int BATCH = 500;
    private static final RowMapper<UUID> ID = (row, number) -> row.getObject(1, UUID.class);

    /** One index probe for each distinct value. */
    private static final String GRACES = """
            with recursive found (seconds) as (
                select min(grace_seconds) from saga_deadlines where not fired
                union all
                select (select min(grace_seconds) from saga_deadlines where not fired and grace_seconds > seconds)
                from found where seconds is not null)
            select seconds from found where seconds is not null
            """;

    /** One replica fires at a time, which keeps the order. The time-out frees the lock of a frozen one. */
    private static final String TAKE_TURN = """
            select pg_try_advisory_xact_lock('saga_deadlines'::regclass::oid::bigint),
                   set_config('idle_in_transaction_session_timeout', '30s', true)
            """;

    /** A parked or held event of the key, in any topic, may be the awaited one. */
    private static final String LOCK_DUE = """
            select id from saga_deadlines
            where id = any(array(
                select due.id from unnest(?::int[]) grace (seconds), lateral (
                    select id, due_at from saga_deadlines d
                    where not fired and grace_seconds = grace.seconds and due_at <= now() - ? * interval '1 ms'
                      and not exists (select from parked_events p where p.key = d.key and p.closed_at is null)
                    order by due_at limit %1$d) due
                order by due.due_at limit %1$d))
            for update skip locked
            """.formatted(BATCH);

    private static final String FIRE = """
            with due as (
                update saga_deadlines d set fired = true
                from unnest(?::uuid[], ?::uuid[]) e (id, event_id)
                where d.id = e.id and not d.fired
                returning d.*, e.event_id)
            insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload, headers)
            select event_id, event_type, key, event_type, topic, payload, headers || jsonb_build_object(?::text, id)
            from due where (select require_recovered(false)) order by due_at
            """;

    private final JdbcOperations jdbc;
    private final TransactionOperations transaction;

    PendingDeadlines(JdbcOperations jdbc, TransactionOperations transaction) {
        this.jdbc = jdbc;
        this.transaction = transaction;
    }

    /** All of them, the earliest first. */
    public List<Deadline> list() {
        return jdbc.query(
                "select topic, key, name, wait_millis from saga_deadlines where not fired order by due_at",
                (row, number) -> new Deadline(
                        row.getString(1), row.getString(2), row.getString(3), Duration.ofMillis(row.getLong(4))));
    }

    /**
     * Fires the deadline with this topic, key and name now, even if it is not due or its key has unread events.
     *
     * @return false if it is not pending
     */
    public boolean fire(Deadline deadline) {
        return Boolean.TRUE.equals(transaction.execute(status -> {
            List<UUID> ids = jdbc.query(
                    "select id from saga_deadlines where topic = ? and key = ? and name = ? for update",
                    ID,
                    deadline.topic(),
                    deadline.key(),
                    deadline.name());
            return publish(ids) > 0;
        }));
    }

    /**
     * Fires a batch of overdue deadlines.
     *
     * @param delivery is not asked for without a deadline, because it then starts to poll the broker
     * @return whether more may be overdue
     */
    boolean fireOverdue(Supplier<Delivery> delivery) {
        List<Integer> graces = jdbc.query(GRACES, (row, number) -> row.getInt(1));
        if (graces.isEmpty()) {
            return false;
        }
        Delivery watched = delivery.get();
        return Boolean.TRUE.equals(transaction.execute(status -> {
            if (!Boolean.TRUE.equals(jdbc.queryForObject(TAKE_TURN, (row, number) -> row.getBoolean(1)))) {
                return false;
            }
            // Read after the transaction has fixed now(), so that a pause cannot make unread events look handled.
            Delivery.State state = watched.state();
            Integer[] elapsed = graces.stream()
                    .filter(seconds -> state.hasWorkedFor(Duration.ofSeconds(seconds)))
                    .toArray(Integer[]::new);
            return publish(jdbc.query(LOCK_DUE, ID, elapsed, state.behind().toMillis())) == BATCH;
        }));
    }

    /** An event's id begins with the time of firing, because the inbox keeps ids only for some days from their time. */
    private int publish(List<UUID> ids) {
        if (ids.isEmpty()) {
            return 0;
        }
        long now = System.currentTimeMillis();
        UUID[] events =
                ids.stream().map(id -> EventIds.named(now, id.toString())).toArray(UUID[]::new);
        return jdbc.update(FIRE, ids.toArray(UUID[]::new), events, DeadlineTable.HEADER);
    }
}
