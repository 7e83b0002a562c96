package dev.paysaga.wire.internal;

import dev.paysaga.wire.AdminClients;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Asks the broker for topic ids and offsets. That needs DESCRIBE, which READ and WRITE both imply. All methods but {@link #ids} throw {@link
 * KafkaException} if the broker does not respond or refuses.
 */
public final class TopicStates implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int IDS_TIMEOUT_MS = 2_000;

    private final AdminClients admins;

    /** @param settings of a consumer or producer, whose login is used */
    public TopicStates(Map<String, Object> settings) {
        var all = new HashMap<>(settings);
        all.remove(CommonClientConfigs.CLIENT_ID_CONFIG);
        all.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
        all.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
        this.admins = new AdminClients(all);
    }

    /** Those of these topics that exist. */
    public Map<String, TopicState> read(Collection<String> topics) {
        Map<String, TopicDescription> described = describe(topics);
        List<TopicPartition> led = described.values().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> partition.leader() != null
                                && !partition.leader().isEmpty())
                        .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                .toList();
        Map<TopicPartition, Long> firsts = offsets(led, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = offsets(led, OffsetSpec.latest());

        var states = new HashMap<String, TopicState>();
        described.forEach((name, topic) -> states.put(
                name,
                new TopicState(
                        topic.topicId().toString(), topic.partitions().size(), of(name, firsts), of(name, ends))));
        return states;
    }

    /** The topics' ids, without offsets. Events wait for this, so it leaves out those that Kafka does not describe within two seconds. */
    public Map<String, TopicState> ids(Collection<String> topics) {
        var states = new HashMap<String, TopicState>();
        var options = new DescribeTopicsOptions().timeoutMs(IDS_TIMEOUT_MS);
        admins.shared().describeTopics(topics, options).topicNameValues().forEach((name, response) -> {
            try {
                TopicDescription topic = response.get();
                states.put(
                        name,
                        new TopicState(
                                topic.topicId().toString(), topic.partitions().size(), Map.of(), Map.of()));
            } catch (InterruptedException e) {
                throw new InterruptException(e);
            } catch (ExecutionException e) {
                // Left out.
            }
        });
        return states;
    }

    /** Those of these topics that do not exist. One that this login may not see counts as existing. */
    public Set<String> missing(Collection<String> topics) {
        var missing = new HashSet<String>();
        admins.shared().describeTopics(topics).topicNameValues().forEach((name, topic) -> {
            try {
                await(topic);
            } catch (UnknownTopicOrPartitionException e) {
                missing.add(name);
            } catch (AuthorizationException e) {
                // The access checks report it.
            }
        });
        return missing;
    }

    /** Of those topics that exist, and on which this login has DESCRIBE_CONFIGS; sorted by name. */
    public List<TopicRetention> retentions(Collection<String> topics) {
        var retentions = new TreeMap<String, TopicRetention>();
        var resources = topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        admins.shared().describeConfigs(resources).values().forEach((topic, config) -> {
            try {
                retentions.put(topic.name(), TopicRetention.of(topic.name(), await(config), replicas(topic.name())));
            } catch (UnknownTopicOrPartitionException | AuthorizationException | UnsupportedVersionException e) {
                // Left out.
            }
        });
        return List.copyOf(retentions.values());
    }

    /** The first record from this time on, for the partitions that have one. */
    public Map<Integer, ListOffsetsResultInfo> firstSince(String topic, Collection<Integer> numbers, Instant time) {
        var partitions = numbers.stream()
                .map(number -> new TopicPartition(topic, number))
                .toList();
        var firsts = new HashMap<Integer, ListOffsetsResultInfo>();
        await(admins.shared()
                        .listOffsets(specs(partitions, OffsetSpec.forTimestamp(Math.max(0, time.toEpochMilli()))))
                        .all())
                .forEach((partition, first) -> firsts.put(partition.partition(), first));
        firsts.values().removeIf(first -> first.offset() < 0);
        return firsts;
    }

    /** The committed offsets of a consumer group. */
    public Map<TopicPartition, Long> committed(String group) {
        var offsets = new HashMap<TopicPartition, Long>();
        await(admins.shared().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                .forEach((partition, next) -> {
                    if (next != null) {
                        offsets.put(partition, next.offset());
                    }
                });
        return offsets;
    }

    private int replicas(String topic) {
        return describe(List.of(topic)).values().stream()
                .flatMap(described -> described.partitions().stream())
                .mapToInt(partition -> partition.replicas().size())
                .min()
                .orElse(1);
    }

    private Map<String, TopicDescription> describe(Collection<String> topics) {
        var described = new HashMap<String, TopicDescription>();
        admins.shared().describeTopics(topics).topicNameValues().forEach((name, topic) -> {
            try {
                described.put(name, await(topic));
            } catch (UnknownTopicOrPartitionException e) {
                // Left out.
            }
        });
        return described;
    }

    /** A partition that changes its leader must not hide the others. */
    private Map<TopicPartition, Long> offsets(List<TopicPartition> partitions, OffsetSpec which) {
        var offsets = new HashMap<TopicPartition, Long>();
        var result = admins.shared().listOffsets(specs(partitions, which));
        for (TopicPartition partition : partitions) {
            try {
                offsets.put(partition, await(result.partitionResult(partition)).offset());
            } catch (RetriableException e) {
                // Left out.
            }
        }
        return offsets;
    }

    private static Map<TopicPartition, OffsetSpec> specs(Collection<TopicPartition> partitions, OffsetSpec which) {
        return partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> which));
    }

    private static Map<Integer, Long> of(String topic, Map<TopicPartition, Long> offsets) {
        return offsets.entrySet().stream()
                .filter(offset -> offset.getKey().topic().equals(topic))
                .collect(Collectors.toMap(offset -> offset.getKey().partition(), Map.Entry::getValue));
    }

    private <T> T await(KafkaFuture<T> response) {
        try {
            return response.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException) {
                admins.close();
            }
            throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e.getCause());
        }
    }

    @Override
    public void close() {
        admins.close();
    }
}
