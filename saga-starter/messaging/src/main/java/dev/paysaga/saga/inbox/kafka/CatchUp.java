package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.saga.inbox.PollPosition;
import dev.paysaga.saga.inbox.internal.Gaps;
import dev.paysaga.saga.inbox.internal.Position;
import dev.paysaga.saga.inbox.kafka.LanePositions.Step;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.wire.internal.MergedRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Processes again the events that a restored database lacks although the consumer groups have passed them, before the consumers
 * start. All topics are read together in the order of time. A consumer would read topic after topic, and process events long
 * before their causes. Partitions with a gap are left to their repair.
 *
 * @param settings of the application's Kafka consumers
 * @param batchSize events in one transaction at most
 */
record CatchUp(InboxProcessor processor, List<Group> lanes, Map<String, Object> settings, int batchSize) {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(CatchUp.class);

    /** @param readAgain counts events */
    record Group(Set<String> topics, Gaps.Watch watch, LanePositions positions, LongConsumer readAgain) {}

    /**
     * Returns when the database has the effects of all events that the groups have passed. Can be called again after a failure.
     *
     * @throws RuntimeException if Kafka, the schema registry or the database does not answer
     */
    void toGroupOffsets() {
        run(processor, TransactionOperations.withoutTransaction(), CatchUp::groupOffsets);
    }

    /**
     * As {@link #toGroupOffsets}, up to the ends of the topics: running lanes may be ahead of their committed offsets.
     *
     * @param transaction may write while the lanes may not
     */
    void toEnds(TransactionOperations transaction) {
        run(processor.in(transaction), transaction, (consumer, known) -> consumer.endOffsets(known.keySet(), TIMEOUT));
    }

    /** The offsets up to which a lane catches up. */
    private interface Target {
        Map<TopicPartition, Long> offsets(Consumer<?, ?> ofGroup, Map<TopicPartition, Position> known);
    }

    private void run(InboxProcessor processing, TransactionOperations transaction, Target target) {
        var starts = new HashMap<TopicPartition, Position>();
        var ends = new HashMap<TopicPartition, Long>();
        for (Group lane : lanes) {
            Map<TopicPartition, Long> passed = passed(lane, target, starts);
            ends.putAll(passed);
            lane.positions().catchUpBegins(passed);
        }
        if (starts.isEmpty()) {
            return;
        }
        long events = ends.values().stream().mapToLong(Long::longValue).sum()
                - starts.values().stream().mapToLong(Position::next).sum();
        log.warn(
                "The database may lack {} events of its topics; they are processed before new ones."
                        + " This is normal after a failover or a restore and, with few events, after a crash",
                events);
        process(processing, starts, ends);
        transaction.executeWithoutResult(
                status -> lanes.forEach(lane -> lane.positions().catchUpEnds(steps(lane, starts, ends))));
        log.info("Caught up with {} events", events);
    }

    private void process(
            InboxProcessor processing, Map<TopicPartition, Position> starts, Map<TopicPartition, Long> ends) {
        var offsets = new HashMap<TopicPartition, Long>();
        starts.forEach((partition, start) -> offsets.put(partition, start.next()));
        MergedRecords.read(settings, offsets, ends, batchSize, batch -> {
            var next = new HashMap<TopicPartition, Long>();
            for (ConsumerRecord<byte[], byte[]> event : batch) {
                next.put(new TopicPartition(event.topic(), event.partition()), event.offset() + 1);
            }
            processing.process(withoutRepeats(batch), () -> {}, new PollPosition() {
                @Override
                public void compare() {}

                @Override
                public void compare(RoundTrip trip) {}

                @Override
                public void store(RoundTrip trip) {
                    lanes.forEach(lane -> lane.positions().store(steps(lane, starts, next), trip));
                }
            });
        });
    }

    private List<ConsumerRecord<byte[], byte[]>> withoutRepeats(List<ConsumerRecord<byte[], byte[]>> batch) {
        List<ConsumerRecord<byte[], byte[]>> left = batch;
        for (Group lane : lanes) {
            left = lane.watch().withoutRepeats(left);
        }
        return left;
    }

    private static List<Step> steps(Group lane, Map<TopicPartition, Position> starts, Map<TopicPartition, Long> next) {
        var steps = new ArrayList<Step>();
        starts.forEach((partition, start) -> {
            if (next.get(partition) instanceof Long reached && lane.topics().contains(partition.topic())) {
                steps.add(new Step(partition, start.generation(), 0, reached));
            }
        });
        return steps;
    }

    /**
     * The target's offsets in partitions where the database is behind them.
     *
     * @param starts the offsets of the database are added to it
     */
    private Map<TopicPartition, Long> passed(Group lane, Target target, Map<TopicPartition, Position> starts) {
        lane.watch().prepare();
        var known = new HashMap<>(lane.watch().known());
        known.values().removeIf(Position::held);
        known.entrySet().removeIf(at -> at.getValue().next() >= lane.watch().end(at.getKey()));
        if (known.isEmpty()) {
            return Map.of();
        }
        var passed = new HashMap<TopicPartition, Long>();
        try (var consumer = MergedRecords.consumer(
                settings,
                Map.of(ConsumerConfig.GROUP_ID_CONFIG, lane.positions().lane()))) {
            Map<TopicPartition, Long> ends = target.offsets(consumer, known);
            known.forEach((partition, stored) -> {
                long end = ends.getOrDefault(partition, 0L);
                if (stored.next() < end) {
                    starts.put(partition, stored);
                    passed.put(partition, end);
                    lane.readAgain().accept(end - stored.next());
                }
            });
        }
        return passed;
    }

    /**
     * The group's offsets where the database is behind them, limited to the ends of the topics. A partition without a leader is left to
     * its lane, which compares when it gets the partition: it must not keep the other partitions waiting.
     */
    static Map<TopicPartition, Long> groupOffsets(Consumer<?, ?> consumer, Map<TopicPartition, Position> known) {
        Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(known.keySet(), TIMEOUT);
        var passed = new HashMap<TopicPartition, Long>();
        known.forEach((partition, stored) -> {
            OffsetAndMetadata group = committed.get(partition);
            long offset = Math.max(stored.passed(), group == null ? 0 : group.offset());
            if (stored.next() < offset && hasLeader(consumer, partition)) {
                passed.put(partition, offset);
            }
        });
        consumer.endOffsets(Set.copyOf(passed.keySet()), TIMEOUT)
                .forEach((partition, end) -> passed.merge(partition, end, Math::min));
        return passed;
    }

    private static boolean hasLeader(Consumer<?, ?> consumer, TopicPartition partition) {
        return consumer.partitionsFor(partition.topic(), TIMEOUT).stream()
                .anyMatch(info -> info.partition() == partition.partition() && info.leader() != null);
    }

    /** The settings can contain passwords. */
    @Override
    public String toString() {
        return "CatchUp";
    }
}
