package dev.paysaga.saga.outbox;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.core.Nullness;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Refuses JSON that lacks a record's field and has an unknown one instead. That is how a renamed field looks, or another record with the
 * same type, and the handler would run with null. Either side may still add fields.
 */
final class RenamedFields {

    private static final ClassValue<List<RecordComponent>> REQUIRED = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            return Stream.of(type.getRecordComponents())
                    .filter(field -> !field.getType().isPrimitive()
                            && field.getType() != Optional.class
                            && Nullness.forMethodReturnType(field.getAccessor()) != Nullness.NULLABLE)
                    .peek(field -> ReflectionUtils.makeAccessible(field.getAccessor()))
                    .toList();
        }
    };

    private RenamedFields() {}

    static void refuse(Record event, byte[] value, JsonMapper mapper) {
        List<String> empty = REQUIRED.get(event.getClass()).stream()
                .filter(field -> ReflectionUtils.invokeMethod(field.getAccessor(), event) == null)
                .map(RecordComponent::getName)
                .toList();
        if (empty.isEmpty()) {
            return;
        }
        JsonNode sent = mapper.readTree(value);
        JsonNode known = mapper.valueToTree(event);
        List<String> missing = empty.stream()
                .filter(name -> known.has(name) && !sent.has(name))
                .toList();
        List<String> unknown = sent.propertyNames().stream()
                .filter(name -> !known.has(name) && !sent.path(name).isNull())
                .limit(10)
                .toList();
        if (!missing.isEmpty() && !unknown.isEmpty()) {
            throw new IllegalArgumentException(
                    "the value lacks " + missing + " of " + JsonFormat.typeOf(event.getClass()) + ", and has " + unknown
                            + " instead. Give a renamed field @JsonAlias, and an optional one @Nullable");
        }
    }
}
