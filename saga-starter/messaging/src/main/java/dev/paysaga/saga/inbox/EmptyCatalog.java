package dev.paysaga.saga.inbox;

import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.EventRoute;
import java.util.Collection;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;

/** The catalog of an application whose events are all JSON. */
final class EmptyCatalog implements EventCatalog {
    @Override
    public EventRoute route(SpecificRecord event) {
        throw new IllegalArgumentException("Declare an EventCatalog bean to publish Avro events");
    }

    @Override
    public Collection<Schema> schemasOf(String topic) {
        return List.of();
    }
}
