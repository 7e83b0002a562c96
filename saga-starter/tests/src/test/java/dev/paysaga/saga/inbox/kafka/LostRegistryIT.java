package dev.paysaga.saga.inbox.kafka;

import static dev.paysaga.saga.inbox.Counters.counter;
import static dev.paysaga.saga.inbox.kafka.Replica.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.saga.inbox.Bumped;
import dev.paysaga.saga.inbox.Counted;
import dev.paysaga.saga.inbox.Counters;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.RegistryUnavailable;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.jdbc.core.JdbcTemplate;

/** A real schema registry loses its schemas. */
@Timeout(600)
final class LostRegistryIT {

    private static final KafkaBroker BROKER = KafkaBroker.shared();
    private static final String COUNTED = Counters.COUNTS + "-" + Counted.SCHEMA$.getFullName();
    private static final Schema INVOICE =
            SchemaBuilder.record("Invoice").fields().requiredString("number").endRecord();

    private static Apicurio registry;

    private final PostgresDatabase database = PostgresServer.shared().createDatabase("schemas");

    @BeforeAll
    static void start() throws Exception {
        registry = new Apicurio();
        await("the registry", registry::responds);
    }

    @AfterAll
    static void stop() {
        registry.close();
    }

    @BeforeEach
    void empty() throws Exception {
        Replica.emptyTopics(BROKER);
        registry.empty();
    }

    @Test
    void a_running_service_restores_all_versions_of_its_schemas_with_their_ids() throws Exception {
        registry.register("invoices", INVOICE);
        Schema earlier = SchemaBuilder.record(Counted.SCHEMA$.getFullName())
                .fields()
                .requiredString("counter")
                .requiredLong("total")
                .requiredString("note")
                .optionalString("unit")
                .endRecord();
        int earlierId = registry.register(COUNTED, earlier);
        try (var service = started(consumer())) {
            int id = registry.register(COUNTED, Counted.SCHEMA$);
            await("both versions", () -> service.count("registered_schemas") == 2);

            registry.empty();

            await("the schemas", () -> registry.schema(id) != null && registry.schema(earlierId) != null);
            assertThat(registry.schema(id)).isEqualTo(Counted.SCHEMA$);
            assertThat(registry.schema(earlierId)).isEqualTo(earlier);
            assertThat(isReady(service)).isTrue();
        }
    }

    @Test
    void the_ids_of_a_stopped_service_stay_free_and_its_events_wait_for_it() throws Exception {
        started(consumer()).close();
        Map<String, Object> producer = service(PostgresServer.shared().createDatabase("producer"));
        producer.put("saga.produces", Counters.BUMPS);
        producer.put("saga.consumer.enabled", false);
        int id;
        try (var service = started(producer)) {
            id = idOfBumps(service);
            service.publishWithType(new Bumped(counter(1), 1, "before the loss"));
        }

        registry.empty();

        try (var service = started(consumer())) {
            assertThat(registry.register("invoices", INVOICE)).isGreaterThan(id);
            await("the event", () -> service.forward().failure() != null || service.count("parked_events") > 0);
            assertThat(service.count("parked_events")).isZero();

            try (var returned = started(producer)) {
                assertThat(idOfBumps(returned)).isEqualTo(id);
            }
            await("its effect", () -> !service.notes(1).isEmpty());
        }
    }

    @Test
    void a_service_whose_id_has_another_meaning_is_unready_until_the_registry_is_repaired() throws Exception {
        try (var service = started(consumer())) {
            int id = registry.register(COUNTED, Counted.SCHEMA$);

            registry.reassign(id, INVOICE);

            await("unready", () -> !isReady(service));
            assertThat(reason(service)).contains("id " + id, COUNTED, "Invoice");
            assertThatThrownBy(() -> wire(service).encode(Counters.COUNTS, new Counted()))
                    .isInstanceOf(RegistryUnavailable.class);

            registry.empty();

            await("ready", () -> isReady(service));
            assertThat(wire(service).encode(Counters.COUNTS, new Counted())).startsWith(0, 0, 0, 0, id);
        }
    }

    @Test
    void a_service_adopts_a_registry_with_other_ids_only_after_its_stored_ids_are_deleted() throws Exception {
        started(consumer()).close();
        registry.empty();
        registry.register("invoices", INVOICE);

        try (var service = Replica.start(consumer())) {
            await("the check", () -> isReady(service) || reason(service).contains("Invoice"));
            assertThat(isReady(service)).isFalse();
        }
        new JdbcTemplate(database.dataSource()).update("delete from registered_schemas");

        started(consumer()).close();
    }

    @Test
    void a_read_only_registry_is_refilled_only_when_it_is_writable_again() throws Exception {
        try (var service = started(consumer())) {
            int id = registry.register(COUNTED, Counted.SCHEMA$);
            registry.setMode("READONLY");
            try {
                registry.empty();

                assertThat(wire(service).checkIds().orElseThrow()).contains("the registry is in READONLY mode");
                assertThat(registry.schema(id)).isNull();
            } finally {
                registry.setMode("READWRITE");
            }

            await("the schema", () -> Counted.SCHEMA$.equals(registry.schema(id)));
        }
    }

    private static Replica started(Map<String, Object> properties) {
        var service = Replica.start(properties);
        await("listening", service.consumers::isListening);
        return service;
    }

    private static int idOfBumps(Replica service) {
        return ByteBuffer.wrap(wire(service).encode(Counters.BUMPS, new Bumped()))
                .getInt(1);
    }

    private static ConfluentWire wire(Replica service) {
        return service.context.getBean(ConfluentWire.class);
    }

    private static boolean isReady(Replica service) {
        return service.context.getBean(ApplicationAvailability.class).getReadinessState()
                == ReadinessState.ACCEPTING_TRAFFIC;
    }

    private static String reason(Replica service) {
        return service.context.getBean(Readiness.class).health().getDetails().toString();
    }

    private Map<String, Object> consumer() {
        return service(database);
    }

    private static Map<String, Object> service(PostgresDatabase database) {
        var properties = new HashMap<>(TestServers.properties(database, BROKER));
        properties.put("saga.relay.enabled", false);
        properties.put("saga.schema-registry-url", registry.url());
        properties.put("saga.partitions", 1);
        properties.put("spring.application.name", database.name().replace('_', '-'));
        return properties;
    }
}
