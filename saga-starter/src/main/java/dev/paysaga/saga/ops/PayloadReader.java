package dev.paysaga.saga.ops;

import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.RegistryUnavailable;
import dev.paysaga.wire.UndecodableEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.generic.IndexedRecord;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/** Shows the payload of a record: the event as JSON, or its first bytes if it cannot be decoded. */
final class PayloadReader {

    private static final int SHOWN_BYTES = 1024;

    private static final ObjectReader PLAIN =
            JsonMapper.shared().readerForMapOf(Object.class).with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private final ConfluentWire wire;

    PayloadReader(ConfluentWire wire) {
        this.wire = wire;
    }

    /**
     * A payload.
     *
     * @param json the event by field; null if it cannot be decoded
     * @param bytes the first bytes in Base64; null if the event can be decoded, or there are none
     * @param unreadable why it cannot be decoded; null if it can
     */
    record Payload(
            @Nullable Map<String, Object> json,
            @Nullable String bytes,
            @Nullable String unreadable) {}

    Payload read(byte @Nullable [] payload) {
        try {
            return new Payload(json(wire.decode(payload)), null, null);
        } catch (UndecodableEvent | RegistryUnavailable e) {
            Map<String, Object> plain = plainJson(payload);
            if (plain != null) {
                return new Payload(plain, null, null);
            }
            String bytes = payload == null
                    ? null
                    : Base64.getEncoder().encodeToString(Arrays.copyOf(payload, Math.min(payload.length, SHOWN_BYTES)));
            return new Payload(null, bytes, String.valueOf(e.getMessage()));
        }
    }

    /** Null unless the payload is a JSON object. */
    private static @Nullable Map<String, Object> plainJson(byte @Nullable [] payload) {
        try {
            return payload == null ? null : PLAIN.readValue(payload);
        } catch (JacksonException malformed) {
            return null;
        }
    }

    private static Map<String, Object> json(IndexedRecord event) {
        var json = new LinkedHashMap<String, Object>();
        for (Schema.Field field : event.getSchema().getFields()) {
            json.put(field.name(), value(event.get(field.pos())));
        }
        return json;
    }

    /** Numbers and truth values stay; ids, times and texts are written as text. */
    private static @Nullable Object value(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case IndexedRecord nested -> json(nested);
            case Collection<?> items -> {
                List<@Nullable Object> values = new ArrayList<>();
                items.forEach(item -> values.add(value(item)));
                yield values;
            }
            case Number number -> number;
            case Boolean truth -> truth;
            default -> value.toString();
        };
    }
}
