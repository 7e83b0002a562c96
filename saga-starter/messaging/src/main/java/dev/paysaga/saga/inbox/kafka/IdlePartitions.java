package dev.paysaga.saga.inbox.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.event.ListenerContainerPartitionIdleEvent;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.ContainerProperties;

/**
 * Commits the position of a consumer group in partitions that deliver no records.
 *
 * <p>The marker that ends a Kafka transaction has an offset, and so has each record of an aborted one, but listeners do not get
 * them. If only the offsets of processed records are committed, the group seems to lag behind until the next record. Spring's
 * {@code fixTxOffsets} corrects that only for partitions in which the consumer has committed before.
 */
public final class IdlePartitions {

    private static final Duration AFTER = Duration.ofSeconds(1);

    /** Commits an unchanged position again after this time, since a lane lowers the group's offset after a restore. */
    private static final Duration AGAIN_AFTER = Duration.ofMinutes(1);

    /** The last commits of this consumer and its container, so that an unchanged position is not committed with each event. */
    private final Map<TopicPartition, Committed> committed = new ConcurrentHashMap<>();

    private final LongSupplier nanoTime;

    private record Committed(long position, long atNanos) {}

    /** Remembers the commits of one listener container. */
    public IdlePartitions() {
        this(System::nanoTime);
    }

    IdlePartitions(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Makes a listener container call this listener, and publish the events that {@link #commit} takes. */
    public void watch(ContainerProperties settings, BatchMessageListener<byte[], byte[]> listener) {
        settings.setIdlePartitionEventInterval(AFTER.toMillis());
        settings.setMessageListener((BatchMessageListener<byte[], byte[]>) poll -> {
            listener.onMessage(poll);
            processed(poll);
        });
    }

    /** The container commits the positions after these records itself. */
    void processed(List<ConsumerRecord<byte[], byte[]>> poll) {
        long now = nanoTime.getAsLong();
        for (ConsumerRecord<byte[], byte[]> event : poll) {
            committed.put(new TopicPartition(event.topic(), event.partition()), new Committed(event.offset() + 1, now));
        }
    }

    /**
     * Commits the position of this partition if that is due, and in the same request again those of others that have not moved since their
     * last commit. Must be called on the thread that publishes the event: a Kafka consumer allows no other.
     */
    public void commit(ListenerContainerPartitionIdleEvent event) {
        Consumer<?, ?> consumer = event.getConsumer();
        TopicPartition partition = event.getTopicPartition();
        long now = nanoTime.getAsLong();
        Long position = position(consumer, partition);
        if (position == null || isKnown(partition, position) && !isOld(partition, now, AGAIN_AFTER)) {
            return;
        }
        var due = new HashMap<TopicPartition, Committed>();
        due.put(partition, new Committed(position, now));
        for (TopicPartition other : consumer.assignment()) {
            Long unmoved = position(consumer, other);
            // A partition that has moved may have records whose processing failed.
            if (unmoved != null && isKnown(other, unmoved) && isOld(other, now, AGAIN_AFTER.dividedBy(2))) {
                due.put(other, new Committed(unmoved, now));
            }
        }
        committed.putAll(due);
        Map<TopicPartition, OffsetAndMetadata> offsets = due.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        one -> new OffsetAndMetadata(one.getValue().position())));
        consumer.commitAsync(offsets, (stored, failure) -> {
            if (failure != null) {
                due.forEach(committed::remove);
            }
        });
    }

    /** All records before it have been processed: a failed poll sets the position back to its first record. Null if it is not known yet, or if the partition is paused until it is known. */
    private static @Nullable Long position(Consumer<?, ?> consumer, TopicPartition partition) {
        try {
            return consumer.paused().contains(partition) ? null : consumer.position(partition, Duration.ZERO);
        } catch (TimeoutException notKnownYet) {
            return null;
        }
    }

    private boolean isKnown(TopicPartition partition, long position) {
        Committed before = committed.get(partition);
        return before != null && before.position() == position;
    }

    private boolean isOld(TopicPartition partition, long now, Duration age) {
        Committed before = committed.get(partition);
        return before != null && now - before.atNanos() >= age.toNanos();
    }
}
