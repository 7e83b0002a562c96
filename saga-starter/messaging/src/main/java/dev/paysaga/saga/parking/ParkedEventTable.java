package dev.paysaga.saga.parking;

import static dev.paysaga.saga.jdbc.Rows.column;
import static dev.paysaga.saga.jdbc.Rows.instant;

import dev.paysaga.saga.jdbc.BatchStatement;
import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.parking.ParkedEvent.Status;
import dev.paysaga.wire.CloudEventHeaders;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;

/** The rows of the table {@code parked_events} that belong to one service. */
final class ParkedEventTable {

    /**
     * Locks the first waiting row of each queue, which stops its redrive. It is found by offset, not by status: if a redrive closes it
     * meanwhile, the query continues with the next row. The queues are sorted, so that a concurrent skip cannot deadlock.
     */
    private static final BatchStatement<Queue> LOCK_WAITING =
            new BatchStatement<Queue>("""
            select q.topic, q.key
            from (select * from {rows} u({columns}) order by topic, key) q,
                 lateral (select from parked_events p
                          where p.consumer = ? and p.topic = q.topic and p.key = q.key and p.closed_at is null
                          order by p."offset" limit 1
                          for share) as head
            """).text("topic", Queue::topic).text("key", Queue::key);

    /** Without payload and headers. Type and reason of rows from earlier releases can have any length. */
    private static final String SUMMARY = """
            select id, consumer, topic, partition, "offset", key, event_id, left(event_type, %d) as event_type,
                   null::bytea as payload, '{}' as headers, left(reason, %d) as reason, status, parked_at, closed_at, closed_by, cause
            from parked_events p
            """.formatted(ParkedEvent.LONGEST_TYPE, ParkedEvent.LONGEST_REASON);

    private static final String FILTER = """
            where p.consumer = ? and (?::text is null or p.status = ?)
              and (?::text is null or p.topic = ?) and (?::text is null or p.key = ?)
            """;

    /** Continues behind the row with an id, if there is one. */
    private static final String PAGE = """
              and (?::uuid is null
                   or (p.parked_at, p."offset", p.id) > (select a.parked_at, a."offset", a.id from parked_events a where a.id = ?))
            order by p.parked_at, p."offset", p.id
            limit ?
            """;

    /** Awaited by an event that became the first of its queue without an operator, and was not tried yet. */
    static final String ANY_HANDLER = "";

    /** So many rows are read or changed at once. */
    static final int CHUNK = 1_000;

    /**
     * A closed event can come again when the inbox has deleted its id, and fail again. Its old row is deleted first. An upsert
     * would lock waiting rows instead, and two replicas that have locked them for share would deadlock.
     */
    private static final String DELETE_CLOSED = """
            delete from parked_events p
            using unnest(?::text[], ?::int[], ?::bigint[]) e(topic, partition, "offset")
            where p.consumer = ? and p.topic = e.topic and p.partition = e.partition and p."offset" = e."offset"
              and p.closed_at is not null
            """;

    private static final BatchStatement<ParkedEvent> INSERT = new BatchStatement<ParkedEvent>("""
            insert into parked_events (consumer, {columns})
            select ?, e.id, e.topic, e.partition, e."offset", e.key, e.event_id, e.event_type, e.payload, e.headers::jsonb,
                   e.reason, e.status, e.cause, e.cause_id
            from unnest({arrays}) e({columns})
            on conflict do nothing
            returning id
            """)
            .uuid("id", ParkedEvent::id)
            .text("topic", ParkedEvent::topic)
            .integer("partition", ParkedEvent::partition)
            .bigint("\"offset\"", ParkedEvent::offset)
            .text("key", ParkedEvent::key)
            .uuid("event_id", ParkedEvent::eventId)
            .text("event_type", ParkedEvent::eventType)
            .bytea("payload", ParkedEvent::payload)
            .text("headers", event -> HeadersJson.write(event.headers()))
            .text("reason", ParkedEvent::reason)
            .text("status", event -> event.status().name())
            .text("cause", ParkedEvent::cause)
            .uuid("cause_id", ParkedEvent::causeId);

    private final JdbcOperations jdbc;
    private final String consumer;

    ParkedEventTable(JdbcOperations jdbc, String consumer) {
        this.jdbc = jdbc;
        this.consumer = consumer;
    }

