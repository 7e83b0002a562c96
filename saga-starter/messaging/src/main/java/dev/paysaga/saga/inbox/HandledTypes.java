package dev.paysaga.saga.inbox;

import dev.paysaga.saga.parking.MissingHandler;
import dev.paysaga.saga.recovery.DatabaseReplaced;
import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.TrustedClasses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.util.Assert;

/**
 * The types of events that this replica handles, and those that any release of the service has had a handler for (the table
 * {@code saga_handlers}). Without the latter, an old replica would drop a new release's events during a rolling deployment. Thread-safe.
 *
 * <p>The table is read only for an event that this replica does not handle, and at most once per {@link #LEASE}. A replica that adds a
 * handler waits that long before it starts. So no copy that lacks the handler is in use when that replica publishes its first event.
 */
final class HandledTypes implements OtherReleases {

    private static final Duration LEASE = Duration.ofSeconds(1);

    /** Whether replicas that were running may not know the latest handler yet. A minute covers a slow commit. */
    private static final String ADDED_JUST_NOW =
            "select max(added_at) > greatest(min(added_at), now() - interval '1 minute') from saga_handlers";

    private final JdbcOperations jdbc;
    private final Map<String, List<Participant<?>>> byTopic = new HashMap<>();
    private final Set<String> own = new HashSet<>();
    private final Set<String> removed;

    private volatile @Nullable Copy copy;

    /** @param readNanos before the query began */
    private record Copy(Set<String> handlers, long readNanos) {}

    /** @param removed the value of {@code saga.handlers.removed} */
    HandledTypes(JdbcOperations jdbc, List<Participant<?>> participants, EventCatalog catalog, List<String> removed) {
        TrustedClasses.allowGeneratedRecords();
        this.jdbc = jdbc;
        this.removed = Set.copyOf(removed);
        for (Participant<?> participant : participants) {
            participant.topics().values().stream().flatMap(Set::stream).forEach(topic -> {
                byTopic.computeIfAbsent(topic, any -> new ArrayList<>()).add(participant);
                typesOf(participant, topic, catalog).forEach(type -> own.add(MissingHandler.name(topic, type)));
            });
        }
        removed.forEach(name -> Assert.state(
                !own.contains(name),
                "saga.handlers.removed lists " + name + ", which has a handler: delete one of them"));
    }

    private static Stream<String> typesOf(Participant<?> participant, String topic, EventCatalog catalog) {
        return participant instanceof HandlerMethods methods
                ? methods.types(topic).stream()
                : catalog.schemasOf(topic).stream()
                        .filter(schema -> concerns(participant, schema))
                        .map(Schema::getFullName);
    }

    /** Asks with an empty event. A participant that fails on its fields is interested in some events of the type. */
    private static boolean concerns(Participant<?> participant, Schema schema) {
        try {
            return SpecificData.get().newRecord(null, schema) instanceof SpecificRecord empty
                    && participant.concerns(empty);
        } catch (RuntimeException e) {
            return true;
        }
    }

    /**
     * Stores this replica's handlers, deletes the removed ones, and returns when all replicas act on the new ones. An older copy of the
     * database needs that again.
     */
    @EventListener(DatabaseReplaced.class)
    void register() {
        if (own.isEmpty() && removed.isEmpty()) {
            return;
        }

        Set<String> stored = read().handlers();
        if (!stored.containsAll(own)) {
            jdbc.update(
                    "insert into saga_handlers (name) select unnest(?::text[]) order by 1 on conflict do nothing",
                    (Object) own.toArray(String[]::new));
        }
        copy = null;

        if (Boolean.TRUE.equals(jdbc.queryForObject(ADDED_JUST_NOW, Boolean.class))) {
            try {
                // A tenth more, for clocks that run at different rates.
                Thread.sleep(LEASE.plus(LEASE.dividedBy(10)));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while other replicas learn of new handlers", e);
            }
        }

        // Last, since these rows may be the only sign that other replicas run.
        if (removed.stream().anyMatch(stored::contains)) {
            jdbc.update(
                    "delete from saga_handlers where name = any(?::text[])", (Object) removed.toArray(String[]::new));
        }
    }

    boolean consumes(String topic) {
        return byTopic.containsKey(topic);
    }

    /** Whether this replica handles the event. An application's own participants expect Avro events only. */
    boolean handles(String topic, SpecificRecord event) {
        if (event instanceof JsonEvent json) {
            return json.value() != null;
        }
        for (Participant<?> participant : byTopic.getOrDefault(topic, List.of())) {
            if (participant instanceof HandlerMethods methods
                    ? methods.types(topic).contains(JsonEvent.typeOf(event))
                    : participant.concerns(event)) {
                return true;
            }
        }
        return false;
    }

    /** Whether this replica has a handler for the type, which may decline single events. */
    boolean hasHandler(String topic, String type) {
        return own.contains(MissingHandler.name(topic, type));
    }

    boolean isRemoved(String topic, String type) {
        return removed.contains(MissingHandler.name(topic, type));
    }

    /** Whether events of this type must wait for another replica. To be called after the event was fetched. */
    boolean isMissing(String topic, String type) {
        return !hasHandler(topic, type)
                && !isRemoved(topic, type)
                && stored().contains(MissingHandler.name(topic, type));
    }

    @Override
    public @Nullable String typeNamed(String topic, String name) {
        String prefix = MissingHandler.name(topic, "");
        return Stream.concat(stored().stream(), removed.stream())
                .filter(handler -> handler.startsWith(prefix) && !own.contains(handler))
                .map(handler -> handler.substring(prefix.length()))
                .filter(type -> type.equals(name) || type.endsWith("." + name))
                .findFirst()
                .orElse(null);
    }

    /** The handlers whose held events this replica can handle or drop. */
    List<String> decidable() {
        return Stream.concat(own.stream(), removed.stream()).toList();
    }

    private Set<String> stored() {
        Copy last = copy;
        return (last != null && System.nanoTime() - last.readNanos() < LEASE.toNanos() ? last : read()).handlers();
    }

    private Copy read() {
        long began = System.nanoTime();
        var read = new Copy(
                Set.copyOf(jdbc.query("select name from saga_handlers", (row, number) -> row.getString(1))), began);
        copy = read;
        return read;
    }
}
