package dev.paysaga.console.recording;

import dev.paysaga.events.PaymentSaga;
import dev.paysaga.reconciliation.EventLog;
import dev.paysaga.reconciliation.KafkaLog;
import dev.paysaga.reconciliation.PublishedEvent;
import dev.paysaga.reconciliation.Window;
import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.jdbc.Rows;
import dev.paysaga.wire.AdminClients;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.stereotype.Component;

/** All published events, one row each, in the console's own database. */
@Component
public final class EventStore implements EventLog, AutoCloseable {

    /** The consumer group that fills this store. */
    public static final String CONSUMER_GROUP = "console";

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL = TimeUnit.MILLISECONDS.toNanos(100);

    /** Rows deleted in one transaction, so that none runs long. */
    private static final int DELETE_BATCH = 5_000;

    /** An order with 200 refunds has about a thousand events. */
    private static final int MOST_OF_A_KEY = 2_000;

    private static final UUID FIRST_ID = new UUID(0, 0);
    private static final UUID LAST_ID = new UUID(-1, -1);

    private static final Pattern TIME_OF_ID = Pattern.compile("([0-9a-f]{8})-([0-9a-f]{4})");

    /** The second part matches the partial index {@code published_events_other_time}. */
    private static final String WITH_KEY = """
            select * from published_events where event_id >= ? and event_id < ? and key = ?
            union all
            select * from published_events where key = ? and left(key, 13) <> left(event_id::text, 13)
            """;

    private static final List<Duration> LATEST =
            List.of(Duration.ofSeconds(3), Duration.ofMinutes(1), Duration.ofMinutes(10));

    private final JdbcOperations jdbc;
    private final AdminClients admins;

    EventStore(JdbcOperations jdbc, KafkaAdmin kafka) {
        this.jdbc = jdbc;
        this.admins = new AdminClients(kafka.getConfigurationProperties());
    }

    /** Inserts the events that are new, and has their orders compared. */
    public void insert(List<PublishedEvent> events) {
        if (events.isEmpty()) {
            return;
        }
        Object ids = Rows.column(events, UUID[]::new, PublishedEvent::id);
        Object topics = Rows.column(events, String[]::new, PublishedEvent::topic);
        Object partitions =
                Rows.column(events, Integer[]::new, event -> event.partition().partition());
        Object offsets = Rows.column(events, Long[]::new, PublishedEvent::offset);
        int inserted = jdbc.update(
                """
                with changed as (
                    insert into orders_to_compare (second) select unnest(?::bigint[])
                    on conflict (second) do update set changed_at = excluded.changed_at
                )
                insert into published_events (event_id, topic, partition, "offset", key, type, source, at)
                select * from unnest(?::uuid[], ?::text[], ?::int[], ?::bigint[], ?::text[], ?::text[], ?::text[], ?::timestamptz[])
                on conflict do nothing
                """,
                changed(events),
                ids,
                topics,
                partitions,
                offsets,
                Rows.column(events, String[]::new, event -> StorableText.key(event.key())),
                Rows.column(events, String[]::new, event -> StorableText.of(event.type())),
                Rows.column(events, String[]::new, event -> StorableText.of(event.source())),
                Rows.column(events, String[]::new, event -> event.time().toString()));
        if (inserted < events.size()) {
            jdbc.update("""
                    insert into repeated_events (event_id, partition, "offset")
                    select e.event_id, e.partition, e."offset"
                    from unnest(?::uuid[], ?::text[], ?::int[], ?::bigint[]) as e (event_id, topic, partition, "offset")
                    join published_events p using (event_id, topic)
                    where (p.partition, p."offset") <> (e.partition, e."offset")
                    on conflict do nothing
                    """, ids, topics, partitions, offsets);
        }
    }

    /** For a topic that uses its offsets again. Reconciliation would take events at higher offsets to be in flight. */
    void forgetOffsets(String topic) {
        jdbc.update("update published_events set \"offset\" = -1 where topic = ? and \"offset\" >= 0", topic);
    }