    Pending<List<Queue>> lockWaiting(Collection<Queue> queues, RoundTrip trip) {
        return LOCK_WAITING.list(
                queues, (row, number) -> new Queue(row.getString(1), row.getString(2)), trip, consumer);
    }

    /** Inserts these events, except those that wait already, and returns the ids of the inserted ones. */
    Set<UUID> insert(List<ParkedEvent> events) {
        jdbc.update(
                DELETE_CLOSED,
                column(events, String[]::new, ParkedEvent::topic),
                column(events, Integer[]::new, ParkedEvent::partition),
                column(events, Long[]::new, ParkedEvent::offset),
                consumer);
        return new HashSet<>(jdbc.query(INSERT.sql(), ParkedEventTable::id, INSERT.parameters(events, consumer)));
    }

    int count(Collection<UUID> ids) {
        Integer count = jdbc.queryForObject(
                "select count(*) from parked_events where id = any(?::uuid[])", Integer.class, (Object)
                        ids.toArray(UUID[]::new));
        return Objects.requireNonNull(count);
    }

    Optional<ParkedEvent> find(UUID id) {
        return jdbc.query("select * from parked_events where id = ?", ParkedEventTable::read, id).stream()
                .findFirst();
    }

    /** By the id in the inbox or in the record's header. Of several copies, the first one that waits. */
    Optional<ParkedEvent> findByEventId(UUID id) {
        return jdbc.query("""
                select * from parked_events where consumer = ? and (event_id = ? or lower(headers ->> ?) = ?)
                order by closed_at desc nulls first, "offset" limit 1
                """, ParkedEventTable::read, consumer, id, CloudEventHeaders.ID, id.toString()).stream()
                .findFirst();
    }

    Optional<ParkedEvent> findSummary(UUID id) {
        return jdbc.query(SUMMARY + "where id = ?", ParkedEventTable::read, id).stream()
                .findFirst();
    }

    /**
     * The first events of the queues that are parked now, oldest first. They are read as the stream advances.
     *
     * @param cause only those with this {@link ParkedEvent#causeId()}; null for all
     */
    Stream<UUID> heads(@Nullable UUID cause) {
        return headChunks("(?::uuid is null or p.cause_id = ?)", cause, cause).flatMap(List::stream);
    }

    private Stream<List<UUID>> headChunks(String condition, @Nullable Object... parameters) {
        Timestamp began = now();
        Function<@Nullable UUID, List<UUID>> behind = after -> jdbc.query(
                "select id from parked_events p where " + condition
                        + " and p.consumer = ? and p.status = ? and p.closed_at is null and p.parked_at <= ?" + PAGE,
                ParkedEventTable::id,
                Stream.concat(
                                Stream.of(parameters),
                                Stream.of(consumer, Status.PARKED.name(), began, after, after, CHUNK))
                        .toArray());
        return Stream.iterate(
                behind.apply(null),
                chunk -> !chunk.isEmpty(),
                chunk -> chunk.size() < CHUNK ? List.of() : behind.apply(chunk.getLast()));
    }

    Timestamp now() {
        return Objects.requireNonNull(jdbc.queryForObject("select clock_timestamp()", Timestamp.class));
    }

    List<ParkedEvent> list(
            @Nullable Status status, @Nullable String topic, @Nullable String key, @Nullable UUID after, int limit) {
        String only = status == null ? null : status.name();
        return jdbc.query(
                SUMMARY + FILTER + PAGE,
                ParkedEventTable::read,
                consumer,
                only,
                only,
                topic,
                topic,
                key,
                key,
                after,
                after,
                limit);
    }

    long countWaiting(UUID cause) {
        return Objects.requireNonNull(jdbc.queryForObject(
                "select count(*) from parked_events where cause_id = ? and closed_at is null", Long.class, cause));
    }

    /** The oldest first events of queues that have this cause, and were parked until this time. */
    List<UUID> heads(UUID cause, @Nullable Timestamp until, int limit) {
        return jdbc.query("""
                select id from parked_events
                where cause_id = ? and status = ? and closed_at is null and parked_at <= coalesce(?::timestamptz, 'infinity')
                order by parked_at, "offset", id limit ?
                """, ParkedEventTable::id, cause, Status.PARKED.name(), until, limit);
    }

