package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.inbox.kafka.PositionChanges.End;
import dev.paysaga.saga.outbox.internal.RunningTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;

/** The periodic work for one consumer group: it looks for gaps, repairs them, and notes up to when the group has read everything. */
final class GroupWatch {

    private static final Duration SAMPLE_INTERVAL = Duration.ofMinutes(1);

    private final GroupPositions positions;
    private final GapRepair repair;
    private final GapTable gaps;
    private final PositionChanges changes;
    private final JdbcOperations jdbc;
    private final Duration inboxRetention;

    private @Nullable Sample sample;
    private volatile ForgottenRepeats repeats = ForgottenRepeats.NONE;

    /** The ends of the partitions shortly after a time. */
    private record Sample(RunningTime time, long nanos, List<End> ends) {}

    /** @param processing takes records without storing a position, and may get them twice */
    GroupWatch(
            GroupPositions positions,
            Consumer<List<ConsumerRecord<byte[], byte[]>>> processing,
            GapReports reports,
            GapRepair.Means means,
            Duration inboxRetention) {
        this.positions = positions;
        this.repair = new GapRepair(positions, records -> processing.accept(withoutRepeats(records)), reports, means);
        this.jdbc = means.jdbc();
        this.gaps = new GapTable(jdbc, positions.group());
        this.changes = new PositionChanges(jdbc, positions.group());
        this.inboxRetention = inboxRetention;
    }

    GroupPositions positions() {
        return positions;
    }

    boolean hasHeldPartitions() {
        return positions.known().values().stream().anyMatch(Position::held);
    }

    /** Leaves out the {@link ForgottenRepeats}. */
    List<ConsumerRecord<byte[], byte[]>> withoutRepeats(List<ConsumerRecord<byte[], byte[]>> records) {
        return repeats.removeFrom(records);
    }

    /** Must have succeeded once before records are processed. Returns the gaps that the inbox still covers. */
    synchronized List<Gap> inspect() {
        Sample before = sample;
        boolean sampling = before == null || System.nanoTime() - before.nanos() > SAMPLE_INTERVAL.toNanos();
        RunningTime time = before == null || sampling ? RunningTime.read(jdbc) : before.time();
        var inspected = positions.inspect();
        if (sampling) {
            // Only now, when the topics are known to be the same as at the time of those ends.
            if (before != null) {
                changes.readUpTo(before.time().now(), before.ends());
            }
            sample = new Sample(time, System.nanoTime(), positions.ends());
        }

        Instant inboxSince = time.start(inboxRetention);
        List<Gap> recent = gaps.recent(inboxSince);
        repeats = ForgottenRepeats.of(inboxSince, inspected, recent);
        return recent;
    }

    /** To be called by one thread. */
    void inspectAndRepair() {
        List<Gap> recent;
        try {
            recent = inspect();
        } catch (RuntimeException e) {
            repair.restartTimeouts();
            throw e;
        }
        repair.advance(recent);
    }
}
