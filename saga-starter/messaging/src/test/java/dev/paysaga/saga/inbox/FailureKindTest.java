package dev.paysaga.saga.inbox;

import static dev.paysaga.saga.inbox.FailureKind.CONFLICT;
import static dev.paysaga.saga.inbox.FailureKind.FINAL;
import static dev.paysaga.saga.inbox.FailureKind.RACE;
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
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.dao.EmptyResultDataAccessException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.transaction.IllegalTransactionStateException;

final class FailureKindTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final HandlerProperties DECLARED = new HandlerProperties(
            null,
            SECOND,
            3,
            SECOND,
            List.of(NumberFormatException.class, UnsupportedOperationException.class),
            List.of(IllegalArgumentException.class, FileNotFoundException.class),
            List.of());

    static Stream<Arguments> failures() {
        return Stream.of(
                arguments(new NullPointerException(), UNEXPECTED),
                arguments(new EmptyResultDataAccessException(1), UNEXPECTED),
                arguments(new SQLException("unique", "23505"), UNEXPECTED),
                arguments(new SQLException("deadlock", "40P01"), RACE),
                arguments(new OptimisticLockingFailureException("stale"), CONFLICT),
                arguments(new OptimisticLockingFailureException("", new SQLException("concurrent", "40001")), RACE),
                arguments(new SQLException("connection is closed"), TEMPORARY),
                arguments(new SQLException("shutdown", "57P01"), TEMPORARY),
                arguments(new SQLException("read-only", "25006"), TEMPORARY),
                arguments(new SQLException("no such table", "42P01"), TEMPORARY),
                arguments(new SQLException("syntax", "42601"), UNEXPECTED),
                arguments(new SQLException("wrong type", "42804"), UNEXPECTED),
                arguments(new SQLException("no results", "02000"), UNEXPECTED),
                arguments(new SQLException("raised by a function", "P0001"), UNEXPECTED),
                arguments(new IllegalTransactionStateException("never"), UNEXPECTED),
                arguments(new KafkaException(new RecordTooLargeException()), UNEXPECTED),
                arguments(new SerializationException("registry", new SocketTimeoutException()), TEMPORARY),
                arguments(new NoSuchFileException("invoice.pdf"), UNEXPECTED),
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

        assertThatThrownBy(() -> new HandlerProperties(null, SECOND, 3, SECOND, io, io, List.of()))
                .hasMessageContaining("both");
        assertThatThrownBy(() -> new HandlerProperties(null, SECOND, 3, SECOND, io, List.of(String.class), List.of()))
                .hasMessageContaining("java.lang.String");
    }
}
