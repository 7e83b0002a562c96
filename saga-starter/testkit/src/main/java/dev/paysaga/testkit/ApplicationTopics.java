package dev.paysaga.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.inbox.Lane;
import dev.paysaga.wire.CloudEventHeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaAdmin;

/** What Kafka has received since a crash test began, and how far the application's consumer groups have read it. */
final class ApplicationTopics implements AutoCloseable {

    private final JdbcOperations jdbc;
    private final Admin admin;
    private final KafkaConsumer<String, byte[]> reader;
    private final List<String> lanes;
    private final Set<String> groups = new HashSet<>();
    private final List<ConsumerRecord<String, byte[]>> records = new ArrayList<>();
    private final Map<TopicPartition, Long> starts = new HashMap<>();
    private final Map<TopicPartition, Long> readUpTo = new HashMap<>();

    private long lastOldRow;

    ApplicationTopics(ApplicationContext application, JdbcOperations jdbc) {
        this.jdbc = jdbc;
        String service = application.getBean(SagaProperties.class).serviceName();
        lanes = Stream.of(Lane.values())
                .map(lane -> service + "." + lane.name().toLowerCase(Locale.ROOT))
                .toList();
        var settings = new HashMap<>(application.getBean(KafkaAdmin.class).getConfigurationProperties());
        settings.remove("client.id");
        admin = Admin.create(settings);
        settings.put("fetch.max.wait.ms", 10);
        reader = new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer());
        application.getBeansOfType(KafkaListenerEndpointRegistry.class).values().stream()
                .flatMap(registry -> registry.getAllListenerContainers().stream())
                .filter(listener -> listener.isRunning() && listener.getGroupId() != null)
                .forEach(listener -> groups.add(listener.getGroupId()));
    }

    /** To be called once the application consumes. */
    void markStart() {
        join(admin.listGroups().all()).stream()
                .map(GroupListing::groupId)
                .filter(lanes::contains)
                .forEach(groups::add);
        starts.putAll(ends());
        readUpTo.putAll(starts);
        lastOldRow =
                Objects.requireNonNull(jdbc.queryForObject("select coalesce(max(seq), 0) from outbox", Long.class));
    }

    String describe(HeldCommits.Step step) {
        return switch (step) {
            case HeldCommits.Publishing publishing -> "before the commit that publishes " + publishing.type();
            case HeldCommits.Handling handling -> "before the commit that handles " + describe(handling.event());
        };
    }

    private String describe(UUID inboxId) {
        readToEnds();
        return records.stream()
                .filter(record -> isInInboxAs(inboxId, record))
                .map(record -> "%s of %s with the key %s".formatted(typeOf(record), record.topic(), record.key()))
                .findFirst()
                .orElse("the event " + inboxId);
    }

    private static String typeOf(ConsumerRecord<String, byte[]> record) {
        String type = header(record, CloudEventHeaders.TYPE);
        return type.isEmpty() ? "an event" : type;
    }

    /** The inbox derives its own id if others may write to the topic. */
    private static boolean isInInboxAs(UUID inboxId, ConsumerRecord<String, byte[]> record) {
        try {
            UUID id = UUID.fromString(header(record, CloudEventHeaders.ID));
            return inboxId.equals(id)
                    || inboxId.equals(
                            EventIds.fromOutside(id, header(record, CloudEventHeaders.SOURCE), record.topic()));
        } catch (IllegalArgumentException noUuid) {
            return false;
        }
    }

    /** Whether Kafka has the outbox's events, and the groups have read all records. Meanwhile more may have been published. */
    boolean areSettled() {
        List<String> published = published();
        readToEnds();
        var received = new HashSet<String>();
        records.forEach(record -> received.add(header(record, CloudEventHeaders.ID)));
        return received.containsAll(published) && groups.stream().allMatch(this::hasReadAll);
    }

    List<String> published() {
        return jdbc.query("select id from outbox where seq > ?", (row, number) -> row.getString(1), lastOldRow);
    }

    private boolean hasReadAll(String group) {
        ConsumerGroupDescription description = describeGroup(group);
        var partitions = new HashSet<TopicPartition>();
        description
                .members()
                .forEach(member -> partitions.addAll(member.assignment().topicPartitions()));
        Map<TopicPartition, OffsetAndMetadata> committed = committed(group);
        partitions.addAll(committed.keySet());
        return description.groupState() == GroupState.STABLE
                && records.stream().allMatch(record -> {
                    var partition = new TopicPartition(record.topic(), record.partition());
                    return !partitions.contains(partition)
                            || committed.get(partition) instanceof OffsetAndMetadata next
                                    && record.offset() < next.offset();
                });
    }

    private ConsumerGroupDescription describeGroup(String group) {
        return join(admin.describeConsumerGroups(List.of(group)).all())
                .values()
                .iterator()
                .next();
    }

    /** Resets the groups of the stopped application to the test's start. */
    void rewind() {
        for (String group : groups) {
            var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
            for (var next : committed(group).entrySet()) {
                long start = starts.getOrDefault(next.getKey(), 0L);
                if (next.getValue().offset() > start) {
                    offsets.put(next.getKey(), new OffsetAndMetadata(start));
                }
            }
            if (!offsets.isEmpty()) {
                removeStaticMembers(group);
                join(admin.alterConsumerGroupOffsets(group, offsets).all());
            }
        }
    }

    /** They do not leave when their application stops. */
    private void removeStaticMembers(String group) {
        if (!describeGroup(group).members().isEmpty()) {
            join(admin.removeMembersFromConsumerGroup(group, new RemoveMembersFromConsumerGroupOptions())
                    .all());
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> committed(String group) {
        return join(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
    }

    private Map<TopicPartition, Long> ends() {
        return reader.endOffsets(reader.listTopics().values().stream()
                .flatMap(Collection::stream)
                .filter(partition -> !partition.topic().startsWith("__"))
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .toList());
    }

    private void readToEnds() {
        var unread = new HashMap<>(ends());
        unread.entrySet().removeIf(end -> end.getValue() <= readUpTo.getOrDefault(end.getKey(), 0L));
        reader.assign(unread.keySet());
        unread.keySet().forEach(partition -> reader.seek(partition, readUpTo.getOrDefault(partition, 0L)));
        while (unread.entrySet().stream().anyMatch(end -> reader.position(end.getKey()) < end.getValue())) {
            reader.poll(Duration.ofMillis(200)).forEach(records::add);
        }
        unread.keySet().forEach(partition -> readUpTo.put(partition, reader.position(partition)));
    }

    private static String header(ConsumerRecord<String, byte[]> record, String name) {
        Header header = record.headers().lastHeader(name);
        return header == null || header.value() == null ? "" : new String(header.value(), UTF_8);
    }

    /** @throws CompletionException if Kafka refuses */
    private static <T> T join(KafkaFuture<T> response) {
        return response.toCompletionStage().toCompletableFuture().join();
    }

    @Override
    public void close() {
        reader.close();
        admin.close();
    }
}
