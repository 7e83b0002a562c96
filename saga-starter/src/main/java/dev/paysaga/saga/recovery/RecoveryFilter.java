package dev.paysaga.saga.recovery;

import dev.paysaga.saga.web.Problem;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Refuses API requests during a recovery. The {@link Fence} stops writes by itself, but a read could report that something does not
 * exist although it is about to be restored. Probes and pages have no {@code Authorization} header, and pass.
 */
final class RecoveryFilter extends OncePerRequestFilter {

    private final Recovery recovery;

    RecoveryFilter(Recovery recovery) {
        this.recovery = recovery;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        if (recovery.isRecovering() && request.getHeader(HttpHeaders.AUTHORIZATION) != null) {
            throw Problem.of(
                            HttpStatus.SERVICE_UNAVAILABLE,
                            "unavailable",
                            "The service is recovering from a database failover or restore. Nothing was changed; retry with the same Idempotency-Key.")
                    .withHeader(HttpHeaders.RETRY_AFTER, "1");
        }
        chain.doFilter(request, response);
    }
}
