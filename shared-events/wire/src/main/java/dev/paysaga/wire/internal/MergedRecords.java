package dev.paysaga.wire.internal;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads several partitions in the order of the records' timestamps. The records of one partition keep their order. Only a few
 * records of each partition are in memory.
 */
public final class MergedRecords {

    /** The broker counts as unavailable if it sends no record for this long although there are more. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(200);

    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Long> ends;

    /** Partitions that have further records. */
    private final Set<TopicPartition> open;

    private final Map<TopicPartition, Deque<ConsumerRecord<byte[], byte[]>>> waiting = new HashMap<>();

    /**
     * @param consumer without a subscription
     * @param starts the first offset of each partition
     * @param ends the offset before which each partition ends here
     */
    MergedRecords(Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        this.consumer = consumer;
        this.ends = Map.copyOf(ends);
        this.open = new HashSet<>(starts.keySet());
        consumer.assign(starts.keySet());
        starts.forEach((partition, start) -> {
            consumer.seek(partition, start);
            waiting.put(partition, new ArrayDeque<>());
        });
    }

    /**
     * A consumer that commits nothing, and fails instead of jumping over deleted records.
     *
     * @param settings of the application's Kafka consumers
     */
    public static Consumer<byte[], byte[]> consumer(Map<String, Object> settings, Map<String, Object> further) {
        Map<String, Object> all = strict(settings);
        all.remove(ConsumerConfig.GROUP_ID_CONFIG);
        all.putAll(further);
        return BoundedPolls.of(new KafkaConsumer<>(all), all);
    }

    /** These settings for a consumer that reads committed records as bytes, and that Kafka never moves. */
    public static Map<String, Object> strict(Map<String, Object> ofApplication) {
        var settings = new HashMap<>(ofApplication);
        settings.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        // Kafka's default would deliver the records of aborted transactions.
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, IsolationLevel.READ_COMMITTED.toString());
        // A reset would skip or repeat records unnoticed.
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        // The broker would create a deleted topic with its own number of partitions.
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        return settings;
    }

    /** Whether the partition's leader refuses a fetch at this offset. */
    public static boolean isRefused(Map<String, Object> settings, TopicPartition partition, long offset) {
        try (var consumer = consumer(settings, Map.of())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, offset);
            consumer.poll(Duration.ofSeconds(2));
            return false;
        } catch (OffsetOutOfRangeException e) {
            return true;
        }
    }

    /** Reads all of them with a new consumer. */
    public static void read(
            Map<String, Object> settings,
            Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> ends,
            int batchSize,
            java.util.function.Consumer<List<ConsumerRecord<byte[], byte[]>>> batches) {
        try (var consumer = consumer(settings, Map.of())) {
            var records = new MergedRecords(consumer, starts, ends);
            for (var batch = records.next(batchSize); !batch.isEmpty(); batch = records.next(batchSize)) {
                batches.accept(batch);
            }
        }
    }

    /**
     * The next records, as far as they fit into {@link RecordSizes#LARGEST} bytes together; empty at the end.
     *
     * @throws TimeoutException if the broker does not send the next records
     */
    List<ConsumerRecord<byte[], byte[]>> next(int atMost) {
        var merged = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        long bytes = 0;
        while (merged.size() < atMost) {
            fill();
            var oldest = waiting.values().stream()
                    .filter(records -> !records.isEmpty())
                    .min(Comparator.comparingLong(records -> records.element().timestamp()));
            if (oldest.isEmpty()) {
                break;
            }
            bytes += RecordSizes.of(oldest.get().element());
            if (bytes > RecordSizes.LARGEST && !merged.isEmpty()) {
                break;
            }
            merged.add(oldest.get().remove());
        }
        return merged;
    }

    /** Polls until each partition has a record or has ended; only then it is known which record is next. */
    private void fill() {
        long lastReceived = System.nanoTime();
        while (true) {
            open.removeIf(partition ->
                    isEmpty(partition) && consumer.position(partition, TIMEOUT) >= ends.getOrDefault(partition, 0L));
            Set<TopicPartition> empty = open.stream().filter(this::isEmpty).collect(Collectors.toSet());
            if (empty.isEmpty()) {
                return;
            }
            var full = new HashSet<>(waiting.keySet());
            full.removeAll(empty);
            consumer.pause(full);
            consumer.resume(empty);
            var records = consumer.poll(POLL);
            for (ConsumerRecord<byte[], byte[]> read : records) {
                var partition = new TopicPartition(read.topic(), read.partition());
                if (read.offset() < ends.getOrDefault(partition, 0L)) {
                    waiting.computeIfAbsent(partition, any -> new ArrayDeque<>())
                            .add(read);
                }
            }
            if (!records.isEmpty()) {
                lastReceived = System.nanoTime();
            } else if (System.nanoTime() - lastReceived > TIMEOUT.toNanos()) {
                throw new TimeoutException("the broker has sent no records of " + empty + " for " + TIMEOUT.toSeconds()
                        + " s, although there are more");
            }
        }
    }

    private boolean isEmpty(TopicPartition partition) {
        Deque<ConsumerRecord<byte[], byte[]>> records = waiting.get(partition);
        return records == null || records.isEmpty();
    }
}
