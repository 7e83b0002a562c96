package dev.paysaga.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class SpreadTest {

    @Test
    void the_median_of_an_odd_number_of_values_is_the_one_in_the_middle() {
        assertThat(Spread.of(List.of(0.3, 0.1, 9.0))).isEqualTo(new Spread(0.3, 0.1, 9.0));
    }

    @Test
    void the_median_of_an_even_number_of_values_is_between_the_two_in_the_middle() {
        assertThat(Spread.of(List.of(4.0, 1.0, 2.0, 9.0))).isEqualTo(new Spread(3.0, 1.0, 9.0));
    }

    @Test
    void there_is_no_median_of_nothing() {
        assertThatThrownBy(() -> Spread.of(List.of())).isInstanceOf(IllegalArgumentException.class);
    }
}
