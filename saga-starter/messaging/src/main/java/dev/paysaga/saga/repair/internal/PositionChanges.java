package dev.paysaga.saga.repair.internal;

import static dev.paysaga.saga.jdbc.Rows.column;

import dev.paysaga.saga.inbox.internal.Position;
import dev.paysaga.wire.internal.TopicState;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;

/** The changes to a group's rows in {@code lane_positions} that no poll makes. A lane stores the progress of its polls itself. */
record PositionChanges(JdbcOperations jdbc, String lane) {

    /** A time instead of a counter, so that a restored database cannot reach a generation that a lane still has in memory. */
    private static final String NEW_GENERATION = "(extract(epoch from clock_timestamp()) * 1e6)::bigint";

    /** Waits for no lane, so it cannot deadlock with one. */
    private static final String READ_UP_TO = """
            update lane_positions set read_up_to = ? where ctid = any(array(
                select p.ctid
                from unnest(?::text[], ?::int[], ?::bigint[], ?::bigint[]) as s (topic, partition, generation, reached)
                join lane_positions p on p.topic = s.topic and p.partition = s.partition
                where p.lane = ? and p.generation = s.generation and p.gap is null and p.next_offset >= s.reached
                for update of p skip locked))
            """;

    /** The end that a partition had, and the generation of its position then. */
    record End(TopicPartition partition, long generation, long offset) {}

    Map<TopicPartition, Position> stored() {
        Map<TopicPartition, Position> stored = new HashMap<>();
        jdbc.query(
                "select * from lane_positions where lane = ?",
                row -> {
                    stored.put(new TopicPartition(row.getString("topic"), row.getInt("partition")), Position.read(row));
                },
                lane);
        return stored;
    }

    /** Locks a topic's rows until the transaction ends, in the same order as a poll does, and returns them by partition. */
    Map<Integer, Position> lock(String topic) {
        var positions = new HashMap<Integer, Position>();
        jdbc.query(
                "select * from lane_positions where lane = ? and topic = ? order by partition for update",
                row -> {
                    positions.put(row.getInt("partition"), Position.read(row));
                },
                lane,
                topic);
        return positions;
    }

    /** Does nothing if the partition has a position. */
    void add(TopicPartition partition, String topicId, long next, Instant readUpTo) {
        jdbc.update(
                """
                insert into lane_positions (lane, topic, partition, topic_id, next_offset, read_up_to, generation)
                values (?, ?, ?, ?, ?, ?, %s) on conflict do nothing
                """.formatted(NEW_GENERATION),
                lane,
                partition.topic(),
                partition.partition(),
                topicId,
                next,
                Timestamp.from(readUpTo));
    }

    /** Gives positions without an id that of the present topic. */
    void adopt(String topic, String topicId) {
        jdbc.update(
                "update lane_positions set topic_id = ? where lane = ? and topic = ? and (topic_id is null or topic_id = ?)",
                topicId,
                lane,
                topic,
                Uuid.ZERO_UUID.toString());
    }

    /** Has the next catch-up read a topic's partitions together, up to their present ends. */
    void catchUpTo(String topic, TopicState state) {
        state.ends()
                .forEach((partition, end) -> jdbc.update(
                        "update lane_positions set passed = ? where lane = ? and topic = ? and partition = ?",
                        end,
                        lane,
                        topic,
                        partition));
    }

    void delete(String topic) {
        jdbc.update("delete from lane_positions where lane = ? and topic = ?", lane, topic);
    }

    /** With a gap, all replicas stop in this partition: their next poll is refused. Without one, they continue at this offset. */
    void set(TopicPartition partition, long next, @Nullable UUID gap) {
        jdbc.update("""
                update lane_positions
                set next_offset = ?, first_offset = ?, gap = ?::uuid, passed = null, generation = %s, updated_at = now()
                where lane = ? and topic = ? and partition = ?
                """.formatted(NEW_GENERATION), next, next, gap, lane, partition.topic(), partition.partition());
    }

    /** Stores this time for the partitions that have reached the ends that they had then. */
    void readUpTo(Instant time, List<End> ends) {
        jdbc.update(
                READ_UP_TO,
                Timestamp.from(time),
                column(ends, String[]::new, end -> end.partition().topic()),
                column(ends, Integer[]::new, end -> end.partition().partition()),
                column(ends, Long[]::new, End::generation),
                column(ends, Long[]::new, End::offset),
                lane);
    }
}
