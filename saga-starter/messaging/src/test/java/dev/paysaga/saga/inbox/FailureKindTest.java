package dev.paysaga.saga.inbox;

import static dev.paysaga.saga.inbox.FailureKind.FINAL;
import static dev.paysaga.saga.inbox.FailureKind.TEMPORARY;
import static dev.paysaga.saga.inbox.FailureKind.UNEXPECTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.core.JsonParseException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.charset.MalformedInputException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.dao.EmptyResultDataAccessException;

final class FailureKindTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final HandlerProperties DECLARED = new HandlerProperties(
            3,
            SECOND,
            List.of(NumberFormatException.class, UnsupportedOperationException.class),
            List.of(IllegalArgumentException.class, FileNotFoundException.class));

    static Stream<Arguments> failures() {
        return Stream.of(
                arguments(new NullPointerException(), UNEXPECTED),
                arguments(new EmptyResultDataAccessException(1), UNEXPECTED),
                arguments(new SQLException("unique", "23505"), UNEXPECTED),
                arguments(new SQLException("deadlock", "40P01"), TEMPORARY),
                arguments(new UncheckedIOException(new IOException()), TEMPORARY),
                arguments(new UncheckedIOException(new JsonParseException("malformed")), UNEXPECTED),
                arguments(new JsonParseException(null, "of a date", new ArithmeticException()), UNEXPECTED),
                arguments(new JsonParseException(null, "cut off", new SocketTimeoutException()), TEMPORARY),
                arguments(new MalformedInputException(1), UNEXPECTED),
                arguments(new IllegalArgumentException(), FINAL),
                arguments(new NumberFormatException("the nearest class decides"), TEMPORARY),
                arguments(new IllegalStateException(new UnsupportedOperationException()), TEMPORARY),
                arguments(new IllegalArgumentException("outermost", new UnsupportedOperationException()), FINAL),
                arguments(new UncheckedIOException(new FileNotFoundException()), FINAL));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void declarations_take_precedence_over_the_defaults(Throwable failure, FailureKind kind) {
        assertThat(FailureKind.of(failure, DECLARED)).isEqualTo(kind);
    }

    @Test
    void pauses_double_up_to_30_seconds() {
        assertThat(IntStream.of(1, 2, 5, 6, 1_000).mapToObj(DECLARED::pauseAfter))
                .map(Duration::toSeconds)
                .containsExactly(1L, 2L, 16L, 30L, 30L);
    }

    @Test
    void contradictory_declarations_are_refused() {
        List<Class<?>> io = List.of(IOException.class);

        assertThatThrownBy(() -> new HandlerProperties(3, SECOND, io, io)).hasMessageContaining("both");
        assertThatThrownBy(() -> new HandlerProperties(3, SECOND, io, List.of(String.class)))
                .hasMessageContaining("java.lang.String");
    }
}
