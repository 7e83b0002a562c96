package dev.paysaga.saga.recovery;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.outbox.ThingHappened;
import dev.paysaga.saga.outbox.Things;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.flywaydb.core.Flyway;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Two topics with events that no database has: those that a service has published, and those that it has received. The topics have
 * different numbers of partitions, so a recovery cannot take one partition at a time.
 */
record LostThings(String brokers, String published, String received) implements ConsumedLog {

    static final String SERVICE = "things";

    /** Each key has one published event in the first half of the topic and one in the second, and one received event. */
    static LostThings produce(int keys) {
        return produce(keys, "ThingHappened");
    }

    /** @param type of the header; the value is always a {@link ThingHappened} */
    static LostThings produce(int keys, String type) {
        String name = "lost-" + UUID.randomUUID();
        KafkaBroker broker = KafkaBroker.shared();
        var topics = new LostThings(broker.bootstrapServers(), name, name + "-received");
        broker.createTopics(List.of(topics.published), 3);
        broker.createTopics(List.of(topics.received), 2);
        byte[] payload = wire().encode(Things.TOPIC, new ThingHappened("x".repeat(100)));
        Map<String, Object> settings =
                Map.of("bootstrap.servers", topics.brokers, "batch.size", 200_000, "linger.ms", 50);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer())) {
            for (int key = 0; key < keys; key++) {
                producer.send(event(topics.received, key, "other", type, payload));
                producer.send(event(topics.published, key, SERVICE, type, payload));
            }
            for (int key = 0; key < keys; key++) {
                producer.send(event(topics.published, key, SERVICE, type, payload));
            }
            producer.send(event(topics.received, keys, "other", type, payload));
        }
        return topics;
    }

    /** The schema has the same id in each new registry. */
    static ConfluentWire wire() {
        var wire = ConfluentWire.of("mock://" + UUID.randomUUID());
        wire.register(new Things(), List.of(Things.TOPIC));
        return wire;
    }

    static PostgresDatabase emptyDatabase() {
        PostgresDatabase database = PostgresServer.shared().createDatabase("lost");
        Flyway.configure()
                .dataSource(database.dataSource())
                .locations("classpath:db/saga")
                .placeholders(Map.of("relay_role", database.relayUsername()))
                .load()
                .migrate();
        return database;
    }

    private static ProducerRecord<String, byte[]> event(
            String topic, int key, String service, String type, byte[] payload) {
        var record = new ProducerRecord<>(topic, "thing-" + key, payload);
        Map.of(
                        CloudEventHeaders.ID,
                        EventIds.next(System.currentTimeMillis()).toString(),
                        CloudEventHeaders.TYPE,
                        type,
                        CloudEventHeaders.SOURCE,
                        "/paysaga/" + service,
                        CloudEventHeaders.TIME,
                        Instant.now().toString())
                .forEach((name, value) -> record.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        record.headers().add("without_value", null);
        return record;
    }

    PublishedLog log(JdbcOperations jdbc) {
        return new PublishedLog(
                Map.of("bootstrap.servers", brokers),
                SERVICE,
                Set.of(published),
                new MissingOutboxRows(jdbc, new Things()),
                jdbc);
    }

    @Override
    public Set<String> topics() {
        return Set.of(received);
    }

    @Override
    public Map<TopicPartition, Long> positions() {
        return Map.of();
    }

    @Override
    public List<ConsumerRecord<byte[], byte[]>> parked(Collection<String> keys) {
        return List.of();
    }

    @Override
    public Map<UUID, SpecificRecord> decode(List<ConsumerRecord<byte[], byte[]>> records) {
        var events = new HashMap<UUID, SpecificRecord>();
        records.forEach(record -> events.put(
                PublishedRecord.of(record, "other").orElseThrow().id(),
                new ThingHappened(PublishedRecord.text(record.key()))));
        return events;
    }

    @Override
    public void markProcessed(List<ConsumerRecord<byte[], byte[]>> records, Set<UUID> causes) {}

    @Override
    public void catchUp(TransactionOperations transaction) {}
}
