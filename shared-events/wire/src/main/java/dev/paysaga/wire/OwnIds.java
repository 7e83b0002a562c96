package dev.paysaga.wire;

import dev.paysaga.wire.SchemaIdStore.Entry;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/** The ids in the subjects to which a service publishes: those of its store, and those that it has learned since. Thread-safe. */
final class OwnIds {

    private final SchemaIdStore store;
    private final NavigableSet<Entry> entries =
            new ConcurrentSkipListSet<>(Comparator.comparingInt(Entry::id).thenComparing(Entry::subject));
    private final Set<Entry> unsaved = ConcurrentHashMap.newKeySet();
    private volatile boolean loaded;

    OwnIds(SchemaIdStore store) {
        this.store = store;
    }

    /** Reads the store, the first time only. */
    void load() {
        if (!loaded) {
            entries.addAll(store.load());
            loaded = true;
        }
    }

    /** In the order of their ids. */
    List<Entry> all() {
        return List.copyOf(entries);
    }

    Optional<Entry> withId(int id) {
        return Optional.ofNullable(entries.ceiling(new Entry(id, "", ""))).filter(entry -> entry.id() == id);
    }

    /** In memory only, because the caller may be in a transaction that is rolled back. */
    void add(Entry entry) {
        if (entries.add(entry)) {
            unsaved.add(entry);
        }
    }

    void save() {
        for (Entry entry : unsaved) {
            store.add(entry);
            unsaved.remove(entry);
        }
    }
}
