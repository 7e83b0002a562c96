package dev.paysaga.chaos.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.paysaga.cli.client.NoResponse;
import dev.paysaga.reconciliation.Difference;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class ClientOutcomesTest {

    private final ClientOutcomes outcomes = new ClientOutcomes(new Promises());

    static Stream<Arguments> endings() {
        return Stream.of(
                arguments(new NoResponse("why", Duration.ZERO), List.of()),
                arguments(new NoResponse("why", Duration.ofSeconds(59)), List.of()),
                arguments(new NoResponse("why", Duration.ofSeconds(60)), List.of("lasting-server-error")),
                arguments(new UncheckedIOException("why", new IOException()), List.of()),
                arguments(new NullPointerException("why"), List.of("client-crashed")));
    }

    @ParameterizedTest
    @MethodSource("endings")
    void a_client_that_gives_up_is_counted_and_a_crash_or_a_lasting_500_is_a_finding(
            RuntimeException ending, List<String> findings) {
        outcomes.run("client 1", () -> {});
        outcomes.run(
                "client 2",
                () -> Concurrently.run(List.of(() -> {}, () -> {
                    throw ending;
                })));

        assertThat(outcomes.started()).isEqualTo(2);
        assertThat(outcomes.finished()).isEqualTo(1);
        assertThat(outcomes.firstReason()).isEqualTo("why");
        assertThat(outcomes.failures()).map(Difference::rule).isEqualTo(findings);
    }
}
