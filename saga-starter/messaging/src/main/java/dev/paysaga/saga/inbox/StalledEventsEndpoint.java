package dev.paysaga.saga.inbox;

import java.util.List;
import java.util.UUID;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** Lists and parks this replica's stalled events through Spring Boot's actuator. It is off until the application grants access. */
@Endpoint(id = "stalledevents", defaultAccess = Access.NONE)
final class StalledEventsEndpoint {
    private static final int ACCEPTED = 202;

    private final StalledEvents events;

    StalledEventsEndpoint(StalledEvents events) {
        this.events = events;
    }

    @ReadOperation
    public List<StalledEvents.Entry> list() {
        return events.list();
    }

    @WriteOperation
    public WebEndpointResponse<StalledEvents.Entry> park(@Selector UUID id) {
        return events.park(id)
                .map(event -> new WebEndpointResponse<>(event, ACCEPTED))
                .orElseGet(() -> new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND));
    }
}
