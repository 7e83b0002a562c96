package dev.paysaga.saga.batching;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacerTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            nothing to do,             0,    8,  0
            a lone item,               1, 9000,  0
            light load,                2,    4,  1
            more arrivals,             5,    4,  4
            the same under contention, 5,   20, 20
            large but cheap,         400,    4, 12
            saturated,                50, 9000, 50
            a backlog,               500,  100,  0
            """)
    void the_pause_follows_the_load(String load, int size, long tookMillis, long pauseMillis) {
        assertThat(new Pacer(500).pauseNanos(size, tookMillis * 1_000_000)).isEqualTo(pauseMillis * 1_000_000);
    }
}
