package dev.paysaga.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.testkit.KafkaBroker;
import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.client.SchemaRegistryClient;
import io.confluent.kafka.schemaregistry.testutil.MockSchemaRegistry;
import java.io.IOException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import tools.jackson.databind.json.JsonMapper;

/** A new broker and a schema registry in memory, with the records and schemas of a release under their original offsets and ids. */
final class ReleasedTopics implements AutoCloseable {

    private final String registryScope = UUID.randomUUID().toString();
    private final ReleasedDatabase recorded;
    private final KafkaBroker broker;
    private final Admin admin;

    ReleasedTopics(String version) throws IOException {
        recorded = ReleasedDatabase.read(ReleasedServices.DATA.resolve(version).resolve("kafka.txt"));
        broker = KafkaBroker.start();
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }

    void restore() throws Exception {
        registerSchemas();
        createTopics();
        sendRecords();
    }

    /** The properties with which a service consumes these topics. */
    Map<String, Object> settings() {
        return Map.of(
                "spring.kafka.bootstrap-servers",
                broker.bootstrapServers(),
                "saga.schema-registry-url",
                "mock://" + registryScope,
                "saga.consumer.enabled",
                true);
    }

    /** Moves the consumer groups of these rows of {@code lane_positions} past all recorded events. */
    void commitEnds(ReleasedDatabase.Table positions) throws Exception {
        for (String group : positions.column("lane").stream().distinct().toList()) {
            Map<TopicPartition, OffsetAndMetadata> ends = partitions(positions.where("lane", group)).stream()
                    .collect(Collectors.toMap(each -> each, each -> new OffsetAndMetadata(end(each))));
            admin.alterConsumerGroupOffsets(group, ends).all().get();
        }
    }

    /** The number of recorded events after these rows of {@code lane_positions}. */
    long eventsAfter(ReleasedDatabase.Table positions) {
        return partitions(positions).stream().mapToLong(this::end).sum()
                - positions.column("next_offset").stream()
                        .mapToLong(Long::parseLong)
                        .sum();
    }

    /** The registry in memory numbers its schemas from 1, so a placeholder takes each id that the release did not use. */
    private void registerSchemas() throws Exception {
        SchemaRegistryClient registry = MockSchemaRegistry.getClientForScope(registryScope);
        ReleasedDatabase.Table schemas = recorded.table("schemas");
        int last = Collections.max(
                schemas.column("id").stream().map(Integer::valueOf).toList());
        for (int id = 1; id <= last; id++) {
            Map<String, String> bySubject =
                    schemas.where("id", Integer.toString(id)).map("subject", "schema");
            if (bySubject.isEmpty()) {
                bySubject = Map.of("unused-" + id, "{\"type\": \"fixed\", \"name\": \"Unused\", \"size\": " + id + "}");
            }
            for (var schema : bySubject.entrySet()) {
                assertThat(registry.register(schema.getKey(), new AvroSchema(schema.getValue())))
                        .as("the id of " + schema.getKey())
                        .isEqualTo(id);
            }
        }
    }

    /** Without a retention, because the records keep their timestamps. */
    private void createTopics() throws Exception {
        List<NewTopic> topics = recorded.table("topics").map("name", "partitions").entrySet().stream()
                .map(topic -> new NewTopic(topic.getKey(), Integer.parseInt(topic.getValue()), (short) 1)
                        .configs(Map.of(TopicConfig.RETENTION_MS_CONFIG, "-1")))
                .toList();
        admin.createTopics(topics).all().get();
    }

    private void sendRecords() throws Exception {
        ReleasedDatabase.Table records = recorded.table("records");
        // A new partition can refuse the first request and accept the second, and then never accepts the first
        // (KAFKA-15591).
        Map<String, Object> settings =
                Map.of("bootstrap.servers", broker.bootstrapServers(), "max.in.flight.requests.per.connection", 1);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer())) {
            var sends = records.rows().stream()
                    .map(row -> producer.send(toRecord(records, row)))
                    .toList();
            List<String> offsets = records.column("offset");
            for (int i = 0; i < sends.size(); i++) {
                assertThat(sends.get(i).get().offset()).isEqualTo(Long.parseLong(offsets.get(i)));
            }
        }
    }

    private static ProducerRecord<String, byte[]> toRecord(ReleasedDatabase.Table records, List<String> row) {
        String key = records.value(row, "key");
        var record = new ProducerRecord<>(
                records.value(row, "topic"),
                Integer.valueOf(records.value(row, "partition")),
                Long.valueOf(records.value(row, "timestamp")),
                key.equals(ReleasedDatabase.NULL) ? null : key,
                HexFormat.of().parseHex(records.value(row, "value")));
        JsonMapper.shared()
                .readTree(records.value(row, "headers"))
                .forEachEntry((name, text) ->
                        record.headers().add(name, text.asString().getBytes(UTF_8)));
        return record;
    }

    private static List<TopicPartition> partitions(ReleasedDatabase.Table table) {
        return table.rows().stream()
                .map(row ->
                        new TopicPartition(table.value(row, "topic"), Integer.parseInt(table.value(row, "partition"))))
                .toList();
    }

    private long end(TopicPartition partition) {
        return recorded.table("records")
                .where("topic", partition.topic())
                .where("partition", Integer.toString(partition.partition()))
                .rows()
                .size();
    }

    @Override
    public void close() {
        admin.close();
        broker.close();
        MockSchemaRegistry.dropScope(registryScope);
    }
}
