package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.inbox.FailureClassifier;
import dev.paysaga.saga.inbox.internal.Gaps;
import dev.paysaga.saga.inbox.internal.Position;
import dev.paysaga.saga.inbox.kafka.LaneListener.Failure;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides where a group's consumers read. They have {@code auto.offset.reset=none}, so Kafka never moves them. A partition is paused
 * until it is placed: at the group's offset when it is assigned, and otherwise at its stored position.
 *
 * <p>Methods that take a consumer must be called on its thread.
 */
final class Placement {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** No row has this generation, so a poll with it is refused. */
    private static final long UNPLACED = -1;

    private static final Logger log = LoggerFactory.getLogger(Placement.class);

    private final Gaps.Watch positions;

    /** The generation of the position that each placed partition reads on from. */
    private final Map<TopicPartition, Long> generations = new ConcurrentHashMap<>();

    private final Map<TopicPartition, Failure> waiting = new ConcurrentHashMap<>();
    private final Set<TopicPartition> newlyAssigned = ConcurrentHashMap.newKeySet();

    Placement(Gaps.Watch positions) {
        this.positions = positions;
    }

    long generation(TopicPartition partition) {
        return generations.getOrDefault(partition, UNPLACED);
    }

    boolean isPlaced(TopicPartition partition) {
        return generations.containsKey(partition);
    }

    /** Why partitions are paused. */
    Collection<Failure> waiting() {
        return waiting.values();
    }

    /** Whether the position is still the one that the partition was placed by, as far as the last read shows. */
    boolean isCurrent(TopicPartition partition) {
        return positions.known().get(partition) instanceof Position position
                && position.generation() == generation(partition);
    }

    void assigned(Collection<TopicPartition> partitions) {
        forget(partitions);
        newlyAssigned.addAll(partitions);
    }

    void forget(Collection<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            generations.remove(partition);
            waiting.remove(partition);
            newlyAssigned.remove(partition);
        }
    }

    /** Pauses partitions whose offsets the broker has refused. They are placed again a moment later. */
    void refused(Consumer<?, ?> consumer, InvalidOffsetException refusal) {
        if (refusal instanceof OffsetOutOfRangeException range) {
            range.offsetOutOfRangePartitions().forEach((partition, offset) -> {
                if (generations.get(partition) instanceof Long generation) {
                    positions.refused(
                            partition, generation, range instanceof LogTruncationException ? Long.MAX_VALUE : offset);
                }
            });
        }
        Set<TopicPartition> assigned = refusal.partitions().stream()
                .filter(consumer.assignment()::contains)
                .collect(Collectors.toSet());
        pause(consumer, assigned);
        assigned.forEach(partition -> waits(partition, "Kafka no longer has its offset in " + partition));
    }

    /** The partitions of this consumer that need {@link #place}. */
    List<TopicPartition> due(Consumer<?, ?> consumer) {
        long now = System.nanoTime();
        return consumer.assignment().stream()
                .filter(partition -> waiting.get(partition) instanceof Failure failure
                        ? now - failure.lastNanos() > RETRY.toNanos() && !isHeld(partition)
                        : !isCurrent(partition))
                .toList();
    }

    private boolean isHeld(TopicPartition partition) {
        return positions.known().get(partition) instanceof Position position && position.held();
    }

    /** Partitions that are held, or about which Kafka or the database does not respond, stay paused. */
    void place(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        pause(consumer, partitions);
        try {
            Map<TopicPartition, Long> ofGroup = groupOffsets(consumer, partitions);
            Map<TopicPartition, Position> stored = stored(partitions, ofGroup);
            var moved = new HashMap<TopicPartition, OffsetAndMetadata>();
            for (TopicPartition partition : partitions) {
                Position position = stored.get(partition);
                if (position == null) {
                    waits(partition, "Kafka does not have " + partition);
                } else if (position.held()) {
                    newlyAssigned.remove(partition);
                    waits(partition, "Kafka has lost events of " + partition + ", and their publisher has been asked");
                } else if (ofGroup.get(partition) instanceof Long offset
                        && position.next() <= positions.end(partition)) {
                    resume(consumer, partition, Math.max(offset, position.first()), position);
                } else {
                    // Also if it seems to be beyond the end: only a fetch there can prove a truncation.
                    resume(consumer, partition, position.next(), position);
                    moved.put(partition, new OffsetAndMetadata(position.next()));
                }
            }
            if (!moved.isEmpty()) {
                consumer.commitAsync(moved, (offsets, failure) -> {});
            }
        } catch (RuntimeException e) {
            log.debug("Could not find the positions of {} yet", partitions, e);
            partitions.stream()
                    .filter(partition -> !isPlaced(partition))
                    .forEach(partition -> waits(partition, FailureClassifier.withCause(e)));
        }
    }

    private Map<TopicPartition, Long> groupOffsets(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        Set<TopicPartition> asked =
                partitions.stream().filter(newlyAssigned::contains).collect(Collectors.toSet());
        var offsets = new HashMap<TopicPartition, Long>();
        if (!asked.isEmpty()) {
            consumer.committed(asked, TIMEOUT).forEach((partition, committed) -> {
                if (committed != null) {
                    offsets.put(partition, committed.offset());
                }
            });
        }
        return offsets;
    }

    /** Kafka deletes a group's offsets with their topic. So only while it has them, the topic needs no inspection first. */
    private Map<TopicPartition, Position> stored(
            Collection<TopicPartition> partitions, Map<TopicPartition, Long> ofGroup) {
        if (ofGroup.keySet().containsAll(partitions)
                && partitions.stream().allMatch(one -> positions.end(one) < Long.MAX_VALUE)) {
            Map<TopicPartition, Position> stored = positions.read();
            if (stored.keySet().containsAll(partitions)) {
                return stored;
            }
        }
        return positions.inspect();
    }

    private void pause(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        consumer.pause(partitions);
        for (TopicPartition partition : partitions) {
            generations.remove(partition);
            // Even a paused partition needs some offset, or each poll fails.
            consumer.seek(partition, 0);
        }
    }

    private void resume(Consumer<?, ?> consumer, TopicPartition partition, long offset, Position position) {
        consumer.seek(partition, offset);
        consumer.resume(List.of(partition));
        forget(List.of(partition));
        generations.put(partition, position.generation());
    }

    private void waits(TopicPartition partition, String reason) {
        long now = System.nanoTime();
        waiting.merge(
                partition,
                new Failure(now, now, reason),
                (before, latest) -> new Failure(before.sinceNanos(), now, reason));
    }
}