    /** The seconds in which the orders of these events were placed, sorted so that concurrent inserts cannot deadlock. */
    private static Long[] changed(List<PublishedEvent> events) {
        return events.stream()
                .filter(event -> !event.service().isEmpty())
                .map(event -> Window.time(event.id()).getEpochSecond())
                .distinct()
                .sorted()
                .toArray(Long[]::new);
    }

    /** The time of the oldest event of a service that was recorded after this time; earlier than it if the recorder lagged. */
    public Instant oldestRecordedSince(Instant time) {
        return Objects.requireNonNull(jdbc.queryForObject(
                "select least(?::timestamptz, min(at)) from published_events where recorded_at > ?::timestamptz and starts_with(source, '/paysaga/')",
                (row, number) -> row.getTimestamp(1).toInstant(),
                time.toString(),
                time.toString()));
    }

    /** Deletes events by when they were recorded: a new event of an old saga is still needed. */
    public void deleteOld(Duration retention) {
        Instant now = Instant.now();
        Instant cutoff = now.minus(retention);
        deleteRecordedBefore(cutoff, FIRST_ID, id(cutoff));
        // Ids from other systems can name any time.
        deleteRecordedBefore(cutoff, id(now), LAST_ID);
        jdbc.update("delete from repeated_events where recorded_at < ?", cutoff.atOffset(ZoneOffset.UTC));
    }

    /** Walks along the primary key. The BRIN index matches nearly all pages once new rows reuse the space of deleted ones. */
    private void deleteRecordedBefore(Instant cutoff, UUID from, UUID to) {
        List<UUID> last = List.of(from);
        while (!last.isEmpty()) {
            last = jdbc.query(
                    """
                    with deleted as (
                        delete from published_events where event_id = any(array(
                            select event_id from published_events
                            where event_id between ? and ? and recorded_at < ? order by event_id limit ?))
                        returning event_id
                    )
                    select event_id from deleted order by event_id desc limit 1
                    """,
                    (row, number) -> row.getObject(1, UUID.class),
                    last.getFirst(),
                    to,
                    cutoff.atOffset(ZoneOffset.UTC),
                    DELETE_BATCH);
        }
    }

    @Override
    public Progress progress() {
        return ask(broker -> KafkaLog.progress(broker, PaymentSaga.topics(), KafkaLog.GROUPS));
    }

    /** @throws IllegalStateException if the store does not catch up with the topics in time */
    @Override
    public Collection<PublishedEvent> read(Window window) {
        catchUp();
        return recorded(window);
    }

    /** Under load, catching up takes longer than comparing a window. */
    @Override
    public Collection<PublishedEvent> read(Window window, Set<UUID> expected) {
        List<PublishedEvent> recorded = recorded(window);
        long found =
                recorded.stream().filter(event -> expected.contains(event.id())).count();
        return found == expected.size() ? recorded : read(window);
    }

    private List<PublishedEvent> recorded(Window window) {
        return jdbc.query(
                """
                select event_id, topic, partition, "offset", key, type, source, at
                  from published_events
                 where event_id >= ? and event_id < ? and topic <> all(?)
                """,
                EventStore::read,
                window.from() == null ? FIRST_ID : id(window.from()),
                window.to() == null ? LAST_ID : id(window.to()),
                PublishedEvent.PUBLIC_TOPICS.toArray(String[]::new));
    }

    /** The recorded events with this key, such as an order's id, by time. */
    public List<PublishedEvent> withKey(String key) {
        return jdbc.query("""
                select event_id, topic, partition, "offset", key, type, source, at
                from (%s) e order by at, event_id limit %d
                """.formatted(WITH_KEY, MOST_OF_A_KEY), EventStore::read, keyParameters(key));
    }

