package dev.paysaga.cli.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paysaga.events.CaptureOrder;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.RefundOrder;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Turns the input of {@code publish} into records. An object is an event's fields, or a {@link TailLine}.
 *
 * @param key replaces each event's own; null keeps that
 * @param source replaces each event's own; null keeps that
 */
record InputEvents(
        String topic,
        ConfluentWire wire,
        RegisteredAvro avro,
        @Nullable String key,
        @Nullable String source) {

    /** @throws WrongEvent if the object is no event of the topic */
    Outgoing read(ObjectNode object) {
        Outgoing record = TailLine.isOne(object) ? copy(object) : create(object);
        var headers = new LinkedHashMap<>(record.headers());
        if (source != null) {
            headers.put(CloudEventHeaders.SOURCE, source);
            // A service sends the simple name.
            headers.replace(CloudEventHeaders.TYPE, record.type());
        }
        return record.with(key == null ? record.key() : key, headers).checked();
    }

    /** Another topic than Paysaga's gets Avro if the registry has a schema for it, and otherwise JSON. */
    private Outgoing create(ObjectNode fields) {
        if (PaymentSaga.topics().contains(topic)) {
            return Outgoing.of(new JsonEvents(new PaymentSaga()).read(topic, fields), wire);
        }
        Map<Schema, Integer> schemas = avro.schemasOf(topic);
        if (schemas.isEmpty()) {
            String type = fields.has("@type")
                    ? fields.remove("@type").asText()
                    : fields.path("type").asText("");
            return Outgoing.of(type, fields.toString().getBytes(UTF_8));
        }
        Schema schema = JsonEvents.schema(topic, schemas.keySet(), fields);
        return Outgoing.of(schema.getName(), avro.encode(requireNonNull(schemas.get(schema)), fields));
    }

    private Outgoing copy(ObjectNode line) {
        JsonNode content = line.get("event");
        Outgoing record;
        if (content == null) {
            throw new WrongEvent("tail could not decode this record, so it cannot be published again");
        } else if (!PaymentSaga.topics().contains(topic)) {
            record = Outgoing.of(
                    "",
                    line.has("schemaId")
                            ? avro.encode(line.path("schemaId").asInt(), content)
                            : content.toString().getBytes(UTF_8));
        } else if (content instanceof ObjectNode fields) {
            String type = line.path("type").asText("?");
            record = create(type.equals("?") || fields.has("type") ? fields : fields.put("type", type));
        } else {
            throw new WrongEvent("field event: expected an object, found " + JsonEvents.shortened(content));
        }
        var headers = new LinkedHashMap<>(record.headers());
        TailLine.restoreHeaders(line, headers);
        boolean recognizable = headers.containsKey(CloudEventHeaders.ID)
                && headers.containsKey(CloudEventHeaders.SOURCE)
                && source == null;
        if (!recognizable && (record.event() instanceof RefundOrder || record.event() instanceof CaptureOrder)) {
            throw new WrongEvent("without its original id and source, this " + record.type()
                    + " would be decided again, and paid even if it was refused"
                    + " and replaced. To send it as a new request, publish only its event, with its type");
        }
        return record.with(line.has("key") ? line.path("key").textValue() : record.key(), headers);
    }
}
