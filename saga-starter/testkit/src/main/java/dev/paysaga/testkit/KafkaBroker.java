package dev.paysaga.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * One Kafka broker (KRaft) on a free port. It keeps its data when it is stopped and restarted. Tests that only need topics use {@link
 * #shared()}.
 */
public final class KafkaBroker implements AutoCloseable {

    /** The broker itself, in a container or in this JVM. */
    interface Process {

        /** The same after {@link #restart()}. */
        int port();

        void stop();

        void restart();

        /** Stops it for good. */
        void remove();
    }

    private final Process process;

    KafkaBroker(Process process) {
        this.process = process;
    }

    /** The broker of this JVM, started at the first call, stopped with the JVM. */
    public static KafkaBroker shared() {
        return Shared.BROKER;
    }

    /** Starts a broker for one test. */
    public static KafkaBroker start() {
        return start(Map.of());
    }

    /**
     * Starts a broker for one test.
     *
     * @param settings broker settings as in {@code server.properties}; they override the defaults of this class
     */
    public static KafkaBroker start(Map<String, String> settings) {
        return new KafkaBroker(
                switch (ServerKind.chosen()) {
                    case EMBEDDED -> new EmbeddedKafkaBroker(listeners -> settings);
                    case CONTAINERS -> new ContainerKafkaBroker(settings);
                });
    }

    /**
     * Starts a broker for one test in this JVM, even if other tests use containers, so that it can have further listeners.
     *
     * @param settings gets the default of {@code listeners}, and returns settings as for {@link #start(Map)}
     */
    public static KafkaBroker startEmbedded(Function<String, Map<String, String>> settings) {
        return new KafkaBroker(new EmbeddedKafkaBroker(settings));
    }

    public String bootstrapServers() {
        return "127.0.0.1:" + process.port();
    }

    /** Creates topics that do not exist yet, and waits until their partitions accept records. */
    public void createTopics(Collection<String> topics, int partitions) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()))) {
            for (String topic : topics) {
                create(admin, new NewTopic(topic, partitions, (short) 1));
            }
        }
    }

    /** All records of these topics up to their current end, in the order of each partition. */
    public List<ConsumerRecord<String, byte[]>> read(Collection<String> topics) {
        var records = new ArrayList<ConsumerRecord<String, byte[]>>();
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        bootstrapServers(),
                        // Closing the consumer waits for its last fetch.
                        "fetch.max.wait.ms",
                        10,
                        "max.poll.records",
                        5000,
                        "isolation.level",
                        "read_committed"),
                new StringDeserializer(),
                new ByteArrayDeserializer())) {
            var partitions = new ArrayList<TopicPartition>();
            for (String topic : topics) {
                consumer.partitionsFor(topic)
                        .forEach(info -> partitions.add(new TopicPartition(info.topic(), info.partition())));
            }
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream()
                    .anyMatch(partition -> consumer.position(partition) < ends.getOrDefault(partition, 0L))) {
                consumer.poll(Duration.ofMillis(200)).forEach(records::add);
            }
        }
        return records;
    }

    /** Whether each partition of these topics was consumed up to its end by one of these consumer groups. */
    public boolean isConsumed(Collection<String> groups, Collection<String> topics) {
        var consumed = new HashMap<TopicPartition, Long>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()))) {
            for (String group : groups) {
                admin.listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .forEach((partition, next) -> consumed.merge(partition, next.offset(), Math::max));
            }
            List<TopicPartition> partitions = admin.describeTopics(topics).allTopicNames().get().values().stream()
                    .flatMap(topic -> topic.partitions().stream()
                            .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                    .toList();
            Map<TopicPartition, Long> begins = offsets(admin, partitions, OffsetSpec.earliest());
            return offsets(admin, partitions, OffsetSpec.latest()).entrySet().stream()
                    .allMatch(end -> consumed.getOrDefault(end.getKey(), begins.getOrDefault(end.getKey(), 0L))
                            >= end.getValue());
        } catch (ExecutionException e) {
            throw new IllegalStateException("could not read the offsets of the groups", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while reading the offsets of the groups", e);
        }
    }

    /** Stops the broker. It keeps its port and its data. */
    public void stop() {
        process.stop();
    }

    /** Starts it again after {@link #stop()}. */
    public void restart() {
        process.restart();
    }

    @Override
    public void close() {
        process.remove();
    }

    private static Map<TopicPartition, Long> offsets(Admin admin, List<TopicPartition> partitions, OffsetSpec which)
            throws ExecutionException, InterruptedException {
        var offsets = new HashMap<TopicPartition, Long>();
        admin.listOffsets(partitions.stream().collect(Collectors.toMap(Function.identity(), any -> which)))
                .all()
                .get()
                .forEach((partition, offset) -> offsets.put(partition, offset.offset()));
        return offsets;
    }

    /** A partition that refuses a producer's first request and accepts its second never accepts the first (KAFKA-15591). */
    private void awaitLeaders(NewTopic topic) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", bootstrapServers(), "allow.auto.create.topics", false, "retry.backoff.ms", 10);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer())) {
            consumer.endOffsets(IntStream.range(0, topic.numPartitions())
                    .mapToObj(partition -> new TopicPartition(topic.name(), partition))
                    .toList());
        }
    }

    private void create(Admin admin, NewTopic topic) {
        try {
            admin.createTopics(List.of(topic)).all().get();
            awaitLeaders(topic);
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw new IllegalStateException("topic " + topic.name() + " could not be created", e.getCause());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while creating topic " + topic.name(), e);
        }
    }

    private static final class Shared {

        static final KafkaBroker BROKER = start();

        static {
            AtExit.close(BROKER);
        }
    }
}
