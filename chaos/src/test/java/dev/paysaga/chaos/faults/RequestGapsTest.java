package dev.paysaga.chaos.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RequestGapsTest {

    @ParameterizedTest
    @CsvSource({"9, false", "10, true", "20, true", "21, false", "35, true", "41, false"})
    void only_a_request_that_was_acknowledged_during_a_fault_is_sent_again(long second, boolean covered) {
        var gaps = new RequestGaps();
        gaps.add(Instant.ofEpochSecond(10), Instant.ofEpochSecond(20));
        gaps.add(Instant.ofEpochSecond(30), Instant.ofEpochSecond(40));

        assertThat(gaps.cover(Instant.ofEpochSecond(second))).isEqualTo(covered);
    }
}
