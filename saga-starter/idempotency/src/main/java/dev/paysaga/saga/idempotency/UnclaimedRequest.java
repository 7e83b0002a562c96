package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.idempotency.KeyClaims.HeldKey;
import dev.paysaga.saga.idempotency.RequestReader.Keyed;
import dev.paysaga.saga.web.Problem;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.servlet.DispatcherServlet;

/** A request to a {@link SharedCommit}. Its controller runs first, and its key is claimed only if no group commits it. */
record UnclaimedRequest<C, R>(
        KeyClaims claims, PostGroups<C, R> group, Keyed keyed, SynchronousRequest request, BufferedResponse response) {

    /** Lets {@link SharedCommit#submit} find it. */
    void offer() {
        request.setAttribute(attribute(group.route()), this);
    }

    /** For a request that its controller has refused. If its key is known, the replay or the 422 takes precedence. */
    void claimUnlessSubmitted() throws IOException {
        if (request.getAttribute(attribute(group.route())) != null
                && claims.claim(keyed, request, response) instanceof HeldKey held) {
            held.end(false);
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
            // A group would not look for the key in its former scopes.
            Optional<StoredResponse> committed = keyed.formerScopes().isEmpty()
                    ? group.commit(keyed, valid, inThisRequest(respond))
                    : Optional.empty();
            if (committed.isPresent()) {
                claims.metrics().countGrouped();
                committed.get().writeTo(response);
            } else {
                runAlone(alone);
            }
        } catch (IOException e) {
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

    private <T> void runAlone(Supplier<ResponseEntity<T>> alone) throws IOException {
        var buffered = new BufferedResponse(response, false);
        if (claims.claim(keyed, request, buffered) instanceof HeldKey held) {
            try {
                run(alone, buffered);
            } catch (Throwable failure) {
                if (!held.end(true)) {
                    throw failure;
                }
            }
            held.end(false);
        }
        buffered.send();
    }

    private <T> void run(Supplier<ResponseEntity<T>> alone, BufferedResponse buffered) throws IOException {
        try {
            group.stored(alone.get()).writeTo(buffered);
        } catch (Problem refusal) {
            request.setAttribute(DispatcherServlet.EXCEPTION_ATTRIBUTE, refusal); // the execution then rolls back
            claims.problems().write(refusal, buffered);
        }
    }

    private static String attribute(SharedCommit<?, ?> route) {
        return UnclaimedRequest.class.getName() + route.path();
    }
}
