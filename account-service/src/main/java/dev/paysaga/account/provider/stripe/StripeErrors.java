package dev.paysaga.account.provider.stripe;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.stripe.exception.ApiConnectionException;
import com.stripe.exception.AuthenticationException;
import com.stripe.exception.PermissionException;
import com.stripe.exception.StripeException;
import com.stripe.model.StripeError;
import dev.paysaga.account.provider.ProviderFailure;
import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.Outcome.Refused;
import dev.paysaga.account.provider.domain.Outcome.Trace;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.saga.StorableText;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Interprets errors as described in Stripe's "Advanced error handling". Messages can quote the API key, or a whole response with the
 * payer's data. So only codes are kept, and Stripe's own explanation of a refused page, which has no payer yet.
 */
final class StripeErrors {
    private static final Set<String> REFUSING_TYPES = Set.of("invalid_request_error", "card_error");
    private static final Set<String> TRANSIENT_CODES = Set.of("rate_limit", "lock_timeout", "idempotency_key_in_use");
    private static final Pattern PERMISSION = Pattern.compile("\\b(?:rak_)?(\\w{1,80}_(?:read|write))\\b");
    private static final Pattern KEY = Pattern.compile("([srp]k_(test|live)|whsec)_[\\w*]+");
    private static final int LONGEST_MESSAGE = 400;

    private StripeErrors() {}

    static Outcome outcome(ProviderCall call, Exception failure) {
        Trace trace = trace(failure);
        boolean start = call instanceof ProviderCall.Start;
        if (start && trace.keyRejected()) {
            return new Refused(Refused.KEY_REJECTED, false, trace);
        }
        // Without Stripe's error object, the status may be a proxy's.
        if (!(failure instanceof StripeException exception) || exception.getStripeError() == null) {
            return new Outcome.Unknown(false, trace);
        }
        StripeError error = exception.getStripeError();
        boolean replayed = hasHeader(error, "Idempotent-Replayed", "true");
        String code = requireNonNull(trace.detail());
        if (start && code.equals("idempotency_error")) {
            // Another release has sent this call with other parameters. Its page was never published.
            return new Outcome.Unknown(true, trace);
        }
        if ((trace.status() == 400 || trace.status() == 402)
                && REFUSING_TYPES.contains(String.valueOf(error.getType()))
                && !isTransient(code)) {
            // A capture or refund can be too large because an earlier send has executed.
            boolean amount = code.equals("amount_too_small")
                    || (start && code.equals("amount_too_large"))
                    || String.valueOf(error.getParam()).endsWith("[currency]");
            return new Refused(amount ? Refused.AMOUNT_NOT_SUPPORTED : code, replayed, explained(trace, error, start));
        }
        return new Outcome.Unknown(
                trace.status() >= 500 && (replayed || hasHeader(error, "Stripe-Should-Retry", "false")), trace);
    }

    static boolean isTransient(@Nullable String code) {
        return code != null && TRANSIENT_CODES.contains(code);
    }

    /** Stripe explains a mistake in the account's setup only in the message. */
    private static Trace explained(Trace trace, StripeError error, boolean withMessage) {
        String param = error.getParam() != null && error.getParam().matches("[\\w\\[\\].]{1,100}")
                ? ", param " + error.getParam()
                : "";
        String message = withMessage && error.getMessage() != null ? ": " + masked(error.getMessage()) : "";
        return new Trace(trace.status(), trace.requestId(), trace.detail() + param + message);
    }

    static String masked(String message) {
        String line = KEY.matcher(message).replaceAll("[key]").replaceAll("[\\p{C}\\s]+", " ");
        return StorableText.of(line.substring(0, Math.min(line.length(), LONGEST_MESSAGE)));
    }

    /** The permission that Stripe names as missing, if any. */
    static @Nullable String permission(PermissionException denied) {
        Matcher named = PERMISSION.matcher(masked(String.valueOf(denied.getMessage())));
        return named.find() ? named.group(1) : null;
    }

    static ProviderFailure failure(Exception failure) {
        Trace trace = trace(failure);
        String cause = (trace.status() == 0 ? "" : trace.status() + " ")
                + trace.detail()
                + (trace.requestId() == null ? "" : ", request " + trace.requestId());
        return trace.keyRejected()
                ? new ProviderFailure(ProviderFailure.Kind.KEY_REJECTED, "The Stripe API key was rejected: " + cause)
                : new ProviderFailure(ProviderFailure.Kind.UNAVAILABLE, "The request to Stripe failed: " + cause);
    }

    /** Tells a failure that concerns only the requested object from one of the whole account. */
    static ProviderFailure failureOfObject(Exception failure) {
        ProviderFailure general = failure(failure);
        Trace trace = trace(failure);
        return failure instanceof RuntimeException || (trace.status() == 400 && !isTransient(trace.detail()))
                ? new ProviderFailure(ProviderFailure.Kind.NOT_UNDERSTOOD, String.valueOf(general.getMessage()))
                : general;
    }

    private static Trace trace(Exception failure) {
        return switch (failure) {
            case ApiConnectionException e -> new Trace(0, null, e.getMessage());
            case PermissionException e ->
                new Trace(
                        403,
                        e.getRequestId(),
                        permission(e) instanceof String name ? "missing permission " + name : "missing permission");
            case AuthenticationException e ->
                new Trace(401, e.getRequestId(), code(requireNonNullElse(e.getCode(), "invalid_api_key")));
            case StripeException e ->
                new Trace(
                        requireNonNullElse(e.getStatusCode(), 0),
                        e.getRequestId(),
                        code(
                                e.getCode() != null || e.getStripeError() == null
                                        ? e.getCode()
                                        : e.getStripeError().getType()));
            default -> new Trace(0, null, failure.getClass().getSimpleName());
        };
    }

    /** Bounds text from a response before it is logged or stored. */
    static String code(@Nullable String text) {
        return text != null && text.matches("\\w{1,100}") ? text : "unreadable";
    }

    private static boolean hasHeader(StripeError error, String name, String value) {
        return error.getLastResponse().headers().allValues(name).contains(value);
    }
}
