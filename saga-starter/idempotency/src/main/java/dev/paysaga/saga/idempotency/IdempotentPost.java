package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.idempotency.Claim.Finished;
import dev.paysaga.saga.idempotency.Claim.Granted;
import dev.paysaga.saga.idempotency.Claim.InProgress;
import dev.paysaga.saga.idempotency.Claim.OtherRequest;
import dev.paysaga.saga.idempotency.RequestReader.Keyed;
import dev.paysaga.saga.web.FilterOrder;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.saga.web.Problem;
import dev.paysaga.saga.web.ProblemWriter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Gives a POST one effect, however often it is sent (draft-ietf-httpapi-idempotency-key-header-07).
 *
 * <p>The key is claimed in a commit of its own, and the request then runs in an {@link Execution}.
 *
 * <p>A request to a {@link SharedCommit} reaches its controller as an {@link UnclaimedRequest}, and claims its key only if no group commits it.
 */
final class IdempotentPost extends OncePerRequestFilter implements Ordered {

    static final String REPLAYED = "Idempotency-Replayed";

    private static final Logger log = LoggerFactory.getLogger(IdempotentPost.class);

    private final Predicate<HttpServletRequest> covered;
    private final RequestReader reader;
    private final boolean standalone;
    private final List<PostGroups<?, ?>> groups;
    private final Execution execution;
    private final ProblemWriter problems;
    private final KeyMetrics metrics;

    /** @param standalone whether the starter's error handling may be absent */
    IdempotentPost(
            Predicate<HttpServletRequest> covered,
            RequestReader reader,
            boolean standalone,
            List<PostGroups<?, ?>> groups,
            Execution execution,
            ProblemWriter problems,
            KeyMetrics metrics) {
        this.covered = covered;
        this.reader = reader;
        this.standalone = standalone;
        this.groups = groups;
        this.execution = execution;
        this.problems = problems;
        this.metrics = metrics;
    }

    /**
     * An application's own filters may authenticate, so they must run before a response is replayed. This is a plain bean, because a
     * {@code FilterRegistrationBean} would come before filter beans of the same order.
     */
    @Override
    public int getOrder() {
        return standalone ? LOWEST_PRECEDENCE : FilterOrder.IDEMPOTENCY_KEY;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !covered.test(request);
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Keyed keyed;
        try {
            keyed = reader.read(request);
        } catch (Problem refusal) {
            problems.write(refusal, response);
            return;
        } catch (IOException e) { // the client disconnected, or the framing is broken
            problems.write(new InvalidRequest("body", "could not be read to its end"), response);
            return;
        }
        if (keyed == null) {
            chain.doFilter(request, response);
            return;
        }
        var synchronous = new SynchronousRequest(request, keyed.body(), standalone);
        var buffered = new BufferedResponse(response, standalone);
        PostGroups<?, ?> group =
                groups.stream().filter(each -> each.covers(request)).findFirst().orElse(null);
        if (group == null) {
            claim(keyed, synchronous, buffered, chain);
        } else {
            new UnclaimedRequest<>(this, problems, group, keyed, synchronous, buffered).passTo(chain);
        }
    }

    boolean sendCommitted(Optional<StoredResponse> committed, HttpServletResponse response) throws IOException {
        if (committed.isPresent()) {
            metrics.countGrouped();
            send(committed.get(), response);
        }
        return committed.isPresent();
    }

    /** Runs the chain if the key is free. Otherwise it ignores the buffer, and responds with what the key was found to be. */
    void claim(Keyed keyed, SynchronousRequest request, BufferedResponse buffered, FilterChain chain)
            throws ServletException, IOException {
        var response = (HttpServletResponse) buffered.getResponse();
        Claim claim = execution.keys().claim(keyed.key(), keyed.fingerprint());
        metrics.count(claim);
        switch (claim) {
            case Granted granted -> handle(request, buffered, chain, keyed.key(), granted.token());
            case Finished finished -> {
                response.setHeader(REPLAYED, "true");
                send(finished.response(), response);
            }
            case InProgress other -> problems.write(inProgress(), response);
            case OtherRequest other -> problems.write(reused(), response);
        }
    }

    private void handle(
            SynchronousRequest request, BufferedResponse buffered, FilterChain chain, IdempotencyKey key, UUID token)
            throws ServletException, IOException {
        Execution.Outcome outcome;
        try {
            outcome = execution.run(request, buffered, chain, key, token);
        } catch (Throwable failure) {
            release(key, token);
            throw failure;
        }
        switch (outcome) {
            case STORED -> buffered.send();
            case NOT_STORED -> {
                release(key, token);
                buffered.send();
            }
            case FENCED -> {
                log.warn(
                        "{} {} took longer than its lease and was rolled back: the same request, sent again, has taken over",
                        request.getMethod(),
                        request.getRequestURI());
                problems.write(inProgress(), (HttpServletResponse) buffered.getResponse());
            }
        }
    }

    /** If this fails, the key is free again at the end of its lease. */
    private void release(IdempotencyKey key, UUID token) {
        try {
            execution.keys().release(key, token);
        } catch (RuntimeException e) {
            log.warn(
                    "An Idempotency-Key could not be released and stays claimed until its lease ends: {}",
                    e.toString());
        }
    }

    static void send(StoredResponse stored, HttpServletResponse response) throws IOException {
        String error = stored.headers().get(StoredResponse.ERROR_PAGE);
        if (error != null) {
            response.sendError(stored.status(), error.isEmpty() ? null : error);
            return;
        }
        response.setStatus(stored.status());
        stored.headers().forEach(response::setHeader);
        response.setContentLength(stored.body().length);
        response.getOutputStream().write(stored.body());
    }

    private static Problem inProgress() {
        return Problem.of(
                        HttpStatus.CONFLICT,
                        "request-in-progress",
                        "This request is still in progress. Retry shortly to get its response.")
                .withHeader(HttpHeaders.RETRY_AFTER, "1");
    }

    private static Problem reused() {
        return Problem.of(
                HttpStatus.UNPROCESSABLE_CONTENT,
                "idempotency-key-reused",
                "This Idempotency-Key belongs to another request. Nothing was changed. Use a new key for a new request.");
    }
}
