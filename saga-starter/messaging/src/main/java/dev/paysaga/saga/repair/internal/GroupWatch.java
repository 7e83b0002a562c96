package dev.paysaga.saga.repair.internal;

import dev.paysaga.saga.inbox.internal.Gaps;
import dev.paysaga.saga.inbox.internal.Position;
import dev.paysaga.saga.outbox.internal.RunningTime;
import dev.paysaga.saga.repair.internal.PositionChanges.End;
import dev.paysaga.wire.internal.MergedRecords;
import dev.paysaga.wire.internal.TopicState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The periodic work for one consumer group: it looks for gaps, repairs them, and notes up to when the group has read everything. */
final class GroupWatch implements Gaps.Watch {

    private static final Duration SAMPLE_INTERVAL = Duration.ofMinutes(1);

    private final GroupPositions positions;
    private final GapRepair repair;
    private final boolean acts;
    private final GapWatch service;

    private @Nullable Sample sample;
    private volatile ForgottenRepeats repeats = ForgottenRepeats.NONE;

    /** The ends of the partitions shortly after a time. */
    private record Sample(RunningTime time, long nanos, List<End> ends) {}

    GroupWatch(
            GroupPositions positions,
            Consumer<List<ConsumerRecord<byte[], byte[]>>> processing,
            boolean acts,
            GapWatch service) {
        this.positions = positions;
        this.repair = new GapRepair(positions, records -> processing.accept(withoutRepeats(records)), acts, service);
        this.acts = acts;
        this.service = service;
    }

    @Override
    public Map<TopicPartition, Position> known() {
        return positions.known;
    }

    @Override
    public Map<TopicPartition, Position> read() {
        return positions.read();
    }

    @Override
    public Map<TopicPartition, Position> inspect() {
        return positions.inspect();
    }

    @Override
    public void inspectIfRecreated() {
        Map<String, TopicState> present = service.states.ids(positions.topics);
        if (known().entrySet().stream()
                .anyMatch(at -> present.get(at.getKey().topic()) instanceof TopicState topic
                        && topic.differsFrom(at.getValue().topicId()))) {
            inspect();
        }
    }

    @Override
    public long end(TopicPartition partition) {
        return positions.ends.stream()
                .filter(end -> end.partition().equals(partition))
                .mapToLong(End::offset)
                .findAny()
                .orElse(Long.MAX_VALUE);
    }

    @Override
    public void refused(TopicPartition partition, long generation, long offset) {
        positions.refused(partition, generation, offset);
    }

    @Override
    public List<ConsumerRecord<byte[], byte[]>> withoutRepeats(List<ConsumerRecord<byte[], byte[]>> records) {
        if (records.stream().anyMatch(record -> record.headers().lastHeader(Resend.RESENT) != null)) {
            service.activity.delays();
        }
        return repeats.removeFrom(records);
    }

    @Override
    public void prepare() {
        prepare(Map.of());
    }

    private synchronized void prepare(Map<String, TopicState> observed) {
        Sample before = sample;
        boolean sampling = before == null || System.nanoTime() - before.nanos() > SAMPLE_INTERVAL.toNanos();
        RunningTime time = before == null || sampling ? RunningTime.read(service.jdbc) : before.time();
        // A sample needs ends that were read after its time.
        var inspected = sampling ? positions.inspect() : positions.inspectUnlessFitting(observed);
        if (before == null) {
            // The group's first fetch may come only after a truncated log has grown back.
            inspected.forEach((partition, at) -> {
                if (at.next() > end(partition) && MergedRecords.isRefused(service.kafka, partition, at.next())) {
                    positions.refused(partition, at.generation(), at.next());
                    positions.inspect();
                }
            });
        }
        if (sampling) {
            // Only now, when the topics are known to be the same as at the time of those ends.
            if (before != null) {
                positions.changes.readUpTo(before.time().now(), before.ends());
            }
            sample = new Sample(time, System.nanoTime(), positions.ends);
        }

        Instant inboxSince = time.start(service.saga.inbox().retention());
        repeats = ForgottenRepeats.of(inboxSince, inspected, positions.gaps.recent(inboxSince));
    }

    Set<String> topics() {
        return positions.topics;
    }

    /**
     * To be called by one thread.
     *
     * @param observed topics that were read a moment ago; may lack any
     */
    void inspectAndRepair(Map<String, TopicState> observed) {
        try {
            prepare(observed);
        } catch (RuntimeException e) {
            repair.restartTimeouts();
            throw e;
        }
        repair.advance(repeats.gaps());
        if (acts && hasHeldPartitions()) {
            service.activity.delays();
        }
    }
}
