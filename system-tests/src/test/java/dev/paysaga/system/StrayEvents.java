package dev.paysaga.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.events.JsonEvents;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.saga.EventIds;
import dev.paysaga.wire.ConfluentWire;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.avro.Schema;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Generates each event of the services' topics for an order of two teas at 300, as plausibly as its schema allows. */
final class StrayEvents {

    private static final PaymentSaga SAGA = new PaymentSaga();

    /** The last one is a service, but owns none of these topics. */
    private static final List<String> SENDERS =
            List.of("", "/command-line", "/paysaga/shipping", "/paysaga/notification");

    private final ConfluentWire wire;
    private final Random random = new Random(1);

    StrayEvents(ConfluentWire wire) {
        this.wire = wire;
    }

    /** Also plain JSON for each topic, as a Kafka UI sends it. */
    List<ProducerRecord<String, byte[]>> about(String merchant, String orderId) {
        var records = new ArrayList<ProducerRecord<String, byte[]>>();
        for (String topic : new TreeSet<>(PaymentSaga.topics())) {
            if (SAGA.senderOf(topic).isPresent()) {
                records.add(new ProducerRecord<>(topic, orderId, "{}".getBytes(UTF_8)));
                SAGA.schemasOf(topic).forEach(schema -> records.add(record(topic, schema, merchant, orderId)));
            }
        }
        records.forEach(record -> record.headers().add(PaymentSaga.MERCHANT_HEADER, merchant.getBytes(UTF_8)));
        return records;
    }

    private ProducerRecord<String, byte[]> record(String topic, Schema schema, String merchant, String orderId) {
        Map<String, Object> known = Map.of(
                "orderId",
                orderId,
                "merchantId",
                merchant,
                "currency",
                "EUR",
                "payerAccountId",
                "alice",
                "sku",
                "tea",
                "answers",
                "ORDER_CANCELED",
                "amount",
                600,
                "quantity",
                2,
                "unitPrice",
                300);
        Map<String, Object> fields = fields(schema, known);
        fields.put("@type", schema.getName());
        var record = new ProducerRecord<>(
                topic, orderId, wire.encode(topic, new JsonEvents(SAGA).read(topic, Services.json(fields))));
        record.headers()
                .add(
                        "ce_id",
                        EventIds.next(System.currentTimeMillis()).toString().getBytes(UTF_8))
                .add("ce_type", schema.getName().getBytes(UTF_8));
        String sender = SENDERS.get(random.nextInt(SENDERS.size()));
        if (!sender.isEmpty()) {
            record.headers().add("ce_source", sender.getBytes(UTF_8));
        }
        return record;
    }

    private static Map<String, Object> fields(Schema record, Map<String, Object> known) {
        var fields = new HashMap<String, Object>();
        for (Schema.Field field : record.getFields()) {
            if (known.containsKey(field.name())) {
                fields.put(field.name(), known.get(field.name()));
            } else if (!field.hasDefaultValue()) {
                fields.put(field.name(), value(field.schema(), known));
            }
        }
        return fields;
    }

    private static Object value(Schema schema, Map<String, Object> known) {
        return switch (schema.getType()) {
            case RECORD -> fields(schema, known);
            case ARRAY -> List.of(value(schema.getElementType(), known));
            case UNION -> value(schema.getTypes().getLast(), known);
            case MAP -> Map.of();
            case STRING ->
                schema.getLogicalType() == null ? "stray" : UUID.randomUUID().toString();
            case BOOLEAN -> true;
            default -> 1;
        };
    }
}
