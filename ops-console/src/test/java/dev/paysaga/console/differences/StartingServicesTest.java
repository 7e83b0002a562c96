package dev.paysaga.console.differences;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.client.Reply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StartingServicesTest {

    private final Map<String, Integer> statuses = new HashMap<>(Map.of("account", 200));
    private final List<String> asked = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    private final StartingServices starting = new StartingServices(List.of("order", "account"), this::ask, () -> now);

    private List<Reply<Void>> ask(List<String> services) {
        asked.addAll(services);
        return services.stream()
                .map(service -> new Reply<Void>(service, statuses.getOrDefault(service, 0), null, null))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "500, true", "503, true", "200, false", "400, false", "401, false"})
    void only_no_response_or_a_server_error_is_a_reason_to_wait(int status, boolean awaited) {
        statuses.put("order", status);

        assertThat(starting.areAwaited()).isEqualTo(awaited);
    }

    @Test
    void a_service_that_has_responded_is_not_asked_again() {
        assertThat(starting.areAwaited()).isTrue();
        statuses.put("order", 200);
        assertThat(starting.areAwaited()).isFalse();
        statuses.clear();
        assertThat(starting.areAwaited()).isFalse();

        assertThat(asked).containsExactly("order", "account", "order");
    }

    @Test
    void the_wait_ends_after_two_minutes() {
        now = Instant.EPOCH.plusSeconds(119);
        assertThat(starting.areAwaited()).isTrue();

        now = Instant.EPOCH.plusSeconds(120);
        assertThat(starting.areAwaited()).isFalse();
    }

    @Test
    void nothing_is_awaited_if_no_request_can_be_sent() {
        var withoutToken = new StartingServices(
                List.of("order"),
                services -> {
                    throw new IllegalStateException("no token");
                },
                () -> now);

        assertThat(withoutToken.areAwaited()).isFalse();
    }
}
