package dev.paysaga.saga.openapi;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Serves the document. It is made at the first request, so that it does not delay the start. */
@RestController
final class ApiDocumentEndpoint {

    private final String service;
    private final String mountedAt;
    private final ObjectProvider<RequestMappingHandlerMapping> mappings;
    private final ObjectProvider<ApiContribution> contributions;
    private volatile byte @Nullable [] document;

    ApiDocumentEndpoint(
            String service,
            String mountedAt,
            ObjectProvider<RequestMappingHandlerMapping> mappings,
            ObjectProvider<ApiContribution> contributions) {
        this.service = service;
        this.mountedAt = mountedAt;
        this.mappings = mappings;
        this.contributions = contributions;
    }

    @GetMapping(path = "/v3/api-docs", produces = MediaType.APPLICATION_JSON_VALUE)
    byte[] document() {
        byte[] known = document;
        if (known == null) {
            // Concurrent first requests each make it, with the same result.
            known = JsonMapper.builder()
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .build()
                    .writeValueAsBytes(ApiDocument.of(
                            service,
                            mountedAt,
                            mappings.getObject().getHandlerMethods(),
                            contributions.orderedStream().toList()));
            document = known;
        }
        return known;
    }
}
