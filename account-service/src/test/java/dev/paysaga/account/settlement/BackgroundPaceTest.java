package dev.paysaga.account.settlement;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackgroundPaceTest {

    @ParameterizedTest
    @CsvSource({"2, 0, 0", "2, 4, 0", "2, 5, 10", "2, 200, 400", "2, 60000, 1000", "0, 200, 0"})
    void a_pause_follows_the_work_before_it(int factor, long workedMillis, long pauseMillis) {
        assertThat(new BackgroundPace(factor).pauseAfter(MILLISECONDS.toNanos(workedMillis)))
                .isEqualTo(MILLISECONDS.toNanos(pauseMillis));
    }
}
