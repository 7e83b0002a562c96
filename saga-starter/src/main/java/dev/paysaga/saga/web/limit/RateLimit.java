package dev.paysaga.saga.web.limit;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A token bucket for each caller, in memory. */
final class RateLimit {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final LoadingCache<String, Bucket> buckets;

    /**
     * @param perSecond how fast a bucket fills; more than 0
     * @param burst capacity of a bucket; at least 1
     * @param nanoTime a monotonic clock, such as {@link System#nanoTime()}
     */
    RateLimit(double perSecond, int burst, LongSupplier nanoTime) {
        var perToken = Duration.ofNanos(Math.max(1, Math.round(SECOND / perSecond)));
        var clock = new Elapsed(nanoTime, nanoTime.getAsLong());
        // A new bucket is full, so a bucket may expire only after it has had the time to fill.
        buckets = Caffeine.newBuilder()
                .ticker(clock::currentTimeNanos)
                .expireAfterAccess(perToken.multipliedBy(burst).plusMinutes(1))
                .build(caller -> Bucket.builder()
                        .addLimit(limit -> limit.capacity(burst).refillGreedy(1, perToken))
                        .withCustomTimePrecision(clock)
                        .build());
    }

    /**
     * Takes one token from the caller's bucket.
     *
     * @return 0 if the bucket had one, otherwise the seconds until it has one again, rounded up
     */
    long secondsToWait(String caller) {
        return Math.ceilDiv(buckets.get(caller).tryConsumeAndReturnRemaining(1).getNanosToWaitForRefill(), SECOND);
    }

    /** Starts at zero, because Bucket4j stops refilling when its clock overflows. */
    private record Elapsed(LongSupplier nanoTime, long start) implements TimeMeter {

        @Override
        public long currentTimeNanos() {
            return nanoTime.getAsLong() - start;
        }

        @Override
        public boolean isWallClockBased() {
            return false;
        }
    }
}
