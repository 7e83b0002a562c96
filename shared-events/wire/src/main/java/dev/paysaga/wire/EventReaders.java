package dev.paysaga.wire;

import dev.paysaga.wire.UndecodableEvent.Fault;
import io.confluent.kafka.schemaregistry.ParsedSchema;
import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.client.SchemaRegistryClient;
import io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The reader of each schema id. With an {@link IdGuard}, an event is undecodable only if a loss in the registry is not the cause. */
final class EventReaders {

    private static final Logger log = LoggerFactory.getLogger(EventReaders.class);

    private final SchemaRegistryClient registry;
    private final Map<Integer, EventReader> readers = new ConcurrentHashMap<>();

    EventReaders(SchemaRegistryClient registry) {
        this.registry = registry;
    }

    SpecificRecord read(int schemaId, byte[] value, @Nullable String type, @Nullable IdGuard guard) {
        EventReader cached = readers.get(schemaId);
        try {
            return (cached != null ? cached : load(schemaId, guard)).read(value, type);
        } catch (UndecodableEvent e) {
            // Unknown types can be frequent, so only the first record of each asks the registry.
            if (guard == null || (cached != null && e.unknownType().isPresent())) {
                throw e;
            }
            try {
                if (!guard.seemsIntact()) {
                    guard.compareAll();
                }
                if (cached != null && dropIfReplaced(schemaId, cached, guard)) {
                    return read(schemaId, value, type, guard);
                }
            } catch (RegistryUnavailable outage) {
                // With a cached schema, an invalid record must not block its partition during an outage.
                if (cached == null) {
                    throw outage;
                }
            }
            guard.requireNoFault();
            boolean unknownId = e.getCause() instanceof RestClientException;
            if (unknownId && type != null && guard.expectsRestoreOf(schemaId)) {
                throw new RegistryUnavailable(
                        "the schema registry has lost schema id " + schemaId + ", and the producer of " + type
                                + " has not restored it yet",
                        null);
            }
            throw e;
        }
    }

    void dropReplaced(IdGuard guard) {
        readers.forEach((schemaId, cached) -> dropIfReplaced(schemaId, cached, guard));
    }

    /** A schema that the registry merely lacks stays cached: its producer will restore it. */
    private boolean dropIfReplaced(int schemaId, EventReader cached, IdGuard guard) {
        Schema present;
        try {
            present = presentSchema(schemaId, guard);
        } catch (UndecodableEvent unknown) {
            return false;
        }
        if (SchemaTexts.meanTheSame(cached.writersSchema(), present)) {
            return false;
        }
        if (readers.remove(schemaId, cached)) {
            log.warn(
                    "The schema registry has replaced schema id {}: it was a {}, and is read as a {} from now on",
                    schemaId,
                    cached.writersSchema().getFullName(),
                    present.getFullName());
        }
        return true;
    }

    private EventReader load(int schemaId, @Nullable IdGuard guard) {
        Schema schema = guard == null ? writersSchema(schemaId) : presentSchema(schemaId, guard);
        var reader = EventReader.of(schemaId, schema);
        readers.put(schemaId, reader);
        if (guard != null) {
            guard.noteRead(schemaId, schema);
        }
        return reader;
    }

    /** From the service's own ids, or from a registry that agrees with them, past the client's cache. */
    private Schema presentSchema(int schemaId, IdGuard guard) {
        Schema own = guard.ownSchema(schemaId);
        if (own != null) {
            return own;
        }
        guard.requireNoFault();
        registry.reset();
        return writersSchema(schemaId);
    }

    private Schema writersSchema(int schemaId) {
        ParsedSchema schema;
        try {
            schema = registry.getSchemaById(schemaId);
        } catch (RestClientException e) {
            if (RegistryApi.isNotFound(e)) {
                throw new UndecodableEvent(
                        Fault.UNKNOWN_SCHEMA, "the schema registry knows no schema with id " + schemaId, e);
            }
            throw new RegistryUnavailable(
                    "the schema registry did not return schema id " + schemaId + RegistryApi.status(e), e);
        } catch (IOException e) {
            if (isAboutTheSchemaItself(e)) {
                throw new UndecodableEvent(Fault.UNKNOWN_SCHEMA, "schema id " + schemaId + " is no Avro schema", e);
            }
            throw new RegistryUnavailable("the schema registry cannot be reached for schema id " + schemaId, e);
        }
        if (schema instanceof AvroSchema avro) {
            return avro.rawSchema();
        }
        throw new UndecodableEvent(
                Fault.UNKNOWN_SCHEMA, "schema id " + schemaId + " is no Avro schema but " + schema.schemaType());
    }

    /** Confluent's client throws a plain IOException with this message only for a schema that it cannot parse. */
    private static boolean isAboutTheSchemaItself(IOException e) {
        String message = e.getMessage();
        return e.getClass() == IOException.class && message != null && message.startsWith("Invalid schema");
    }
}
