package dev.paysaga.events;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.junit.jupiter.api.Test;

/** Changed schemas are compatible with all published versions. */
final class PublishedSchemasTest {

    private static final boolean PUBLISH = Boolean.getBoolean("publish");

    private final Map<String, Schema> current = PublishedSchemas.current();
    private final Map<String, List<Schema>> versions = PublishedSchemas.versions();

    @Test
    void each_schema_is_compatible_with_all_published_versions_in_both_directions() {
        current.forEach((name, schema) -> assertThat(objections(name, schema)).isEmpty());
    }

    @Test
    void each_schema_is_stored_as_published() {
        List<String> unpublished = new ArrayList<>();
        current.forEach((name, schema) -> {
            List<Schema> published = versions.getOrDefault(name, List.of());
            if (published.isEmpty() || !published.getLast().toString().equals(schema.toString())) {
                if (PUBLISH && objections(name, schema).isEmpty()) {
                    PublishedSchemas.publish(name, published.size() + 1, schema);
                } else {
                    unpublished.add(name);
                }
            }
        });

        if (!unpublished.isEmpty()) {
            fail("changed since it was published, or new: " + unpublished
                    + ". If this is intended, store the new version"
                    + " with: mvn -pl shared-events -am package -Dtest=PublishedSchemasTest"
                    + " -Dsurefire.failIfNoSpecifiedTests=false -Dpublish=true");
        }
    }

    @Test
    void published_schemas_are_never_deleted() {
        assertThat(current.keySet()).containsAll(versions.keySet());
    }

    @Test
    void released_schema_versions_are_never_edited() throws Exception {
        var checksums = new TreeSet<String>();
        try (Stream<Path> releases = Files.list(Path.of("src/baseline/releases"))) {
            for (Path release : releases.toList()) {
                checksums.addAll(Files.readAllLines(release));
            }
        }

        assertThat(checksums).isNotEmpty().allSatisfy(line -> {
            String file = line.substring(line.lastIndexOf(' ') + 1);
            byte[] digest =
                    MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(Path.of("src/baseline/avro", file)));
            assertThat(HexFormat.of().formatHex(digest) + "  " + file).isEqualTo(line);
        });
    }

    @Test
    void a_file_has_the_name_of_its_record() {
        current.forEach((name, schema) -> assertThat(schema.getFullName()).isEqualTo("dev.paysaga.events." + name));
    }

    @Test
    void each_record_and_field_has_a_description() {
        List<String> undocumented = new ArrayList<>();
        for (Schema schema : current.values()) {
            if (isBlank(schema.getDoc())) {
                undocumented.add(schema.getFullName());
            }
            schema.getFields().stream()
                    .filter(field -> isBlank(field.doc()))
                    .forEach(field -> undocumented.add(schema.getFullName() + "." + field.name()));
        }

        assertThat(undocumented).isEmpty();
    }

    @Test
    void no_amount_is_a_floating_point_number() {
        current.forEach((name, schema) -> assertThat(schema.toString())
                .as(name)
                .doesNotContain("\"double\"")
                .doesNotContain("\"float\""));
    }

    @Test
    void each_event_has_one_topic_and_all_other_records_are_parts_of_events() {
        Set<String> parts = partsOfOthers(current.values());
        String events = current.values().stream()
                .map(Schema::getFullName)
                .filter(name -> !parts.contains(name))
                .sorted()
                .collect(joining("\n"));
        String catalog = PaymentSaga.topics().stream()
                .flatMap(topic -> new PaymentSaga().schemasOf(topic).stream())
                .map(Schema::getFullName)
                .sorted()
                .collect(joining("\n"));

        assertThat(catalog).isEqualTo(events);
    }

    @Test
    void every_topic_is_in_the_catalog() throws IllegalAccessException {
        Set<String> topics = new TreeSet<>();
        for (var constant : Topics.class.getFields()) {
            topics.add((String) constant.get(null));
        }

        assertThat(PaymentSaga.topics()).containsExactlyInAnyOrderElementsOf(topics);
    }

    private List<String> objections(String name, Schema schema) {
        return versions.getOrDefault(name, List.of()).stream()
                .flatMap(published -> SchemaEvolution.objections(published, schema).stream())
                .toList();
    }

    private static Set<String> partsOfOthers(Collection<Schema> schemas) {
        return schemas.stream()
                .flatMap(schema -> schema.getFields().stream())
                .flatMap(field -> namedTypes(field.schema()))
                .collect(Collectors.toSet());
    }

    private static Stream<String> namedTypes(Schema schema) {
        return switch (schema.getType()) {
            case RECORD, ENUM, FIXED -> Stream.of(schema.getFullName());
            case ARRAY -> namedTypes(schema.getElementType());
            case MAP -> namedTypes(schema.getValueType());
            case UNION -> schema.getTypes().stream().flatMap(PublishedSchemasTest::namedTypes);
            default -> Stream.empty();
        };
    }

    private static boolean isBlank(String text) {
        return text == null || text.isBlank();
    }
}
