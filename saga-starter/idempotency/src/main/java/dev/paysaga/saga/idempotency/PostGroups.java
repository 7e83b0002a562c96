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
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.json.JsonMapper;

/** Commits the keys, responses and effects of concurrent requests to a {@link SharedCommit} together. See ADR 0011. */
final class PostGroups<C, R> {

    /** Each member takes an entry of PostgreSQL's shared lock table, and its route may take another. */
    private static final int MAX_GROUP = 200;

    /** By default, {@code saga.web.concurrent-requests} is the tighter limit. */
    private static final int MAX_QUEUED = 1_000;

    /** A group that would wait for another transaction is given up, so that only the request concerned waits. */
    private static final String BEGIN = "select now(), set_config('lock_timeout', '500ms', true)";

    private final SharedCommit<C, R> route;
    private final KeyStore keys;
    private final JdbcOperations jdbc;
    private final JsonMapper json;
    private final GroupCommit<Member<C, R>, StoredResponse> commits;
    private final DistributionSummary sizes;

    PostGroups(
            SharedCommit<C, R> route,
            KeyStore keys,
            JdbcOperations jdbc,
            TransactionOperations transaction,
            JsonMapper json,
            MeterRegistry meters) {
        this.route = route;
        this.keys = keys;
        this.jdbc = jdbc;
        this.json = json;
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

    private record Member<C, R>(Keyed keyed, C request, Function<R, StoredResponse> respond) {}

    SharedCommit<C, R> route() {
        return route;
    }

    /** The committed response; empty if nothing was written, and the request must claim its key. */
    Optional<StoredResponse> commit(Keyed keyed, C request, Function<R, StoredResponse> respond) {
        return commits.submit(new Member<>(keyed, request, respond));
    }

    StoredResponse stored(ResponseEntity<?> response) {
        var headers = new HashMap<>(response.getHeaders().toSingleValueMap());
        if (!response.hasBody()) {
            return new StoredResponse(response.getStatusCode().value(), headers, new byte[0]);
        }
        headers.put(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON_VALUE);
        byte[] body = response.getBody() instanceof byte[] bytes ? bytes : json.writeValueAsBytes(response.getBody());
        return new StoredResponse(response.getStatusCode().value(), headers, body);
    }

    boolean covers(HttpServletRequest request) {
        try {
            return Addresses.pathWithin(request).value().equals(route.path()) && exchangesJson(request);
        } catch (IllegalArgumentException malformed) {
            return false;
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

    private List<Optional<StoredResponse>> write(List<Member<C, R>> group) {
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
        List<Member<C, R>> admitted = group.stream()
                .filter(member -> unused.remove(member.keyed.key()) && admits.test(member.request))
                .toList();
        var responses = new IdentityHashMap<Member<C, R>, StoredResponse>();
        if (!admitted.isEmpty()) {
            List<C> requests = admitted.stream().map(Member::request).toList();
            var results = route.write(requests, now.get().getFirst(), trip).iterator();
            admitted.forEach(member -> responses.put(member, member.respond.apply(results.next())));
            keys.insertCompleted(
                    admitted.stream().map(Member::keyed).toList(),
                    admitted.stream().map(responses::get).toList(),
                    trip);
            trip.send();
            AfterCommit.run(() -> sizes.record(admitted.size()));
        }
        return group.stream()
                .map(member -> Optional.ofNullable(responses.get(member)))
                .toList();
    }
}
