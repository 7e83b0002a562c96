package dev.paysaga.saga.outbox;

import dev.paysaga.wire.EventRoute;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;

/** Java records as JSON events. It has its own mapper, so that a change to an application's HTTP API does not change its events. */
public final class JsonFormat {
    /** The header of CloudEvents' Kafka binding for the format of the value. */
    public static final String CONTENT_TYPE = "content-type";

    public static final String JSON = "application/json";

    /** The header with the zones of the value's {@code ZonedDateTime}s. */
    public static final String ZONES = "paysaga_zones";

    /** Unknown fields are ignored, so that producers can add some. A missing or fractional integer is an error. */
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
            .addModule(Zones.module())
            .build();

    private JsonFormat() {}

    public static String typeOf(Class<?> event) {
        EventType named = event.getAnnotation(EventType.class);
        return named == null ? event.getSimpleName() : named.value();
    }

    static OutboxRows.Encoded encode(String topic, String key, Record event) {
        byte[] value = MAPPER.writeValueAsBytes(event);
        String zones = Zones.of(event, value, MAPPER);
        var headers = zones == null ? Map.of(CONTENT_TYPE, JSON) : Map.of(CONTENT_TYPE, JSON, ZONES, zones);
        String type = typeOf(event.getClass());
        return new OutboxRows.Encoded(new EventRoute(topic, type, key, headers), type, value, event);
    }

    /** @throws IllegalArgumentException if the value does not fit the type */
    public static Object read(byte @Nullable [] value, Class<?> type) {
        return read(value, null, type);
    }

    /**
     * @param zones the header {@link #ZONES}
     * @throws IllegalArgumentException if the value does not fit the type
     */
    public static Object read(byte @Nullable [] value, @Nullable String zones, Type type) {
        JavaType target = MAPPER.constructType(type);
        try {
            Object event = value == null
                    ? null
                    : Zones.restoring(zones, MAPPER.readerFor(target)).readValue(value);
            if (event == null) {
                throw new IllegalArgumentException("the record has no value");
            }
            if (value != null && event instanceof Record read) {
                RenamedFields.refuse(read, value, MAPPER);
            }
            return event;
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    "the value is not a valid " + typeOf(target.getRawClass()) + ": " + e.getMessage(), e);
        }
    }

    /** The event as a handler of this type would receive it. */
    public static Object copy(Record event, Type type) {
        byte[] value = MAPPER.writeValueAsBytes(event);
        return read(value, Zones.of(event, value, MAPPER), type);
    }

    /** Describes the fields of this type, at any depth, that cannot be read from JSON. */
    public static List<String> unreadableParts(Type type) {
        return UnreadableParts.of(MAPPER.constructType(type), MAPPER);
    }
}
