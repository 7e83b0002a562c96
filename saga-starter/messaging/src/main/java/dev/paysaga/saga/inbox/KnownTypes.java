package dev.paysaga.saga.inbox;

import dev.paysaga.wire.EventCatalog;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Finds the event that a {@code ce_type} names. Other producers may send no type, or one of their own, which names no event. */
final class KnownTypes {

    private final EventCatalog catalog;
    private final Map<String, Map<String, Schema>> byTopic = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> fullNames = new ConcurrentHashMap<>();

    KnownTypes(EventCatalog catalog) {
        this.catalog = catalog;
    }

    /** The simple name of the catalog's event with this simple or full name, in any case; null if there is none. */
    @Nullable
    String eventNamed(@Nullable String type, String topic) {
        Schema schema = type == null
                ? null
                : byTopic.computeIfAbsent(topic, this::names).get(type);
        return schema == null ? null : schema.getName();
    }

    /** The full name of the event with a name that {@link #eventNamed} has returned. */
    String fullName(String type, String topic) {
        return Objects.requireNonNull(
                        byTopic.computeIfAbsent(topic, this::names).get(type))
                .getFullName();
    }

    boolean belongsTo(String topic, String fullName) {
        return fullNames
                .computeIfAbsent(
                        topic,
                        t -> catalog.schemasOf(t).stream()
                                .map(Schema::getFullName)
                                .collect(Collectors.toUnmodifiableSet()))
                .contains(fullName);
    }

    /** The topic's own events come last, so that they win if two names differ only in case. */
    private Map<String, Schema> names(String topic) {
        var names = new TreeMap<String, Schema>(String.CASE_INSENSITIVE_ORDER);
        Stream.concat(catalog.allSchemas().stream(), catalog.schemasOf(topic).stream())
                .forEach(schema -> {
                    names.put(schema.getName(), schema);
                    names.put(schema.getFullName(), schema);
                });
        return names;
    }
}
