package dev.paysaga.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SustainedRunTest {

    /** 100 orders per second for 600 s are 60,000 orders, and 700 events per second. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # refused | late | unread events              | seconds to reconcile       | ends early | failure
            0         | 0    | 5 5 5 5 5 5 5 5            | 0 30 60 0 30 60 0 30       | false      | none
            1         | 0    | 5 5 5 5 5 5 5 5            | 0 0 0 0 0 0 0 0            | true       | refused orders: 1
            0         | 600  | 5 5 5 5 5 5 5 5            | 0 0 0 0 0 0 0 0            | false      | none
            0         | 601  | 5 5 5 5 5 5 5 5            | 0 0 0 0 0 0 0 0            | true       | p99 is above 5 s
            0         | 0    | 5 9000 5 9000 5 5 705 9000 | 0 0 0 0 0 0 0 0            | false      | none
            0         | 0    | 9000 5 5 5 5 5 706 9000    | 0 0 0 0 0 0 0 0            | false      | the backlog grew from 5 to 706 unread events
            0         | 0    | 5 5 5 5 5 5 5 5            | 10 40 70 50 80 110 71 100  | false      | the backlog grew from 10 to 71 seconds to reconcile
            """)
    void a_rate_is_sustained_without_a_refusal_late_orders_or_a_growing_backlog(
            long refused, long late, String unread, String unreconciled, boolean early, String failure) {
        var run = new SustainedRun(100, Duration.ofMinutes(10), refused, late, samples(unread), samples(unreconciled));

        assertThat(run.failure().orElse("none")).isEqualTo(failure);
        assertThat(run.earlyFailure().isPresent()).isEqualTo(early);
    }

    @ParameterizedTest
    @CsvSource({"398, 355", "100, 90", "60, 50", "50, 45", "10, 9", "2, 1", "1, 0"})
    void the_next_rate_is_about_a_tenth_lower(int rate, int next) {
        assertThat(SustainedRun.below(rate)).isEqualTo(next);
    }

    private static List<Long> samples(String text) {
        return Pattern.compile(" ").splitAsStream(text).map(Long::valueOf).toList();
    }
}
