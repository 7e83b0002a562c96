package dev.paysaga.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConsumerLagTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            # begin, committed, end, lag
             0,  4, 10, 6
             7,  4, 10, 3
            10,  4, 10, 0
             0, 12, 10, 0
            """)
    void only_records_that_kafka_still_has_count(long begin, long committed, long end, long lag) {
        assertThat(ConsumerLag.unread(begin, committed, end)).isEqualTo(lag);
    }
}
