package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.idempotency.KeyClaims.HeldKey;
import dev.paysaga.saga.idempotency.RequestReader.Keyed;
import dev.paysaga.saga.web.Problem;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.HandlerInterceptor;

/**
 * One request with a key. It claims the key as the last interceptor, so the others can refuse a replay and identify the caller.
 * It stores the response as the first one, while open-in-view still has its {@code EntityManager}.
 */
final class KeyedExchange implements HandlerInterceptor {
    private static final String WAITING = KeyedExchange.class.getName();

    private final KeyClaims claims;
    private final Function<HttpServletRequest, Keyed> identify;
    private final @Nullable PostGroups<?, ?> group;
    private final SynchronousRequest request;
    private final BufferedResponse response;

    private @Nullable HeldKey held;
    private @Nullable UnclaimedRequest<?, ?> unclaimed;
    private @Nullable Throwable failureAtEnd;

    /** @param identify adds the caller to the request's key */
    KeyedExchange(
            KeyClaims claims,
            Function<HttpServletRequest, Keyed> identify,
            @Nullable PostGroups<?, ?> group,
            SynchronousRequest request,
            BufferedResponse response) {
        this.claims = claims;
        this.identify = identify;
        this.group = group;
        this.request = request;
        this.response = response;
    }

    /** Null if the request needs no key, or has passed the interceptors already. */
    static @Nullable KeyedExchange waitingIn(HttpServletRequest request) {
        return (KeyedExchange) request.getAttribute(WAITING);
    }

    void passTo(FilterChain chain) throws ServletException, IOException {
        request.setAttribute(WAITING, this);
        try {
            if (LastInterceptor.reaches(request) || preHandle(request, response, chain)) {
                chain.doFilter(request, response);
            }
        } catch (Throwable failure) {
            if (held == null || !held.end(true)) {
                throw failure;
            }
        } finally {
            request.removeAttribute(WAITING);
        }
        if (failureAtEnd instanceof RuntimeException unchecked) {
            throw unchecked;
        } else if (failureAtEnd != null) {
            throw new ServletException(failureAtEnd);
        }
        if (held != null) {
            held.end(false);
        } else if (unclaimed != null) {
            unclaimed.claimUnlessSubmitted();
        }
        response.send();
    }

    @Override
    public boolean preHandle(HttpServletRequest current, HttpServletResponse ignored, Object handler)
            throws IOException {
        request.removeAttribute(WAITING);
        SynchronousRequest.requireSynchronous(handler);
        Keyed keyed;
        try {
            keyed = identify.apply(current);
        } catch (Problem refusal) {
            claims.refuse(refusal, response);
            return false;
        }
        if (group != null) {
            unclaimed = new UnclaimedRequest<>(claims, group, keyed, request, response);
            unclaimed.offer();
            return true;
        }
        held = claims.claim(keyed, request, response);
        return held != null;
    }

    /** If a later filter has wrapped the response, it may still hold back the body. Then {@link #passTo} stores the response. */
    @Override
    @SuppressWarnings("ReferenceEquality")
    public void afterCompletion(
            HttpServletRequest current, HttpServletResponse written, Object handler, @Nullable Exception unhandled) {
        if (held != null && written == response) {
            try {
                held.end(unhandled != null);
            } catch (Throwable failure) { // Spring MVC would only log it
                failureAtEnd = failure;
            }
        }
    }
}
