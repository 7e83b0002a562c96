package dev.paysaga.chaos.bench;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads all topics of the saga, and records when the broker stored each event and each OrderPaid. */
final class Arrivals implements AutoCloseable {

    private static final List<String> TOPICS = List.of(
            "order.events",
            "order.compensations",
            "inventory.events",
            "inventory.compensations",
            "account.events",
            "account.compensations");

    /** Few fetches, because a busy broker would spend a good part of its time on this command. */
    private static final Duration BETWEEN_POLLS = Duration.ofMillis(100);

    /** The first arrival of each event, in nanoseconds since the epoch and whole milliseconds, by event id. */
    final Map<UUID, Long> seenAt = new ConcurrentHashMap<>();

    /** The arrival of each OrderPaid, in nanoseconds since the epoch, by order id. */
    final Map<String, Long> paidAt = new ConcurrentHashMap<>();

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Thread thread;
    private volatile boolean closed;

    Arrivals(String bootstrapServers) {
        consumer = new KafkaConsumer<>(
                Map.of(
                        ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        bootstrapServers,
                        ConsumerConfig.MAX_POLL_RECORDS_CONFIG,
                        5000,
                        // Nothing waits at the broker: it would look after all partitions at each new event.
                        ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
                        0,
                        ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                        false),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        var partitions = TOPICS.stream()
                .flatMap(topic -> consumer.partitionsFor(topic).stream())
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .toList();
        consumer.assign(partitions);
        consumer.seekToEnd(partitions);
        partitions.forEach(consumer::position);
        thread = Thread.ofPlatform().name("arrivals").daemon().start(this::consume);
    }

    private void consume() {
        while (!closed) {
            consumer.poll(Duration.ZERO).forEach(this::add);
            LockSupport.parkNanos(BETWEEN_POLLS.toNanos());
        }
        consumer.close();
    }

    private void add(ConsumerRecord<byte[], byte[]> record) {
        Header id = record.headers().lastHeader("ce_id");
        Header type = record.headers().lastHeader("ce_type");
        if (id == null || type == null || record.key() == null) {
            return;
        }
        long now = TimeUnit.MILLISECONDS.toNanos(record.timestamp());
        seenAt.putIfAbsent(UUID.fromString(text(id.value())), now);
        if (text(type.value()).equals("OrderPaid")) {
            paidAt.putIfAbsent(text(record.key()), now);
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        closed = true;
        try {
            thread.join(Duration.ofSeconds(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
