package dev.paysaga.order.domain.request;

import java.util.List;
import java.util.function.Function;

/**
 * The result of validating a request.
 *
 * @param <T> what a valid request becomes
 */
public sealed interface Validation<T> {

    static <T> Validation<T> invalid(String field, String message) {
        return new Invalid<>(List.of(new Violation(field, message)));
    }

    /** Converts the value of a valid request. */
    default <R> Validation<R> map(Function<T, R> conversion) {
        return switch (this) {
            case Valid<T>(T value) -> new Valid<>(conversion.apply(value));
            case Invalid<T> invalid -> new Invalid<>(invalid.violations());
        };
    }

    /** The request is valid. */
    record Valid<T>(T value) implements Validation<T> {}

    /**
     * The request is invalid.
     *
     * @param violations all that is wrong with it, by field; at least one
     */
    record Invalid<T>(List<Violation> violations) implements Validation<T> {

        public Invalid {
            if (violations.isEmpty()) {
                throw new IllegalArgumentException("an invalid request has at least one violation");
            }
            violations = List.copyOf(violations);
        }
    }
}
