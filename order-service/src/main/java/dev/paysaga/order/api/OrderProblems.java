package dev.paysaga.order.api;

import dev.paysaga.order.domain.Outcome;
import dev.paysaga.order.domain.Refusal;
import dev.paysaga.order.domain.request.Validation;
import dev.paysaga.order.domain.request.Validation.Invalid;
import dev.paysaga.order.domain.request.Validation.Valid;
import dev.paysaga.saga.web.FieldError;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.saga.web.Problem;
import java.util.Locale;
import java.util.UUID;
import org.springframework.http.HttpStatus;

/** Turns invalid and refused requests into problems (RFC 9457). */
final class OrderProblems {

    private OrderProblems() {}

    /** @throws InvalidRequest with all violations, by field */
    static <T> T requireValid(Validation<T> validation) {
        return switch (validation) {
            case Valid<T>(T value) -> value;
            case Invalid<T> invalid ->
                throw new InvalidRequest(invalid.violations().stream()
                        .map(violation -> new FieldError(violation.field(), violation.message()))
                        .toList());
        };
    }

    static Problem refused(Outcome.Refused refused) {
        return Problem.of(status(refused.refusal()), type(refused.refusal()), refused.detail());
    }

    static Problem noSuchOrder(UUID orderId) {
        return Problem.notFound("Order " + orderId);
    }

    /** 409 for a conflict with the present state, 422 for a request that exceeds a limit. */
    private static HttpStatus status(Refusal refusal) {
        return switch (refusal) {
            case OUT_TRADE_NO_CONFLICT,
                    ORDER_NOT_CANCELABLE,
                    ORDER_NOT_CAPTURABLE,
                    CAPTURE_NO_CONFLICT,
                    ORDER_NOT_REFUNDABLE,
                    ORDER_CHANGED,
                    NO_REFERENCE,
                    ALREADY_PAID,
                    NOT_MARKED,
                    MARK_PENDING,
                    REFUND_NO_CONFLICT -> HttpStatus.CONFLICT;
            case CAPTURE_LINES_INVALID,
                    REFUND_NOT_REPLACEABLE,
                    REFUND_EXCEEDS_CAPTURED,
                    RESTOCK_EXCEEDS_COMMITTED,
                    TOO_MANY_REFUNDS -> HttpStatus.UNPROCESSABLE_CONTENT;
        };
    }

    private static String type(Refusal refusal) {
        return refusal.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
