package dev.paysaga.saga.openapi;

import java.util.Map;

/** A bean that adds to the OpenAPI document what the signatures of controllers do not show. */
public interface ApiContribution {

    /** The types of the extension members that the service adds with {@code Problem.with}, by name. */
    default Map<String, Class<?>> problemMembers() {
        return Map.of();
    }

    /** The requests that the service sends, by name. Each value is serialized to JSON and must be an OpenAPI Path Item Object. */
    default Map<String, Object> webhooks() {
        return Map.of();
    }
}