    /**
     * Skips those of these events that still have this cause, and that no other event waits behind. They become duplicates to the inbox.
     *
     * @return the skipped ones
     */
    Set<UUID> skipSingle(List<UUID> ids, UUID cause, String actor) {
        // A separate statement, so that the next one sees the events that a poll has queued meanwhile.
        List<UUID> locked =
                jdbc.query("""
                select id from parked_events where id = any(?::uuid[]) and status = ? and cause_id = ?
                order by topic, key, "offset" for update
                """, ParkedEventTable::id, ids.toArray(UUID[]::new), Status.PARKED.name(), cause);
        return new HashSet<>(
                jdbc.query("""
                with skipped as (
                    update parked_events p set status = ?, closed_at = now(), closed_by = ?
                    where id = any(?::uuid[])
                      and (key = '' or not exists (select from parked_events q
                                                   where q.consumer = p.consumer and q.topic = p.topic and q.key = p.key
                                                     and q.closed_at is null and q.id <> p.id))
                    returning id, consumer, event_id, topic),
                remembered as (
                    insert into inbox (consumer, event_id, topic)
                    select consumer, event_id, topic from skipped order by event_id on conflict do nothing)
                select id from skipped
                """, ParkedEventTable::id, Status.SKIPPED.name(), actor, locked.toArray(UUID[]::new)));
    }

    /** Until the transaction ends, no other one opens or closes a work order about these causes. */
    void lockCauses(Collection<UUID> causes) {
        jdbc.query("select pg_advisory_xact_lock(cause) from unnest(?::bigint[]) cause", row -> {}, (Object)
                causes.stream().map(UUID::getLeastSignificantBits).sorted().toArray(Long[]::new));
    }

    /** Whether records with this cause wait, or were skipped since its work order was opened. */
    boolean lacksEffects(UUID cause, UUID workOrder) {
        return Boolean.TRUE.equals(jdbc.queryForObject("""
                select exists (select from parked_events where cause_id = ? and closed_at is null)
                    or exists (select from parked_events p join work_orders w on w.id = ?
                               where p.cause_id = w.aggregate_id and p.status = ? and p.closed_at >= w.opened_at)
                """, Boolean.class, cause, workOrder, Status.SKIPPED.name()));
    }

    /** The open work order about a cause. */
    Optional<UUID> openWorkOrder(UUID cause) {
        return jdbc
                .query(
                        "select id from work_orders where aggregate_id = ? and status = 'OPEN' limit 1",
                        ParkedEventTable::id,
                        cause)
                .stream()
                .findFirst();
    }

    long countBehind(ParkedEvent event) {
        Long count = jdbc.queryForObject("""
                select count(*) from parked_events
                 where consumer = ? and topic = ? and key = ? and closed_at is null and "offset" > ?
                """, Long.class, consumer, event.topic(), event.key(), event.offset());
        return Objects.requireNonNull(count);
    }

    /** The waiting events whose key is this id, or that have it themselves. */
    List<UUID> waitingAbout(UUID aggregateId) {
        return jdbc.query(
                "select id from parked_events where consumer = ? and (key = ? or id = ?) and closed_at is null",
                ParkedEventTable::id,
                consumer,
                aggregateId.toString(),
                aggregateId);
    }

    /**
     * First events of queues that have no open work order. In random order, so that one that fails does not block the others.
     *
     * @param handlers of this replica. A held event is included only if it has waited for another one, and longer than a deployment takes
     */
    List<UUID> headsWithoutWorkOrder(UnaryOperator<UUID> workOrderId, List<String> handlers, int limit) {
        return headChunks("""
                not exists (select from work_orders w where w.aggregate_id = p.cause_id and w.status = 'OPEN')
                and (awaited_handler is null
                     or awaited_handler <> all(?::text[] || ?::text) and parked_at < now() - interval '10 minutes')
                """, handlers.toArray(String[]::new), ANY_HANDLER)
                .flatMap(heads -> jdbc
                        .query(
                                """
                select h.id from unnest(?::uuid[], ?::uuid[]) h(id, work_order)
                where not exists (select from work_orders w where w.id = h.work_order and w.status = 'OPEN')
                order by random() limit ?
                """,
                                ParkedEventTable::id,
                                column(heads, UUID[]::new, head -> head),
                                column(heads, UUID[]::new, workOrderId),
                                limit)
                        .stream())
                .limit(limit)
                .toList();
    }

