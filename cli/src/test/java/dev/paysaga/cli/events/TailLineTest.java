package dev.paysaga.cli.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paysaga.wire.ConfluentWire;
import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.testutil.MockSchemaRegistry;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What tail prints, publish sends again. */
class TailLineTest {

    private static final String PARCEL = """
            {"type": "record", "name": "Parcel", "namespace": "com.example", "fields": [
              {"name": "grams", "type": ["null", "int"]},
              {"name": "size", "type": {"type": "enum", "name": "Size", "symbols": ["S", "L"]}},
              {"name": "seal", "type": {"type": "fixed", "name": "Seal", "size": 2}},
              {"name": "tags", "type": {"type": "map", "values": "string"}}]}""";

    private final String scope = UUID.randomUUID().toString();
    private final ConfluentWire wire = ConfluentWire.of("mock://" + scope);
    private final RegisteredAvro avro = new RegisteredAvro("mock://" + scope);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            parcels    | 0   | {"grams":5,"size":"L","seal":"AQI=","tags":{"to":"Köln"}}
            parcels-in | 123 | {"type":"Scanned","price":3.00}
            ops.events | 0   | {"orderId":"0193b3a4-6c5e-7000-8000-000000000001","merchantId":"m","state":"CONFIRMED","since":"2027-01-01T10:00:00.123Z"}
            """)
    void a_line_is_published_with_the_same_value_key_id_and_source(String topic, byte firstByte, String event)
            throws Exception {
        MockSchemaRegistry.getClientForScope(scope).register("parcels-com.example.Parcel", new AvroSchema(PARCEL));
        var input = new InputEvents(topic, wire, avro, null, null);
        var fields = (ObjectNode) JsonEvents.JSON.readTree(event);
        Outgoing first = input.read(topic.equals("ops.events") ? fields.put("type", "SagaStuck") : fields);
        byte[] value = first.value();
        var record = new ConsumerRecord<>(topic, 0, 0, new byte[] {'k'}, value);
        record.headers().add("own", new byte[] {'x'});

        ObjectNode line = TailLine.of(
                new Tail.Seen(
                        topic,
                        0,
                        0,
                        "k",
                        "e-1",
                        first.type(),
                        first.type(),
                        "/depot",
                        Instant.EPOCH,
                        first.event(),
                        null,
                        record),
                avro);
        Outgoing copy = input.read((ObjectNode) JsonEvents.JSON.readTree(line.toString()));

        assertThat(value).startsWith(firstByte);
        assertThat(line.get("event")).hasToString(event);
        assertThat(copy.value()).isEqualTo(value);
        assertThat(copy.key()).isEqualTo("k");
        assertThat(copy.headers())
                .containsAllEntriesOf(Map.of(
                        "ce_id",
                        "e-1",
                        "ce_source",
                        "/depot",
                        "ce_type",
                        first.type(),
                        "ce_time",
                        Instant.EPOCH.toString(),
                        "own",
                        "x"));
    }

    @Test
    void a_refund_that_the_inbox_could_not_recognize_is_not_copied() throws Exception {
        var line = (ObjectNode) JsonEvents.JSON.readTree("""
                {"id": null, "source": "", "type": "RefundOrder", "event": {"merchantId": "m", "outTradeNo": "1", "refundNo": "R", "all": true}}""");

        assertThatThrownBy(() -> new InputEvents("order.requests", wire, avro, null, null).read(line))
                .hasMessageContaining("would be decided again");
    }
}
