package dev.paysaga.console.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.order.domain.SagaStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SagaPictureTest {

    @ParameterizedTest
    @CsvSource({
        "PT0.373S, +373 ms",
        "PT6.7S, +6.7 s",
        "PT2M53S, +2 min 53 s",
        "PT59M59S, +59 min 59 s",
        "PT3H5M, +3 h 5 min",
        "P3D, +3 d"
    })
    void the_time_of_a_step_has_seconds_for_the_first_hour(Duration after, String shown) {
        SagaPicture picture = SagaPicture.of(List.of(step(Duration.ZERO), step(after)), Set.of());

        assertThat(picture.rows().getLast().offset()).isEqualTo(shown);
    }

    private static SagaStep step(Duration after) {
        return new SagaStep(
                SagaStep.Kind.EVENT, SagaStep.Lane.ORDER, "OrderPlaced", Instant.EPOCH.plus(after), List.of(), 0, "");
    }
}
