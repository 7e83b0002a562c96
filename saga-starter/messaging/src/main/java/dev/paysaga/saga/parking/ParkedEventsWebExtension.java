package dev.paysaga.saga.parking;

import dev.paysaga.saga.parking.ParkedEventsEndpoint.Result;
import java.util.UUID;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/** Over HTTP, an unknown id gets 404. */
@EndpointWebExtension(endpoint = ParkedEventsEndpoint.class)
public final class ParkedEventsWebExtension {
    private final ParkedEventsEndpoint endpoint;

    public ParkedEventsWebExtension(ParkedEventsEndpoint endpoint) {
        this.endpoint = endpoint;
    }

    @WriteOperation
    public WebEndpointResponse<Result> redrive(@Selector UUID id) {
        return response(endpoint.redrive(id));
    }

    @DeleteOperation
    public WebEndpointResponse<Result> skip(@Selector UUID id) {
        return response(endpoint.skip(id));
    }

    private static WebEndpointResponse<Result> response(Result result) {
        boolean unknown = result.outcome() == ParkedEvents.Outcome.UNKNOWN;
        return new WebEndpointResponse<>(
                result, unknown ? WebEndpointResponse.STATUS_NOT_FOUND : WebEndpointResponse.STATUS_OK);
    }
}
