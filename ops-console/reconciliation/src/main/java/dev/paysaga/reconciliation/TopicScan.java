package dev.paysaga.reconciliation;

import dev.paysaga.wire.AdminClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads the topics once for all windows of a reconciliation: each window reads on from where the last one stopped. Methods throw {@link
 * KafkaException} if the brokers are unavailable.
 */
public final class TopicScan implements EventLog, AutoCloseable {

    private static final int MAX_POLL_RECORDS = 5_000;
    private static final int MAX_BUFFERED = 100_000;

    /** Of a key or a header. Those of the services are shorter, and others can fill a whole record. */
    private static final int LONGEST_TEXT = 200;

    private static final Duration POLL = Duration.ofMillis(200);

    /** A request for end offsets waits behind the fetch that the consumer has already sent. */
    private static final int FETCH_MAX_WAIT_MS = 20;

    private static final Duration STALLED = Duration.ofMinutes(1);

    private final Collection<String> topics;
    private final Listener listener;
    private final AdminClients admins;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final EventSpool spool;

    /** Is called after each poll. */
    @FunctionalInterface
    public interface Listener {

        /** @param total records between the position at which this read began and the end of the topics */
        void read(long done, long total);
    }

    TopicScan(Map<String, Object> settings, Collection<String> topics, Collection<Window> windows, Listener listener) {
        var all = new HashMap<>(settings);
        all.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, MAX_POLL_RECORDS);
        all.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, FETCH_MAX_WAIT_MS);
        all.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        all.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        all.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, KafkaLog.ISOLATION.toString());
        this.topics = topics.stream()
                .filter(topic -> !PublishedEvent.PUBLIC_TOPICS.contains(topic))
                .toList();
        this.listener = listener;
        this.admins = new AdminClients(settings);
        this.spool = new EventSpool(Path.of(System.getProperty("java.io.tmpdir")), windows, MAX_BUFFERED);
        this.consumer = new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    @Override
    public Progress progress() {
        return KafkaLog.progress(admins.shared(), topics, KafkaLog.GROUPS);
    }

    /** @param window one of the windows that the scan was opened with; each can be read once */
    @Override
    public Collection<PublishedEvent> read(Window window) {
        readToEnd();
        return spool.take(window);
    }

    private void readToEnd() {
        var present = consumer.listTopics();
        List<TopicPartition> partitions = topics.stream()
                .flatMap(topic -> present.getOrDefault(topic, List.of()).stream())
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .toList();
        // Partitions that were assigned before keep their position; new ones start with the earliest record.
        consumer.assign(partitions);
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        long total = remaining(ends);
        long left = total;
        long advanced = System.nanoTime();
        while (left > 0) {
            consumer.poll(POLL).forEach(this::add);
            long before = left;
            left = remaining(ends);
            if (left != before) {
                advanced = System.nanoTime();
            } else if (System.nanoTime() - advanced > STALLED.toNanos()) {
                throw new KafkaException("Kafka has delivered no record for " + STALLED.toSeconds() + " s");
            }
            listener.read(total - left, total);
        }
    }

    private void add(ConsumerRecord<byte[], byte[]> record) {
        PublishedEvent event = PublishedEvent.of(record);
        if (event != null) {
            spool.add(new PublishedEvent(
                    event.id(),
                    event.partition(),
                    event.offset(),
                    cut(event.key()),
                    cut(event.type()),
                    cut(event.source()),
                    event.time()));
        }
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), LONGEST_TEXT));
    }

    private long remaining(Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream()
                .mapToLong(end -> Math.max(0, end.getValue() - consumer.position(end.getKey())))
                .sum();
    }

    @Override
    public void close() {
        try (spool;
                admins) {
            consumer.close();
        }
    }
}
