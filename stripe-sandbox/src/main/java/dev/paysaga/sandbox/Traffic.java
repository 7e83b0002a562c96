package dev.paysaga.sandbox;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The recent activity of one account.
 *
 * @param requests the last 1,000 valid API requests, oldest first
 * @param held how many requests wait for a release
 * @param callbacksPending how many callbacks are in flight or wait for a retry
 * @param requestCount since the sandbox started, like {@code faultCount}
 * @param rateLimited how many requests exceeded a rate limit; the other values leave them out
 */
public record Traffic(
        List<Request> requests, int held, int callbacksPending, long requestCount, long faultCount, long rateLimited) {

    public List<Request> of(Operation operation) {
        return requests.stream()
                .filter(request -> request.operation() == operation)
                .toList();
    }

    public record Request(
            Operation operation,
            @Nullable String idempotencyKey,
            @Nullable SandboxFault fault) {}
}
