package dev.paysaga.saga.outbox;

import dev.paysaga.saga.jdbc.BatchStatement;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.outbox.OutboxRows.Row;
import dev.paysaga.saga.trace.Traces;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventCatalog;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/**
 * Inserts events into the table {@code outbox}, in the transaction of the change that they report. So they exist if, and only if,
 * that change commits. The relay sends them to Kafka afterwards.
 *
 * <p>Append while the aggregate's row is locked. Only this lock makes the order of an aggregate's rows the order of its commits.
 */
public final class Outbox {

    /** {@code require_recovered} raises an error while the service is still checking a restarted or restored database. Its call is slow, so the usual case is tested first. */
    private static final BatchStatement<Row> INSERT = new BatchStatement<Row>("""
            insert into outbox ({columns})
            select id, aggregate_type, aggregate_id, event_type, topic, payload, headers::jsonb
            from {rows} as row ({columns})
            where (select exists (select from recovery_fence where open_for = database_run()) or require_recovered(false))
            """)
            .uuid("id", Row::id)
            .text("aggregate_type", row -> row.event().route().aggregateType())
            .text("aggregate_id", Row::key)
            .text("event_type", row -> row.event().type())
            .text("topic", row -> row.event().route().topic())
            .bytea("payload", row -> row.event().payload())
            .text("headers", Row::headers);

    private final JdbcOperations jdbc;
    private final OutboxRows rows;

    /**
     * @param producer the service's name; part of every event id
     * @param currentTrace trace context of events whose cause had none
     * @param traces supplies the trace context if neither the cause nor the thread has one, as in a job
     */
    public Outbox(
            String producer,
            JdbcOperations jdbc,
            EventCatalog catalog,
            ConfluentWire wire,
            CurrentTrace currentTrace,
            Traces traces) {
        this.jdbc = jdbc;
        this.rows = new OutboxRows(producer, catalog, wire, currentTrace, traces, new ConcurrentHashMap<>());
    }

    /** From now on, refuses events that the topic's {@code max.message.bytes} would keep in the outbox. */
    public void limit(String topic, int bytes) {
        rows.topicLimits().put(topic, bytes);
    }

    /**
     * Adds one insert of all these events, in order, to the caller's round trip.
     *
     * @throws IllegalStateException if there is no transaction: the event could be sent although its change was rolled back
     * @throws IllegalArgumentException if an event is not in the service's catalog, does not fit its schema or is larger than Kafka
     *     accepts: in the outbox it would block all events behind it
     */
    public void appendAll(List<Announcement> announcements, RoundTrip trip) {
        requireTransaction();
        INSERT.update(rows.of(announcements, trip), trip);
    }

    /** As {@link #appendAll(List, RoundTrip)}, but executes the insert at once. */
    public void appendAll(List<Announcement> announcements) {
        new RoundTrip(jdbc).write(trip -> appendAll(announcements, trip));
    }

    /** As {@link #appendAll(List)}, for the events of one cause. */
    public void append(Announcement announcement) {
        appendAll(List.of(announcement));
    }

    OutboxRows.Encoded encode(SpecificRecord event) {
        return rows.encode(event);
    }

    /** For {@link EventPublisher}, which has checked the transaction. */
    void append(EventPublisher.Origin origin, OutboxRows.Encoded event) {
        Row row = rows.row(origin.cause(), origin.published().getAndIncrement(), origin.traceparent(), event);
        new RoundTrip(jdbc).write(trip -> INSERT.update(rows.completed(List.of(row), trip), trip));
    }

    /** The row of an event that is published later. */
    Row prepare(EventPublisher.Origin origin, OutboxRows.Encoded event) {
        Row row = rows.row(origin.cause(), origin.published().getAndIncrement(), origin.traceparent(), event);
        rows.requireFits(row);
        return row;
    }

    /** The trace context of this thread, for an {@link Announcement} that another thread appends; null if there is none. */
    public @Nullable String currentTraceparent() {
        return rows.currentTrace().traceparent();
    }

    private static void requireTransaction() {
        Assert.state(
                TransactionSynchronizationManager.isActualTransactionActive(),
                "Events can only be appended inside a transaction, and there is none: open one around the change and its events.");
    }
}
