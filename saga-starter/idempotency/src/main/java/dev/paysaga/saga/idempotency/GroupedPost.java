package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.http.ResponseEntity;

/**
 * A {@link SharedCommit} whose grouped requests skip the controller method, which gets all others and must respond in the same way.
 * The method's {@code @PreAuthorize} applies to grouped requests; Spring MVC's interceptors do not.
 *
 * @param <C> a valid request
 * @deprecated implement {@link SharedCommit}, so that the controller validates every request
 */
@Deprecated
public interface GroupedPost<C> extends SharedCommit<C, ResponseEntity<byte[]>> {

    @Override
    String path();

    /** Parses and validates on the request's thread, without the database. If it throws or finds nothing, the controller responds. */
    Optional<C> read(byte[] body);

    @Override
    Pending<Predicate<C>> admit(List<C> group, RoundTrip trip);

    /** Adds the changes. If they fail, the controller gets each request of the group. */
    void write(List<C> admitted, RoundTrip trip);

    @Override
    default List<ResponseEntity<byte[]>> write(List<C> admitted, Instant now, RoundTrip trip) {
        List<ResponseEntity<byte[]>> responses = admitted.stream()
                .map(request -> respond(request, now))
                .map(each -> ResponseEntity.status(each.status)
                        .location(each.location)
                        .body(each.json))
                .toList();
        write(admitted, trip);
        return responses;
    }

    /** @param now the transaction's {@code now()} */
    Response respond(C request, Instant now);

    /** A successful response. */
    @SuppressWarnings("ArrayRecordComponent") // never compared, never changed
    record Response(int status, URI location, byte[] json) {}
}
