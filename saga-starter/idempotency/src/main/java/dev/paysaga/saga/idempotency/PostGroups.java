package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.AfterCommit;
import dev.paysaga.saga.batching.GroupCommit;
import dev.paysaga.saga.idempotency.RequestReader.Keyed;
import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.web.Addresses;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionOperations;

/** Commits the keys, responses and effects of concurrent requests to a {@link GroupedPost} together. See ADR 0011. */
final class PostGroups<C> {

    /** Each member takes an entry of PostgreSQL's shared lock table, and its route may take another. */
    private static final int MAX_GROUP = 200;

    /** By default, {@code saga.web.concurrent-requests} is the tighter limit. */
    private static final int MAX_QUEUED = 1_000;

    /** A group that would wait for another transaction is given up, so that only the request concerned waits. */
    private static final String BEGIN = "select now(), set_config('lock_timeout', '500ms', true)";

    private final GroupedPost<C> route;
    private final KeyStore keys;
    private final JdbcOperations jdbc;
    private final GroupCommit<Member<C>, StoredResponse> commits;
    private final DistributionSummary sizes;

    PostGroups(
            GroupedPost<C> route,
            KeyStore keys,
            JdbcOperations jdbc,
            TransactionOperations transaction,
            MeterRegistry meters) {
        this.route = route;
        this.keys = keys;
        this.jdbc = jdbc;
        this.commits = new GroupCommit<>("POST " + route.path(), transaction, MAX_GROUP, MAX_QUEUED, this::write);
        this.sizes = DistributionSummary.builder("paysaga.idempotency.group.size")
                .description("Requests that were committed in one transaction")
                .tag("uri", route.path())
                .register(meters);
        Gauge.builder("paysaga.idempotency.group.queued", commits, GroupCommit::queued)
                .description("Requests that wait for the next group")
                .tag("uri", route.path())
                .register(meters);
    }

    private record Member<C>(Keyed keyed, C request) {}

    /** The committed response; empty if nothing was written, and the request must claim its key. */
    Optional<StoredResponse> commit(HttpServletRequest request, Keyed keyed) {
        return read(request, keyed.body()).flatMap(valid -> commits.submit(new Member<>(keyed, valid)));
    }

    private Optional<C> read(HttpServletRequest request, byte[] body) {
        try {
            return Addresses.pathWithin(request).value().equals(route.path()) && exchangesJson(request)
                    ? route.read(body)
                    : Optional.empty();
        } catch (RuntimeException invalid) { // the controller names the cause
            return Optional.empty();
        }
    }

    private static boolean exchangesJson(HttpServletRequest request) {
        MediaType sent = MediaType.parseMediaType(request.getContentType());
        List<MediaType> accepted = MediaType.parseMediaTypes(request.getHeader(HttpHeaders.ACCEPT));
        return sent.isConcrete()
                && includesJson(sent)
                && (accepted.isEmpty() || accepted.stream().anyMatch(PostGroups::includesJson));
    }

    private static boolean includesJson(MediaType type) {
        return type.includes(MediaType.APPLICATION_JSON)
                && type.getQualityValue() > 0
                && (type.getCharset() == null || StandardCharsets.UTF_8.equals(type.getCharset()));
    }

    private List<Optional<StoredResponse>> write(List<Member<C>> group) {
        var trip = new RoundTrip(jdbc);
        Pending<List<Instant>> now =
                trip.list((row, number) -> row.getTimestamp(1).toInstant(), BEGIN);
        Pending<List<IdempotencyKey>> locked =
                keys.lockUnused(group.stream().map(member -> member.keyed.key()).toList(), trip);
        Pending<Predicate<C>> admission =
                route.admit(group.stream().map(Member::request).toList(), trip);
        trip.send();

        var unused = new HashSet<>(locked.get());
        Predicate<C> admits = admission.get();
        var admitted = new ArrayList<Member<C>>();
        var responses = new ArrayList<Optional<StoredResponse>>();
        for (Member<C> member : group) {
            if (unused.remove(member.keyed.key()) && admits.test(member.request)) {
                admitted.add(member);
                responses.add(Optional.of(
                        stored(route.respond(member.request, now.get().getFirst()))));
            } else {
                responses.add(Optional.empty());
            }
        }
        if (!admitted.isEmpty()) {
            keys.insertCompleted(
                    admitted.stream().map(Member::keyed).toList(),
                    responses.stream().flatMap(Optional::stream).toList(),
                    trip);
            route.write(admitted.stream().map(Member::request).toList(), trip);
            trip.send();
            AfterCommit.run(() -> sizes.record(admitted.size()));
        }
        return responses;
    }

    private static StoredResponse stored(GroupedPost.Response response) {
        return new StoredResponse(
                response.status(),
                Map.of(
                        HttpHeaders.CONTENT_TYPE,
                        MediaType.APPLICATION_JSON_VALUE,
                        HttpHeaders.LOCATION,
                        response.location().toASCIIString()),
                response.json());
    }
}
