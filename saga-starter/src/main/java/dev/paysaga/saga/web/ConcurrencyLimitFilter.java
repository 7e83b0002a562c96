package dev.paysaga.saga.web;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Limits the requests in progress. Further ones get 503 with {@code Retry-After} before their token is checked or their body is
 * read. Each request has a virtual thread, so nothing else limits the memory when all clients retry after an outage.
 */
public final class ConcurrencyLimitFilter extends OncePerRequestFilter {

    private static final String PERMIT = ConcurrencyLimitFilter.class.getName() + ".permit";

    private final int mostOfOneOwner;
    private final Map<String, Integer> byOwner = new ConcurrentHashMap<>();
    private final Semaphore free;
    private final ProblemWriter problems;

    /** @param permits maximum number of requests in progress, at least 1 */
    ConcurrencyLimitFilter(int permits, ProblemWriter problems) {
        this.free = new Semaphore(permits);
        this.mostOfOneOwner = permits - permits / 4;
        this.problems = problems;
    }

    /**
     * Releases the permit of a request that only has to wait for a result and to send it. Further calls have no effect.
     */
    public static void releasePermit(HttpServletRequest request) {
        if (request.getAttribute(PERMIT) instanceof Permit permit) {
            permit.release();
        }
    }

    /**
     * Counts the request's permit as this owner's, once the token has been checked.
     *
     * @return false if the owner already has three quarters of all permits: the last quarter is for others
     */
    public static boolean isWithinShare(HttpServletRequest request, String owner) {
        return !(request.getAttribute(PERMIT) instanceof Permit permit) || permit.assignTo(owner);
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        if (!free.tryAcquire()) {
            problems.write(full(), response);
            return;
        }
        var permit = new Permit();
        request.setAttribute(PERMIT, permit);
        try {
            chain.doFilter(request, response);
        } finally {
            permit.release();
        }
    }

    private static Problem full() {
        return Problem.of(
                        HttpStatus.SERVICE_UNAVAILABLE,
                        "unavailable",
                        "Too many requests are in progress. Nothing was changed; retry with the same Idempotency-Key.")
                .withHeader(HttpHeaders.RETRY_AFTER, "1");
    }

    private final class Permit {

        private final AtomicBoolean taken = new AtomicBoolean(true);
        private @Nullable String owner;

        boolean assignTo(String newOwner) {
            owner = newOwner;
            return byOwner.merge(newOwner, 1, Integer::sum) <= mostOfOneOwner;
        }

        void release() {
            if (taken.getAndSet(false)) {
                free.release();
                if (owner != null) {
                    byOwner.computeIfPresent(owner, (any, permits) -> permits == 1 ? null : permits - 1);
                }
            }
        }
    }
}
