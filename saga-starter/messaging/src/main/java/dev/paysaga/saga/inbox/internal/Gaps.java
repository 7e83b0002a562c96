package dev.paysaga.saga.inbox.internal;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Keeps consumers from reading past events that Kafka has lost: it holds their positions until the events are sent again. */
public interface Gaps {

    /**
     * @param processing takes records without storing a position, and may get them twice
     * @param topicReplaced for a group that keeps copies of events, without an inbox; null for a lane
     */
    Watch watch(
            String group,
            Set<String> topics,
            Consumer<List<ConsumerRecord<byte[], byte[]>>> processing,
            @Nullable Consumer<String> topicReplaced);

    /** The positions of one consumer group. */
    interface Watch {

        /** Must have succeeded once before records are processed. Includes {@link #inspect}. */
        void prepare();

        /** As of the last {@link #read} or {@link #inspect}. */
        Map<TopicPartition, Position> known();

        /** From the database. */
        Map<TopicPartition, Position> read();

        /** Compares the positions with the broker, and returns them as they are afterwards. */
        Map<TopicPartition, Position> inspect();

        /** Opens a gap at once if a topic has a new id, so that the database refuses the polls from it. */
        void inspectIfRecreated();

        /** As of the last {@link #inspect}; {@link Long#MAX_VALUE} if it is unknown. */
        long end(TopicPartition partition);

        /** Kafka has refused a fetch at this offset; {@link Long#MAX_VALUE} if it has found that the log diverges. */
        void refused(TopicPartition partition, long generation, long offset);

        /** Leaves out resent records that the group has processed, and that its inbox has purged since. */
        List<ConsumerRecord<byte[], byte[]>> withoutRepeats(List<ConsumerRecord<byte[], byte[]>> records);

        default boolean hasHeldPartitions() {
            return known().values().stream().anyMatch(Position::held);
        }
    }
}
