package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Like a {@link SharedCommit}, but grouped requests skip the controller method, which gets all others and must respond in the same way.
 * The method's {@code @PreAuthorize} applies to grouped requests; Spring MVC's interceptors do not.
 *
 * @param <C> a valid request
 * @deprecated implement {@link SharedCommit}, so that the controller validates every request
 */
@Deprecated
public interface GroupedPost<C> {

    /** The route, such as {@code /v1/orders}. */
    String path();

    /** Parses and validates on the request's thread, without the database. If it throws or finds nothing, the controller responds. */
    Optional<C> read(byte[] body);

    /** Adds the queries that tell which of these can be written. The predicate is asked at most once for each, in their order. */
    Pending<Predicate<C>> admit(List<C> group, RoundTrip trip);

    /** Adds the changes. If they fail, the controller gets each request of the group. */
    void write(List<C> admitted, RoundTrip trip);

    /** @param now the transaction's {@code now()} */
    Response respond(C request, Instant now);

    /** A successful response. */
    @SuppressWarnings("ArrayRecordComponent") // never compared, never changed
    record Response(int status, URI location, byte[] json) {}
}
