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
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.ContentCachingResponseWrapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code Prefer: wait=N} (RFC 7240, 4.3) for {@code POST /v1/orders}: delays the answer until the order is confirmed or
 * canceled, and answers the outcome. It runs before the filter of the Idempotency-Key, which stores the 202. So a repeated
 * request waits as well, and gets the present state. A card order gets 202 once it waits for the payer or the merchant.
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
    private final OrderQueries queries;
    private final ProblemWriter problems;
    private final JsonMapper json;
    private final Semaphore permits = new Semaphore(MOST_WAITING);

    PreferWaitFilter(OrderOutcomeWaiter outcomes, OrderQueries queries, ProblemWriter problems, JsonMapper json) {
        this.outcomes = outcomes;
        this.queries = queries;
        this.problems = problems;
        this.json = json;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return request.getHeader(PREFER) == null
                || !request.getMethod().equals("POST")
                || !Addresses.pathWithin(request).value().equals(PATH);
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
        UUID orderId = held.getStatus() == HttpStatus.ACCEPTED.value() ? orderId(held) : null;
        if (orderId != null && permits.tryAcquire()) {
            response.setHeader(PREFERENCE_APPLIED, "wait=" + seconds.get());
            StoredOrder order;
            try {
                ConcurrencyLimitFilter.releasePermit(request);
                order = await(orderId, Duration.ofSeconds(seconds.get()));
            } finally {
                permits.release();
            }
            boolean undecided = order.status().isUndecided();
            if (!undecided || order.terms().isCard()) {
                held.resetBuffer();
                answer(OrderView.of(order), undecided ? HttpStatus.ACCEPTED : HttpStatus.CREATED, response);
                return;
            }
        }
        held.copyBodyToResponse();
    }

    private StoredOrder await(UUID orderId, Duration atMost) {
        try {
            outcomes.await(orderId, atMost);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return queries.find(orderId)
                .orElseThrow(() -> Problem.of(
                                HttpStatus.SERVICE_UNAVAILABLE,
                                "unavailable",
                                "The database failed over while this request waited. Retry with the same Idempotency-Key.")
                        .withHeader(HttpHeaders.RETRY_AFTER, "1"));
    }

    private void answer(OrderView order, HttpStatus success, HttpServletResponse response) throws IOException {
        if (order.reason() == null) {
            response.setStatus(success.value());
            response.setContentType(MediaType.APPLICATION_JSON_VALUE);
            byte[] body = json.writeValueAsBytes(order);
            response.setContentLength(body.length);
            response.getOutputStream().write(body);
        } else {
            problems.write(problem(order, order.reason()), response);
        }
    }

    private static Problem problem(OrderView order, String reason) {
        String detail = Objects.requireNonNull(order.detail()) + " This is the final outcome of order "
                + order.outTradeNo() + ", placed at " + order.createdAt().truncatedTo(ChronoUnit.SECONDS)
                + (reason.equals(Cancellation.ALREADY_PAID) ? "." : ". To try again, use a new outTradeNo.");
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

    private static @Nullable UUID orderId(HttpServletResponse accepted) {
        String location = accepted.getHeader(HttpHeaders.LOCATION);
        return location == null ? null : UUID.fromString(location.substring(location.lastIndexOf('/') + 1));
    }
}
