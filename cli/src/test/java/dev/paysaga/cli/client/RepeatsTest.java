package dev.paysaga.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class RepeatsTest {

    @Test
    void a_route_is_silent_if_none_of_its_requests_got_a_response() {
        var repeats = new Repeats();
        repeats.gaveUp("POST", "/v1/orders/1/cancel");
        repeats.answered("POST", "/v1/orders/2/cancel", Duration.ZERO);
        repeats.answered("GET", "/v1/orders/1", Duration.ZERO);
        repeats.gaveUp("GET", "/v1/orders/2");
        repeats.gaveUp("POST", "/v1/orders/1/captures");
        repeats.gaveUp("GET", "/v1/orders?limit=1");

        assertThat(repeats.silentRoutes()).containsExactly("GET /v1/orders", "POST /v1/orders/{id}/captures");
    }
}
