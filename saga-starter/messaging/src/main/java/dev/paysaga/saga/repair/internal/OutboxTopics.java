package dev.paysaga.saga.repair.internal;

import dev.paysaga.saga.repair.internal.PublishedTopic.Expected;
import dev.paysaga.saga.repair.internal.Scope.Checkpoint;
import dev.paysaga.wire.internal.TopicState;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.springframework.jdbc.core.JdbcOperations;

/** The tables {@code outbox_topics} and {@code outbox_checkpoints}: what Kafka has of the service's topics. */
record OutboxTopics(JdbcOperations jdbc) {

    /** The start of the oldest day that has a partition. */
    private static final String OLDEST_DAY = """
            select to_date(right(min(relname), 8), 'YYYYMMDD')::timestamp at time zone 'UTC'
            from pg_inherits join pg_class on oid = inhrelid
            where inhparent = 'outbox'::regclass and starts_with(relname, 'outbox_day_')
            """;

    Map<String, Expected> expected() {
        var expected = new HashMap<String, Expected>();
        jdbc.query(
                "select topic, topic_id, kept_from, extract(epoch from now() - noted_at)::bigint from outbox_topics",
                row -> {
                    var keptFrom = List.of((Long[]) row.getArray(3).getArray());
                    expected.put(
                            row.getString(1),
                            new Expected(row.getString(2), keptFrom, Duration.ofSeconds(row.getLong(4))));
                });
        return expected;
    }

    void expect(String topic, String topicId, Map<Integer, Long> keptFrom) {
        jdbc.update("""
                insert into outbox_topics (topic, topic_id, kept_from) values (?, ?, ?::bigint[])
                on conflict (topic) do update set topic_id = excluded.topic_id, kept_from = excluded.kept_from, noted_at = now()
                """, topic, topicId, array(keptFrom));
    }

    /** What the topic lacked in this state is no longer expected. */
    void repaired(String topic, TopicState found) {
        jdbc.update("""
                update outbox_topics set topic_id = ?, kept_from = array(
                    select greatest(first, case when topic_id = ? then kept end) from unnest(?::bigint[], kept_from) u (first, kept) where first >= 0)
                where topic = ?
                """, found.id(), found.id(), array(found.firsts()), topic);
    }

    long watermark() {
        return Objects.requireNonNull(
                jdbc.queryForObject("select watermark::text::bigint from relay_state", Long.class));
    }

    /** Topics that were checked before the watermark was last raised, and so not for the first time in a new Kafka. */
    List<String> checkedBeforeWatermark() {
        return jdbc.query(
                "select distinct topic from outbox_checkpoints, relay_state where noted_at < updated_at",
                (row, number) -> row.getString(1));
    }

    List<Checkpoint> checkpoints(String topic, String topicId) {
        return jdbc.query(
                "select noted_at, watermark::text::bigint, ends from outbox_checkpoints where topic = ? and topic_id = ? order by 1",
                (row, number) -> new Checkpoint(row.getTimestamp(1).toInstant(), row.getLong(2), List.of((Long[])
                        row.getArray(3).getArray())),
                topic,
                topicId);
    }

    /** @param ends read after the watermark */
    void addCheckpoint(String topic, String topicId, long watermark, Map<Integer, Long> ends) {
        jdbc.update("""
                insert into outbox_checkpoints (topic, topic_id, watermark, ends)
                select ?, ?, least(watermark, ?::text::xid8), ?::bigint[] from relay_state
                """, topic, topicId, watermark, array(ends));
    }

    /** Copies from this transaction on now follow all checkpoints, and a consumer may depend on them. */
    void lowerCheckpoints(String topic, long to) {
        jdbc.update(
                "update outbox_checkpoints set watermark = least(watermark, ?::text::xid8) where topic = ?", to, topic);
    }

    void purgeCheckpoints(String topic, Instant before) {
        jdbc.update("""
                delete from outbox_checkpoints
                where topic = ? and noted_at < (select max(noted_at) from outbox_checkpoints where topic = ? and noted_at < ?)
                """, topic, topic, Timestamp.from(before));
    }

    /** An earlier release or setting may have deleted days that the present retention would keep. */
    Instant completeSince(Instant byRetention) {
        Timestamp oldestDay = jdbc.queryForObject(OLDEST_DAY, Timestamp.class);
        return oldestDay != null && oldestDay.toInstant().isAfter(byRetention) ? oldestDay.toInstant() : byRetention;
    }

    private static Long[] array(Map<Integer, Long> byPartition) {
        return new TreeMap<>(byPartition).values().toArray(Long[]::new);
    }
}
