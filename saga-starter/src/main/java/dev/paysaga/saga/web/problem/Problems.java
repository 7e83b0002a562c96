package dev.paysaga.saga.web.problem;

import dev.paysaga.saga.web.FieldError;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.saga.web.PathErrors;
import dev.paysaga.saga.web.Problem;
import dev.paysaga.saga.web.body.BodyEncodingFilter;
import dev.paysaga.wire.RegistryUnavailable;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.TypeMismatchException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AuthenticationServiceException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.web.firewall.RequestRejectedException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.validation.method.ParameterValidationResult;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.MethodArgumentNotValidException;
import org.springframework.web.bind.MissingRequestHeaderException;
import org.springframework.web.bind.MissingServletRequestParameterException;
import org.springframework.web.method.annotation.HandlerMethodValidationException;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import org.springframework.web.multipart.MultipartException;
import tools.jackson.core.JacksonException;

/** Maps exceptions and statuses to problems. */
final class Problems {

    private static final Logger log = LoggerFactory.getLogger(Problems.class);

    private Problems() {}

    /** Never fails. An unexpected exception is logged with an id, and the client gets 500 with that id and no details. */
    static Problem of(Throwable thrown, HttpServletRequest request) {
        Problem refusal = cause(thrown, Problem.class);
        if (refusal != null) {
            return refusal;
        }
        return switch (thrown) {
            case HttpMessageNotReadableException unreadable -> unreadable(unreadable, request);
            case MissingServletRequestParameterException missing ->
                new InvalidRequest(missing.getParameterName(), "is missing");
            case MissingRequestHeaderException missing -> new InvalidRequest(missing.getHeaderName(), "is missing");
            case MethodArgumentTypeMismatchException mismatch ->
                new InvalidRequest(mismatch.getName(), mustBe(mismatch.getRequiredType()));
            case TypeMismatchException mismatch ->
                new InvalidRequest(
                        Objects.requireNonNullElse(mismatch.getPropertyName(), "request"),
                        mustBe(mismatch.getRequiredType()));
            case MethodArgumentNotValidException invalid -> new InvalidRequest(errors(invalid));
            case HandlerMethodValidationException invalid -> new InvalidRequest(errors(invalid));
            case AccessDeniedException denied ->
                Objects.requireNonNullElseGet(MissingScope.of(denied), Problem::forbidden);
            case AuthenticationServiceException outage -> unavailable(outage, request);
            case AuthenticationException unauthenticated -> Problem.unauthorized(HttpStatus.UNAUTHORIZED);
            case TransientDataAccessException outage -> unavailable(outage, request);
            case RecoverableDataAccessException outage -> unavailable(outage, request);
            case DataAccessResourceFailureException outage -> unavailable(outage, request);
            case UncategorizedSQLException outage when isTemporary(outage) -> unavailable(outage, request);
            case CannotCreateTransactionException outage -> unavailable(outage, request);
            case TransactionSystemException outage -> unavailable(outage, request);
            case RegistryUnavailable outage -> unavailable(outage, request);
            case MultipartException form -> ofStatus(415, request);
            case RequestRejectedException rejected -> ofStatus(400, request);
            case ErrorResponse known -> ofFramework(known, request);
            default -> unexpected(thrown, request);
        };
    }

    /**
     * PostgreSQL ends sessions that are idle in a transaction (25P03), such as those of a replica that was paused. A former primary
     * refuses writes (25006).
     */
    private static boolean isTemporary(UncategorizedSQLException thrown) {
        SQLException reason = thrown.getSQLException();
        return reason != null && ("25P03".equals(reason.getSQLState()) || "25006".equals(reason.getSQLState()));
    }

    /** The problem of a status, for errors of the server below Spring MVC. */
    static Problem ofStatus(int code, HttpServletRequest request) {
        HttpStatus status = Objects.requireNonNullElse(HttpStatus.resolve(code), HttpStatus.INTERNAL_SERVER_ERROR);
        return switch (status) {
            case BAD_REQUEST ->
                Problem.of(
                        status, "bad-request", PathErrors.refused(path(request)).orElse("Bad Request."));
            case NOT_FOUND ->
                Problem.of(
                        status, "not-found", "There is nothing at this address." + PathErrors.notFound(path(request)));
            case UNAUTHORIZED -> Problem.unauthorized(status);
            case FORBIDDEN -> Problem.forbidden();
            case METHOD_NOT_ALLOWED ->
                Problem.of(status, "method-not-allowed", "This address does not support " + request.getMethod() + ".");
            case NOT_ACCEPTABLE -> Problem.of(status, "not-acceptable", "This address sends application/json only.");
            case UNSUPPORTED_MEDIA_TYPE ->
                Problem.of(status, "unsupported-media-type", "Send the body as application/json in UTF-8.");
            case CONTENT_TOO_LARGE -> Problem.of(status, "payload-too-large", "The body is too large.");
            case SERVICE_UNAVAILABLE -> unavailable();
            case INTERNAL_SERVER_ERROR -> internalError();
            default -> Problem.of(status, slug(status), status.getReasonPhrase() + ".");
        };
    }

