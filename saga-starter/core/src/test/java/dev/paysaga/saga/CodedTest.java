package dev.paysaga.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class CodedTest {

    private enum Light implements Coded {
        RED(10),
        GREEN(20);

        private final int code;

        Light(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    @Test
    void a_constant_is_found_by_its_code() {
        assertThat(Coded.of(Light.class, 20)).isEqualTo(Light.GREEN);
        assertThatThrownBy(() -> Coded.of(Light.class, 30))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("no Light has the code 30");
    }
}
