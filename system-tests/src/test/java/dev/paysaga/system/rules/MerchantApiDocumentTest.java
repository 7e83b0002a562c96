package dev.paysaga.system.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.system.Repository;
import dev.paysaga.testtools.GeneratedDocument;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What order-service forwards and documents follows from the services' own OpenAPI documents. */
final class MerchantApiDocumentTest {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String GATEWAY = "order-service/src/main/resources/gateway/";

    private final Map<String, JsonNode> documents = new LinkedHashMap<>();
    private final JsonNode overlay;

    MerchantApiDocumentTest() throws IOException {
        for (String service : List.of("order", "inventory", "account", "notification")) {
            documents.put(service, JSON.readTree(Repository.ROOT.resolve("docs/openapi/" + service + ".json")));
        }
        try (InputStream yaml = getClass().getResourceAsStream("/openapi/overlay.yaml")) {
            overlay = JSON.valueToTree(new Yaml().<Object>load(yaml));
        }
    }

    @Test
    void each_merchant_route_is_forwarded() {
        GeneratedDocument.verify(GATEWAY + "routes.txt", api().routes());
    }

    @Test
    void the_merged_document_is_current() {
        GeneratedDocument.verify(GATEWAY + "openapi.json", api().document());
    }

    @Test
    void a_new_route_is_forwarded_and_documented_unless_only_operators_can_call_it() {
        addRoute("account", "/v1/vouchers", "accounts:read");
        addRoute("account", "/v1/audits", "ops:read");
        addRoute("account", "/v1/accounts/audits", "ops");

        assertThat(api().routes())
                .containsPattern("account +GET +/v1/vouchers\n")
                .containsPattern("operators +GET +/v1/accounts/audits\n")
                .doesNotContain("/v1/audits");
        assertThat(api().document()).contains("/v1/vouchers").doesNotContain("audits");
    }

    @Test
    void two_services_cannot_have_the_same_merchant_route() {
        addRoute("inventory", "/v1/accounts", "stock:write");

        assertThatThrownBy(api()::document).hasMessage("Two services have get /v1/accounts");
    }

    @Test
    void schemas_of_the_same_name_stay_apart_and_problems_are_joined() {
        ((ObjectNode) overlay).remove("names");

        JsonNode schemas = JSON.readTree(api().document()).at("/components/schemas");

        assertThat(schemas.at("/Page/properties").propertyNames()).contains("orders");
        assertThat(schemas.at("/Payment/properties/refunds/items/$ref").asString())
                .endsWith("/AccountRefund");
        assertThat(schemas.at("/AccountRefund/properties").propertyNames()).contains("attempts");
        assertThat(schemas.at("/Refund/properties").propertyNames()).contains("restock");
        assertThat(schemas.at("/Problem/properties").propertyNames()).contains("orderId", "available", "held");
    }

    @Test
    void the_merged_document_is_complete_and_has_nothing_for_operators() {
        JsonNode merged = JSON.readTree(api().document());

        assertThat(merged.findValuesAsString("$ref"))
                .isNotEmpty()
                .allSatisfy(ref -> assertThat(merged.at(ref.substring(1)).isObject())
                        .as(ref)
                        .isTrue());
        assertThat(merged.findValuesAsString("operationId"))
                .doesNotHaveDuplicates()
                .containsAll(overlay.path("examples").propertyNames());
        assertThat(merged.path("webhooks").propertyNames())
                .contains("order.paid", "webhook.ping")
                .doesNotContain("work_order.opened");
        assertThat(merged.path("paths").findValues("bearer").toString()).doesNotContain("ops");
    }

    @Test
    void the_suggested_token_can_call_every_route() {
        JsonNode merged = JSON.readTree(api().document());
        List<String> scopes = List.of(merged.at("/info/description")
                .asString()
                .replaceFirst("(?s).*--scope ", "")
                .split("\\s+"));

        assertThat(merged.path("paths").findValues("security"))
                .filteredOn(alternatives -> !alternatives.findValues("bearer").isEmpty())
                .isNotEmpty()
                .allMatch(alternatives -> alternatives.findValues("bearer").stream()
                        .anyMatch(needed -> needed.isEmpty()
                                || scopes.contains(needed.path(0).asString())));
    }

    private MerchantApi api() {
        return new MerchantApi(documents, overlay);
    }

    private void addRoute(String service, String path, String scope) {
        ((ObjectNode) documents.get(service).path("paths")).set(path, JSON.readTree("""
                {"get": {"operationId": "new", "security": [{"bearer": ["%s"]}], "responses": {}}}""".formatted(scope)));
    }
}
