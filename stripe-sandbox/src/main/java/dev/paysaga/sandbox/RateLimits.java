package dev.paysaga.sandbox;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The live limits on Stripe's "Rate limits" page, for one account. Stripe names no burst; here it is one second's worth. */
final class RateLimits {
    private static final long SECOND = 1_000_000_000;
    private static final int PER_ACCOUNT = 100;
    private static final int PER_ENDPOINT = 25;
    private static final String ACCOUNT = "";

    /** When each token bucket is full again, in nanoseconds. */
    private final Map<String, Long> fullAt = new HashMap<>();

    private long refused;

    /** Counts the request, or returns the limit that it exceeds, as in {@code Stripe-Rate-Limited-Reason}. */
    synchronized @Nullable String admit(String endpoint, long nanos) {
        long account = debt(ACCOUNT, PER_ACCOUNT, nanos);
        long own = debt(endpoint, PER_ENDPOINT, nanos);
        if (account > SECOND || own > SECOND) {
            refused++;
            return account > SECOND ? "global-rate" : "endpoint-rate";
        }
        fullAt.put(ACCOUNT, nanos + account);
        fullAt.put(endpoint, nanos + own);
        return null;
    }

    private long debt(String bucket, int perSecond, long nanos) {
        return Math.max(0, fullAt.getOrDefault(bucket, nanos) - nanos) + SECOND / perSecond;
    }

    synchronized long refused() {
        return refused;
    }
}
