package dev.paysaga.saga.outbox;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.jdbc.BatchStatement;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.trace.Traces;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.EventRoute;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import tools.jackson.databind.json.JsonMapper;

/**
 * The events that a service announces. They are inserted in the transaction that they tell of, so they exist if, and only if, it
 * commits. The relay sends them to Kafka afterwards.
 *
 * <p>Append while the aggregate's row is locked. Only this lock makes the order of an aggregate's rows the order of its commits.
 */
public final class Outbox {

    private static final BatchStatement<Row> INSERT = new BatchStatement<Row>("""
            insert into outbox ({columns})
            select id, aggregate_type, aggregate_id, event_type, topic, payload, headers::jsonb
            from unnest({arrays}) as row ({columns})
            where (select require_recovered(false))
            """)
            .uuid("id", Row::id)
            .text("aggregate_type", row -> row.event().route().aggregateType())
            .text("aggregate_id", row -> row.event().route().aggregateId())
            .text("event_type", row -> row.event().type())
            .text("topic", row -> row.event().route().topic())
            .bytea("payload", row -> row.event().payload())
            .text("headers", Row::headers);

    /** See {@link #appendIf}. */
    private static final String CONDITION = "and exists (%s)";

    /**
     * Bytes of payload, headers, and the key, which the relay repeats in a header. It adds less than 1 KiB of its own, and a
     * broker's usual limit is 1 MiB a record. The table takes no larger payload either.
     */
    private static final int LARGEST_RECORD = 900_000;

    private static final JsonMapper JSON = JsonMapper.shared();

    private final String producer;
    private final JdbcOperations jdbc;
    private final EventCatalog catalog;
    private final ConfluentWire wire;
    private final CurrentTrace currentTrace;
    private final Traces traces;

    /**
     * @param producer the announcing service's name; part of every event id
     * @param catalog topic and key of each event
     * @param wire serializes events
     * @param currentTrace trace context of announcements whose cause had none
     */
    public Outbox(
            String producer, JdbcOperations jdbc, EventCatalog catalog, ConfluentWire wire, CurrentTrace currentTrace) {
        this(producer, jdbc, catalog, wire, currentTrace, Traces.OFF);
    }

    /** @param traces supplies the trace context if neither the cause nor the thread has one, as in a job */
    public Outbox(
            String producer,
            JdbcOperations jdbc,
            EventCatalog catalog,
            ConfluentWire wire,
            CurrentTrace currentTrace,
            Traces traces) {
        this.producer = producer;
        this.jdbc = jdbc;
        this.catalog = catalog;
        this.wire = wire;
        this.currentTrace = currentTrace;
        this.traces = traces;
    }

    /** The trace context of this thread, for an {@link Announcement} that another thread appends; null if there is none. */
    public @Nullable String currentTraceparent() {
        return currentTrace.traceparent();
    }

    /**
     * Appends one announcement.
     *
     * @see #appendAll
     */
    public void append(Announcement announcement) {
        appendAll(List.of(announcement));
    }

    /**
     * Appends all events of these announcements, in order, in one statement.
     *
     * @throws IllegalStateException if there is no transaction: the event could be sent although its change was rolled back
     * @throws IllegalArgumentException if an event is not in the service's catalog, does not fit its schema or is larger than Kafka
     *     accepts: in the outbox it would block all events behind it
     * @throws org.springframework.dao.DataAccessException if the database refuses
     */
    public void appendAll(List<Announcement> announcements) {
        var trip = new RoundTrip(jdbc);
        appendAll(announcements, trip);
        trip.send();
    }

    /** As {@link #appendAll(List)}, when this round trip is sent. The checks are made at once. */
    public void appendAll(List<Announcement> announcements, RoundTrip trip) {
        INSERT.update(rows(unwritten(announcements), trip), trip);
    }

    /**
     * Appends one announcement when this round trip is sent, if a query finds a row then. So a change and its announcement can travel
     * together although the change may turn out to be impossible.
     *
     * @param query such as {@code select from orders where order_id = ?}
     */
    public void appendIf(String query, Object parameter, Announcement announcement, RoundTrip trip) {
        List<Row> rows = rows(unwritten(List.of(announcement)), trip);
        if (!rows.isEmpty()) {
            trip.update(INSERT.sql() + CONDITION.formatted(query), INSERT.parameters(rows, parameter));
        }
    }

    private List<Unwritten> unwritten(List<Announcement> announcements) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException(
                    "Events can only be appended inside a transaction, and there is none: open one around the change and its events.");
        }
        var events = new ArrayList<Unwritten>();
        for (Announcement announcement : announcements) {
            int index = 0;
            for (SpecificRecord event : announcement.events()) {
                events.add(unwritten(announcement.cause(), index++, announcement.traceparent(), encode(event)));
            }
        }
        return events;
    }

    /** @param source the record or Avro event */
    record Encoded(EventRoute route, String type, byte[] payload, Object source) {}

    Encoded encode(SpecificRecord event) {
        EventRoute route = catalog.route(event);
        return new Encoded(route, event.getSchema().getName(), wire.encode(route.topic(), event), event);
    }

    /** @param index position among the events of this cause */
    void append(UUID cause, int index, @Nullable String traceparent, Encoded event) {
        var trip = new RoundTrip(jdbc);
        INSERT.update(rows(List.of(unwritten(cause, index, traceparent, event)), trip), trip);
        trip.send();
    }

    private record Row(UUID id, Encoded event, String headers) {}

    private record Unwritten(UUID cause, int index, Encoded event, Traces.Context trace) {}

    private Unwritten unwritten(UUID cause, int index, @Nullable String traceparent, Encoded event) {
        String own = traceparent != null ? traceparent : currentTraceparent();
        return new Unwritten(
                cause, index, event, new Traces.Context(event.route().aggregateId(), own));
    }

    /** An event without a trace context continues the latest trace of its key. */
    private List<Row> rows(List<Unwritten> events, RoundTrip trip) {
        List<Traces.Context> contexts = events.stream().map(Unwritten::trace).toList();
        Map<String, String> latest = traces.latest(contexts.stream()
                .filter(context -> context.traceparent() == null)
                .map(Traces.Context::key)
                .toList());
        var rows = new ArrayList<Row>();
        for (Unwritten each : events) {
            String own = each.trace.traceparent();
            rows.add(row(each.cause, each.index, own != null ? own : latest.get(each.trace.key()), each.event));
        }
        traces.store(contexts, trip);
        return rows;
    }

    private Row row(UUID cause, int index, @Nullable String traceparent, Encoded event) {
        EventRoute route = event.route();
        String headers = headers(route, traceparent, cause.toString());
        requireFits(event.type(), event.payload().length + 2L * bytes(route.aggregateId()) + bytes(headers));
        return new Row(EventIds.derive(cause, producer, event.type(), index), event, headers);
    }

    private static void requireFits(String type, long size) {
        if (size > LARGEST_RECORD) {
            throw new IllegalArgumentException(type + " is too large to be published: " + size
                    + " bytes with key and headers; the limit is " + LARGEST_RECORD);
        }
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    private static String headers(EventRoute route, @Nullable String traceparent, String cause) {
        Map<String, String> headers = new HashMap<>(route.headers());
        headers.put(CloudEventHeaders.CAUSATION_ID, cause);
        if (traceparent != null) {
            headers.put(CloudEventHeaders.TRACEPARENT, traceparent);
        }
        return JSON.writeValueAsString(headers);
    }
}
