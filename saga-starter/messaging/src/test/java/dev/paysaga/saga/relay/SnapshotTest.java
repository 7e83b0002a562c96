package dev.paysaga.saga.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SnapshotTest {

    /** The log has the lower 32 bits of an id as an unsigned int; ids above 2^32 = 4294967296 test the overflow. */
    @ParameterizedTest(name = "{0} sees {1}: {2}")
    @CsvSource({
        "'10:10:', 9, true",
        "'10:10:', 10, false",
        "'10:20:10,15', 9, true",
        "'10:20:10,15', 10, false",
        "'10:20:10,15', 14, true",
        "'10:20:10,15', 15, false",
        "'10:20:10,15', 20, false",
        "'3000000000:3000000000:', 2999999999, true",
        "'3000000000:3000000000:', 3000000000, false",
        "'4294967300:4294967306:4294967303', 4294967295, true",
        "'4294967300:4294967306:4294967303', 5, true",
        "'4294967300:4294967306:4294967303', 7, false",
        "'4294967300:4294967306:4294967303', 10, false",
    })
    void what_it_sees(String snapshot, long transaction, boolean seen) {
        assertThat(Snapshot.parse(snapshot).sees((int) transaction)).isEqualTo(seen);
    }

    @Test
    void a_text_of_another_form_is_refused() {
        assertThatThrownBy(() -> Snapshot.parse("10:20"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("10:20");
    }
}
