package dev.paysaga.saga.deadline;

import dev.paysaga.saga.AfterCommit;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.HandlerGuard;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.outbox.PreparedEvent;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;

/** Adds and removes the rows of {@code saga_deadlines}. A cancellation and the handler both delete the row, so only one succeeds. */
final class DeadlineTable implements DeadlineStore, HandlerGuard {
    /** The header of a fired event, with the id of its row. */
    static final String HEADER = "paysaga_deadline";

    private static final String PUT = """
            insert into saga_deadlines (topic, key, name, id, wait_millis, grace_seconds, due_at, event_type, payload, headers)
            select ?, ?, ?, ?, ?, ?, clock_timestamp() + ? * interval '1 ms', ?, ?, ?::jsonb
            where (select require_recovered(false))
            on conflict (topic, key, name) do update
            set id = excluded.id, wait_millis = excluded.wait_millis, grace_seconds = excluded.grace_seconds,
                due_at = excluded.due_at, fired = false, event_type = excluded.event_type, payload = excluded.payload,
                headers = excluded.headers
            """;

    private final JdbcOperations jdbc;
    private final Duration maxGrace;
    private final Runnable scheduled;

    /** @param scheduled runs after the commit of a new deadline */
    DeadlineTable(JdbcOperations jdbc, Duration maxGrace, Runnable scheduled) {
        this.scheduled = scheduled;
        this.jdbc = jdbc;
        this.maxGrace = maxGrace;
    }

    @Override
    public void put(Deadline deadline, PreparedEvent event) {
        // A handler that runs again after a failover gets the same id, so an event that has fired meanwhile still
        // counts.
        UUID id = EventIds.derive(event.id(), deadline.topic() + "/" + deadline.key(), deadline.name(), 0);
        long millis = deadline.after().toMillis();
        jdbc.update(
                PUT,
                deadline.topic(),
                deadline.key(),
                deadline.name(),
                id,
                millis,
                graceSeconds(millis),
                millis,
                event.type(),
                event.payload(),
                event.headersJson());
        AfterCommit.run(scheduled);
    }

    /** Rounded up to two digits, because the job reads one row for each distinct value. */
    private long graceSeconds(long millis) {
        long rounded = BigDecimal.valueOf(Math.ceilDiv(millis, 1_000))
                .round(new MathContext(2, RoundingMode.UP))
                .longValue();
        return Math.min(rounded, Math.ceilDiv(maxGrace.toMillis(), 1_000));
    }

    @Override
    public boolean remove(String topic, String key, String name) {
        return jdbc.update("delete from saga_deadlines where topic = ? and key = ? and name = ?", topic, key, name) > 0;
    }

    /** A deadline has no row if it was canceled, moved or handled, or if another application scheduled it. */
    @Override
    public boolean admits(ReceivedEvent event) {
        String id = event.headers().get(HEADER);
        return id == null || jdbc.update("delete from saga_deadlines where id = ?", UUID.fromString(id)) > 0;
    }
}
