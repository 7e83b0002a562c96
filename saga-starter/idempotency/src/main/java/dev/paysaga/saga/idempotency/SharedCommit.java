package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.springframework.http.ResponseEntity;

/**
 * A bean of this type lets concurrent JSON requests to one route share a transaction. The route's controller method validates a
 * request, changes nothing itself, and returns the result of {@link #submit}.
 *
 * @param <C> a valid request
 * @param <R> what a group has written for it
 */
public interface SharedCommit<C, R> {

    /** The route, such as {@code /v1/orders}. */
    String path();

    /** Adds the queries that tell which of these can be written. The predicate is asked at most once for each, in their order. */
    Pending<Predicate<C>> admit(List<C> group, RoundTrip trip);

    /** Adds the changes, and returns a result for each request, in their order. {@code now} is the transaction's {@code now()}. */
    List<R> write(List<C> admitted, Instant now, RoundTrip trip);

    /**
     * Commits the request with its key and response, or replays the response of a known key.
     *
     * @param respond makes the response from the result of {@link #write}
     * @param alone handles a request that no group has written, like any controller. It refuses by throwing a {@code Problem}
     * @return what the controller must return unchanged; the response may have been written already
     */
    default <T> ResponseEntity<T> submit(
            C request, Function<R, ResponseEntity<T>> respond, Supplier<ResponseEntity<T>> alone) {
        UnclaimedRequest<C, R> unclaimed = UnclaimedRequest.take(this);
        return unclaimed == null ? alone.get() : unclaimed.submit(request, respond, alone);
    }
}
