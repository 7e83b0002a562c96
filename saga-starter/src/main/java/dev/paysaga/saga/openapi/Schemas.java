package dev.paysaga.saga.openapi;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * JSON Schemas (2020-12, as in OpenAPI 3.1) of the records in requests and responses.
 *
 * <p>Requests and responses differ. A request must not have unknown fields, and optional fields can be missing or null. A
 * response has all its fields, except those with {@link JsonInclude}. Some can be null, and later releases can add fields.
 */
final class Schemas {

    private final Map<String, Map<String, Object>> components = new TreeMap<>();
    private final Map<Named, String> names = new LinkedHashMap<>();

    private record Named(Class<?> type, boolean request) {}

    /** The schemas of all records so far, by name. */
    Map<String, Map<String, Object>> components() {
        return components;
    }

    /** The schema of a response. */
    Map<String, Object> response(Type type) {
        return schema(type, null, false, Set.of());
    }

    /**
     * The schema of a request body.
     *
     * @param optional fields that can be missing or null
     */
    Map<String, Object> request(Class<?> type, Set<String> optional) {
        return reference(type, true, optional);
    }

    /** The schema of a path or query parameter. */
    Map<String, Object> parameter(Type type) {
        return schema(type, null, true, Set.of());
    }

    private Map<String, Object> schema(
            Type type, @Nullable AnnotatedType annotated, boolean request, Set<String> optional) {
        if (type instanceof ParameterizedType parameterized) {
            Class<?> raw = (Class<?>) parameterized.getRawType();
            Type[] arguments = parameterized.getActualTypeArguments();
            AnnotatedType @Nullable [] annotatedArguments = annotated instanceof AnnotatedParameterizedType known
                    ? known.getAnnotatedActualTypeArguments()
                    : new AnnotatedType[arguments.length];
            int last = arguments.length - 1;
            Map<String, Object> content = schema(arguments[last], annotatedArguments[last], request, optional);
            return Map.class.isAssignableFrom(raw)
                    ? ordered("type", "object", "additionalProperties", content)
                    : ordered("type", "array", "items", content);
        }
        Class<?> raw = (Class<?>) type;
        return raw.isRecord() ? reference(raw, request, optional) : simple(raw);
    }

    private Map<String, Object> reference(Class<?> type, boolean request, Set<String> optional) {
        var named = new Named(type, request);
        String name = names.get(named);
        if (name == null) {
            name = free(type, request);
            names.put(named, name);
            components.put(name, record(type, request, optional));
        }
        return ordered("$ref", "#/components/schemas/" + name);
    }

    /** Operations are sorted, so each record always gets the same name. */
    private String free(Class<?> type, boolean request) {
        String simple = type.getSimpleName();
        Class<?> owner = type.getEnclosingClass();
        for (String name : List.of(
                simple,
                simple + (request ? "Request" : "Answer"),
                owner == null ? "" : owner.getSimpleName() + simple)) {
            if (!name.isEmpty() && !names.containsValue(name)) {
                return name;
            }
        }
        return type.getName();
    }

    private Map<String, Object> record(Class<?> type, boolean request, Set<String> optional) {
        Map<String, Object> properties = new LinkedHashMap<>();
        for (RecordComponent field : type.getRecordComponents()) {
            Map<String, Object> schema = schema(
                    field.getGenericType(), field.getAnnotatedType(), request, within(field.getName() + ".", optional));
            if (request) {
                restrict(schema, field.getAnnotation(Text.class));
            }
            nameValues(schema, field.getAnnotation(OneOf.class));
            boolean nullable = request
                    ? optional.contains(field.getName())
                    : field.getAnnotatedType().isAnnotationPresent(Nullable.class);
            properties.put(field.getName(), nullable ? orNull(schema) : schema);
        }
        Map<String, Object> schema = ordered("type", "object", "properties", properties);
        schema.put(
                "required",
                Arrays.stream(type.getRecordComponents())
                        .filter(field -> request || !field.getAccessor().isAnnotationPresent(JsonInclude.class))
                        .map(RecordComponent::getName)
                        .filter(name -> !(request && optional.contains(name)))
                        .sorted()
                        .toList());
        if (request) {
            schema.put("additionalProperties", false);
        }
        return schema;
    }

    private static Set<String> within(String prefix, Set<String> paths) {
        return paths.stream()
                .filter(path -> path.startsWith(prefix))
                .map(path -> path.substring(prefix.length()))
                .collect(Collectors.toSet());
    }

    /** Adds the constraints of a string. */
    static void restrict(Map<String, Object> schema, @Nullable Text text) {
        if (text == null) {
            return;
        }
        if (!text.pattern().isEmpty()) {
            schema.put("pattern", text.pattern());
        }
        if (text.minLength() > 0) {
            schema.put("minLength", text.minLength());
        }
        if (text.maxLength() > 0) {
            schema.put("maxLength", text.maxLength());
        }
        if (!text.description().isEmpty()) {
            schema.put("description", text.description());
        }
    }

    private static void nameValues(Map<String, Object> schema, @Nullable OneOf values) {
        if (values != null) {
            List<String> names = Arrays.stream(values.value().getEnumConstants())
                    .map(constant -> constant.name())
                    .filter(name -> !List.of(values.except()).contains(name))
                    .toList();
            schema.put("description", "One of " + String.join(", ", names) + ". Later releases can add values");
            schema.put("x-extensible-enum", names);
        }
    }

    private static Map<String, Object> orNull(Map<String, Object> schema) {
        if (schema.get("type") instanceof String type) {
            Map<String, Object> nullable = new LinkedHashMap<>(schema);
            nullable.put("type", List.of(type, "null"));
            if (schema.get("enum") instanceof List<?> names) {
                nullable.put(
                        "enum",
                        java.util.stream.Stream.concat(names.stream(), java.util.stream.Stream.of((Object) null))
                                .toList());
            }
            return nullable;
        }
        return schema.isEmpty() ? schema : ordered("anyOf", List.of(schema, ordered("type", "null")));
    }

    private static Map<String, Object> simple(Class<?> type) {
        if (type == long.class || type == Long.class) {
            return ordered("type", "integer", "format", "int64");
        }
        if (type == int.class || type == Integer.class || type == short.class || type == Short.class) {
            return ordered("type", "integer", "format", "int32");
        }
        if (type == BigInteger.class) {
            return ordered("type", "integer");
        }
        if (type == boolean.class || type == Boolean.class) {
            return ordered("type", "boolean");
        }
        if (type == Object.class) {
            return ordered(); // any JSON value
        }
        if (type == UUID.class) {
            return ordered("type", "string", "format", "uuid");
        }
        if (type == Instant.class) {
            return ordered("type", "string", "format", "date-time");
        }
        if (type == LocalDate.class) {
            return ordered("type", "string", "format", "date");
        }
        if (type == URI.class) {
            return ordered("type", "string", "format", "uri");
        }
        if (type.isEnum()) {
            return ordered(
                    "type",
                    "string",
                    "enum",
                    Arrays.stream(type.getEnumConstants())
                            .map(constant -> ((Enum<?>) constant).name())
                            .toList());
        }
        if (Collection.class.isAssignableFrom(type)) {
            return ordered("type", "array");
        }
        return CharSequence.class.isAssignableFrom(type) || type == ZoneId.class
                ? ordered("type", "string")
                : new LinkedHashMap<>();
    }

    /** A map that keeps the order of its keys. */
    static Map<String, Object> ordered(Object... keysAndValues) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            map.put((String) keysAndValues[i], keysAndValues[i + 1]);
        }
        return map;
    }
}
