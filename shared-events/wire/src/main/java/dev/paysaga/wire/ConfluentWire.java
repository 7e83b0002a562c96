package dev.paysaga.wire;

import io.confluent.kafka.schemaregistry.ParsedSchema;
import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.avro.AvroSchemaProvider;
import io.confluent.kafka.schemaregistry.client.SchemaRegistryClient;
import io.confluent.kafka.schemaregistry.client.SchemaRegistryClientFactory;
import io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes events in Confluent's wire format: a zero byte, the schema's id in the registry (4 bytes, big-endian), the
 * event in Avro binary. Subjects follow TopicRecordNameStrategy: {@code <topic>-<full record name>}.
 *
 * <p>Each schema is requested from the registry once. Known schemas can be used while the registry is not available. Thread-safe.
 */
public final class ConfluentWire {

    static final byte MAGIC = 0;
    static final int PREFIX_LENGTH = 1 + Integer.BYTES;

    private static final int KNOWN_SCHEMAS_PER_SUBJECT = 1_000;

    /**
     * Error codes of Confluent's API for an unknown schema id. A 404 without such a code can also mean a wrong address. Apicurio
     * answers "subject not found" for the schema of a deleted subject, until it has cleaned up an hour later.
     */
    private static final Set<Integer> NO_SUCH_SCHEMA = Set.of(40403, 40401);

    private final SchemaRegistryClient registry;
    private final Map<Destination, EventWriter> writers = new ConcurrentHashMap<>();
    private final Map<Integer, EventReader> readers = new ConcurrentHashMap<>();

    /** For an existing client of the registry, such as one with credentials. */
    public ConfluentWire(SchemaRegistryClient registry) {
        TrustedClasses.allowGeneratedRecords();
        this.registry = registry;
    }

    /**
     * @param registryUrl one or more base addresses of Confluent's API, separated by commas, or {@code mock://scope} for
     *     a registry in memory that all of one scope share. Nothing is called yet.
     */
    public static ConfluentWire of(String registryUrl) {
        return of(registryUrl, Map.of());
    }

    /**
     * As {@link #of(String)}, with settings of Confluent's client, such as {@code basic.auth.user.info}.
     *
     * @throws IllegalArgumentException if the source of credentials is not supported
     */
    public static ConfluentWire of(String registryUrl, Map<String, String> properties) {
        var settings = new RegistrySettings(registryUrl, properties);
        return new ConfluentWire(SchemaRegistryClientFactory.newClient(
                settings.urls(),
                KNOWN_SCHEMAS_PER_SUBJECT,
                List.of(new AvroSchemaProvider()),
                settings.properties(),
                Map.of()));
    }

    /**
     * Registers all schemas of these topics, so that {@link #encode} needs no request. Call it at start-up, and repeat it until it
     * succeeds; schemas that were registered are not sent again.
     *
     * @throws RegistryUnavailable if the registry did not answer
     * @throws SchemaRefused if the registry refuses one of the schemas
     */
    public void register(EventCatalog catalog, Collection<String> topics) {
        for (String topic : topics) {
            for (Schema schema : catalog.schemasOf(topic)) {
                writer(new Destination(topic, schema));
            }
        }
    }

    /**
     * The event as a Kafka record's value. Calls the registry only for a schema that this instance has not registered.
     *
     * @throws RegistryUnavailable if the registry was called and did not answer
     * @throws SchemaRefused if the registry was called and refuses the schema
     * @throws IllegalArgumentException if the event does not fit its own schema
     */
    public byte[] encode(String topic, SpecificRecord event) {
        return writer(new Destination(topic, event.getSchema())).write(event);
    }

    /**
     * The event in a Kafka record's value. Fields that the writer's schema lacks get their defaults.
     *
     * @param value a record's value; null, a tombstone, is no event
     * @throws UndecodableEvent if the bytes are no event with a generated class
     * @throws RegistryUnavailable if the writer's schema was not loaded before and the registry did not answer
     */
    public SpecificRecord decode(byte @Nullable [] value) {
        if (value == null) {
            throw new UndecodableEvent("a record without a value is no event");
        }
        if (value.length < PREFIX_LENGTH) {
            throw new UndecodableEvent(value.length + " bytes are too short for an event: it starts with "
                    + PREFIX_LENGTH + " bytes of magic byte and schema id");
        }
        if (value[0] != MAGIC) {
            throw new UndecodableEvent("an event starts with the byte 0, this record with " + value[0]
                    + (value[0] == '{' ? ": it is JSON, not Avro" : ""));
        }
        return reader(ByteBuffer.wrap(value).getInt(1)).read(value);
    }

    private EventWriter writer(Destination destination) {
        EventWriter known = writers.get(destination);
        if (known != null) {
            return known;
        }
        var writer = new EventWriter(idOf(destination), destination.schema());
        writers.put(destination, writer);
        return writer;
    }

    private EventReader reader(int schemaId) {
        EventReader known = readers.get(schemaId);
        if (known != null) {
            return known;
        }
        var reader = EventReader.of(schemaId, writersSchema(schemaId));
        readers.put(schemaId, reader);
        return reader;
    }

    private int idOf(Destination destination) {
        String subject = destination.subject();
        try {
            return registry.register(subject, new AvroSchema(PortableSchema.of(destination.schema())));
        } catch (RestClientException e) {
            if (e.getStatus() == 409 || e.getStatus() == 422) {
                throw new SchemaRefused("the schema registry refuses the schema of " + subject, e);
            }
            throw new RegistryUnavailable("the schema registry did not register " + subject + status(e), e);
        } catch (IOException e) {
            throw new RegistryUnavailable("the schema registry cannot be reached to register " + subject, e);
        }
    }

    private Schema writersSchema(int schemaId) {
        ParsedSchema schema;
        try {
            schema = registry.getSchemaById(schemaId);
        } catch (RestClientException e) {
            if (NO_SUCH_SCHEMA.contains(e.getErrorCode())) {
                throw new UndecodableEvent("the schema registry knows no schema with id " + schemaId, e);
            }
            throw new RegistryUnavailable("the schema registry did not return schema id " + schemaId + status(e), e);
        } catch (IOException e) {
            if (isAboutTheSchemaItself(e)) {
                throw new UndecodableEvent("schema id " + schemaId + " is no Avro schema", e);
            }
            throw new RegistryUnavailable("the schema registry cannot be reached for schema id " + schemaId, e);
        }
        if (schema instanceof AvroSchema avro) {
            return avro.rawSchema();
        }
        throw new UndecodableEvent("schema id " + schemaId + " is no Avro schema but " + schema.schemaType());
    }

    private static String status(RestClientException e) {
        boolean denied = e.getStatus() == 401 || e.getStatus() == 403;
        return ": HTTP " + e.getStatus() + (denied ? "; check the registry credentials and their permissions" : "");
    }

    /** Confluent's client throws a plain IOException with this message only for a schema that it cannot parse. */
    private static boolean isAboutTheSchemaItself(IOException e) {
        String message = e.getMessage();
        return e.getClass() == IOException.class && message != null && message.startsWith("Invalid schema");
    }

    private record Destination(String topic, Schema schema) {

        String subject() {
            return topic + "-" + schema.getFullName();
        }
    }
}
