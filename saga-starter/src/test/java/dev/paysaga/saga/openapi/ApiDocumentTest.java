package dev.paysaga.saga.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class ApiDocumentTest {

    @Test
    void the_prefix_of_a_mounted_service_is_named() {
        assertThat(ApiDocument.of("till", "/shop", Map.of(), List.of()))
                .containsEntry("servers", List.of(Map.of("url", "/shop")));
        assertThat(ApiDocument.of("till", "", Map.of(), List.of()))
                .containsEntry("servers", List.of(Map.of("url", "/")));
    }

    @Test
    void two_methods_that_differ_by_a_parameter_are_one_operation_with_either_response() throws Exception {
        var handlers = new LinkedHashMap<RequestMappingInfo, HandlerMethod>();
        handlers.put(get("name"), new HandlerMethod(new Things(), "read", String.class));
        handlers.put(get("!name"), new HandlerMethod(new Things(), "list", String.class));

        JsonNode operation = JsonMapper.shared()
                .valueToTree(ApiDocument.of("till", "", handlers, List.of()))
                .at("/paths/~1v1~1things/get");

        assertThat(operation.path("parameters").findValuesAsString("name")).containsExactly("colour", "name");
        assertThat(operation.path("parameters").values())
                .allMatch(parameter -> !parameter.path("required").asBoolean());
        assertThat(operation
                        .at("/responses/200/content/application~1json/schema/oneOf")
                        .findValuesAsString("$ref"))
                .containsExactly("#/components/schemas/Page", "#/components/schemas/Thing");
    }

    private static RequestMappingInfo get(String parameter) {
        return RequestMappingInfo.paths("/v1/things")
                .methods(RequestMethod.GET)
                .params(parameter)
                .build();
    }

    record Thing(String name) {}

    record Page(List<Thing> things) {}

    static final class Things {

        public Thing read(@RequestParam String name) {
            return new Thing(name);
        }

        public Page list(@RequestParam(required = false) @Nullable String colour) {
            return new Page(List.of());
        }
    }
}
