package dev.paysaga.system.rules;

import dev.paysaga.notification.domain.WebhookType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.PathContainer;
import org.springframework.util.StringUtils;
import org.springframework.web.util.pattern.PathPatternParser;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Derives the merchant API from the services' OpenAPI documents: one merged document, and the routes that order-service forwards.
 * An operation belongs to it unless only operators' scopes can call it.
 */
final class MerchantApi {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String SCHEMAS = "#/components/schemas/";
    private static final String PROBLEM = "Problem";

    private record Operation(String service, String method, String path, ObjectNode node) {

        boolean isForMerchants() {
            JsonNode security = node.path("security");
            return security.isEmpty() || security.valueStream().anyMatch(MerchantApi::isMerchantScope);
        }

        String route(String target) {
            return "%-12s %-6s %s\n".formatted(target, method.toUpperCase(Locale.ROOT), path);
        }
    }

    private final Map<String, JsonNode> documents;
    private final JsonNode overlay;
    private final List<Operation> operations = new ArrayList<>();

    /** By name in the merged document. */
    private final Map<String, ObjectNode> schemas = new TreeMap<>();

    /** From {@code service.Name} to the name in the merged document. */
    private final Map<String, String> names = new LinkedHashMap<>();

    /**
     * @param documents by service; of two schemas with one name, that of the earlier service keeps it
     * @param overlay what the services' documents lack: {@code info}, {@code tags}, {@code names} and {@code examples}
     */
    MerchantApi(Map<String, JsonNode> documents, JsonNode overlay) {
        this.documents = documents;
        this.overlay = overlay;
        documents.forEach((service, document) -> document.path("paths")
                .forEachEntry((path, item) -> item.forEachEntry(
                        (method, node) -> operations.add(new Operation(service, method, path, (ObjectNode) node)))));
    }

    /** The allowlist, with the operators' routes that its patterns would otherwise match. */
    String routes() {
        List<Operation> forwarded = operations.stream()
                .filter(operation -> !operation.service().equals("order") && operation.isForMerchants())
                .toList();
        return "# Generated from docs/openapi: see docs/contribute/development.md. Routes of \"operators\" are not forwarded.\n"
                + operations.stream()
                        .filter(operation -> forwarded.stream().anyMatch(other -> overlaps(other, operation)))
                        .map(operation ->
                                operation.route(forwarded.contains(operation) ? operation.service() : "operators"))
                        .collect(Collectors.joining());
    }

    private static boolean overlaps(Operation pattern, Operation other) {
        return PathPatternParser.defaultInstance.parse(pattern.path()).matches(PathContainer.parsePath(other.path()));
    }

