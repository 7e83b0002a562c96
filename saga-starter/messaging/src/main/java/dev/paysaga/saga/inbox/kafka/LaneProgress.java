package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.AfterCommit;
import dev.paysaga.saga.inbox.DatabaseBehind;
import dev.paysaga.saga.inbox.Lane;
import dev.paysaga.saga.inbox.PollPosition;
import dev.paysaga.saga.inbox.internal.Gaps;
import dev.paysaga.saga.inbox.kafka.LanePositions.Step;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;

/**
 * Compares the offsets of a lane with those in its database. Kafka keeps the offsets of the consumer group, and a database that
 * was restored from a backup lacks the effects of the latest events. {@link CatchUp} processes them again when the service starts.
 * This class detects it later: when the database is replaced while the service runs, or when another replica crashed before it had
 * stored its offsets. It compares when a partition is assigned, while the lane is idle, and with each poll. If the database is
 * behind, the lane reads again from the database's offset; it never skips records.
 *
 * <p>{@link Placement} decides where a partition begins, and pauses it while Kafka lacks its next records.
 *
 * <p>Events that are read again although they took effect are duplicates to the inbox.
 */
final class LaneProgress implements ConsumerAwareRebalanceListener {

    /** The offsets of polls without events for this service are stored this often; after a crash the rest is read again. */
    private static final Duration STORE_INTERVAL = Duration.ofSeconds(5);

    /** For the broker's answer about a position. After it the comparison is left to the next poll or idle event. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final Logger log = LoggerFactory.getLogger(LaneProgress.class);

    private final Lane lane;
    private final Gaps.Watch group;
    private final LanePositions positions;
    private final Placement placement;
    private final Duration comparisonInterval;
    private final Runnable databaseReplaced;
    private final LongConsumer readAgain;
    private final Unfinished unfinished;

    /** Each consumer has a thread of its own. */
    private final ThreadLocal<Long> comparedNanos = ThreadLocal.withInitial(System::nanoTime);

    /** The next offsets that the database has confirmed to this process. */
    private final Map<TopicPartition, Long> confirmed = new ConcurrentHashMap<>();

    /** The next offsets after processed polls, including events that do not concern this service. */
    private final Map<TopicPartition, Long> processed = new ConcurrentHashMap<>();

    private volatile long storedNanos = System.nanoTime();

    /** Events that are handled after their poll has returned. */
    interface Unfinished {

        Unfinished NONE = new Unfinished() {};

        /** The part of this progress that passes no unfinished event. */
        default Step limit(Step step) {
            return step;
        }

        /** The database was restarted or replaced, and may lack events that have finished. */
        default void inOtherRun(TopicPartition partition) {}

        /** Lets the running events end, and starts no others. */
        default void stop(Collection<TopicPartition> partitions) {}

        /** The consumer gives up partitions with these stored positions. */
        default void handOver(Consumer<?, ?> consumer, Map<TopicPartition, OffsetAndMetadata> stored) {}

        /** These partitions are read again, or by another consumer. */
        default void drop(Collection<TopicPartition> partitions) {}
    }

    /**
     * @param comparisonInterval how often a consumer stores the offsets of all its partitions, which may have moved without an event
     * @param databaseReplaced called if the database lacks offsets that it had confirmed
     * @param readAgain counts events
     */
    LaneProgress(
            Lane lane,
            Gaps.Watch group,
            LanePositions positions,
            Duration comparisonInterval,
            Runnable databaseReplaced,
            LongConsumer readAgain,
            Unfinished unfinished) {
        this.unfinished = unfinished;
        this.lane = lane;
        this.group = group;
        this.positions = positions;
        this.placement = new Placement(group);
        this.comparisonInterval = comparisonInterval;
        this.databaseReplaced = databaseReplaced;
        this.readAgain = readAgain;
    }

    Placement placement() {
        return placement;
    }

