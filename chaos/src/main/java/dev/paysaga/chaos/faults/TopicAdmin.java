package dev.paysaga.chaos.faults;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;

/** Reads the offsets of one topic, and changes it. Methods throw {@link IllegalStateException} if the broker refuses or is unavailable. */
final class TopicAdmin implements AutoCloseable {

    private static final int SECONDS = 30;

    private final Admin admin;
    private final String topic;

    TopicAdmin(String bootstrapServers, String topic) {
        this.topic = topic;
        this.admin = Admin.create(Map.of(
                AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
                bootstrapServers,
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                SECONDS * 1_000));
    }

    int partitions() {
        return Objects.requireNonNull(get(admin.describeTopics(List.of(topic)).allTopicNames())
                        .get(topic))
                .partitions()
                .size();
    }

    Map<TopicPartition, Long> ends() {
        return offsets(OffsetSpec.latest());
    }

    /** Whether the group has committed all records before these offsets, apart from those that Kafka has deleted. */
    boolean hasCommitted(String group, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> positions = offsets(OffsetSpec.earliest());
        Map<TopicPartition, OffsetAndMetadata> committed =
                get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        committed.forEach((partition, offset) -> {
            if (offset != null) {
                positions.merge(partition, offset.offset(), Math::max);
            }
        });
        return ends.entrySet().stream().allMatch(end -> positions.getOrDefault(end.getKey(), 0L) >= end.getValue());
    }

    /** Moves the start of each partition to its end, as retention does. */
    void deleteRecords() {
        var all = new HashMap<TopicPartition, RecordsToDelete>();
        ends().forEach((partition, end) -> all.put(partition, RecordsToDelete.beforeOffset(end)));
        get(admin.deleteRecords(all).all());
    }

    /** Deletes the topic, and creates it with as many partitions unless a service is faster. */
    void recreate() {
        var empty = new NewTopic(topic, Optional.of(partitions()), Optional.empty());
        get(admin.deleteTopics(List.of(topic)).all());
        try {
            get(admin.createTopics(List.of(empty)).all());
        } catch (IllegalStateException refused) {
            if (!(refused.getCause() instanceof TopicExistsException)) {
                throw refused;
            }
        }
    }

    void increasePartitionsTo(int count) {
        get(admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(count)))
                .all());
    }

    private Map<TopicPartition, Long> offsets(OffsetSpec which) {
        var wanted = new HashMap<TopicPartition, OffsetSpec>();
        for (int partition = partitions() - 1; partition >= 0; partition--) {
            wanted.put(new TopicPartition(topic, partition), which);
        }
        var offsets = new HashMap<TopicPartition, Long>();
        get(admin.listOffsets(wanted).all()).forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }

    private <T> T get(KafkaFuture<T> result) {
        try {
            return result.get(SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a request about " + topic + " failed: " + e.getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new IllegalStateException("the broker did not respond to a request about " + topic, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    @Override
    public void close() {
        admin.close();
    }
}
