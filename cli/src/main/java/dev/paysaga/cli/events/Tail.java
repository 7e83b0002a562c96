package dev.paysaga.cli.events;

import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.Topics;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.RegistryUnavailable;
import dev.paysaga.wire.UndecodableEvent;
import dev.paysaga.wire.internal.BoundedPolls;
import dev.paysaga.wire.internal.ProgressTopics;
import dev.paysaga.wire.internal.RecordSizes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/** Reads and decodes new records of topics. Uses no consumer group, so it has no effect on the services. */
public final class Tail implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration LONG_POLL = Duration.ofSeconds(5);

    private final JsonEvents json = new JsonEvents(new PaymentSaga());
    private final @Nullable ConfluentWire wire;
    private final byte @Nullable [] key;
    private final org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> consumer;

    /** Reads what a running system publishes to these topics from now on. */
    public static Tail ofNew(PaymentSystem system, Collection<String> topics) {
        return new Tail(ConfluentWire.of(system.registryUrl()), system.bootstrapServers(), topics, false);
    }

    /**
     * Starts at the end of the topics.
     *
     * @param fromBeginning starts at their beginning instead
     * @throws IllegalArgumentException if a topic does not exist
     */
    public Tail(ConfluentWire wire, String bootstrapServers, Collection<String> topics, boolean fromBeginning) {
        this(wire, Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers), topics, fromBeginning, null);
    }

    /**
     * @param wire null without a schema registry
     * @param connection settings of Kafka's client
     * @param topics none stands for all but internal ones
     * @param key of the records to read; null for all. Every partition is searched, because producers partition in different ways
     */
    Tail(
            @Nullable ConfluentWire wire,
            Map<String, String> connection,
            Collection<String> topics,
            boolean fromBeginning,
            @Nullable String key) {
        this.wire = wire;
        this.key = key == null ? null : key.getBytes(StandardCharsets.UTF_8);
        var settings = new HashMap<String, Object>(connection);
        settings.remove(ConsumerConfig.GROUP_ID_CONFIG);
        settings.putAll(Map.of(
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                false,
                // After Kafka has deleted records, continue with the remaining ones.
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest",
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                false,
                ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                IsolationLevel.READ_COMMITTED.toString(),
                ConsumerConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG,
                200,
                ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                10_000,
                ConsumerConfig.FETCH_MAX_BYTES_CONFIG,
                4 * RecordSizes.LARGEST));
        this.consumer = BoundedPolls.of(
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer()), settings);
        Map<String, List<PartitionInfo>> present = consumer.listTopics();
        List<String> visible = present.keySet().stream()
                .filter(name -> !name.startsWith("_") && !name.startsWith(ProgressTopics.PREFIX))
                .sorted()
                .toList();
        if (topics.isEmpty() && visible.isEmpty()) {
            consumer.close();
            throw new IllegalArgumentException("The broker has no topic that you may read.");
        }
        for (String topic : topics) {
            if (!present.containsKey(topic)) {
                consumer.close();
                throw new IllegalArgumentException("There is no topic " + topic + "; there are " + visible + ".");
            }
        }
        List<TopicPartition> partitions = present.values().stream()
                .flatMap(List::stream)
                .filter(partition -> (topics.isEmpty() ? visible : topics).contains(partition.topic()))
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .toList();
        consumer.assign(partitions);
        if (fromBeginning) {
            consumer.seekToBeginning(partitions);
        } else {
            consumer.seekToEnd(partitions);
        }
        // Positions are determined lazily; this call ensures that no later record is missed.
        partitions.forEach(consumer::position);
    }

    /**
     * A record of a topic.
     *
     * @param id the id of the event; null if it has none
     * @param type the simple name of the event; {@code ?} if unknown
     * @param declaredType the value of {@code ce_type}; null if it has none
     * @param source the value of {@code ce_source}; empty if it has none
     * @param time the time of the event; without one, that of the record
     * @param event null unless it is one of Paysaga's events
     * @param problem why it is none; otherwise null
     */
    public record Seen(
            String topic,
            int partition,
            long offset,
            @Nullable String key,
            @Nullable String id,
            String type,
            @Nullable String declaredType,
            String source,
            Instant time,
            @Nullable SpecificRecord event,
            @Nullable String problem,
            ConsumerRecord<byte[], byte[]> record) {

        /** The id of the event that led to it; null if it names none. */
        @Nullable
        String causationId() {
            return header(record, CloudEventHeaders.CAUSATION_ID);
        }

        /** Whether it is in a service's topic, and that service did not send it. */
        public boolean isFromOtherSender() {
            return !new PaymentSaga().senderOf(topic).orElse(source).equals(source);
        }
    }

    /**
     * Passes each record to the reader, until {@code goOn} is false. Waits while the broker is not available.
     *
     * @throws RegistryUnavailable if a record cannot be decoded now; the next call continues with it
     */
    public void follow(Consumer<Seen> reader, BooleanSupplier goOn) {
        while (goOn.getAsBoolean()) {
            decode(consumer.poll(POLL)).forEach(reader);
        }
    }

    /** Like {@link #follow}, but returns after the first records, and uses less CPU time until then. */
    public void awaitNext(Consumer<Seen> reader) {
        List<Seen> next;
        do {
            next = decode(consumer.poll(LONG_POLL));
        } while (next.isEmpty());
        next.forEach(reader);
    }

    private List<Seen> decode(ConsumerRecords<byte[], byte[]> records) {
        var decoded = new ArrayList<Seen>();
        try {
            for (var record : records) {
                if (key == null || Arrays.equals(key, record.key())) {
                    decoded.add(seen(record));
                }
            }
        } catch (RegistryUnavailable e) {
            records.partitions()
                    .forEach(partition -> consumer.seek(
                            partition, records.records(partition).getFirst().offset()));
            throw e;
        }
        return decoded;
    }

    /** Passes each record to the reader, at least up to the current end of the topics. */
    public void readToEnd(Consumer<Seen> reader) {
        follow(reader, beforePresentEnd());
    }

    /** A condition that holds until all records that the topics have now are read. */
    BooleanSupplier beforePresentEnd() {
        Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
        return () -> ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue());
    }

    private Seen seen(ConsumerRecord<byte[], byte[]> record) {
        SpecificRecord event = null;
        String problem = header(record, RecordSizes.TOO_LARGE_HEADER);
        try {
            event = problem == null ? decode(record.topic(), record.value()) : null;
        } catch (UndecodableEvent | WrongEvent e) {
            problem = e.getMessage();
        }
        String type = header(record, CloudEventHeaders.TYPE);
        if (event != null) {
            type = event.getSchema().getName();
        }
        String source = header(record, CloudEventHeaders.SOURCE);
        return new Seen(
                record.topic(),
                record.partition(),
                record.offset(),
                record.key() == null ? null : new String(record.key(), StandardCharsets.UTF_8),
                header(record, CloudEventHeaders.ID),
                type == null ? "?" : type,
                header(record, CloudEventHeaders.TYPE),
                source == null ? "" : source,
                time(record),
                event,
                problem,
                record);
    }

    private SpecificRecord decode(String topic, byte @Nullable [] value) {
        if (topic.equals(Topics.ORDER_REQUESTS) && value != null && value.length > 0 && value[0] != 0) {
            return json.read(topic, EventFile.decode(value, null, ""));
        }
        if (wire == null) {
            throw new WrongEvent("there is no schema registry");
        }
        return wire.decode(value);
    }

    private static Instant time(ConsumerRecord<byte[], byte[]> record) {
        String time = header(record, CloudEventHeaders.TIME);
        try {
            return time == null ? Instant.ofEpochMilli(record.timestamp()) : Instant.parse(time);
        } catch (java.time.format.DateTimeParseException e) {
            return Instant.ofEpochMilli(record.timestamp());
        }
    }

    private static @Nullable String header(ConsumerRecord<byte[], byte[]> record, String name) {
        Header header = record.headers().lastHeader(name);
        return header == null || header.value() == null ? null : new String(header.value(), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        consumer.close();
    }
}
