package dev.paysaga.notification.api;

import dev.paysaga.notification.domain.WebhookType;
import dev.paysaga.saga.openapi.ApiContribution;
import java.util.HashMap;
import java.util.Map;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The {@code webhooks} section of the OpenAPI document, from which receivers generate their types. */
@Component
final class WebhookOperations implements ApiContribution {

    @Override
    public Map<String, Object> webhooks() {
        Map<String, Object> webhooks = new HashMap<>();
        for (WebhookType type : WebhookType.values()) {
            webhooks.put(type.published(), Map.of("post", operation(type)));
        }
        return webhooks;
    }

    private static ObjectNode operation(WebhookType type) {
        ObjectNode schema =
                JsonMapper.shared().valueToTree(WebhookEventsApi.event(type).schema());
        schema.remove("$schema");
        ObjectNode operation = JsonMapper.shared()
                .createObjectNode()
                .put("operationId", type.published())
                .put("summary", schema.path("description").asString());
        // A webhook is signed and carries no bearer token.
        operation.putArray("security");
        addHeader(operation, "webhook-id", "The same for every attempt. Use it to drop duplicates.");
        addHeader(operation, "webhook-timestamp", "The time of this attempt, in seconds since 1970.");
        addHeader(operation, "webhook-signature", "Standard Webhooks signatures, separated by spaces.");
        operation
                .putObject("requestBody")
                .put("required", true)
                .putObject("content")
                .putObject("application/json")
                .set("schema", schema);
        ObjectNode responses = operation.putObject("responses");
        responses.putObject("2XX").put("description", "The webhook is delivered.");
        responses.putObject("410").put("description", "The endpoint is gone, and Paysaga disables it.");
        responses.putObject("default").put("description", "The attempt failed and is retried.");
        return operation;
    }

    private static void addHeader(ObjectNode operation, String name, String description) {
        operation
                .withArrayProperty("parameters")
                .addObject()
                .put("name", name)
                .put("in", "header")
                .put("required", true)
                .put("description", description)
                .putObject("schema")
                .put("type", "string");
    }
}
