package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.inbox.keys.HandlerThreads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a consumer with {@link HandlerPartitions} does between its polls. Its container commits no offsets, which would pass unfinished
 * events. The group gets only positions that the database has stored, so its lag includes every event that waits.
 *
 * <p>Methods must be called on the consumer's thread.
 */
final class HandlerPolls implements PlacedContainers.BeforePoll {

    /** If the memory stays full for longer, the partitions are paused, and the consumer keeps its place in the group. */
    private static final Duration WAIT_FOR_ROOM = Duration.ofMillis(500);

    /** A larger poll costs the broker and the consumer little more than a small one. */
    private static final Duration PAUSE_IN_BACKLOG = Duration.ofMillis(25);

    /** Unchanged offsets are committed again, because Kafka may have lost them. */
    private static final Duration COMMIT_AGAIN = Duration.ofMinutes(1);

    private static final Logger log = LoggerFactory.getLogger(HandlerPolls.class);

    private final HandlerPartitions partitions;
    private final HandlerThreads threads;
    private final LaneProgress progress;
    private final long intervalNanos;
    private final ThreadLocal<Long> storedNanos = ThreadLocal.withInitial(System::nanoTime);
    private final Set<TopicPartition> pausedForRoom = ConcurrentHashMap.newKeySet();
    private final Map<TopicPartition, Committed> committed = new ConcurrentHashMap<>();

    private record Committed(long offset, long nanos) {}

    /** @param interval between two stores of the positions */
    HandlerPolls(HandlerPartitions partitions, LaneProgress progress, Duration interval) {
        this.partitions = partitions;
        this.threads = partitions.threads();
        this.progress = progress;
        this.intervalNanos = interval.toNanos();
    }

    @Override
    public void run(Consumer<?, ?> consumer) {
        if (threads.hasBacklog()) {
            LockSupport.parkNanos(PAUSE_IN_BACKLOG.toNanos());
        }
        boolean hasRoom = threads.awaitRoom(pausedForRoom.isEmpty() ? WAIT_FOR_ROOM : Duration.ZERO);
        if (System.nanoTime() - storedNanos.get() >= intervalNanos) {
            storedNanos.set(System.nanoTime());
            progress.storeIfMoved(consumer, placed(consumer));
            commit(consumer);
        }
        for (TopicPartition partition : placed(consumer)) {
            if (partitions.contains(partition.topic())) {
                move(consumer, partition);
                if (!hasRoom) {
                    consumer.pause(List.of(partition));
                    pausedForRoom.add(partition);
                } else if (pausedForRoom.remove(partition)) {
                    consumer.resume(List.of(partition));
                }
            }
        }
    }

    private List<TopicPartition> placed(Consumer<?, ?> consumer) {
        return consumer.assignment().stream()
                .filter(progress.placement()::isPlaced)
                .toList();
    }

    private void move(Consumer<?, ?> consumer, TopicPartition partition) {
        if (!(partitions.readFrom(partition) instanceof Long from)) {
            return;
        }
        if (threads.isDisplaced(partition)) {
            progress.rewind(consumer, partition, from);
            return;
        }
        try {
            long position = consumer.position(partition, Duration.ZERO);
            long next = threads.nextOffset(partition, position);
            if (next != position) {
                consumer.seek(partition, next);
            }
        } catch (TimeoutException e) {
            log.debug("The consumer is validating its position in {}", partition, e);
        }
    }

    private void commit(Consumer<?, ?> consumer) {
        long now = System.nanoTime();
        Map<TopicPartition, OffsetAndMetadata> stored = progress.confirmed(placed(consumer));
        boolean due = stored.entrySet().stream()
                .anyMatch(at -> !(committed.get(at.getKey()) instanceof Committed before)
                        || before.offset() != at.getValue().offset()
                        || now - before.nanos() > COMMIT_AGAIN.toNanos());
        if (due) {
            stored.forEach((partition, at) -> committed.put(partition, new Committed(at.offset(), now)));
            consumer.commitAsync(stored, (offsets, failure) -> {
                if (failure != null) {
                    stored.keySet().forEach(committed::remove);
                }
            });
        }
    }
}
