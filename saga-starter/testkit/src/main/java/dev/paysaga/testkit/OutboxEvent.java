package dev.paysaga.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paysaga.saga.SagaDatabase;
import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.outbox.JsonFormat;
import dev.paysaga.saga.relay.OutboxRecords;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.springframework.context.ApplicationContext;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * An event that an application has published.
 *
 * @param record as the relay sends it
 * @param wire the application's, for an Avro event
 */
record OutboxEvent(ProducerRecord<byte[], byte[]> record, ConfluentWire wire) {

    private static final int LONGEST_SUMMARY = 160;
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    /** The oldest first. */
    static List<OutboxEvent> allOf(ApplicationContext application) {
        ConfluentWire wire = application.getBean(ConfluentWire.class);
        return OutboxRecords.readAll(
                        application.getBean(SagaDatabase.class).jdbc(),
                        application.getBean(SagaProperties.class).serviceName())
                .stream()
                .map(record -> new OutboxEvent(record, wire))
                .toList();
    }

    String id() {
        return header(CloudEventHeaders.ID);
    }

    String type() {
        return header(CloudEventHeaders.TYPE);
    }

    String topic() {
        return record.topic();
    }

    String key() {
        return new String(record.key(), UTF_8);
    }

    Map<String, Object> fields() {
        return JSON.readValue(json(), new TypeReference<>() {});
    }

    /** The fields in one line, without those that repeat the key. */
    String summary() {
        String summary = JSON.readTree(json()).properties().stream()
                .filter(field -> !field.getValue().isString()
                        || !field.getValue().asString().equals(key()))
                .map(field -> field.getKey() + "=" + field.getValue())
                .collect(Collectors.joining(" "));
        return summary.length() <= LONGEST_SUMMARY ? summary : summary.substring(0, LONGEST_SUMMARY) + "...";
    }

    private String json() {
        return header(JsonFormat.CONTENT_TYPE).equals(JsonFormat.JSON)
                ? new String(record.value(), UTF_8)
                : wire.decode(record.value()).toString();
    }

    private String header(String name) {
        Header header = record.headers().lastHeader(name);
        return header == null ? "" : new String(header.value(), UTF_8);
    }
}
