package dev.paysaga.saga.inbox;

import com.zaxxer.hikari.HikariDataSource;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.saga.parking.ParkingAnnouncer;
import dev.paysaga.saga.parking.ParkingLot;
import dev.paysaga.saga.trace.Traces;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.client.MockSchemaRegistryClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The {@link InboxProcessor} of one replica on a real database; the test gives it its records. */
final class Shop implements AutoCloseable {

    static final String CONSUMER = "tally";

    private static final AdmissionProperties ADMISSION =
            new AdmissionProperties(List.of(), AdmissionProperties.UnknownTypes.PARK);

    final CountedStatements database;
    final JdbcTemplate jdbc;
    final Tally tally;
    final HandledTypes types;
    final InboxProcessor processor;
    final ParkedEvents parked;
    final WorkOrders workOrders;
    final TransactionTemplate transaction;
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();

    private final HikariDataSource pool;
    private final ConfluentWire wire;
    private final MockSchemaRegistryClient registry;
    private final Function<@Nullable List<String>, Shop> replicas;
    private final Map<String, Long> ends = new HashMap<>();

    /** @param removed null if it has the handler of bumps; otherwise its {@code saga.handlers.removed} */
    private Shop(
            PostgresDatabase database,
            MockSchemaRegistryClient registry,
            ParkingAnnouncer announcer,
            @Nullable List<String> removed,
            Participant<?>... more) {
        this.registry = registry;
        this.replicas = without -> new Shop(database, registry, announcer, without);
        this.pool = new HikariDataSource();
        pool.setJdbcUrl(database.url());
        pool.setUsername(database.username());
        pool.setPassword(database.password());
        pool.setMaximumPoolSize(4);
        this.wire = new ConfluentWire(registry);
        this.database = new CountedStatements(pool);
        this.jdbc = new JdbcTemplate(this.database);
        this.tally = new Tally(jdbc, Set.of(Counters.BUMPS, Counters.WISHES, Counters.MORE_WISHES), removed == null);
        this.transaction = new TransactionTemplate(new JdbcTransactionManager(this.database));
        this.workOrders = new WorkOrders(jdbc);
        var catalog = new Counters();
        var outbox = new Outbox(CONSUMER, jdbc, catalog, wire, () -> null, Traces.OFF);
        var lot = new ParkingLot(CONSUMER, jdbc, workOrders, outbox, announcer);
        List<Participant<?>> participants =
                Stream.<Participant<?>>concat(Stream.of(tally), Stream.of(more)).toList();
        this.types = new HandledTypes(jdbc, participants, catalog, removed == null ? List.of() : removed);
        this.processor = new InboxProcessor(
                CONSUMER,
                Participants.combine(participants),
                types,
                new RecordReader(
                        CONSUMER,
                        catalog,
                        new ValueDecoder(
                                wire,
                                catalog,
                                new Senders(catalog, ADMISSION),
                                ADMISSION.unknownTypes(),
                                types,
                                null,
                                null)),
                jdbc,
                transaction,
                lot,
                outbox,
                Traces.OFF,
                meters);
        this.parked = new ParkedEvents(CONSUMER, jdbc, transaction, processor, lot);
    }

    /** A shop with a database of its own. */
    static Shop open() {
        return open((parked, order) -> List.of());
    }

    static Shop open(ParkingAnnouncer announcer, Participant<?>... more) {
        PostgresDatabase database = PostgresServer.shared().createDatabase("tally");
        Flyway.configure()
                .dataSource(database.dataSource())
                .locations("classpath:db/saga")
                .placeholders(Map.of("relay_role", database.relayUsername()))
                .load()
                .migrate();
        var shop = new Shop(database, new MockSchemaRegistryClient(), announcer, null, more);
        shop.jdbc.execute(Tally.TABLES);
        return shop;
    }

    /** Another replica of the same service: its own connections and its own memory. */
    Shop replica() {
        return replicas.apply(null);
    }

    /** A replica of a release that ignores bumps. */
    Shop replicaWithoutHandler(String... removed) {
        return replicas.apply(List.of(removed));
    }

    /** An event {@code later.Newer}, which has no class here. */
    byte[] eventOfLaterRelease() throws Exception {
        var schema = new AvroSchema(Schema.createRecord("Newer", null, "later", false, List.of()));
        return ByteBuffer.allocate(5)
                .put((byte) 0)
                .putInt(registry.register("newer", schema))
                .array();
    }

    static UUID counter(int n) {
        return Counters.counter(n);
    }

    static UUID eventId(String name) {
        return EventIds.named(1_700_000_000_000L, name);
    }

    /** The next record of a topic's only partition, with an event id made of its words. */
    ConsumerRecord<byte[], byte[]> bump(int counter, long by, String note) {
        return bump(Counters.BUMPS, counter, by, note);
    }

    ConsumerRecord<byte[], byte[]> bump(String topic, int counter, long by, String note) {
        return record(
                topic,
                counter(counter).toString(),
                eventId(counter + "/" + by + "/" + note).toString(),
                wire.encode(topic, new Bumped(counter(counter), by, note)));
    }

    ConsumerRecord<byte[], byte[]> record(
            String topic, @Nullable String key, @Nullable String eventId, byte @Nullable [] value) {
        long offset = ends.merge(topic, 1L, Long::sum) - 1;
        var record = new ConsumerRecord<byte[], byte[]>(
                topic, 0, offset, key == null ? null : key.getBytes(StandardCharsets.UTF_8), value);
        if (eventId != null) {
            record.headers().add(CloudEventHeaders.ID, eventId.getBytes(StandardCharsets.UTF_8));
        }
        return record;
    }

    /** The notes of the bumps that took effect on a counter, in order. */
    List<String> notes(int counter) {
        return jdbc.queryForList(
                "select note from bumps where counter = ? order by seq", String.class, counter(counter));
    }

    long total(int counter) {
        return jdbc.queryForList("select total from counters where id = ?", Long.class, counter(counter)).stream()
                .findFirst()
                .orElse(0L);
    }

    int count(String table) {
        Integer count = jdbc.queryForObject("select count(*) from " + table, Integer.class);
        return count == null ? 0 : count;
    }

    double outcome(String outcome) {
        return meters.get("paysaga.inbox.events")
                .tag("outcome", outcome)
                .counter()
                .count();
    }

    @Override
    public void close() {
        pool.close();
    }
}
