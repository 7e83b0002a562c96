package dev.paysaga.wire;

import dev.paysaga.wire.UndecodableEvent.Fault;
import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.avro.AvroSchemaProvider;
import io.confluent.kafka.schemaregistry.client.CachedSchemaRegistryClient;
import io.confluent.kafka.schemaregistry.client.SchemaRegistryClient;
import io.confluent.kafka.schemaregistry.client.SchemaRegistryClientFactory;
import io.confluent.kafka.schemaregistry.client.rest.RestService;
import io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

    /** Of {@link #checkIds}: every so many checks compare all ids. */
    private static final int CHECKS_PER_COMPARISON = 30;

    private static final Logger log = LoggerFactory.getLogger(ConfluentWire.class);

    private final SchemaRegistryClient registry;
    private final Map<Destination, EventWriter> writers = new ConcurrentHashMap<>();
    private final EventReaders readers;
    private final AtomicInteger checksUntilComparison = new AtomicInteger(CHECKS_PER_COMPARISON);
    private final @Nullable Function<SchemaIdStore, IdGuard> guards;
    private volatile @Nullable IdGuard guard;

    /** For an existing client of the registry. Prefer {@link #of(String, Map)}, with which {@link #keepIdsIn} works. */
    public ConfluentWire(SchemaRegistryClient registry) {
        this(registry, null);
    }

    private ConfluentWire(SchemaRegistryClient registry, @Nullable Function<SchemaIdStore, IdGuard> guards) {
        TrustedClasses.allowGeneratedRecords();
        this.registry = registry;
        this.readers = new EventReaders(registry);
        this.guards = guards;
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
        return of(new RegistrySettings(registryUrl, properties), InstantSource.system());
    }

    static ConfluentWire of(RegistrySettings settings, InstantSource clock) {
        if (settings.isInMemory()) {
            return new ConfluentWire(SchemaRegistryClientFactory.newClient(
                    settings.urls(),
                    KNOWN_SCHEMAS_PER_SUBJECT,
                    List.of(new AvroSchemaProvider()),
                    settings.properties(),
                    Map.of()));
        }
        var rest = new RestService(settings.urls());
        SchemaImport imports = settings.apicurioUrls().isEmpty()
                ? new SchemaImport.ImportMode(rest)
                : new SchemaImport.Apicurio(rest, () -> {
                    var ownApi = new RestService(settings.apicurioUrls());
                    configure(ownApi, settings);
                    return ownApi;
                });
        var api = new RegistryApi(rest);
        return new ConfluentWire(
                configure(rest, settings), store -> new IdGuard(api, new Refill(api, imports, clock), store));
    }

    /** Only the constructor of Confluent's client applies all settings, including those for TLS. */
    private static SchemaRegistryClient configure(RestService rest, RegistrySettings settings) {
        return new CachedSchemaRegistryClient(
                rest, KNOWN_SCHEMAS_PER_SUBJECT, List.of(new AvroSchemaProvider()), settings.properties(), Map.of());
    }

    /**
     * Registers all schemas of these topics, so that {@link #encode} needs no request. Call it at start-up, and repeat it until it
     * succeeds; schemas that were registered are not sent again.
     *
     * @throws RegistryUnavailable if the registry did not answer, or lacks the {@linkplain #keepIdsIn kept ids}
     * @throws SchemaRefused if the registry refuses one of the schemas
     */
    public void register(EventCatalog catalog, Collection<String> topics) {
        List<Destination> unregistered = topics.stream()
                .flatMap(topic -> catalog.schemasOf(topic).stream().map(schema -> new Destination(topic, schema)))
                .filter(destination -> !writers.containsKey(destination))
                .toList();
        if (!unregistered.isEmpty()) {
            addWriters(unregistered);
        }
        IdGuard ids = guard;
        if (ids != null) {
            ids.save();
        }
    }

    /**
     * The event as a Kafka record's value. Calls the registry only for a schema that this instance has not registered.
     *
     * @throws RegistryUnavailable if the registry was called and did not answer, or lacks the {@linkplain #keepIdsIn kept ids}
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
        return decode(value, null);
    }

    /**
     * As {@link #decode(byte[])}, for a record whose type is known. Two events can have the same layout, so only this comparison shows
     * that a schema id has changed its meaning.
     *
     * @param type the event's simple name, from {@link CloudEventHeaders#TYPE}; null to accept any event
     * @throws UndecodableEvent also if the value's schema has another name
     * @throws RegistryUnavailable also while a registry that has lost the schema is being refilled
     */
    public SpecificRecord decode(byte @Nullable [] value, @Nullable String type) {
        if (value == null) {
            throw new UndecodableEvent(Fault.NOT_AVRO, "a record without a value is no event");
        }
        if (value.length < PREFIX_LENGTH) {
            throw new UndecodableEvent(
                    Fault.NOT_AVRO,
                    value.length + " bytes are too short for an event: it starts with " + PREFIX_LENGTH
                            + " bytes of magic byte and schema id");
        }
        if (value[0] != MAGIC) {
            throw new UndecodableEvent(
                    Fault.NOT_AVRO,
                    "an event starts with the byte 0, this record with " + value[0]
                            + (value[0] == '{' ? ": it is JSON, not Avro" : ""));
        }
        return readers.read(ByteBuffer.wrap(value).getInt(1), value, type, guard);
    }

    /**
     * Keeps the ids of the registered schemas, and of the other versions of their subjects. From now on, schemas are registered only
     * with a registry that has those ids, and one that has lost them is refilled. Call {@link #checkIds} every few seconds.
     *
     * <p>This has no effect for a registry in memory, or with a client that was passed to the constructor, whose cache hides a loss.
     */
    public void keepIdsIn(SchemaIdStore store) {
        if (guards != null) {
            guard = guards.apply(store);
            writers.clear();
        }
    }

    /**
     * Compares the registry with the {@linkplain #keepIdsIn kept ids}, and restores those that it has lost. Drops cached schemas that
     * it has replaced. This usually takes one request, and no access to the store. Call it outside transactions.
     *
     * @return why no event can be encoded until the registry is repaired; empty if it is intact, or only unavailable
     */
    public Optional<String> checkIds() {
        IdGuard ids = guard;
        if (ids == null) {
            return Optional.empty();
        }
        try {
            if (checksUntilComparison.decrementAndGet() <= 0 || !ids.seemsIntact()) {
                ids.compareAll();
                if (ids.fault() == null) {
                    readers.dropReplaced(ids);
                    checksUntilComparison.set(CHECKS_PER_COMPARISON);
                }
            }
            if (ids.fault() == null) {
                ids.listVersions();
            }
        } catch (RegistryUnavailable e) {
            // It may return with other content.
            checksUntilComparison.set(0);
            log.debug("The schema ids could not be checked", e);
        }
        ids.save();
        // Before the first registration, register() reports the fault.
        return writers.isEmpty() ? Optional.empty() : Optional.ofNullable(ids.fault());
    }

    private EventWriter writer(Destination destination) {
        EventWriter known = writers.get(destination);
        if (known == null) {
            return addWriters(List.of(destination)).getFirst();
        }
        IdGuard ids = guard;
        if (ids != null) {
            ids.requireNoFault();
        }
        return known;
    }

    private List<EventWriter> addWriters(List<Destination> destinations) {
        IdGuard ids = guard;
        if (ids != null) {
            ids.prepareToRegister(destinations.stream()
                    .map(destination -> destination.portable().canonicalString())
                    .toList());
            // The client's cache would repeat a wrong id after the registry has been repaired.
            registry.reset();
        }
        var added = new ArrayList<EventWriter>();
        for (Destination destination : destinations) {
            AvroSchema schema = destination.portable();
            int id = idOf(destination.subject(), schema);
            if (ids != null) {
                ids.addRegistered(new SchemaIdStore.Entry(id, destination.subject(), schema.canonicalString()));
            }
            added.add(new EventWriter(id, destination.schema()));
            writers.put(destination, added.getLast());
        }
        return added;
    }

    private int idOf(String subject, AvroSchema schema) {
        try {
            return registry.register(subject, schema);
        } catch (RestClientException e) {
            if (e.getStatus() == 409 || e.getStatus() == 422) {
                throw new SchemaRefused(
                        "the schema registry refuses the schema of " + subject + ": " + e.getMessage(), e);
            }
            throw new RegistryUnavailable("the schema registry did not register " + subject + RegistryApi.status(e), e);
        } catch (IOException e) {
            throw new RegistryUnavailable("the schema registry cannot be reached to register " + subject, e);
        }
    }

    private record Destination(String topic, Schema schema) {

        String subject() {
            return topic + "-" + schema.getFullName();
        }

        AvroSchema portable() {
            return new AvroSchema(PortableSchema.of(schema));
        }
    }
}
