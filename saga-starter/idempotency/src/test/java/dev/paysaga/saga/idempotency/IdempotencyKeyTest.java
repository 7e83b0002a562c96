package dev.paysaga.saga.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paysaga.saga.web.Problem;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class IdempotencyKeyTest {

    static Stream<Arguments> accepted() {
        return Stream.of(
                Arguments.of("8e03978e-40d5-43dd-bc93-6894a57f9324", "8e03978e-40d5-43dd-bc93-6894a57f9324"),
                Arguments.of("\"8e03978e-40d5-43dd-bc93-6894a57f9324\"", "8e03978e-40d5-43dd-bc93-6894a57f9324"),
                Arguments.of(" k ", "k"),
                Arguments.of("\"a\\\"b\\\\c\"", "a\"b\\c"),
                Arguments.of("\"a\";p=1", "a"),
                Arguments.of("\"a\" ; p; q=\"x; y\"", "a"),
                Arguments.of("a\"b", "a\"b"),
                Arguments.of("a\\b", "a\\b"),
                Arguments.of("!#~,;=", "!#~,;="),
                Arguments.of("k".repeat(255), "k".repeat(255)),
                Arguments.of("\"" + "k".repeat(255) + "\"", "k".repeat(255)));
    }

    @ParameterizedTest
    @MethodSource
    void accepted(String line, String value) {
        assertThat(key(line)).isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "a b",
                "\"",
                "\"\"",
                "\"a",
                "\"a\"b",
                "\"a\";",
                "\"a\";p=1, \"b\"",
                "\"a\", \"b\"",
                "\"a\\b\"",
                "\"a\\",
                "\"a b\"",
                "a\tb",
                "k\u00e9y",
                "\u007f",
                "a\u0000"
            })
    void malformed(String line) {
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> key(line))
                .satisfies(problem -> assertThat(problem.slug()).isEqualTo("idempotency-key-malformed"));
    }

    @Test
    void a_key_above_255_characters_is_malformed() {
        assertThatExceptionOfType(Problem.class).isThrownBy(() -> key("k".repeat(256)));
    }

    @Test
    void two_headers_are_malformed_and_no_header_is_missing() {
        assertThatExceptionOfType(Problem.class).isThrownBy(() -> key("a", "a"));
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> IdempotencyKey.parse(List.of()))
                .satisfies(problem -> assertThat(problem.slug()).isEqualTo("idempotency-key-missing"));
    }

    private static String key(String... lines) {
        return IdempotencyKey.parse(Arrays.asList(lines));
    }
}