    /** The path of the request, also during the container's error dispatch. */
    private static String path(HttpServletRequest request) {
        return request.getAttribute(RequestDispatcher.ERROR_REQUEST_URI) instanceof String original
                ? original
                : request.getRequestURI();
    }

    private static Problem unreadable(HttpMessageNotReadableException unreadable, HttpServletRequest request) {
        if (BodyEncodingFilter.isInUnknownCoding(request)) {
            return Problem.of(
                            HttpStatus.UNSUPPORTED_MEDIA_TYPE,
                            "unsupported-media-type",
                            "Send the body uncompressed or with gzip; no other Content-Encoding is supported.")
                    .withHeader(HttpHeaders.ACCEPT_ENCODING, "gzip, identity");
        }
        JacksonException fault = cause(unreadable, JacksonException.class);
        return fault == null ? new InvalidRequest("body", "is missing or cannot be read") : JsonErrors.of(fault);
    }

    private static Problem ofFramework(ErrorResponse known, HttpServletRequest request) {
        int code = known.getStatusCode().value();
        Problem problem = ofStatus(code, request);
        for (String header : List.of(HttpHeaders.ALLOW, HttpHeaders.ACCEPT, HttpHeaders.RETRY_AFTER)) {
            String value = known.getHeaders().getFirst(header);
            if (value != null) {
                problem.withHeader(header, value);
            }
        }
        return problem;
    }

    private static Problem unavailable(Exception outage, HttpServletRequest request) {
        // The pool's exception counts its connections, which tells a full pool from a database that is down.
        Exception reason = Objects.requireNonNullElse(cause(outage, SQLTransientConnectionException.class), outage);
        log.warn(
                "{} {} got 503, as a server it needs is unavailable: {}",
                request.getMethod(),
                request.getRequestURI(),
                reason.toString());
        return unavailable();
    }

    private static Problem unavailable() {
        return Problem.of(
                        HttpStatus.SERVICE_UNAVAILABLE,
                        "unavailable",
                        "The service is unavailable. Retry with the same Idempotency-Key.")
                .withHeader(HttpHeaders.RETRY_AFTER, "1");
    }

    private static Problem unexpected(Throwable thrown, HttpServletRequest request) {
        Problem problem = internalError();
        log.error(
                "{} {} failed unexpectedly; the client got instance {}",
                request.getMethod(),
                request.getRequestURI(),
                problem.getBody().getInstance(),
                thrown);
        return problem;
    }

    private static Problem internalError() {
        Problem problem = Problem.of(
                HttpStatus.INTERNAL_SERVER_ERROR,
                "internal-error",
                "The service failed unexpectedly and has logged the error under this instance. It is safe to retry.");
        problem.getBody().setInstance(URI.create("urn:uuid:" + UUID.randomUUID()));
        return problem;
    }

    private static List<FieldError> errors(MethodArgumentNotValidException invalid) {
        List<FieldError> errors = new ArrayList<>();
        invalid.getBindingResult()
                .getFieldErrors()
                .forEach(error -> errors.add(new FieldError(
                        error.getField(), Objects.requireNonNullElse(error.getDefaultMessage(), "is not valid"))));
        invalid.getBindingResult()
                .getGlobalErrors()
                .forEach(error -> errors.add(
                        new FieldError("body", Objects.requireNonNullElse(error.getDefaultMessage(), "is not valid"))));
        return errors;
    }

    private static List<FieldError> errors(HandlerMethodValidationException invalid) {
        List<FieldError> errors = new ArrayList<>();
        for (ParameterValidationResult result : invalid.getParameterValidationResults()) {
            String name = Objects.requireNonNullElse(result.getMethodParameter().getParameterName(), "request");
            result.getResolvableErrors()
                    .forEach(error -> errors.add(new FieldError(
                            name, Objects.requireNonNullElse(error.getDefaultMessage(), "is not valid"))));
        }
        return errors.isEmpty() ? List.of(new FieldError("request", "is not valid")) : errors;
    }

    private static String mustBe(@Nullable Class<?> type) {
        return type == null ? "is not valid" : JsonErrors.mustBe(type);
    }

    private static String slug(HttpStatus status) {
        return status.getReasonPhrase().toLowerCase(Locale.ROOT).replace(' ', '-');
    }

    /** The first exception of this type in the chain of causes; null if there is none. */
    private static <T extends Throwable> @Nullable T cause(Throwable thrown, Class<T> kind) {
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < 16; depth++, cause = cause.getCause()) {
            if (kind.isInstance(cause)) {
                return kind.cast(cause);
            }
        }
        return null;
    }
}
