package dev.paysaga.system.rules;

import java.io.IOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes {@code docs/reference/configuration.md} from the metadata that Spring Boot's annotation processor makes of the
 * {@code @ConfigurationProperties} records.
 */
final class ConfigurationDocument {

    private static final String METADATA = "META-INF/spring-configuration-metadata.json";

    /** Only tests and Paysaga's own launchers set these, so the page leaves them out. */
    private static final List<String> FOR_TESTS = List.of(
            "account.cards.first-retry",
            "account.cards.lease",
            "account.cards.longest-retry",
            "account.cards.payer-poll",
            "account.hold-poll",
            "account.refund-poll",
            "account.rollup",
            "inventory.reservation-poll",
            "inventory.stock-sums",
            "order.deadlines.poll",
            "paysaga.console.compose-demo",
            "paysaga.console.local-stack.command",
            "paysaga.console.local-stack.failovers",
            "paysaga.console.local-stack.ports",
            "paysaga.reconciliation.poll",
            "paysaga.webhooks.lease",
            "saga.idempotency.clean-up-interval");

    private ConfigurationDocument() {}

    static String text() throws IOException {
        var text = new StringBuilder("""
                # Configuration

                Paysaga's own properties. `saga.*` belongs to every service on `saga-starter`; `order.*`, `inventory.*` and
                `account.*` to the service of that name; `paysaga.reconciliation.*` and `paysaga.console.*` to the console. Spring
                Boot's own properties work, too, such as `spring.datasource.*` and `spring.kafka.*`; each service sets its own in `application.yml`.
                One Kafka default differs: a consumer fetches at most 4 MiB at once (`spring.kafka.consumer.properties.fetch.max.bytes`),
                because it keeps all of it in memory.

                Set a property on the command line (`--saga.web.max-body=1MB`), in the environment (`SAGA_WEB_MAXBODY=1MB`) or in
                `application.yml`. Durations: `500ms`, `30s`, `15m`, `3d`. Sizes: `256KB`, `1MB`.

                Generated from the code ([how](../contribute/development.md#refresh-generated-documents)).
                """);
        var groups = new TreeMap<String, TreeMap<String, JsonNode>>();
        for (JsonNode property : properties()) {
            String name = property.path("name").asString();
            if (FOR_TESTS.contains(name)) {
                continue;
            }
            groups.computeIfAbsent(name.substring(0, name.lastIndexOf('.')), any -> new TreeMap<>())
                    .merge(name, property, (one, other) -> one.has("defaultValue") ? one : other);
        }
        groups.forEach((group, properties) -> {
            text.append("\n## ")
                    .append(group)
                    .append("\n\n| property | type | default | meaning |\n| --- | --- | --- | --- |\n");
            properties.values().forEach(property -> text.append(row(property)));
        });
        return text.toString();
    }

    /** Those without a description, which the processor takes from the {@code @param} of the record's component. */
    static List<String> withoutMeaning() throws IOException {
        return properties().stream()
                .filter(property -> !property.has("description"))
                .map(property -> property.path("name").asString())
                .toList();
    }

    /** Names in {@link #FOR_TESTS} that are not properties. */
    static List<String> hiddenWithoutProperty() throws IOException {
        var names = new ArrayList<>(FOR_TESTS);
        properties().forEach(property -> names.remove(property.path("name").asString()));
        return names;
    }

    private static List<JsonNode> properties() throws IOException {
        var properties = new ArrayList<JsonNode>();
        for (URL file :
                Collections.list(ConfigurationDocument.class.getClassLoader().getResources(METADATA))) {
            try (var stream = file.openStream()) {
                for (JsonNode property : JsonMapper.shared().readTree(stream).path("properties")) {
                    // The processor also describes Spring Boot's own properties of our actuator endpoints.
                    if (property.path("sourceType").asString("").startsWith("dev.paysaga.")
                            && !property.path("name").asString().startsWith("management.")) {
                        properties.add(property);
                    }
                }
            }
        }
        return properties;
    }

    private static String row(JsonNode property) {
        return "| `%s` | %s | %s | %s |\n"
                .formatted(
                        property.path("name").asString(),
                        property.path("type")
                                .asString()
                                .replaceAll("[a-z]+\\.", "")
                                .replace("<", "\\<"),
                        value(property.path("defaultValue").asString("")),
                        sentence(property.path("description").asString("")));
    }

    /** The processor writes several values as {@code [5s, 30s]}. */
    private static String value(String value) {
        return value.isEmpty() ? "" : "`" + value.replaceAll("^\\[|]$", "") + "`";
    }

    /** The processor copies Javadoc tags. */
    private static String sentence(String description) {
        String text = description.replaceAll("\\{@code ([^}]*)}", "`$1`").replace("|", "\\|");
        return StringUtils.capitalize(text) + (text.endsWith(".") ? "" : ".");
    }
}
