package dev.paysaga.cli.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.wire.CloudEventHeaders;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** The JSON line that {@code tail} prints for a record, and that {@code publish} reads. */
final class TailLine {

    private static final Set<String> MEMBERS = Set.of(
            "time",
            "topic",
            "partition",
            "offset",
            "key",
            "id",
            "source",
            "type",
            "schemaId",
            "event",
            "undecodable",
            "headers");

    /** The line has these as members, or {@code publish} sets them itself. */
    private static final Set<String> KNOWN_HEADERS = Set.of(
            CloudEventHeaders.ID,
            CloudEventHeaders.SOURCE,
            CloudEventHeaders.TYPE,
            CloudEventHeaders.TIME,
            CloudEventHeaders.SUBJECT,
            CloudEventHeaders.SPEC_VERSION,
            CloudEventHeaders.TRACEPARENT);

    private TailLine() {}

    /** @param avro null without a schema registry */
    static ObjectNode of(Tail.Seen seen, @Nullable RegisteredAvro avro) {
        ObjectNode line = JsonEvents.JSON.createObjectNode();
        line.put("time", seen.time().toString());
        line.put("topic", seen.topic());
        line.put("partition", seen.partition());
        line.put("offset", seen.offset());
        line.put("key", seen.key());
        line.put("id", seen.id());
        line.put("source", seen.source());
        line.put("type", seen.type());
        try {
            addValue(line, seen, avro);
        } catch (WrongEvent e) {
            line.put("undecodable", e.getMessage());
        }
        for (Header header : seen.record().headers()) {
            if (header.value() != null && !KNOWN_HEADERS.contains(header.key())) {
                line.withObjectProperty("headers").put(header.key(), new String(header.value(), UTF_8));
            }
        }
        return line;
    }

    private static void addValue(ObjectNode line, Tail.Seen seen, @Nullable RegisteredAvro avro) {
        byte[] value = seen.record().value();
        if (seen.event() != null && PaymentSaga.topics().contains(seen.topic())) {
            line.set("event", JsonEvents.write(seen.event()));
        } else if (value == null || value.length == 0) {
            throw new WrongEvent("a record without a value is no event");
        } else if (RegisteredAvro.isAvro(value)) {
            if (avro == null) {
                throw new WrongEvent("Avro needs --registry-url");
            }
            RegisteredAvro.Decoded decoded = avro.decode(value);
            line.put("type", requireNonNullElse(seen.declaredType(), decoded.type()));
            line.put("schemaId", decoded.schemaId());
            line.set("event", decoded.content());
        } else {
            try {
                line.set(
                        "event",
                        JsonEvents.JSON
                                .readerFor(JsonNode.class)
                                .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                                .readValue(value));
            } catch (IOException e) {
                throw new WrongEvent("neither JSON nor Avro in Confluent's wire format");
            }
        }
    }

    /** Also true if a filter has removed some of its members. */
    static boolean isOne(ObjectNode object) {
        return (object.has("event") || object.has("undecodable"))
                && (object.has("source") || object.has("topic"))
                && object.properties().stream().allMatch(member -> MEMBERS.contains(member.getKey()));
    }

    /** Replaces the headers of a new record with those of the line. If its record lacked one, so does the copy. */
    static void restoreHeaders(ObjectNode line, Map<String, String> headers) {
        line.path("headers")
                .properties()
                .forEach(header ->
                        headers.putIfAbsent(header.getKey(), header.getValue().asText()));
        for (String member : List.of("id", "source", "type", "time")) {
            String value = line.path(member).asText("");
            if (!value.isEmpty() && !value.equals("?")) {
                headers.put("ce_" + member, value);
            } else if (line.has(member)) {
                headers.remove("ce_" + member);
            }
        }
    }
}