    String document() {
        ObjectNode merged = JSON.createObjectNode().put("openapi", "3.1.1");
        merged.set("info", overlay.path("info"));
        // Relative to the document's own URL, so that it also holds below a context path.
        merged.putArray("servers").addObject().put("url", ".");
        ArrayNode tags = merged.putArray("tags");
        overlay.path("tags").forEach(tag -> tags.add(((ObjectNode) tag.deepCopy()).without("paths")));
        ObjectNode paths = merged.putObject("paths");
        operations.stream().filter(Operation::isForMerchants).forEach(operation -> {
            if (paths.withObjectProperty(operation.path()).replace(operation.method(), merge(operation)) != null) {
                throw new IllegalStateException("Two services have " + operation.method() + " " + operation.path());
            }
        });
        ObjectNode webhooks = merged.putObject("webhooks");
        documents.forEach((service, document) -> document.path("webhooks").forEachEntry((type, webhook) -> {
            if (!WebhookType.of(type).orElseThrow().isFor(true)) {
                webhooks.set(type, resolve(service, webhook));
            }
        }));
        ObjectNode components = merged.putObject("components");
        components.putObject("schemas").setAll(schemas);
        components.set("securitySchemes", documents.values().iterator().next().at("/components/securitySchemes"));
        return JSON.writer()
                        .with(new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n")))
                        .writeValueAsString(merged)
                + "\n";
    }

    private ObjectNode merge(Operation operation) {
        ObjectNode merged = resolve(operation.service(), operation.node());
        merged.putArray("tags").add(tag(operation.path()));
        merged.withArrayProperty("security").removeIf(rule -> !isMerchantScope(rule));
        String scopes = merged.path("security").findValues("bearer").stream()
                .map(scope -> "`" + scope.path(0).asString() + "`")
                .collect(Collectors.joining(" or "));
        if (!scopes.isEmpty()) {
            // Swagger UI shows scopes for OAuth flows only.
            merged.put("description", (merged.path("description").asString("") + "\n\nScope: " + scopes).strip());
        }
        JsonNode example =
                overlay.path("examples").path(merged.path("operationId").asString());
        if (!example.isMissingNode()) {
            merged.withObject("/requestBody/content/application~1json").set("example", example);
        }
        if (!operation.service().equals("order")) {
            addGatewayResponses(merged);
        }
        return merged;
    }

    private static void addGatewayResponses(ObjectNode operation) {
        Map<String, JsonNode> responses = new TreeMap<>();
        operation.path("responses").forEachEntry(responses::put);
        for (HttpStatus status : List.of(HttpStatus.BAD_GATEWAY, HttpStatus.GATEWAY_TIMEOUT)) {
            ObjectNode response =
                    JSON.createObjectNode().put("description", status.getReasonPhrase() + ": unavailable");
            response.withObject("/content/application~1problem+json/schema").put("$ref", SCHEMAS + PROBLEM);
            response.putArray("x-problem-types").add("urn:paysaga:problem:unavailable");
            responses.putIfAbsent(Integer.toString(status.value()), response);
        }
        operation.putObject("responses").setAll(responses);
    }

    /** The tag with the longest prefix of this path; for a new resource, its name. */
    private String tag(String path) {
        return overlay.path("tags")
                .valueStream()
                .flatMap(tag -> tag.path("paths")
                        .valueStream()
                        .map(prefix ->
                                Map.entry(prefix.asString(), tag.path("name").asString())))
                .filter(tag -> path.startsWith(tag.getKey()))
                .max(Comparator.comparing(tag -> tag.getKey().length()))
                .map(Map.Entry::getValue)
                .orElseGet(() -> StringUtils.capitalize(path.split("/")[2].replace('-', ' ')));
    }

    private static boolean isMerchantScope(JsonNode rule) {
        return rule.path("bearer")
                .valueStream()
                .noneMatch(scope -> scope.asString().matches("ops(:.*)?"));
    }

    /** A copy that refers to the schemas of the merged document, which gains those that it lacks. */
    private ObjectNode resolve(String service, JsonNode node) {
        ObjectNode copy = (ObjectNode) node.deepCopy();
        for (JsonNode owner : copy.findParents("$ref")) {
            String name = owner.path("$ref").asString().substring(SCHEMAS.length());
            ((ObjectNode) owner).put("$ref", SCHEMAS + schema(service, name));
        }
        return copy;
    }

    private String schema(String service, String name) {
        String key = service + "." + name;
        if (names.containsKey(key)) {
            return names.get(key);
        }
        String merged = overlay.path("names").path(key).asString(name.replaceFirst("(?<=.)View$", ""));
        while (!merged.equals(PROBLEM) && names.containsValue(merged)) {
            merged = StringUtils.capitalize(service) + merged;
        }
        names.put(key, merged);
        ObjectNode schema = resolve(service, documents.get(service).at("/components/schemas/" + name));
        // Only Problem gets here twice. Each service adds its extension members.
        schemas.merge(merged, schema, (known, other) -> {
            other.path("properties").forEachEntry(known.withObjectProperty("properties")::putIfAbsent);
            return known;
        });
        return merged;
    }
}
