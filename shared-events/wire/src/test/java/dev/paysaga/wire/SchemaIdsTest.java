package dev.paysaga.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.wire.letters.LetterLost;
import dev.paysaga.wire.letters.LetterSent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Services that keep their schema ids, with a registry that has Confluent's import mode. */
final class SchemaIdsTest {

    private static final LetterSent SENT = new LetterSent(UUID.randomUUID(), 20L, List.of(), null);
    private static final LetterLost LOST = new LetterLost(UUID.randomUUID());
    private static final String SUBJECT = "post-dev.paysaga.wire.letters.LetterSent";
    private static final String OLD_VERSION =
            PortableSchema.of(ConfluentWireTest.oldLetterSent()).toString();
    private static final String FOREIGN = "{\"type\":\"record\",\"name\":\"Telegram\",\"fields\":[]}";
    private static final String IMPORTS = "PUT /mode/.*";

    private final Store store = new Store();
    private RegistryStub registry;
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");

    @BeforeEach
    void start() throws IOException {
        registry = new RegistryStub();
    }

    @AfterEach
    void stop() {
        registry.close();
    }

    @Test
    void a_check_of_an_intact_registry_is_one_request() {
        ConfluentWire wire = service(store, "post", "lost-property");
        int calls = registry.calls().size();
        int accesses = store.accesses;

        assertThat(wire.checkIds()).isEmpty();
        wire.decode(wire.encode("post", SENT), "LetterSent");

        assertThat(registry.calls()).hasSize(calls + 1);
        assertThat(store.accesses).isEqualTo(accesses);
    }

    @Test
    void an_emptied_registry_is_refilled_and_gives_new_schemas_higher_ids() {
        int old = registry.add(SUBJECT, OLD_VERSION);
        ConfluentWire wire = service(store, "post");
        byte[] sent = wire.encode("post", SENT);
        int ofAnotherService = id(service(new Store(), "lost-property").encode("lost-property", LOST));
        registry.empty();

        assertThat(wire.checkIds()).isEmpty();

        assertThat(registry.schema(old)).isEqualTo(OLD_VERSION);
        assertThat(ConfluentWire.of(registry.url()).decode(sent)).isEqualTo(SENT);
        assertThat(registry.add(FOREIGN)).isGreaterThan(ofAnotherService);
        assertThat(registry.subjectsInImportMode()).isEmpty();
    }

    @Test
    void a_new_schema_is_registered_only_after_the_refill() {
        byte[] sent = service(store, "post").encode("post", SENT);
        registry.empty();
        ConfluentWire upgraded = service(store);

        assertThat(id(upgraded.encode("lost-property", LOST))).isGreaterThan(id(sent));
        assertThat(upgraded.encode("post", SENT)).isEqualTo(sent);
    }

    @Test
    void another_producers_version_is_kept_once_it_has_been_read() {
        ConfluentWire wire = service(store, "post");
        byte[] sent = wire.encode("post", SENT);
        int theirs = registry.add(SUBJECT, registry.schema(id(sent)).replace("An event", "Their event"));

        wire.decode(ByteBuffer.wrap(sent).putInt(1, theirs).array());
        wire.checkIds();

        assertThat(store.load()).extracting(SchemaIdStore.Entry::id).contains(theirs);
    }

    @Test
    void without_the_permission_to_import_nothing_is_published_until_the_schemas_are_back() {
        ConfluentWire wire = service(store, "post");
        byte[] sent = wire.encode("post", SENT);
        String schema = registry.schema(id(sent));
        registry.forbids(IMPORTS);
        registry.empty();

        assertThat(wire.checkIds().orElseThrow()).contains("has lost", SUBJECT, "HTTP 403");
        assertThatThrownBy(() -> wire.encode("post", SENT)).isInstanceOf(RegistryUnavailable.class);
        assertThatThrownBy(() -> wire.decode(new byte[] {0, 0, 0, 0, 7})).isInstanceOf(RegistryUnavailable.class);
        assertThatThrownBy(() -> service(store, "post")).hasMessageContaining("has lost");
        assertThat(registry.ids()).isEmpty();

        registry.failsWith(503, "");
        assertThat(wire.checkIds()).as("during an outage").isPresent();

        registry.recovers();
        registry.put(id(sent), schema);
        assertThat(wire.checkIds()).isEmpty();
        assertThat(wire.encode("post", SENT)).isEqualTo(sent);
    }

    @Test
    void a_registry_that_ignores_imported_ids_is_tried_once() {
        ConfluentWire wire = service(store, "post");
        registry.empty();
        registry.put(1, FOREIGN);
        registry.ignoresImportedIds();

        assertThat(wire.checkIds().orElseThrow()).contains("ignores the ids");
        now = now.plus(Duration.ofMinutes(1));
        assertThat(wire.checkIds()).isPresent();

        assertThat(registry.ids()).hasSize(2);
    }

