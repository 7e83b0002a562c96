package dev.paysaga.order.api;

import dev.paysaga.order.domain.Cancellation;
import dev.paysaga.order.store.OrderQueries;
import dev.paysaga.order.store.StoredOrder;
import dev.paysaga.saga.web.Addresses;
import dev.paysaga.saga.web.ConcurrencyLimitFilter;
import dev.paysaga.saga.web.FilterOrder;
import dev.paysaga.saga.web.Problem;
import dev.paysaga.saga.web.ProblemWriter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.ContentCachingResponseWrapper;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code Prefer: wait=N} (RFC 7240, 4.3) for {@code POST /v1/orders}: delays the answer until the order is confirmed or
 * canceled, and answers the outcome. It runs before the filter of the Idempotency-Key, which stores the 202. So a repeated
 * request waits as well, and gets the present state. A card order gets 202 once it waits for the payer or the merchant. A
 * cancellation, capture or refund keeps its 202, and gets the body that {@link AwaitedChanges} has waited for.
 */
@Component
@Order(FilterOrder.BODY_LIMIT - 5)
final class PreferWaitFilter extends OncePerRequestFilter {

    private static final String PATH = "/v1/orders";
    private static final String PREFER = "Prefer";
    private static final String PREFERENCE_APPLIED = "Preference-Applied";
    private static final int LONGEST_SECONDS = 30;

    /** Further requests are answered at once: a server may ignore a preference (RFC 7240, 2). */
    private static final int MOST_WAITING = 256;

    private static final Pattern WAIT =
            Pattern.compile("(?i)(?:^|[,;])\\s*wait\\s*=\\s*\"?(\\d{1,9})\"?\\s*(?=$|[,;])");

    private final OrderOutcomeWaiter outcomes;
    private final AwaitedChanges changes;
    private final OrderQueries queries;
    private final ProblemWriter problems;
    private final JsonMapper json;
    private final Semaphore permits = new Semaphore(MOST_WAITING);

    PreferWaitFilter(
            OrderOutcomeWaiter outcomes,
            AwaitedChanges changes,
            OrderQueries queries,
            ProblemWriter problems,
            JsonMapper json) {
        this.outcomes = outcomes;
        this.changes = changes;
        this.queries = queries;
        this.problems = problems;
        this.json = json;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return request.getHeader(PREFER) == null
                || !request.getMethod().equals("POST")
                || !(path(request).equals(PATH) || AwaitedChanges.covers(path(request)));
    }

    private static String path(HttpServletRequest request) {
        return Addresses.pathWithin(request).value();
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Optional<Integer> seconds = seconds(request);
        if (seconds.isEmpty()) {
            chain.doFilter(request, response);
            return;
        }
        var held = new ContentCachingResponseWrapper(response);
        chain.doFilter(request, held);
        if (held.getStatus() != HttpStatus.ACCEPTED.value() || !permits.tryAcquire()) {
            held.copyBodyToResponse();
            return;
        }
        response.setHeader(PREFERENCE_APPLIED, "wait=" + seconds.get());
        Duration atMost = Duration.ofSeconds(seconds.get());
        JsonNode accepted = json.readTree(held.getContentAsByteArray());
        Object view;
        try {
            ConcurrencyLimitFilter.releasePermit(request);
            view = path(request).equals(PATH)
                    ? await(UUID.fromString(accepted.path("orderId").asString()), atMost)
                    : changes.await(path(request), accepted, atMost).orElseThrow(PreferWaitFilter::lost);
        } finally {
            permits.release();
        }
        if (!(view instanceof StoredOrder order)) {
            write(view, HttpStatus.ACCEPTED, response);
        } else if (order.reason() instanceof String reason) {
            problems.write(problem(OrderView.of(order), reason), response);
        } else if (!order.status().isUndecided()) {
            write(OrderView.of(order), HttpStatus.CREATED, response);
        } else if (order.terms().isCard()) {
            write(OrderView.of(order), HttpStatus.ACCEPTED, response);
        } else {
            held.copyBodyToResponse();
        }
    }

    private StoredOrder await(UUID orderId, Duration atMost) {
        outcomes.await(orderId, atMost);
        return queries.find(orderId).orElseThrow(PreferWaitFilter::lost);
    }

    private static Problem lost() {
        return Problem.of(
                        HttpStatus.SERVICE_UNAVAILABLE,
                        "unavailable",
                        "The database failed over while this request waited. Retry with the same Idempotency-Key.")
                .withHeader(HttpHeaders.RETRY_AFTER, "1");
    }

    private void write(Object view, HttpStatus status, HttpServletResponse response) throws IOException {
        response.setStatus(status.value());
        response.setContentType(MediaType.APPLICATION_JSON_VALUE);
        byte[] body = json.writeValueAsBytes(view);
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }

    private static Problem problem(OrderView order, String reason) {
        String detail = Objects.requireNonNull(order.detail()) + " This is the final outcome of order "
                + order.outTradeNo() + ", placed at " + order.createdAt().truncatedTo(ChronoUnit.SECONDS)
                + (reason.equals(Cancellation.ALREADY_PAID) || reason.equals(Cancellation.REPLACED)
                        ? "."
                        : ". To try again, use a new outTradeNo.");
        Problem problem = switch (reason) {
            case "OUT_OF_STOCK", "UNKNOWN_SKU" -> Problem.of(HttpStatus.CONFLICT, "out-of-stock", detail);
            case "INSUFFICIENT_FUNDS",
                    "UNKNOWN_ACCOUNT",
                    "UNKNOWN_MERCHANT_ACCOUNT",
                    "ACCOUNT_BLOCKED",
                    "ACCOUNT_CLOSED",
                    "CURRENCY_MISMATCH",
                    "NO_PROVIDER_ACCOUNT",
                    "AMOUNT_NOT_SUPPORTED",
                    "PROVIDER_REFUSED",
                    "PAYMENT_FAILED",
                    "CAPTURE_REFUSED" ->
                Problem.of(HttpStatus.PAYMENT_REQUIRED, "payment-declined", "The payment was declined. " + detail);
            default -> Problem.of(HttpStatus.CONFLICT, "order-canceled", detail);
        };
        if (order.paidOrderId() instanceof UUID paid) {
            problem = problem.with("paidOrderId", paid);
        }
        if (order.instructionsUrl() instanceof String url) {
            problem = problem.with("instructionsUrl", url);
        }
        return problem.with("orderId", order.orderId())
                .with("reason", reason)
                .withHeader(
                        HttpHeaders.LOCATION,
                        OrderView.location(order.orderId()).toString());
    }

    /** An invalid preference is ignored; of two, the first counts (RFC 7240, 2). */
    private static Optional<Integer> seconds(HttpServletRequest request) {
        Matcher wait = WAIT.matcher(String.join(",", Collections.list(request.getHeaders(PREFER))));
        return wait.find() ? Optional.of(Math.min(LONGEST_SECONDS, Integer.parseInt(wait.group(1)))) : Optional.empty();
    }
}