    /** Leaves out the records that the lane has processed before, and that the inbox may no longer recognize. */
    List<ConsumerRecord<byte[], byte[]>> withoutForgotten(List<ConsumerRecord<byte[], byte[]>> poll) {
        return new ForgottenRecords(group, placement::generation, positions::inboxSince).removeFrom(poll);
    }

    /** The progress that a poll makes in each of its partitions. */
    List<Step> steps(List<ConsumerRecord<byte[], byte[]>> poll) {
        var steps = new LinkedHashMap<TopicPartition, Step>();
        for (var event : poll) {
            var partition = new TopicPartition(event.topic(), event.partition());
            Step before = steps.get(partition);
            long from = before == null ? confirmed.getOrDefault(partition, event.offset()) : before.confirmed();
            steps.put(partition, new Step(partition, placement.generation(partition), from, event.offset() + 1));
        }
        return List.copyOf(steps.values());
    }

    PollPosition position(List<Step> steps) {
        return new PollPosition() {
            @Override
            public void compare() {
                positions.advance(steps.stream().map(Step::withoutProgress).toList());
            }

            @Override
            public void compare(RoundTrip trip) {
                positions.compare(steps, trip);
            }

            @Override
            public void store(RoundTrip trip) {
                positions.store(steps, trip);
                AfterCommit.run(() -> confirm(steps));
            }
        };
    }

    private void store(List<Step> steps) {
        var finished = new ArrayList<>(steps.stream().map(unfinished::limit).toList());
        List<Step> refused = positions.advance(finished);
        refused.forEach(step -> unfinished.inOtherRun(step.partition()));
        finished.removeAll(refused);
        AfterCommit.run(() -> confirm(finished));
    }

    /** The next offsets that the database has confirmed since the partitions were placed. */
    Map<TopicPartition, OffsetAndMetadata> confirmed(Collection<TopicPartition> partitions) {
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (TopicPartition partition : partitions) {
            if (confirmed.get(partition) instanceof Long offset) {
                offsets.put(partition, new OffsetAndMetadata(offset));
            }
        }
        return offsets;
    }

    /** As {@link #compare}, unless there is nothing to store. */
    void storeIfMoved(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        compare(
                consumer,
                partitions,
                step -> !Objects.equals(unfinished.limit(step).next(), confirmed.get(step.partition())));
    }

    /**
     * Reads a partition again from its stored position. Must be called on the consumer's thread.
     *
     * @param otherwise is used if the database has confirmed no position
     */
    void rewind(Consumer<?, ?> consumer, TopicPartition partition, long otherwise) {
        long stored = confirmed.getOrDefault(partition, otherwise);
        consumer.seek(partition, stored);
        processed.put(partition, stored);
        unfinished.drop(List.of(partition));
        compare(consumer, List.of(partition));
    }

    private void confirm(List<Step> steps) {
        steps.forEach(step -> confirmed.merge(step.partition(), step.next(), Math::max));
        storedNanos = System.nanoTime();
    }

    /**
     * Records that a poll was processed, also if none of its events concerned this service.
     *
     * @throws DatabaseBehind if the database lacks events that came before
     */
    void processed(List<Step> steps) {
        steps.forEach(step -> processed.put(step.partition(), step.next()));
        if (System.nanoTime() - storedNanos > STORE_INTERVAL.toNanos()) {
            try {
                lane.run(() -> store(steps));
            } catch (DataAccessException e) {
                log.debug("Could not store the offsets {}; the next poll stores them", steps, e);
            }
        }
    }

    /**
     * Lets the lane read again from the database's offsets. If the database had confirmed higher ones to this process, it was
     * replaced, and all lanes wait for a recovery. A partition whose position was set is placed again before the next poll.
     */
    void goBack(DatabaseBehind behind) {
        lane.run(group::read);
        unfinished.drop(behind.known().keySet());
        var lower = new HashMap<>(behind.known());
        lower.keySet().removeIf(partition -> !placement.isCurrent(partition));
        if (lower.keySet().stream().anyMatch(confirmed::containsKey)) {
            databaseReplaced.run();
        }
        lower.forEach((partition, known) -> {
            Long before = processed.put(partition, known);
            confirmed.put(partition, known);
            long events = before == null ? 0 : before - known;
            readAgain.accept(Math.max(1, events));
            log.warn(
                    "The database has the effects of {} only up to offset {}, and this lane had reached {}; it reads again from"
                            + " there. This is normal after a restore from a backup and, with few events, after a crash",
                    partition,
                    known,
                    before == null ? "a higher one" : before);
        });
    }

