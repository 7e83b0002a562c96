package dev.paysaga.order.api;

import dev.paysaga.saga.openapi.ApiContribution;
import java.util.Map;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** The extension members of this service's problems, for its OpenAPI document. */
@Component
final class ProblemMembers implements ApiContribution {

    @Override
    public Map<String, Class<?>> problemMembers() {
        return Map.of(
                "orderId",
                UUID.class,
                "reason",
                String.class,
                "paidOrderId",
                UUID.class,
                "instructionsUrl",
                String.class);
    }
}
