package dev.paysaga.saga.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.AdmissionProperties.OtherSenders;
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
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueDecoderTest {

    private final MockSchemaRegistryClient registry = new MockSchemaRegistryClient();
    private final ConfluentWire wire = new ConfluentWire(registry);

    @ParameterizedTest
    @CsvSource(textBlock = """
            APPLY,                false, /other,    valid,    applied
            APPLY,                false, /other,    broken,   blocks its key
            PARK,                 true,  /owner,    valid,    applied
            PARK,                 true,  /admitted, valid,    applied
            PARK,                 true,  /admitted, broken,   blocks its key
            PARK,                 true,  /other,    valid,    parked alone
            PARK,                 false, ,          valid,    parked alone
            PARK,                 false, ,          broken,   parked alone
            PARK_UNLESS_UPGRADED, false, /other,    valid,    parked alone
            PARK_UNLESS_UPGRADED, true,  /other,    valid,    applied
            PARK_UNLESS_UPGRADED, true,  ,          valid,    applied
            PARK_UNLESS_UPGRADED, true,  ,          broken,   parked alone
            PARK_UNLESS_UPGRADED, true,  /owner,    broken,   blocks its key
            """)
    void the_sender_decides_what_becomes_of_a_record(
            OtherSenders others, boolean upgraded, @Nullable String source, String value, String expected)
            throws Exception {
        assertThat(outcome(
                        new AdmissionProperties(others, List.of("/admitted"), UnknownTypes.PARK),
                        upgraded,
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
        var settings = new AdmissionProperties(OtherSenders.APPLY, List.of(), unknown);

        assertThat(outcome(settings, false, Map.of("ce_type", type), value)).isEqualTo(expected);
        assertThat(outcome(settings, false, Map.of("ce_type", type), value))
                .as("with the cached schema")
                .isEqualTo(expected);
    }

    private String outcome(AdmissionProperties settings, boolean upgraded, Map<String, String> headers, String value)
            throws Exception {
        var catalog = new OwnedCounters();
        var decoder = new ValueDecoder(
                wire, catalog, new Senders(catalog, settings, () -> upgraded), settings.unknownTypes(), null, null);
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
