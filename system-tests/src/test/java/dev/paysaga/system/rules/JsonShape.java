package dev.paysaga.system.rules;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The JSON that a service sends, derived from an OpenAPI schema, an Avro schema, a record or a query.
 *
 * @param type an OpenAPI format, or else an OpenAPI type; {@link #UNKNOWN} fits everything
 * @param members of an object; {@link #EACH} stands for the elements of an array and the values of a map
 */
record JsonShape(String type, boolean nullable, Map<String, JsonShape> members) {

    static final JsonShape UNKNOWN = new JsonShape("unknown", false, Map.of());

    private static final String EACH = "*";

    /** What each Java type can read. It writes the first. */
    private static final Map<Class<?>, List<String>> TYPES = Map.ofEntries(
            Map.entry(String.class, List.of("string", "uuid")),
            Map.entry(UUID.class, List.of("uuid")),
            Map.entry(Instant.class, List.of("date-time")),
            Map.entry(LocalDate.class, List.of("date")),
            Map.entry(boolean.class, List.of("boolean")),
            Map.entry(Boolean.class, List.of("boolean")),
            Map.entry(int.class, List.of("int32")),
            Map.entry(Integer.class, List.of("int32")),
            Map.entry(long.class, List.of("int64", "int32")),
            Map.entry(Long.class, List.of("int64", "int32")),
            Map.entry(BigInteger.class, List.of("integer", "int64", "int32")),
            Map.entry(List.class, List.of("array")),
            Map.entry(Map.class, List.of("object")));

    private static final Pattern PARENTHESES = Pattern.compile("\\([^()]*\\)");

    static JsonShape object(Map<String, JsonShape> members) {
        return new JsonShape("object", false, members);
    }

    JsonShape array() {
        return new JsonShape("array", false, Map.of(EACH, this));
    }

    /** Replaces a member. For an array, that of its elements. */
    JsonShape with(String name, JsonShape member) {
        if (type.equals("array")) {
            return members.get(EACH).with(name, member).array();
        }
        var changed = new HashMap<>(members);
        if (changed.put(name, member) == null) {
            throw new AssertionError(name + " is not among " + members.keySet());
        }
        return object(changed);
    }

    /** Alternatives are merged. */
    static JsonShape ofOpenApi(JsonNode document, JsonNode schema) {
        if (schema.has("$ref")) {
            return ofOpenApi(
                    document, document.at(schema.path("$ref").asString().substring(1)));
        }
        var members = new HashMap<String, JsonShape>();
        JsonNode alternatives = schema.has("anyOf") ? schema.path("anyOf") : schema.path("oneOf");
        alternatives.forEach(one -> members.putAll(ofOpenApi(document, one).members));
        if (!alternatives.isEmpty()) {
            return new JsonShape(
                    "object", alternatives.findValuesAsString("type").contains("null"), members);
        }
        schema.path("properties").forEachEntry((name, member) -> members.put(name, ofOpenApi(document, member)));
        JsonNode each = schema.has("items") ? schema.path("items") : schema.path("additionalProperties");
        if (each.isObject()) {
            members.put(EACH, ofOpenApi(document, each));
        }
        JsonNode type = schema.path("type");
        String name = (type.isArray() ? type.path(0) : type).asString("undescribed");
        return new JsonShape(schema.path("format").asString(name), type.isArray(), members);
    }

    static JsonShape ofAvro(Schema schema) {
        Schema value = schema.isUnion() ? schema.getTypes().getLast() : schema;
        var members = new HashMap<String, JsonShape>();
        if (value.getType() == Schema.Type.RECORD) {
            value.getFields().forEach(field -> members.put(field.name(), ofAvro(field.schema())));
        }
        String type = switch (value.getType()) {
            case RECORD -> "object";
            case LONG -> "int64";
            default ->
                value.getLogicalType() == null
                        ? value.getType().getName()
                        : value.getLogicalType().getName();
        };
        return new JsonShape(type, schema.isNullable(), members);
    }

    /** What Jackson writes for a record. */
    static JsonShape ofRecord(Class<?> record) {
        return ofJava(record, false);
    }

    private static JsonShape ofJava(Type type, boolean nullable) {
        Class<?> raw = raw(type);
        var members = new HashMap<String, JsonShape>();
        if (raw.isRecord()) {
            for (RecordComponent component : raw.getRecordComponents()) {
                members.put(names(component).getFirst(), ofJava(component.getGenericType(), isNullable(component)));
            }
        } else if (type instanceof ParameterizedType generic) {
            members.put(EACH, ofJava(element(generic), false));
        }
        String name = raw.isEnum()
                ? "string"
                : TYPES.getOrDefault(raw, List.of("object")).getFirst();
        return new JsonShape(name, nullable, members);
    }

    /** The columns of the outermost select list. Only a database would know their types. */
    static JsonShape ofQuery(String sql) {
        String outer = sql;
        while (outer.contains("(")) {
            outer = PARENTHESES.matcher(outer).replaceAll(" ");
        }
        var members = new HashMap<String, JsonShape>();
        for (String column : outer.split("\\bselect\\b")[1].split("\\bfrom\\b")[0].split(",")) {
            String[] words = ("as " + column).split("\\W+");
            String name = Pattern.compile("_(.)")
                    .matcher(words[words.length - 1])
                    .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
            members.put(name, UNKNOWN);
        }
        return object(members);
    }

    /** Why a type cannot read this JSON; empty if it can. */
    List<String> misfits(String path, Type reader) {
        Class<?> raw = raw(reader);
        if (raw == Object.class || raw == JsonNode.class || (equals(UNKNOWN) && !raw.isRecord() && raw != List.class)) {
            return List.of();
        }
        if (!(raw.isRecord() ? Set.of("object") : TYPES.getOrDefault(raw, List.of())).contains(type)) {
            return List.of(path + " is read as " + raw.getSimpleName() + ", but sent as " + type);
        }
        if (reader instanceof ParameterizedType generic) {
            return members.get(EACH).misfits(path, element(generic));
        }
        var misfits = new ArrayList<String>();
        for (RecordComponent component : raw.isRecord() ? raw.getRecordComponents() : new RecordComponent[0]) {
            String at = path + "." + component.getName();
            JsonShape member = names(component).stream()
                    .filter(members::containsKey)
                    .map(members::get)
                    .findFirst()
                    .orElse(null);
            if (member == null) {
                misfits.add(at + " is not sent");
            } else if (member.nullable && !isNullable(component) && component.getType() != List.class) {
                misfits.add(at + " can be null");
            } else {
                misfits.addAll(member.misfits(at, component.getGenericType()));
            }
        }
        return misfits;
    }

    private static List<String> names(RecordComponent component) {
        JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
        JsonAlias alias = component.getAccessor().getAnnotation(JsonAlias.class);
        var names = new ArrayList<>(List.of(renamed == null ? component.getName() : renamed.value()));
        names.addAll(alias == null ? List.of() : List.of(alias.value()));
        return names;
    }

    private static boolean isNullable(RecordComponent component) {
        return component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    private static Class<?> raw(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    private static Type element(ParameterizedType container) {
        return List.of(container.getActualTypeArguments()).getLast();
    }
}
