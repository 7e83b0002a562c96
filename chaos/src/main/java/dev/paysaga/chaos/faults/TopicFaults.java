package dev.paysaga.chaos.faults;

import dev.paysaga.cli.processes.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Publishes records again, and sets consumers back. */
final class TopicFaults {

    /** The number of records of each partition that are repeated: more than are in flight. */
    private static final int REPEATED = 150;

    private static final int SECONDS = 15;

    /** Longer than the session time-out, because a killed consumer stays a member until then. */
    private static final int MEMBERS_TIMEOUT_SECONDS = 90;

    private final String bootstrapServers;

    TopicFaults(String bootstrapServers) {
        this.bootstrapServers = bootstrapServers;
    }

    /**
     * Publishes the latest records of a topic again, with the same bytes, headers and partitions.
     *
     * @return how many the broker has acknowledged
     */
    int publishAgain(String topic) {
        Map<String, Object> reading = Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                bootstrapServers,
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                false,
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest",
                ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                IsolationLevel.READ_COMMITTED.toString(),
                ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                SECONDS * 1_000);
        Map<String, Object> writing = Map.of(
                ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                bootstrapServers,
                ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION,
                1,
                ProducerConfig.MAX_BLOCK_MS_CONFIG,
                SECONDS * 1_000);
        var published = new AtomicInteger();
        try (var consumer = new KafkaConsumer<>(reading, new ByteArrayDeserializer(), new ByteArrayDeserializer());
                var producer = new KafkaProducer<>(writing, new ByteArraySerializer(), new ByteArraySerializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(partition -> new TopicPartition(topic, partition.partition()))
                    .toList();
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            ends.forEach((partition, end) -> consumer.seek(partition, Math.max(0, end - REPEATED)));
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
            while (System.nanoTime() < deadline
                    && partitions.stream()
                            .anyMatch(partition -> consumer.position(partition) < ends.getOrDefault(partition, 0L))) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
                    if (record.offset() < ends.getOrDefault(partition(record), 0L)) {
                        producer.send(
                                new ProducerRecord<>(
                                        topic, record.partition(), record.key(), record.value(), record.headers()),
                                (metadata, failure) -> published.addAndGet(failure == null ? 1 : 0));
                    }
                }
            }
            producer.flush();
        }
        return published.get();
    }

    private static TopicPartition partition(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }

    /**
     * Sets the offsets of a service back by random numbers. Its replicas must be stopped. Waits until the broker has removed killed consumers,
     * because the offsets of a group with members cannot be changed.
     */
    void rewind(String service, Random random) throws ExecutionException, InterruptedException, TimeoutException {
        try (Admin admin = Admin.create(Map.of(
                AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
                bootstrapServers,
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
                SECONDS * 1_000 / 3,
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                SECONDS * 1_000))) {
            boolean rewound = false;
            for (String lane : List.of("forward", "compensation")) {
                String group = service + "." + lane;
                Map<TopicPartition, OffsetAndMetadata> committed = admin.listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get(SECONDS, TimeUnit.SECONDS);
                if (committed.isEmpty()) {
                    // The service has no consumers for this lane.
                    continue;
                }
                Await.until(group + " has no members", MEMBERS_TIMEOUT_SECONDS, () -> isEmpty(admin, group));
                var earliest = new HashMap<TopicPartition, OffsetSpec>();
                committed.keySet().forEach(partition -> earliest.put(partition, OffsetSpec.earliest()));
                var first = admin.listOffsets(earliest).all().get(SECONDS, TimeUnit.SECONDS);
                var back = new HashMap<TopicPartition, OffsetAndMetadata>();
                committed.forEach((partition, offset) -> {
                    long earlier = Math.max(
                            Objects.requireNonNull(first.get(partition)).offset(),
                            offset.offset() - random.nextInt(2 * REPEATED));
                    // Never forward, which would hide that unread records have expired.
                    back.put(partition, new OffsetAndMetadata(Math.min(earlier, offset.offset())));
                });
                admin.alterConsumerGroupOffsets(group, back).all().get(SECONDS, TimeUnit.SECONDS);
                rewound = true;
            }
            if (!rewound) {
                throw new IllegalStateException("it has committed no offset");
            }
        }
    }

    /** Also false if the broker does not answer. */
    private static boolean isEmpty(Admin admin, String group) {
        try {
            return admin.describeConsumerGroups(List.of(group)).all().get(SECONDS, TimeUnit.SECONDS).values().stream()
                    .allMatch(described -> described.members().isEmpty());
        } catch (ExecutionException | TimeoutException unavailable) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
