package dev.paysaga.wire;

import java.util.List;

/**
 * A service's own copy of its part of the schema registry, from which a registry that has lost its schemas is refilled.
 *
 * @see ConfluentWire#keepIdsIn
 */
public interface SchemaIdStore {

    /** @param schema the text as the registry has it */
    record Entry(int id, String subject, String schema) {}

    /** All entries that have been added. */
    List<Entry> load();

    /** Adds an entry, unless there is one with its id and subject. */
    void add(Entry entry);
}