    /** How often events with this key were published again at another offset, by event id. Other events have no entry. */
    public Map<UUID, Integer> redeliveries(String key) {
        return jdbc
                .query(
                        "select event_id, count(*) from (%s) e join repeated_events using (event_id) group by event_id"
                                .formatted(WITH_KEY),
                        (row, number) -> Map.entry(row.getObject(1, UUID.class), row.getInt(2)),
                        keyParameters(key))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** The ids whose text begins like the key: those of one millisecond, or none. */
    private static Object[] keyParameters(String key) {
        Matcher time = TIME_OF_ID.matcher(key);
        if (!time.lookingAt()) {
            return new Object[] {FIRST_ID, FIRST_ID, key, key};
        }
        Instant placed = Instant.ofEpochMilli(HexFormat.fromHexDigitsToLong(time.group(1) + time.group(2)));
        return new Object[] {id(placed), id(placed.plusMillis(1)), key, key};
    }

    /**
     * Events that were recorded in the last minutes, latest first.
     *
     * @param text only events of this type, topic or source; empty for all
     */
    public List<PublishedEvent> latest(String text, int limit) {
        List<PublishedEvent> latest = List.of();
        // Under load the last seconds have enough, and sorting all of the last minutes would take long.
        for (Duration back : LATEST) {
            latest = jdbc.query("""
                    select event_id, topic, partition, "offset", key, type, source, at
                      from published_events
                     where recorded_at > now() - make_interval(secs => ?) and (? = '' or ? in (type, topic, source))
                     order by recorded_at desc
                     limit ?
                    """, EventStore::read, (double) back.toSeconds(), text, text, limit);
            if (latest.size() == limit) {
                break;
            }
        }
        return latest;
    }

    public Optional<PublishedEvent> find(UUID eventId) {
        return jdbc.query("""
                        select event_id, topic, partition, "offset", key, type, source, at
                          from published_events where event_id = ?
                        """, EventStore::read, eventId).stream().findFirst();
    }

    /** The time in the first event id at or after this time; null if there is none. */
    public @Nullable Instant firstSince(Instant time) {
        return idTime(time, 0);
    }

    /**
     * The end of a window that begins at a time and holds about this many events. All events of one millisecond are in the same
     * window.
     *
     * @return null if there are fewer events
     */
    public @Nullable Instant after(Instant time, int events) {
        Instant end = idTime(time, events);
        return end == null || end.isAfter(time) ? end : firstSince(time.plusMillis(1));
    }

    private @Nullable Instant idTime(Instant since, int skipped) {
        return jdbc
                .query(
                        "select event_id from published_events where event_id >= ? order by event_id offset ? limit 1",
                        (row, n) -> Instant.ofEpochMilli(
                                row.getObject(1, UUID.class).getMostSignificantBits() >>> 16),
                        id(since),
                        skipped)
                .stream()
                .findFirst()
                .orElse(null);
    }

    /**
     * Waits until all events that have been published by now are recorded.
     *
     * @throws IllegalStateException if that takes too long
     */
    public void catchUp() {
        Map<TopicPartition, Long> ends = ask(broker -> KafkaLog.readable(broker, PaymentSaga.topics()));
        long deadline = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
        while (!isRecorded(
                ask(broker -> KafkaLog.progress(broker, PaymentSaga.topics(), List.of(CONSUMER_GROUP))), ends)) {
            if (System.nanoTime() > deadline || Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("The recorded events are behind the topics by more than "
                        + CATCH_UP_TIMEOUT.toSeconds() + " s.");
            }
            LockSupport.parkNanos(POLL);
        }
    }

    private <T> T ask(Function<Admin, T> request) {
        try {
            return request.apply(admins.shared());
        } catch (KafkaException e) {
            admins.close();
            throw e;
        }
    }

    @Override
    public void close() {
        admins.close();
    }

    private static boolean isRecorded(Progress progress, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> done = progress.done().getOrDefault(CONSUMER_GROUP, Map.of());
        return ends.entrySet().stream().allMatch(end -> done.getOrDefault(end.getKey(), 0L) >= end.getValue());
    }

    private static UUID id(Instant time) {
        return new UUID(time.toEpochMilli() << 16, 0);
    }

    private static PublishedEvent read(ResultSet row, int number) throws SQLException {
        return new PublishedEvent(
                row.getObject(1, UUID.class),
                new TopicPartition(row.getString(2), row.getInt(3)),
                row.getLong(4),
                row.getString(5),
                row.getString(6),
                row.getString(7),
                row.getObject(8, OffsetDateTime.class)
                        .withOffsetSameInstant(ZoneOffset.UTC)
                        .toInstant());
    }
}
