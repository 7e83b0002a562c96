package dev.paysaga.console.order.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DisputeTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            needs_response,         1,  POSSIBLE
            warning_needs_response, 1,  POSSIBLE
            needs_response,         0,  TOO_LATE
            needs_response,         ,   NOT_ACCEPTED
            lost,                   ,   NOT_ACCEPTED
            under_review,           1,  SUBMITTED
            lost,                   1,  CLOSED
            warning_closed,         1,  CLOSED
            won,                    1,  WON
            """)
    void only_an_undecided_dispute_can_be_contested_and_only_before_its_deadline(
            String status, @Nullable Long secondsLeft, Dispute.Appeal appeal) {
        Instant dueBy = secondsLeft == null ? null : Instant.EPOCH.plusSeconds(secondsLeft);

        assertThat(new Dispute("dp_1", status, 1, 1, dueBy).appeal(Instant.EPOCH))
                .isEqualTo(appeal);
    }
}