    @Test
    void nothing_is_added_to_a_registry_that_has_other_schemas_under_the_ids() {
        service(store, "post", "lost-property");
        registry.empty();
        int taken = registry.add(FOREIGN);

        assertThatThrownBy(() -> service(store, "post", "lost-property"))
                .hasMessageContainingAll("schema id " + taken, SUBJECT, "Telegram");
        assertThat(registry.ids()).containsExactly(taken);
    }

    @Test
    void a_login_that_may_only_register_works_and_notices_changed_ids_at_a_start() {
        registry.forbids("(GET|PUT) .*");
        service(store, "post", "lost-property");
        ConfluentWire restarted = service(store, "post", "lost-property");
        assertThat(restarted.checkIds()).isEmpty();

        registry.empty();

        assertThatThrownBy(() -> service(store, "lost-property")).hasMessageContainingAll(SUBJECT, "LetterLost");
        registry.add(FOREIGN);
        assertThatThrownBy(() -> service(store, "post")).hasMessageContaining("has changed the id");
    }

    @Test
    void an_old_version_that_was_deleted_stays_deleted() {
        int old = registry.add(SUBJECT, OLD_VERSION);
        service(store, "post");
        registry.delete(old);
        Set<Integer> ids = registry.ids();

        assertThat(service(store, "post").checkIds()).isEmpty();
        assertThat(registry.ids()).isEqualTo(ids);
    }

    @Test
    void the_deletion_of_another_producers_version_does_not_stop_the_service() {
        service(store, "post");
        int theirs = registry.add(SUBJECT, OLD_VERSION);
        service(store, "post");
        registry.forbids(IMPORTS);
        registry.delete(theirs);

        assertThat(service(store, "post").checkIds()).isEmpty();
    }

    @Test
    void an_outage_stops_neither_valid_nor_invalid_events_with_known_schemas() {
        byte[] lost = ConfluentWire.of(registry.url()).encode("lost-property", LOST);
        ConfluentWire wire = service(store, "post");
        wire.decode(lost);
        registry.failsWith(503, "");

        assertThat(wire.checkIds()).isEmpty();
        assertThat(wire.decode(wire.encode("post", SENT))).isEqualTo(SENT);
        assertThat(wire.decode(lost, "LetterLost")).isEqualTo(LOST);
        assertThatThrownBy(() -> wire.decode(lost, "LetterSent")).isInstanceOf(UndecodableEvent.class);
    }

    @Test
    void a_wrong_schema_does_not_stay_cached_after_a_repair() {
        ConfluentWire producer = ConfluentWire.of(registry.url());
        byte[] lost = producer.encode("lost-property", LOST);
        String right = registry.schema(id(lost));
        registry.put(id(lost), registry.schema(id(producer.encode("post", SENT))));
        ConfluentWire redriving = service(store);
        ConfluentWire checking = service(store);
        assertThatThrownBy(() -> redriving.decode(lost, "LetterLost")).isInstanceOf(UndecodableEvent.class);
        assertThatThrownBy(() -> checking.decode(lost)).isInstanceOf(UndecodableEvent.class);

        registry.put(id(lost), right);

        assertThat(redriving.decode(lost, "LetterLost")).isEqualTo(LOST);
        for (int check = 0; check < 60; check++) {
            checking.checkIds();
        }
        registry.failsWith(503, "");
        assertThatThrownBy(() -> checking.decode(lost)).as("no longer cached").isInstanceOf(RegistryUnavailable.class);
    }

    @Test
    void an_event_whose_schema_was_lost_waits_five_minutes_for_its_producer() {
        ConfluentWire consumer = service(store, "post");
        byte[] lost = service(new Store(), "lost-property").encode("lost-property", LOST);
        assertThatThrownBy(() -> consumer.decode(new byte[] {0, 0, 0, 0, 7}, "LetterLost"))
                .as("an unknown id without a loss")
                .isInstanceOf(UndecodableEvent.class);
        registry.empty();

        assertThatThrownBy(() -> consumer.decode(lost, "LetterLost")).isInstanceOf(RegistryUnavailable.class);
        now = now.plus(Duration.ofMinutes(5));
        assertThatThrownBy(() -> consumer.decode(lost, "LetterLost")).isInstanceOf(RegistryUnavailable.class);
        now = now.plus(Duration.ofMinutes(1));
        assertThatThrownBy(() -> consumer.decode(lost, "LetterLost")).isInstanceOf(UndecodableEvent.class);
    }

    /** As the starter starts it. */
    private ConfluentWire service(Store ids, String... produces) {
        var wire = ConfluentWire.of(new RegistrySettings(registry.url(), Map.of()), () -> now);
        wire.keepIdsIn(ids);
        wire.register(new ConfluentWireTest.Letters(), List.of(produces));
        wire.checkIds();
        return wire;
    }

    private static int id(byte[] value) {
        return ByteBuffer.wrap(value).getInt(1);
    }

    private static final class Store implements SchemaIdStore {

        private final List<Entry> entries = new ArrayList<>();
        private int accesses;

        @Override
        public List<Entry> load() {
            accesses++;
            return List.copyOf(entries);
        }

        @Override
        public void add(Entry entry) {
            accesses++;
            entries.add(entry);
        }
    }
}
