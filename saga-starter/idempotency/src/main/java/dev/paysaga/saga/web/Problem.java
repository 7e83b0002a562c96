package dev.paysaga.saga.web;

import java.net.URI;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponse;

/**
 * A refusal that the client gets as {@code application/problem+json} (RFC 9457). Thrown while a request is handled, it rolls back
 * the request's transaction.
 *
 * <p>It has no stack trace, as it is a response and not a fault of the service.
 */
public class Problem extends RuntimeException implements ErrorResponse {

    /** RFC 9457, 3.1.1: a URI that identifies the type of problem and need not lead to a page. */
    static final String TYPE_PREFIX = "urn:paysaga:problem:";

    private final String slug;
    private final ProblemDetail body;
    private final HttpHeaders headers = new HttpHeaders();

    Problem(HttpStatus status, String slug, String detail, @Nullable Throwable cause) {
        super(slug + ": " + detail, cause, false, false);
        this.slug = slug;
        this.body = ProblemDetail.forStatusAndDetail(status, detail);
        body.setType(URI.create(TYPE_PREFIX + slug));
        body.setTitle(Character.toUpperCase(slug.charAt(0)) + slug.substring(1).replace('-', ' '));
    }

    /**
     * Creates a problem.
     *
     * @param status 4xx or 5xx
     * @param slug its type, in lower case with hyphens, such as {@code out-of-stock}
     * @param detail what happened, to which object, and what to do next; for the client's developers
     */
    public static Problem of(HttpStatus status, String slug, String detail) {
        return new Problem(status, slug, detail, null);
    }

    /** 404 {@code not-found}: the object is missing or belongs to another merchant; the client cannot tell which. */
    public static Problem notFound(String what) {
        return of(HttpStatus.NOT_FOUND, "not-found", what + " does not exist.");
    }

    /**
     * {@code unauthorized}, with the challenge of RFC 6750, section 3.
     *
     * @param status 401, or what RFC 6750 has for this fault of the token
     */
    public static Problem unauthorized(HttpStatus status) {
        return of(status, "unauthorized", "The bearer token is missing, has expired or is not valid.")
                .withHeader(HttpHeaders.WWW_AUTHENTICATE, "Bearer");
    }

    /** 403 {@code forbidden}, with the challenge of RFC 6750, section 3. */
    public static Problem forbidden() {
        return of(HttpStatus.FORBIDDEN, "forbidden", "The bearer token lacks the scope that this call needs.")
                .withHeader(HttpHeaders.WWW_AUTHENTICATE, "Bearer error=\"insufficient_scope\"");
    }

    /** Adds a member to the problem's JSON object. */
    public Problem with(String member, @Nullable Object value) {
        body.setProperty(member, value);
        return this;
    }

    /** Adds a header to the response. */
    public Problem withHeader(String name, String value) {
        headers.set(name, value);
        return this;
    }

    /** The last part of its {@code type}. */
    public final String slug() {
        return slug;
    }

    /** The status of the response. */
    public final HttpStatus status() {
        return Objects.requireNonNull(HttpStatus.resolve(body.getStatus()));
    }

    @Override
    public final HttpStatus getStatusCode() {
        return status();
    }

    @Override
    public final HttpHeaders getHeaders() {
        return headers;
    }

    @Override
    public final ProblemDetail getBody() {
        return body;
    }
}
