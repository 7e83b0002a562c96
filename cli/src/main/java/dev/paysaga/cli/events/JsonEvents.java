package dev.paysaga.cli.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paysaga.events.OrderRequested;
import dev.paysaga.events.Topics;
import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.TrustedClasses;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericFixed;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.IndexedRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.specific.SpecificDatumReader;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** Converts events from and to plain JSON, without the type names that Avro's JSON has for unions. */
public final class JsonEvents {

    /** Members with the name of the event, for topics with several kinds. */
    private static final List<String> TYPE_MEMBERS = List.of("@type", "type");

    private static final int LONGEST_QUOTE = 200;

    /** Below Jackson's limit for writing, so that an event fits into a line of {@code tail}. */
    private static final int DEEPEST = 500;

    static final String MINOR_UNITS = "Amounts are in minor units, without decimals: 300 for 3.00 EUR";

    static final ObjectMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(DEEPEST)
                            .build())
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            // Messages quote a number such as 3.00 as it was written.
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private final EventCatalog catalog;

    /** @param catalog the events of all topics */
    public JsonEvents(EventCatalog catalog) {
        TrustedClasses.allowGeneratedRecords();
        this.catalog = catalog;
    }

    /**
     * Reads an event from a JSON object.
     *
     * @param topic the topic for the event, which determines the possible events
     * @throws WrongEvent if it is no such event; the message names the field
     */
    public SpecificRecord read(String topic, String line) {
        JsonNode node;
        try {
            node = JSON.readerFor(JsonNode.class)
                    .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readValue(line);
        } catch (JsonProcessingException e) {
            throw new WrongEvent("this is not JSON: " + e.getOriginalMessage());
        }
        if (!(node instanceof ObjectNode object)) {
            throw new WrongEvent("an event is a JSON object, such as {\"field\": \"value\"}");
        }
        return read(topic, object);
    }

    /**
     * Reads an event from a JSON object.
     *
     * @see #read(String, String)
     */
    public SpecificRecord read(String topic, ObjectNode object) {
        Schema schema = schema(topic, catalog.schemasOf(topic), object);
        return specific(schema, binary(schema, object));
    }

    /** The event as a JSON object, with its fields in the order of the schema. */
    public static ObjectNode write(IndexedRecord event) {
        ObjectNode object = JSON.createObjectNode();
        for (Schema.Field field : event.getSchema().getFields()) {
            object.set(field.name(), json(event.get(field.pos())));
        }
        return object;
    }

    /** Removes the object's type, and returns the schema that it names. */
    static Schema schema(String topic, Collection<Schema> schemas, ObjectNode object) {
        if (schemas.isEmpty()) {
            throw new WrongEvent("no events are known for the topic " + topic);
        }
        String names = schemas.stream().map(Schema::getName).sorted().collect(Collectors.joining(", "));
        for (String member : TYPE_MEMBERS) {
            JsonNode type = object.get(member);
            if (type == null || schemas.stream().anyMatch(schema -> schema.getField(member) != null)) {
                continue;
            }
            object.remove(member);
            return schemas.stream()
                    .filter(schema ->
                            schema.getName().equalsIgnoreCase(type.asText().strip())
                                    || schema.getFullName()
                                            .equalsIgnoreCase(type.asText().strip()))
                    .findFirst()
                    .orElseThrow(() -> new WrongEvent(
                            "field " + member + ": " + topic + " has no event " + type + "; it has " + names));
        }
        if (topic.equals(Topics.ORDER_REQUESTS)
                && Stream.of("orderId", "captureNo", "refundNo").noneMatch(object::has)) {
            return OrderRequested.getClassSchema();
        }
        if (schemas.size() > 1) {
            throw new WrongEvent("say which event it is, in a field \"type\": " + topic + " has " + names);
        }
        return schemas.iterator().next();
    }

    private static GenericRecord record(Schema schema, ObjectNode object, String path) {
        object.fieldNames().forEachRemaining(name -> {
            if (schema.getField(name) == null) {
                String known =
                        schema.getFields().stream().map(Schema.Field::name).collect(Collectors.joining(", "));
                throw new WrongEvent("field " + path + name + " is unknown; " + schema.getName() + " has " + known);
            }
        });
        var record = new GenericData.Record(schema);
        for (Schema.Field field : schema.getFields()) {
            JsonNode value = object.get(field.name());
            if (value != null) {
                record.put(field.pos(), value(field.schema(), value, path + field.name()));
            } else if (field.hasDefaultValue()) {
                record.put(field.pos(), GenericData.get().getDefaultValue(field));
            } else {
                throw new WrongEvent("field " + path + field.name() + " is missing");
            }
        }
        return record;
    }

    private static @Nullable Object value(Schema schema, JsonNode value, String path) {
        return switch (schema.getType()) {
            case UNION -> union(schema, value, path);
            case NULL -> {
                expect(value.isNull(), "null", value, path);
                yield null;
            }
            case RECORD -> {
                expect(value.isObject(), "an object", value, path);
                yield record(schema, (ObjectNode) value, path.isEmpty() ? "" : path + ".");
            }
            case ARRAY -> array(schema, value, path);
            case MAP -> map(schema, value, path);
            case ENUM -> {
                expect(
                        value.isTextual() && schema.hasEnumSymbol(value.asText()),
                        "one of " + schema.getEnumSymbols(),
                        value,
                        path);
                yield new GenericData.EnumSymbol(schema, value.asText());
            }
            case STRING -> {
                expect(value.isTextual(), "a text", value, path);
                expect(UTF_8.newEncoder().canEncode(value.asText()), "a text without unpaired surrogates", value, path);
                yield text(schema, value.asText(), path);
            }
            case LONG -> {
                if (value.isTextual() && LogicalTypes.timestampMillis().equals(schema.getLogicalType())) {
                    yield millis(value, path);
                }
                expectWhole(value.canConvertToLong(), value, path);
                yield value.longValue();
            }
            case INT -> {
                expectWhole(value.canConvertToInt(), value, path);
                yield value.intValue();
            }
            case BOOLEAN -> {
                expect(value.isBoolean(), "true or false", value, path);
                yield value.asBoolean();
            }
            case DOUBLE -> {
                expect(value.isNumber(), "a number", value, path);
                yield value.asDouble();
            }
            case FLOAT -> {
                expect(value.isNumber(), "a number", value, path);
                yield (float) value.asDouble();
            }
            case BYTES, FIXED -> {
                expect(value.isTextual(), "bytes as base64", value, path);
                yield bytes(schema, value.asText(), path);
            }
        };
    }

    private static long millis(JsonNode time, String path) {
        try {
            return Instant.parse(time.asText()).toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            throw new WrongEvent(
                    "field " + path + ": expected a time such as 2027-01-31T12:00:00Z, found " + shortened(time));
        }
    }

    /** As over HTTP, 3.00 is refused: it may mean 3 or 300 minor units. */
    private static void expectWhole(boolean inRange, JsonNode found, String path) {
        if (found.isFloatingPointNumber()) {
            throw new WrongEvent(
                    "field " + path + ": expected a whole number, found " + shortened(found) + ". " + MINOR_UNITS);
        }
        expect(found.isIntegralNumber() && inRange, "a whole number", found, path);
    }

    private static void expect(boolean met, String expected, JsonNode found, String path) {
        if (!met) {
            throw new WrongEvent("field " + path + ": expected " + expected + ", found " + shortened(found));
        }
    }

    /** The beginning of a value, for messages. */
    static String shortened(JsonNode found) {
        String text = found.toString();
        return text.length() <= LONGEST_QUOTE ? text : text.substring(0, LONGEST_QUOTE) + " ...";
    }

    private static @Nullable Object union(Schema schema, JsonNode value, String path) {
        List<Schema> others = schema.getTypes().stream()
                .filter(branch -> branch.getType() != Schema.Type.NULL)
                .toList();
        if (value.isNull() && schema.isNullable()) {
            return null;
        }
        WrongEvent first = null;
        for (Schema branch : others) {
            try {
                return value(branch, value, path);
            } catch (WrongEvent wrong) {
                first = first == null ? wrong : first;
            }
        }
        throw first == null ? new WrongEvent("field " + path + ": expected null, found " + value) : first;
    }

    private static String text(Schema schema, String text, String path) {
        if (LogicalTypes.uuid().equals(schema.getLogicalType())) {
            try {
                return UUID.fromString(text).toString();
            } catch (IllegalArgumentException e) {
                throw new WrongEvent("field " + path + ": expected a UUID, found \"" + text + "\"");
            }
        }
        return text;
    }

    private static List<@Nullable Object> array(Schema schema, JsonNode value, String path) {
        expect(value.isArray(), "a list", value, path);
        var list = new ArrayList<@Nullable Object>();
        for (int index = 0; index < value.size(); index++) {
            list.add(value(schema.getElementType(), value.get(index), path + "[" + index + "]"));
        }
        return list;
    }

    private static Map<String, @Nullable Object> map(Schema schema, JsonNode value, String path) {
        expect(value.isObject(), "an object", value, path);
        var map = new HashMap<String, @Nullable Object>();
        value.properties()
                .forEach(member -> map.put(
                        member.getKey(),
                        value(schema.getValueType(), member.getValue(), path + "." + member.getKey())));
        return map;
    }

    private static Object bytes(Schema schema, String text, String path) {
        try {
            byte[] bytes = Base64.getDecoder().decode(text);
            if (schema.getType() == Schema.Type.FIXED) {
                if (bytes.length != schema.getFixedSize()) {
                    throw new WrongEvent("field " + path + ": expected " + schema.getFixedSize() + " bytes");
                }
                return new GenericData.Fixed(schema, bytes);
            }
            return ByteBuffer.wrap(bytes);
        } catch (IllegalArgumentException e) {
            throw new WrongEvent("field " + path + ": expected bytes as base64");
        }
    }

    /** The value in Avro's binary encoding. */
    static byte[] binary(Schema schema, JsonNode value) {
        var bytes = new ByteArrayOutputStream();
        try {
            new GenericDatumWriter<>(schema)
                    .write(value(schema, value, ""), EncoderFactory.get().directBinaryEncoder(bytes, null));
        } catch (IOException e) {
            throw new IllegalStateException("cannot write to memory", e);
        }
        return bytes.toByteArray();
    }

    private static SpecificRecord specific(Schema schema, byte[] binary) {
        try {
            return new SpecificDatumReader<SpecificRecord>(schema)
                    .read(null, DecoderFactory.get().binaryDecoder(binary, null));
        } catch (IOException e) {
            throw new IllegalStateException("cannot read from memory", e);
        }
    }

    static JsonNode json(@Nullable Object value) {
        return switch (value) {
            case null -> JSON.nullNode();
            case IndexedRecord record -> write(record);
            case GenericFixed fixed -> json(ByteBuffer.wrap(fixed.bytes()));
            case Collection<?> list -> {
                ArrayNode array = JSON.createArrayNode();
                list.forEach(element -> array.add(json(element)));
                yield array;
            }
            case Map<?, ?> map -> {
                ObjectNode object = JSON.createObjectNode();
                map.forEach((key, element) -> object.set(key.toString(), json(element)));
                yield object;
            }
            case ByteBuffer bytes ->
                JSON.getNodeFactory().textNode(Base64.getEncoder().encodeToString(bytes.array()));
            case Long number -> JSON.getNodeFactory().numberNode(number);
            case Integer number -> JSON.getNodeFactory().numberNode(number);
            case Double number -> JSON.getNodeFactory().numberNode(number);
            case Float number -> JSON.getNodeFactory().numberNode(number);
            case Boolean truth -> JSON.getNodeFactory().booleanNode(truth);
            default -> JSON.getNodeFactory().textNode(value.toString());
        };
    }
}