    /** @param handlers by the first event of a queue: the handler that it waits for, or {@link #ANY_HANDLER} */
    void hold(Map<UUID, String> handlers) {
        if (!handlers.isEmpty()) {
            jdbc.update(
                    """
                    update parked_events p set awaited_handler = h.handler
                    from unnest(?::uuid[], ?::text[]) h(id, handler) where p.id = h.id
                    """,
                    column(handlers.entrySet(), UUID[]::new, Map.Entry::getKey),
                    column(handlers.entrySet(), String[]::new, Map.Entry::getValue));
        }
    }

    /** The events that a replica with these handlers can continue with. Those of queues that are under way come first. */
    List<UUID> held(List<String> handlers, List<UUID> except, int limit) {
        return jdbc.query(
                """
                select id from parked_events
                where awaited_handler = any(?::text[]) and closed_at is null and id <> all(?::uuid[])
                order by awaited_handler, parked_at limit ?
                """,
                ParkedEventTable::id,
                Stream.concat(Stream.of(ANY_HANDLER), handlers.stream()).toArray(String[]::new),
                except.toArray(UUID[]::new),
                limit);
    }

    long countWaiting() {
        Long count = jdbc.queryForObject(
                "select count(*) from parked_events where consumer = ? and closed_at is null", Long.class, consumer);
        return Objects.requireNonNull(count);
    }

    /** The event, locked; null if it is no longer the first of its queue. */
    @Nullable
    ParkedEvent lockHead(UUID id) {
        return jdbc
                .query(
                        "select * from parked_events where id = ? and status = ? for update",
                        ParkedEventTable::read,
                        id,
                        Status.PARKED.name())
                .stream()
                .findFirst()
                .orElse(null);
    }

    void close(ParkedEvent event, Status status, String actor) {
        jdbc.update(
                "update parked_events set status = ?, closed_at = now(), closed_by = ? where id = ?",
                status.name(),
                actor,
                event.id());
    }

    void updateReason(ParkedEvent event) {
        jdbc.update(
                "update parked_events set awaited_handler = null, reason = ?, cause = ?, cause_id = ? where id = ?",
                event.reason(),
                event.cause(),
                event.causeId(),
                event.id());
    }

    /**
     * Makes the next event of the queue its head, and returns its id; null if there is none. Call it in the transaction that
     * closes the old head: a queue with waiting events always has a head.
     */
    @Nullable
    UUID promoteNext(ParkedEvent head) {
        if (!head.hasKey()) {
            return null;
        }
        return jdbc
                .query(
                        """
                        update parked_events set status = ?
                        where id = (select id from parked_events
                                    where consumer = ? and topic = ? and key = ? and status = ? and closed_at is null
                                    order by "offset" limit 1)
                        returning id
                        """,
                        ParkedEventTable::id,
                        Status.PARKED.name(),
                        consumer,
                        head.topic(),
                        head.key(),
                        Status.QUEUED.name())
                .stream()
                .findFirst()
                .orElse(null);
    }

    /** Deletes closed events after their retention, except those with an open work order of this kind. */
    int deleteClosed(Duration retention, String workOrderKind) {
        return jdbc.update("""
                delete from parked_events p
                 where p.consumer = ? and p.closed_at < now() - make_interval(secs => ?)
                   and not exists (select from work_orders w
                                    where w.status = 'OPEN' and w.kind = ?
                                      and (w.aggregate_id::text = p.key or w.aggregate_id in (p.id, p.cause_id)))
                """, consumer, retention.toMillis() / 1000.0, workOrderKind);
    }

    private static ParkedEvent read(ResultSet row, int n) throws SQLException {
        return new ParkedEvent(
                row.getObject("id", UUID.class),
                row.getString("consumer"),
                row.getString("topic"),
                row.getInt("partition"),
                row.getLong("offset"),
                row.getString("key"),
                row.getObject("event_id", UUID.class),
                row.getString("event_type"),
                row.getBytes("payload"),
                HeadersJson.read(row.getString("headers")),
                row.getString("reason"),
                Status.valueOf(row.getString("status")),
                instant(row.getTimestamp("parked_at")),
                instant(row.getTimestamp("closed_at")),
                row.getString("closed_by"),
                row.getString("cause"));
    }

    private static UUID id(ResultSet row, int n) throws SQLException {
        return row.getObject(1, UUID.class);
    }
}