    /** Also lowers the group's committed offsets, so that its lag includes the events to read again. */
    static void seek(Consumer<?, ?> consumer, DatabaseBehind behind) {
        var offsets = new LinkedHashMap<TopicPartition, OffsetAndMetadata>();
        behind.known().forEach((partition, known) -> {
            consumer.seek(partition, known);
            offsets.put(partition, new OffsetAndMetadata(known));
        });
        try {
            consumer.commitSync(offsets);
        } catch (KafkaException e) {
            log.debug("Could not lower the group's offsets; those in the database are used all the same", e);
        }
    }

    @Override
    public void onPartitionsAssigned(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        placement.assigned(partitions);
        place(consumer, partitions);
    }

    /** Must be called on the consumer's thread, while all records that it has returned are processed or will be fetched again. */
    void beforePoll(Consumer<?, ?> consumer) {
        place(consumer, placement.due(consumer));
        if (System.nanoTime() - comparedNanos.get() > comparisonInterval.toNanos()) {
            comparedNanos.set(System.nanoTime());
            compare(consumer, consumer.assignment());
        }
    }

    private void place(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            forget(partitions);
            lane.run(() -> placement.place(consumer, partitions));
            compare(consumer, partitions);
        }
    }

    @Override
    public void onPartitionsRevokedBeforeCommit(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        unfinished.stop(partitions);
        List<Step> steps = partitions.stream()
                .filter(processed::containsKey)
                .map(partition -> step(partition, processed.getOrDefault(partition, 0L)))
                .toList();
        try {
            lane.run(() -> store(steps));
        } catch (RuntimeException e) {
            log.debug("Could not store the offsets of {}; the next consumer reads a few events again", partitions, e);
        }
        unfinished.handOver(consumer, confirmed(partitions));
        onPartitionsLost(consumer, partitions);
    }

    @Override
    public void onPartitionsLost(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        forget(partitions);
        placement.forget(partitions);
    }

    /**
     * Compares partitions while no poll is in progress. Must be called on the consumer's thread.
     *
     * <p>If the database does not answer, the next poll or idle event compares.
     */
    void compare(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        compare(consumer, partitions, step -> true);
    }

    private void compare(Consumer<?, ?> consumer, Collection<TopicPartition> partitions, Predicate<Step> wanted) {
        try {
            List<Step> steps = partitions.stream()
                    .filter(placement::isPlaced)
                    .map(partition -> step(partition, consumer.position(partition, TIMEOUT)))
                    .filter(wanted)
                    .toList();
            steps.forEach(step -> processed.put(step.partition(), step.next()));
            lane.run(() -> store(steps));
        } catch (DatabaseBehind e) {
            readAgain(consumer, e);
        } catch (RuntimeException e) {
            log.debug("Could not compare the offsets of {} with the database yet", partitions, e);
        }
    }

    private void readAgain(Consumer<?, ?> consumer, DatabaseBehind behind) {
        try {
            goBack(behind);
            seek(consumer, behind);
        } catch (RuntimeException e) {
            log.warn(
                    "The database was replaced by an older copy, and its recovery could not be started; this is retried: {}",
                    e.toString());
        }
    }

    private Step step(TopicPartition partition, long next) {
        return new Step(partition, placement.generation(partition), confirmed.getOrDefault(partition, next), next);
    }

    private void forget(Collection<TopicPartition> partitions) {
        unfinished.drop(partitions);
        partitions.forEach(confirmed::remove);
        partitions.forEach(processed::remove);
    }
}
