package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.springframework.http.ResponseEntity;

/** Runs a {@link GroupedPost} as a {@link SharedCommit}. */
@SuppressWarnings("deprecation")
record GroupedPostRoute<C>(String path, GroupedPost<C> post) implements SharedCommit<C, ResponseEntity<byte[]>> {

    @Override
    public Pending<Predicate<C>> admit(List<C> group, RoundTrip trip) {
        return post.admit(group, trip);
    }

    @Override
    public List<ResponseEntity<byte[]>> write(List<C> admitted, Instant now, RoundTrip trip) {
        List<ResponseEntity<byte[]>> responses = admitted.stream()
                .map(request -> post.respond(request, now))
                .map(each -> ResponseEntity.status(each.status())
                        .location(each.location())
                        .body(each.json()))
                .toList();
        post.write(admitted, trip);
        return responses;
    }
}
