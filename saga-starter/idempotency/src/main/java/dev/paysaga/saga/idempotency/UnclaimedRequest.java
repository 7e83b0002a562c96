package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.idempotency.RequestReader.Keyed;
import dev.paysaga.saga.web.Problem;
import dev.paysaga.saga.web.ProblemWriter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.servlet.DispatcherServlet;

/** A request to a {@link SharedCommit}. Its controller runs first, and its key is claimed only if no group commits it. */
record UnclaimedRequest<C, R>(
        IdempotentPost filter,
        ProblemWriter problems,
        PostGroups<C, R> group,
        Keyed keyed,
        SynchronousRequest request,
        BufferedResponse response) {

    void passTo(FilterChain chain) throws ServletException, IOException {
        request.setAttribute(attribute(group.route()), this);
        chain.doFilter(request, response);
        if (request.getAttribute(attribute(group.route())) == null) {
            response.send();
        } else {
            // It was refused before it was submitted. If its key is known, the replay or the 422 takes precedence.
            filter.claim(keyed, request, response, (same, written) -> {});
        }
    }

    /** Null if this thread's request has claimed its key already, or needs none. */
    @SuppressWarnings("unchecked") // a path has one route
    static <C, R> @Nullable UnclaimedRequest<C, R> take(SharedCommit<C, R> route) {
        RequestAttributes current = RequestContextHolder.currentRequestAttributes();
        Object unclaimed = current.getAttribute(attribute(route), RequestAttributes.SCOPE_REQUEST);
        current.removeAttribute(attribute(route), RequestAttributes.SCOPE_REQUEST);
        return (UnclaimedRequest<C, R>) unclaimed;
    }

    <T> ResponseEntity<T> submit(C valid, Function<R, ResponseEntity<T>> respond, Supplier<ResponseEntity<T>> alone) {
        try {
            if (!filter.sendCommitted(group.commit(keyed, valid, inThisRequest(respond)), response)) {
                var buffered = new BufferedResponse(response, false);
                filter.claim(keyed, request, buffered, (same, written) -> run(alone, buffered));
            }
        } catch (ServletException | IOException e) {
            throw new IllegalStateException("Could not write a response to its buffer", e);
        }
        return ResponseEntity.status(response.getStatus()).build();
    }

    /** The group's thread makes the response, whose {@code Location} depends on the request's context path. */
    private <T> Function<R, StoredResponse> inThisRequest(Function<R, ResponseEntity<T>> respond) {
        RequestAttributes current = RequestContextHolder.currentRequestAttributes();
        return result -> {
            RequestContextHolder.setRequestAttributes(current);
            try {
                return group.stored(respond.apply(result));
            } finally {
                RequestContextHolder.resetRequestAttributes();
            }
        };
    }

    private <T> void run(Supplier<ResponseEntity<T>> alone, BufferedResponse buffered) throws IOException {
        try {
            IdempotentPost.send(group.stored(alone.get()), buffered);
        } catch (Problem refusal) {
            request.setAttribute(DispatcherServlet.EXCEPTION_ATTRIBUTE, refusal); // the execution then rolls back
            problems.write(refusal, buffered);
        }
    }

    private static String attribute(SharedCommit<?, ?> route) {
        return UnclaimedRequest.class.getName() + route.path();
    }
}
