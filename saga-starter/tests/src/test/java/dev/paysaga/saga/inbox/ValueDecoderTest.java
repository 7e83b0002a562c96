package dev.paysaga.saga.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.AdmissionProperties.UnknownTypes;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.EventRoute;
import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.client.MockSchemaRegistryClient;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueDecoderTest {

    private final MockSchemaRegistryClient registry = new MockSchemaRegistryClient();
    private final ConfluentWire wire = new ConfluentWire(registry);

    @ParameterizedTest
    @CsvSource(textBlock = """
            /owner,    valid,  applied
            /owner,    broken, blocks its key
            /admitted, valid,  applied
            /admitted, broken, blocks its key
            /other,    valid,  parked alone
            /other,    broken, parked alone
            ,          valid,  parked alone
            ,          broken, parked alone
            """)
    void the_sender_decides_what_becomes_of_a_record(@Nullable String source, String value, String expected)
            throws Exception {
        assertThat(outcome(
                        new AdmissionProperties(List.of("/admitted"), UnknownTypes.PARK),
                        source == null ? Map.of() : Map.of("ce_source", source),
                        value))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            IGNORE, Newer,   newer,    ignored
            IGNORE, Counted, unlisted, ignored
            IGNORE, Bumped,  newer,    blocks its key
            IGNORE, Newer,   broken,   blocks its key
            PARK,   Newer,   newer,    blocks its key
            PARK,   Counted, unlisted, blocks its key
            """)
    void an_unknown_type_is_ignored_unless_it_may_be_a_known_one(
            UnknownTypes unknown, String type, String value, String expected) throws Exception {
        var settings = new AdmissionProperties(List.of(), unknown);

        assertThat(outcome(settings, Map.of("ce_type", type, "ce_source", "/owner"), value))
                .isEqualTo(expected);
        assertThat(outcome(settings, Map.of("ce_type", type, "ce_source", "/owner"), value))
                .as("with the cached schema")
                .isEqualTo(expected);
    }

    @Test
    void a_topic_without_a_declared_sender_admits_every_record() {
        var senders = new Senders(new Counters(), new AdmissionProperties(List.of(), UnknownTypes.PARK));

        assertThat(senders.check(Counters.BUMPS, "/other")).isEqualTo(Senders.Verdict.ADMITTED);
        assertThat(senders.check(Counters.BUMPS, null)).isEqualTo(Senders.Verdict.ADMITTED);
    }

    @Test
    void a_plain_record_of_a_type_that_another_release_handles_is_not_read_as_a_known_one() {
        var catalog = new Counters();
        var plain = new PlainRecordDecoder() {
            @Override
            public Set<String> topics() {
                return Set.of(Counters.WISHES);
            }

            @Override
            public SpecificRecord decode(String topic, byte[] value) {
                return new Bumped();
            }
        };
        var senders = new Senders(catalog, new AdmissionProperties(List.of(), UnknownTypes.PARK));
        var decoder = new ValueDecoder(
                wire, catalog, senders, UnknownTypes.PARK, (topic, name) -> "later." + name, plain, null);

        assertThat(decoder.decode(Counters.WISHES, Map.of("ce_type", "Newer")::get, "{}".getBytes(UTF_8)))
                .isEqualTo(new ValueDecoder.Event(new JsonEvent("later.Newer", null)));
    }

    private String outcome(AdmissionProperties settings, Map<String, String> headers, String value) throws Exception {
        var catalog = new OwnedCounters();
        var decoder = new ValueDecoder(
                wire,
                catalog,
                new Senders(catalog, settings),
                settings.unknownTypes(),
                (topic, name) -> null,
                null,
                null);
        return switch (decoder.decode(Counters.BUMPS, headers::get, bytes(value))) {
            case ValueDecoder.Event event -> event.body() instanceof Bumped ? "applied" : "ignored";
            case ValueDecoder.Unusable unusable -> unusable.blocksKey() ? "blocks its key" : "parked alone";
        };
    }

    private byte[] bytes(String value) throws Exception {
        return switch (value) {
            case "valid" -> wire.encode(Counters.BUMPS, new Bumped(Counters.counter(1), 1, ""));
            case "unlisted" -> wire.encode(Counters.BUMPS, new Counted(Counters.counter(1), 1, ""));
            case "newer" ->
                ByteBuffer.allocate(5)
                        .put((byte) 0)
                        .putInt(registry.register(
                                "newer", new AvroSchema(Schema.createRecord("Newer", null, "later", false, List.of()))))
                        .array();
            default -> "{}".getBytes(UTF_8);
        };
    }

    private static final class OwnedCounters implements EventCatalog {
        @Override
        public EventRoute route(SpecificRecord event) {
            return new Counters().route(event);
        }

        @Override
        public Collection<Schema> schemasOf(String topic) {
            return new Counters().schemasOf(topic);
        }

        @Override
        public Optional<String> senderOf(String topic) {
            return Optional.of("/owner");
        }
    }
}
