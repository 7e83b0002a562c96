package dev.paysaga.saga.deadline;

import dev.paysaga.saga.EventIds;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.transaction.support.TransactionOperations;

/** The deadlines that have not fired yet. Firing adds a deadline's event to the outbox. Tests on PostgreSQL can do that early. */
public final class PendingDeadlines {
    static final RowMapper<UUID> ID = (row, number) -> row.getObject(1, UUID.class);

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

    /** An event's id begins with the time of firing, because the inbox keeps ids only for some days from their time. */
    int publish(List<UUID> ids) {
        if (ids.isEmpty()) {
            return 0;
        }
        long now = System.currentTimeMillis();
        UUID[] events =
                ids.stream().map(id -> EventIds.named(now, id.toString())).toArray(UUID[]::new);
        return jdbc.update(FIRE, ids.toArray(UUID[]::new), events, DeadlineTable.HEADER);
    }
}
