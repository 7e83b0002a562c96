package dev.paysaga.saga.outbox;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ObjectNode;

/**
 * Carries the zones of an event's {@link ZonedDateTime}s in a header, by JSON pointer: {@code {"/start":"Europe/Helsinki"}}. Jackson
 * could append them to the times, but consumers that expect RFC 3339 would refuse those.
 */
final class Zones {
    private Zones() {}

    /**
     * @param value the event as this mapper writes it
     * @return null if the event has no time with a named zone
     */
    static @Nullable String of(Record event, byte[] value, JsonMapper mapper) {
        byte[] zoned =
                mapper.writer().with(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID).writeValueAsBytes(event);
        if (Arrays.equals(value, zoned)) {
            return null;
        }
        ObjectNode zones = mapper.createObjectNode();
        try (JsonParser without = mapper.createParser(value);
                JsonParser with = mapper.createParser(zoned)) {
            while (without.nextToken() != null && with.nextToken() != null) {
                String text = with.hasToken(JsonToken.VALUE_STRING) ? with.getString() : "";
                if (text.endsWith("]") && !text.equals(without.getString())) {
                    zones.put(pointer(without), text.substring(text.lastIndexOf('[') + 1, text.length() - 1));
                }
            }
        }
        return zones.isEmpty() ? null : zones.toString();
    }

    /** A malformed header is ignored: the times keep their instants and offsets. */
    static ObjectReader restoring(@Nullable String header, ObjectReader reader) {
        try {
            return header == null
                    ? reader
                    : reader.withAttribute(Zones.class, JsonMapper.shared().readTree(header));
        } catch (JacksonException malformed) {
            return reader;
        }
    }

    static JacksonModule module() {
        return new SimpleModule("zones").setDeserializerModifier(new ValueDeserializerModifier() {
            @Override
            public ValueDeserializer<?> modifyDeserializer(
                    DeserializationConfig config, BeanDescription.Supplier type, ValueDeserializer<?> standard) {
                return type.getBeanClass() == ZonedDateTime.class ? new InZone(standard) : standard;
            }
        });
    }

    private static String pointer(JsonParser parser) {
        return parser.streamReadContext().pathAsPointer().toString();
    }

    private static final class InZone extends DelegatingDeserializer {
        InZone(ValueDeserializer<?> standard) {
            super(standard);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
            return new InZone(standard);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            Object value = super.deserialize(parser, context);
            if (value instanceof ZonedDateTime time
                    && context.getAttribute(Zones.class) instanceof JsonNode zones
                    && zones.get(pointer(parser)) instanceof JsonNode zone
                    && zone.isString()) {
                try {
                    return time.withZoneSameInstant(ZoneId.of(zone.stringValue()));
                } catch (DateTimeException unknownToThisJvm) {
                    return time;
                }
            }
            return value;
        }
    }
}
