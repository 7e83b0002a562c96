package dev.paysaga.saga.openapi;

import static dev.paysaga.saga.openapi.Schemas.ordered;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.springframework.http.HttpMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;

/** The OpenAPI 3.1 document of one service: everything below {@code /v1/} that has a controller. */
final class ApiDocument {

    private static final String RULES = """
            A POST can be sent again with the same Idempotency-Key: it has one effect and gets the same response. Unknown \
            fields of a request are refused; responses can gain fields. Money is an integer of minor units, with the \
            number of decimals of ISO 4217. Distinguish problems by their type, not by their text.""";

    /** Extension members of the problems of the operators' API, which every service has. */
    private static final Map<String, Class<?>> PROBLEM_MEMBERS = Map.of(
            "parkedEventId",
            UUID.class,
            "handled",
            int.class,
            "workOrderId",
            UUID.class,
            "action",
            String.class,
            "refusal",
            String.class,
            "refusalDetail",
            String.class);

    private ApiDocument() {}

    /**
     * The document as plain maps and lists.
     *
     * @param mountedAt prefix of the service's paths, such as its context path; can be empty
     */
    static Map<String, Object> of(
            String service,
            String mountedAt,
            Map<RequestMappingInfo, HandlerMethod> handlers,
            List<ApiContribution> contributions) {
        var schemas = new Schemas();
        Map<String, Map<String, Map<String, Object>>> paths = new TreeMap<>();
        for (Operation operation : operations(handlers)) {
            paths.computeIfAbsent(operation.path(), any -> new LinkedHashMap<>())
                    .merge(
                            operation.method().name().toLowerCase(java.util.Locale.ROOT),
                            operation.describe(schemas),
                            SharedOperation::join);
        }
        Map<String, Object> problem = problem(schemas, contributions);
        Map<String, Object> components = new TreeMap<>(schemas.components());
        components.put("Problem", problem);
        Map<String, Object> document =
                ordered("openapi", "3.1.1", "info", ordered("title", service, "version", "v1", "description", RULES));
        document.put("servers", List.of(ordered("url", mountedAt.isEmpty() ? "/" : mountedAt)));
        document.put("paths", paths);
        Map<String, Object> webhooks = new TreeMap<>();
        contributions.forEach(contribution -> webhooks.putAll(contribution.webhooks()));
        if (!webhooks.isEmpty()) {
            document.put("webhooks", webhooks);
        }
        document.put(
                "components",
                ordered(
                        "schemas",
                        components,
                        "securitySchemes",
                        ordered(
                                "bearer",
                                ordered(
                                        "type",
                                        "http",
                                        "scheme",
                                        "bearer",
                                        "bearerFormat",
                                        "API key or JWT",
                                        "description",
                                        "An API key (psk_...), or an RS256 JWT with the claims sub, exp, scope and, for a merchant, merchant_id."))));
        return document;
    }

    private static List<Operation> operations(Map<RequestMappingInfo, HandlerMethod> handlers) {
        List<Operation> operations = new ArrayList<>();
        handlers.forEach((mapping, handler) -> {
            for (String path : mapping.getPatternValues()) {
                if (path.startsWith("/v1/")) {
                    mapping.getMethodsCondition()
                            .getMethods()
                            .forEach(method ->
                                    operations.add(new Operation(path, HttpMethod.valueOf(method.name()), handler)));
                }
            }
        });
        operations.sort(Comparator.comparing(Operation::path)
                .thenComparing(operation -> operation.method().name())
                .thenComparing(Operation::id));
        return operations;
    }

    /** RFC 9457. */
    private static Map<String, Object> problem(Schemas schemas, List<ApiContribution> contributions) {
        Map<String, Object> error = ordered(
                "type",
                "object",
                "properties",
                ordered("field", ordered("type", "string"), "message", ordered("type", "string")),
                "required",
                List.of("field", "message"));
        Map<String, Object> properties = ordered(
                "type",
                ordered("type", "string", "format", "uri"),
                "title",
                ordered("type", "string"),
                "status",
                ordered("type", "integer", "format", "int32"),
                "detail",
                ordered("type", "string"),
                "instance",
                ordered("type", "string", "format", "uri"),
                "errors",
                ordered("type", "array", "items", error));
        Map<String, Class<?>> members = new TreeMap<>(PROBLEM_MEMBERS);
        contributions.forEach(contribution -> members.putAll(contribution.problemMembers()));
        members.forEach((name, type) -> properties.put(name, schemas.response(type)));
        return ordered(
                "type",
                "object",
                "description",
                "RFC 9457. Some types have extension members.",
                "properties",
                properties,
                "required",
                List.of("detail", "status", "title", "type"));
    }
}
