package dev.paysaga.saga.outbox.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.outbox.internal.RunningTime.Period;
import dev.paysaga.saga.outbox.internal.RunningTime.Relayed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All times are minutes, and it is minute 10,000. */
final class RunningTimeTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            no stop                              | 0-10000                     | 9000
            a pause of an hour                   | 0-9500 9560-10000           | 9000
            a stop within the retention          | 0-5000 9900-10000           | 4100
            a stop that lasts                    | 0-5000                      | 4000
            a stop before the retention          | 0-5000 8000-10000           | 9000
            a stop that brings an earlier one in | 0-2000 4500-5000 9900-10000 | 1600
            no record                            |                             | 9000
            """)
    void a_retention_counts_only_running_time(String name, @Nullable String periods, long start) {
        assertThat(running(periods).start(Duration.ofMinutes(1_000))).isEqualTo(at(start));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            while the relay ran       | 0-10000           | 1000 | 1130
            shortly before a stop     | 0-5000 9000-10000 | 4900 | 5000
            too shortly before a stop | 0-5000 9000-10000 | 4990 | 9000
            while the relay was down  | 0-5000 9000-10000 | 6000 | 9000
            a moment ago              | 0-10000           | 9990 |
            """)
    void a_row_was_sent_by_the_time_that_the_relay_was_next_seen_to_be_current(
            String name, String periods, long created, @Nullable Long sentBy) {
        assertThat(running(periods).sentBy(at(created))).isEqualTo(sentBy == null ? null : at(sentBy));
    }

    @Test
    void the_last_rows_before_a_stop_were_sent_when_the_relay_last_recorded_its_progress() {
        var stopped = new Period(at(0), at(5_000), new Relayed(at(5_004), at(5_005)));
        var time = new RunningTime(List.of(stopped, new Period(at(9_000), at(10_000), null)), at(10_000));

        assertThat(time.sentBy(at(5_003))).isEqualTo(at(5_005));
        assertThat(time.sentBy(at(5_004))).isEqualTo(at(9_000));
    }

    private static RunningTime running(@Nullable String periods) {
        return new RunningTime(
                Stream.ofNullable(periods)
                        .flatMap(all -> Stream.of(all.split(" ", -1)))
                        .map(period -> period.split("-", -1))
                        .map(ends -> new Period(at(Long.parseLong(ends[0])), at(Long.parseLong(ends[1])), null))
                        .toList(),
                at(10_000));
    }

    private static Instant at(long minute) {
        return Instant.ofEpochSecond(minute * 60);
    }
}
