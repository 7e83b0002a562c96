package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.web.Problem;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.util.StringUtils;

/**
 * Finds the scope of a request's key.
 *
 * @param byDefault names the authenticated caller
 * @param declared the application's replacement for it
 * @param isPublic whether unknown callers share their keys
 */
record KeyScopes(KeyOwner byDefault, @Nullable KeyOwner declared, Predicate<HttpServletRequest> isPublic) {
    private static final String SHARED = "anonymous";

    /** @throws Problem if the caller is unknown */
    String of(HttpServletRequest request) {
        String name = Objects.requireNonNullElse(declared, byDefault).of(request);
        if (StringUtils.hasText(name)) {
            return name;
        }
        if (isPublic.test(request)) {
            return SHARED;
        }
        String cause = declared == null
                ? "this request has no authenticated user. Sign in first."
                        + " If the application identifies callers in another way, it needs a KeyOwner bean."
                : "the application's KeyOwner bean found none in this request. Sign in, or send what identifies you.";
        throw Problem.of(
                HttpStatus.BAD_REQUEST,
                "idempotency-key-without-owner",
                "An Idempotency-Key belongs to its caller, and " + cause
                        + " If this route is public, list it in saga.idempotency.public-paths.");
    }

    /**
     * The scopes in which an earlier attempt may have its key: that of a replica without the {@code KeyOwner}, and those of release
     * 0.8.0, which named the owner before the interceptors. Call it before them.
     */
    Set<String> former(HttpServletRequest request) {
        var scopes = new TreeSet<String>();
        addName(scopes, any -> Objects.requireNonNullElse(byDefault.of(any), SHARED), request);
        if (declared != null) {
            addName(scopes, declared, request);
        }
        return scopes;
    }

    private static void addName(Set<String> scopes, KeyOwner owner, HttpServletRequest request) {
        try {
            if (owner.of(request) instanceof String name) {
                scopes.add(name);
            }
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(KeyScopes.class).debug("The owner is unknown before the interceptors", e);
        }
    }
}
