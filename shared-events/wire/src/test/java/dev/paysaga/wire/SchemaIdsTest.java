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
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
        assertThat(registry.modes()).isEmpty();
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

    @ParameterizedTest
    @ValueSource(strings = {"READONLY", "READONLY_OVERRIDE", "IMPORT"})
    void a_refill_waits_until_the_registry_is_writable(String mode) {
        ConfluentWire wire = service(store, "post");
        registry.empty();
        registry.setGlobalMode(mode);
        int calls = registry.calls().size();

        assertThat(wire.checkIds().orElseThrow()).contains("the registry is in " + mode + " mode");
        assertThat(registry.calls().stream().skip(calls)).allMatch(call -> call.startsWith("GET "));

        registry.setGlobalMode("READWRITE");
        assertThat(wire.checkIds()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"READONLY", "IMPORT"})
    void a_subject_that_its_owner_has_locked_is_not_refilled_but_its_ids_stay_free(String mode) {
        ConfluentWire wire = service(store, "post");
        int id = id(wire.encode("post", SENT));
        registry.empty();
        registry.setMode(SUBJECT, mode);

        assertThat(wire.checkIds().orElseThrow()).contains(SUBJECT + " is in " + mode + " mode");
        assertThat(registry.modes()).isEqualTo(Map.of(SUBJECT, mode));
        assertThat(registry.add(FOREIGN)).isGreaterThan(id);
        assertThat(registry.ids()).doesNotContain(id);
    }

    @Test
    void a_start_keeps_the_owners_import_mode_and_names_it() {
        store.add(new SchemaIdStore.Entry(registry.add(SUBJECT, OLD_VERSION), SUBJECT, OLD_VERSION));
        registry.setMode(SUBJECT, "IMPORT");

        assertThatThrownBy(() -> service(store, "post"))
                .isInstanceOf(SchemaRefused.class)
                .hasMessageContainingAll(SUBJECT, "wrong mode IMPORT");
        assertThat(registry.modes()).isEqualTo(Map.of(SUBJECT, "IMPORT"));
    }

    @Test
    void a_mode_that_the_owner_sets_during_a_refill_stays() {
        ConfluentWire wire = service(store, "post");
        registry.empty();
        registry.beforeEachCall(call -> {
            if (call.startsWith("POST /subjects/" + SUBJECT)) {
                registry.setMode(SUBJECT, "READONLY");
            }
        });

        assertThat(wire.checkIds()).isPresent();
        assertThat(registry.modes()).isEqualTo(Map.of(SUBJECT, "READONLY"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("starter")
    void a_start_restores_the_modes_after_a_refill_that_was_killed_at_any_request(boolean hasOwnMode) {
        Map<String, String> modes = hasOwnMode ? Map.of(SUBJECT, "READWRITE") : Map.of();
        modes.forEach(registry::setMode);
        ConfluentWire wire = service(store, "post");
        byte[] sent = wire.encode("post", SENT);

        for (int request = 1; refillReaches(request, wire, () -> registry.failsWith(503, "")); request++) {
            registry.recovers();
            now = now.plus(Duration.ofMinutes(1));
            wire = service(store, "post");

            assertThat(registry.modes()).as("killed at request %s", request).isEqualTo(modes);
            assertThat(wire.encode("post", SENT)).isEqualTo(sent);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("starter")
    void another_replica_can_refill_between_any_two_requests(boolean hasOwnMode) {
        Map<String, String> modes = hasOwnMode ? Map.of(SUBJECT, "READWRITE") : Map.of();
        modes.forEach(registry::setMode);
        ConfluentWire wire = service(store, "post");
        ConfluentWire other = service(store, "post");
        var faultOfOther = new AtomicReference<Optional<String>>();

        for (int request = 1; refillReaches(request, wire, () -> faultOfOther.set(other.checkIds())); request++) {
            assertThat(faultOfOther.get()).isEmpty();
            assertThat(registry.ids()).contains(id(wire.encode("post", SENT)));
            assertThat(registry.modes()).as("before request %s", request).isEqualTo(modes);
        }
    }

    @Test
    void a_refill_continues_while_it_makes_progress_although_others_end_its_import_mode() {
        for (int version = 1; version <= 4; version++) {
            registry.add(SUBJECT, FOREIGN.replace("Telegram", "Telegram" + version));
        }
        ConfluentWire wire = service(store, "post");
        Set<Integer> ids = registry.ids();
        registry.empty();
        var imports = new AtomicInteger();
        registry.beforeEachCall(call -> {
            if (call.startsWith("POST /subjects/" + SUBJECT) && imports.incrementAndGet() % 2 == 0) {
                registry.setMode(SUBJECT, "READWRITE");
            }
        });

        assertThat(wire.checkIds()).isEmpty();
        assertThat(registry.ids()).containsAll(ids);
    }

    /** Empties the registry, and runs the action before that request of the refill. False if the refill has fewer requests. */
    private boolean refillReaches(int request, ConfluentWire wire, Runnable action) {
        var remaining = new AtomicInteger(request);
        registry.empty();
        registry.beforeEachCall(call -> {
            if (remaining.decrementAndGet() == 0) {
                action.run();
            }
        });
        wire.checkIds();
        registry.beforeEachCall(call -> {});
        return remaining.get() <= 0;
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
