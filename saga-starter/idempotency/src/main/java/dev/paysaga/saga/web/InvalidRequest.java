package dev.paysaga.saga.web;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** 400 {@code invalid-request}: {@code errors} names each wrong field and the reason. */
public final class InvalidRequest extends Problem {

    /**
     * @param errors what is wrong; at least one
     * @throws IllegalArgumentException if there is none
     */
    public InvalidRequest(List<FieldError> errors) {
        this(errors, null);
    }

    /** A request with one wrong field. */
    public InvalidRequest(String field, String message) {
        this(List.of(new FieldError(field, message)), null);
    }

    /** @param cause the exception behind it, for the log */
    public InvalidRequest(List<FieldError> errors, @Nullable Throwable cause) {
        super(HttpStatus.BAD_REQUEST, "invalid-request", sentence(errors), cause);
        with("errors", List.copyOf(errors));
    }

    /** Refuses a list's query parameter {@code limit} unless it is from 1 to {@code max}. */
    public static void checkLimit(int limit, int max) {
        if (limit < 1 || limit > max) {
            throw new InvalidRequest("limit", "must be from 1 to " + max);
        }
    }

    private static String sentence(List<FieldError> errors) {
        if (errors.isEmpty()) {
            throw new IllegalArgumentException("an invalid request has at least one error");
        }
        return errors.stream()
                .map(error -> error.field() + " " + error.message())
                .collect(Collectors.joining("; ", "", "."));
    }
}
