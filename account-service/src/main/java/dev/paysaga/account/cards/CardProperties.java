package dev.paysaga.account.cards;

import dev.paysaga.account.cards.domain.PagePolling;
import dev.paysaga.account.payment.domain.CardCalls;
import dev.paysaga.account.payment.domain.CardWait;
import dev.paysaga.account.payment.domain.Payment;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of card payments, prefix {@code account.cards}.
 *
 * @param keyFile the keys that encrypt providers' secrets: lines of a number, a space and 32 bytes in Base64, the newest first. Without
 *     it no provider account can be registered
 * @param live whether API keys must be for real money; otherwise they must be test keys
 * @param baseUrl Paysaga's base URL as the provider reaches it, such as https://pay.example.com. Without it, webhook endpoints at the
 *     provider must be created by hand
 * @param lease how long a replica that died keeps the lease on its provider accounts
 * @param concurrency requests in flight per provider account, over all replicas. The default is 48 in live mode, and otherwise 16
 * @param requestsPerSecond per provider account, over all replicas. The default is 90 in live mode, and otherwise 25. A running
 *     fetch of balance transactions takes a fifth. One endpoint gets a quarter, but at least 22
 * @param firstRetry pause after the first unknown outcome or failed inquiry; it then doubles
 * @param longestRetry longest pause between retries
 * @param payerPoll how often to inquire while the payer can pay; less often about an old page whose order has timeoutSeconds
 * @param keyLifetime how long an idempotency key is used; at most 23h, because Stripe keeps it for 24h
 * @param debitRefundDelay how long after its success the delayed payment of a canceled order is refunded, because a debit can still
 *     bounce. The default is 11d in live mode, which covers 7 business days, and otherwise 5s
 * @param holdOverdue how old a card authorization must be to get a work order
 * @param closedAccounts the ids of provider accounts that no longer exist at the provider. Staff can decide their debts without an inquiry
 */
@ConfigurationProperties("account.cards")
public record CardProperties(
        @Nullable Path keyFile,
        @DefaultValue("false") boolean live,
        @Nullable String baseUrl,
        @DefaultValue("15s") Duration lease,
        Integer concurrency,
        Integer requestsPerSecond,
        @DefaultValue("1s") Duration firstRetry,
        @DefaultValue("5m") Duration longestRetry,
        @DefaultValue("1m") Duration payerPoll,
        @DefaultValue("23h") Duration keyLifetime,
        Duration debitRefundDelay,
        @DefaultValue("31d") Duration holdOverdue,
        @DefaultValue List<UUID> closedAccounts) {

    /** How often to inquire about authorizations, pending refunds, and open reviews and disputes. */
    private static final Duration IDLE_POLL = Duration.ofHours(6);

    /** Reaches any sensible longest-retry without an overflow. */
    private static final int MOST_DOUBLINGS = 20;

    /** A fetch of balance transactions gets one in so many of a provider account's requests. */
    private static final int FETCH_SHARE = 5;

    /** Stripe allows 100 requests per second in live mode, 25 in test mode, and 25 per endpoint (docs.stripe.com/rate-limits). */
    private static final int ENDPOINT_RATE = 22;

    public CardProperties {
        concurrency = Objects.requireNonNullElse(concurrency, live ? 48 : 16);
        requestsPerSecond = Objects.requireNonNullElse(requestsPerSecond, live ? 90 : 25);
        debitRefundDelay =
                Objects.requireNonNullElse(debitRefundDelay, live ? Duration.ofDays(11) : Duration.ofSeconds(5));
        require(!debitRefundDelay.isNegative(), "debit-refund-delay must not be negative");
        baseUrl = baseUrl == null || baseUrl.isBlank() ? null : baseUrl.strip().replaceFirst("/+$", "");
        require(
                baseUrl == null || baseUrl.matches("https?://[^\\s?#@]+"),
                "base-url must be a URL such as https://pay.example.com");
        require(lease.toSeconds() >= 3, "lease must be at least 3s");
        require(concurrency > 0, "concurrency must be at least 1");
        require(requestsPerSecond > 0, "requests-per-second must be at least 1");
        require(
                firstRetry.isPositive() && firstRetry.compareTo(longestRetry) <= 0,
                "first-retry must be above 0 and at most longest-retry");
        require(payerPoll.isPositive(), "payer-poll must be above 0");
        require(
                keyLifetime.isPositive() && keyLifetime.compareTo(Duration.ofHours(23)) <= 0,
                "key-lifetime must be above 0 and at most 23h");
    }

    /** The pause before a payment's next turn, without jitter; null if it needs none. */
    public @Nullable Duration pause(Payment payment, int retries, Instant now) {
        return switch (CardWait.of(payment)) {
            case PROVIDER ->
                CardCalls.postponedUntil(payment, now)
                        .map(until -> within(Duration.between(now, until), firstRetry))
                        .orElseGet(() -> backOff(retries, CardWait.awaitsOperator(payment) ? IDLE_POLL : longestRetry));
            case PAYER -> new PagePolling(payerPoll, ProviderChanges.INTERVAL).pause(payment.requireCard(), now);
            case DECISION -> processingPause(payment.requireCard().processingSince(), now);
            case IDLE -> IDLE_POLL;
            case NOTHING -> null;
        };
    }

    /** Half the age, within limits. Callbacks and the list of changes report a decision; this only covers one that both have missed. */
    private Duration processingPause(@Nullable Instant since, Instant now) {
        Duration half =
                since == null ? Duration.ZERO : Duration.between(since, now).dividedBy(2);
        return within(half, IDLE_POLL);
    }

    private Duration within(Duration wanted, Duration shortest) {
        return Collections.max(List.of(shortest, Collections.min(List.of(wanted, longestProcessingPause()))));
    }

    Duration longestProcessingPause() {
        return IDLE_POLL.multipliedBy(4);
    }

    public Duration retryPause(int retries) {
        return backOff(retries, longestRetry);
    }

    private Duration backOff(int retries, Duration longest) {
        return Collections.min(List.of(firstRetry.multipliedBy(1L << Math.min(retries, MOST_DOUBLINGS)), longest));
    }

    /** The time between two requests for payments. They have the whole rate unless a fetch is running. */
    public Duration paymentGap(boolean fetching) {
        return fetchGap().dividedBy(fetching ? FETCH_SHARE - 1 : FETCH_SHARE);
    }

    /** The time between two requests for payments to the same endpoint. */
    public Duration endpointGap() {
        return Duration.ofSeconds(1).dividedBy(Math.max(ENDPOINT_RATE, requestsPerSecond / 4));
    }

    /** The time between two requests of fetches. */
    public Duration fetchGap() {
        return Duration.ofSeconds(FETCH_SHARE).dividedBy(requestsPerSecond);
    }

    private static void require(boolean valid, String rule) {
        if (!valid) {
            throw new IllegalArgumentException("account.cards." + rule);
        }
    }
}
