package dev.paysaga.cli.events;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.processes.StackFailure;
import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.avro.AvroSchemaProvider;
import io.confluent.kafka.schemaregistry.client.SchemaRegistryClient;
import io.confluent.kafka.schemaregistry.client.SchemaRegistryClientFactory;
import io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/** Reads and writes Avro values by their schemas in the registry, without generated classes. */
final class RegisteredAvro {

    private static final int PREFIX_LENGTH = 5;
    private static final int CACHED_SCHEMAS = 1_000;

    private final SchemaRegistryClient registry;
    private final Map<String, Map<Schema, Integer>> byTopic = new HashMap<>();

    RegisteredAvro(String registryUrl) {
        this.registry = SchemaRegistryClientFactory.newClient(
                List.of(registryUrl), CACHED_SCHEMAS, List.of(new AvroSchemaProvider()), Map.of(), Map.of());
    }

    record Decoded(int schemaId, String type, JsonNode content) {}

    /** Whether a value begins as in Confluent's wire format. */
    static boolean isAvro(byte[] value) {
        return value.length >= PREFIX_LENGTH && value[0] == 0;
    }

    /** @throws WrongEvent if the schema is unknown, or the bytes do not fit it */
    Decoded decode(byte[] value) {
        int id = ByteBuffer.wrap(value).getInt(1);
        Schema schema = schema(id);
        BinaryDecoder bytes =
                DecoderFactory.get().binaryDecoder(value, PREFIX_LENGTH, value.length - PREFIX_LENGTH, null);
        try {
            Object content = new GenericDatumReader<>(schema).read(null, bytes);
            if (!bytes.isEnd()) {
                throw new IOException("bytes are left over");
            }
            return new Decoded(id, schema.getName(), JsonEvents.json(content));
        } catch (IOException | RuntimeException e) {
            throw new WrongEvent("the bytes are no " + schema.getFullName() + " of schema id " + id + ": " + e);
        }
    }

    /** @throws WrongEvent if the schema is unknown, or the content does not fit it */
    byte[] encode(int schemaId, JsonNode content) {
        byte[] binary = JsonEvents.binary(schema(schemaId), content);
        return ByteBuffer.allocate(PREFIX_LENGTH + binary.length)
                .put((byte) 0)
                .putInt(schemaId)
                .put(binary)
                .array();
    }

    /** The latest record schemas of a topic's subjects, TOPIC-value or TOPIC-RECORD, with their ids. */
    Map<Schema, Integer> schemasOf(String topic) {
        return byTopic.computeIfAbsent(topic, this::load);
    }

    private Map<Schema, Integer> load(String topic) {
        var schemas = new HashMap<Schema, Integer>();
        try {
            for (String subject : registry.getAllSubjects()) {
                if (subject.matches(Pattern.quote(topic) + "-(?!key$)[^-]+")) {
                    int id = registry.getLatestSchemaMetadata(subject).getId();
                    schemas.put(schema(id), id);
                }
            }
        } catch (IOException | RestClientException e) {
            throw new StackFailure("Cannot read the schemas of " + topic + ": " + e.getMessage(), e);
        }
        schemas.keySet().removeIf(schema -> schema.getType() != Schema.Type.RECORD);
        return schemas;
    }

    private Schema schema(int id) {
        try {
            if (registry.getSchemaById(id) instanceof AvroSchema avro) {
                return avro.rawSchema();
            }
            throw new WrongEvent("schema id " + id + " is no Avro schema");
        } catch (IOException | RestClientException e) {
            throw new WrongEvent("the schema registry did not return schema id " + id + ": " + e.getMessage());
        }
    }
}
