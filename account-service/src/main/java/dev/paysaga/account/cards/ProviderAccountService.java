package dev.paysaga.account.cards;

import dev.paysaga.account.cards.ProviderAccountStore.Access;
import dev.paysaga.account.payment.CardSettings;
import dev.paysaga.account.provider.Hint;
import dev.paysaga.account.provider.InvalidCallback;
import dev.paysaga.account.provider.PaymentProvider;
import dev.paysaga.account.provider.ProviderFactory;
import dev.paysaga.account.provider.ProviderFailure;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.secret.SecretSeal;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.saga.web.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Registers provider accounts and takes their callbacks. A key is checked with its provider before any transaction begins. */
@Component
public final class ProviderAccountService implements CardSettings {

    private static final Duration OLD_SECRET_VALID_FOR = Duration.ofHours(24);

    private static final Runnable UNLIMITED = () -> {};

    /** How long callbacks are checked with secrets from memory. A replaced secret is accepted this much longer. */
    private static final Duration REMEMBERED = Duration.ofSeconds(5);

    private final Map<UUID, Verifier> verifiers = new ConcurrentHashMap<>();

    private final Map<String, ProviderFactory> adapters;
    private final ProviderAccountStore store;
    private final CardQueue queue;
    private final SecretSeal seal;
    private final CardProperties properties;
    private final ProviderMetrics metrics;
    private final TransactionOperations transaction;

    ProviderAccountService(
            ObjectProvider<ProviderFactory> adapters,
            ProviderAccountStore store,
            CardQueue queue,
            SecretSeal seal,
            CardProperties properties,
            ProviderMetrics metrics,
            TransactionOperations transaction) {
        this.adapters =
                adapters.stream().collect(Collectors.toUnmodifiableMap(ProviderFactory::name, Function.identity()));
        this.store = store;
        this.queue = queue;
        this.seal = seal;
        this.properties = properties;
        this.metrics = metrics;
        this.transaction = transaction;
    }

    /** @param readAt by {@link System#nanoTime()} */
    private record Verifier(PaymentProvider provider, long readAt) {}

    /** The names of the configured providers; none if cards are off. */
    Set<String> providers() {
        return seal.hasKey() ? adapters.keySet() : Set.of();
    }

    @Override
    public boolean isClosed(UUID providerAccountId) {
        return properties.closedAccounts().contains(providerAccountId);
    }

    @Override
    public Duration debitRefundDelay() {
        return properties.debitRefundDelay();
    }

    @Override
    public Duration holdOverdue() {
        return properties.holdOverdue();
    }

    @Override
    public Optional<UUID> activeAccount(String merchantId) {
        return store.active(merchantId)
                .filter(account -> providers().contains(account.provider()))
                .map(ProviderAccount::providerAccountId);
    }

    /** @param permit runs before each request */
    public PaymentProvider connect(Access access, Runnable permit) {
        return adapter(access.provider()).connect(access.secrets().at(access.now()), permit);
    }

    /** @param permit gets the endpoint of each request, before it is sent */
    PaymentProvider connectPerEndpoint(Access access, Consumer<String> permit) {
        return adapter(access.provider()).connectPerEndpoint(access.secrets().at(access.now()), permit);
    }

    /** @param merchantId null for any */
    ProviderAccount get(UUID id, @Nullable String merchantId) {
        return store.find(id)
                .filter(account -> merchantId == null || account.merchantId().equals(merchantId))
                .orElseThrow(() -> notFound(id));
    }

    List<String> callbackEvents(String provider) {
        return adapters.get(provider) instanceof ProviderFactory adapter ? adapter.callbackEvents() : List.of();
    }

    /**
     * Registering the same account again keeps its id and replaces its secrets.
     *
     * @param activate false to leave an inactive account inactive
     */
    ProviderAccount register(
            String merchantId, String provider, String apiKey, @Nullable String webhookSecret, boolean activate) {
        checkWebhookSecret(provider, webhookSecret);
        PaymentProvider.Identity identity = identify(provider, apiKey);
        UUID id = EventIds.named(0, String.join("\n", "provider-account", merchantId, provider, identity.accountId()));
        transaction.executeWithoutResult(status -> {
            if (store.active(merchantId)
                    .filter(other -> !other.providerAccountId().equals(id))
                    .isPresent()) {
                throw anotherIsActive();
            }
            store.insert(id, merchantId, provider, identity, apiKey);
            replaceSecrets(id, apiKey, webhookSecret);
            store.keyAccepted(id, identity);
            if (activate) {
                activate(id);
            }
        });
        return get(id, merchantId);
    }

    void activate(UUID id) {
        try {
            store.setActive(id, true);
        } catch (DuplicateKeyException e) {
            throw anotherIsActive();
        }
    }

    /** Stores the secret of a new webhook endpoint, unless another request has changed the secret since {@code read}. */
    boolean replaceWebhookSecret(Access read, String secret) {
        return Boolean.TRUE.equals(transaction.execute(status -> {
            String stored = store.lock(read.id()).orElseThrow().secrets().webhookSecret();
            boolean unchanged = Objects.equals(stored, read.secrets().webhookSecret());
            if (unchanged) {
                replaceSecrets(read.id(), null, secret);
            }
            return unchanged;
        }));
    }

    /** Null keeps a secret. */
    ProviderAccount changeSecrets(
            UUID id, @Nullable String merchantId, @Nullable String apiKey, @Nullable String webhookSecret) {
        ProviderAccount account = get(id, merchantId);
        checkWebhookSecret(account.provider(), webhookSecret);
        PaymentProvider.Identity identity = apiKey == null ? null : identify(account.provider(), apiKey);
        if (identity != null && !identity.accountId().equals(account.externalId())) {
            throw keyRefused("The key belongs to another account than " + account.externalId()
                    + ". Register that account separately.");
        }
        transaction.executeWithoutResult(status -> {
            replaceSecrets(id, apiKey, webhookSecret);
            if (identity != null) {
                store.keyAccepted(id, identity);
            }
        });
        return get(id, merchantId);
    }

    /** Stops new payments. Existing ones keep using the account. */
    ProviderAccount disable(UUID id, String merchantId) {
        store.setActive(get(id, merchantId).providerAccountId(), false);
        return get(id, merchantId);
    }

    /** Returns when the callback's hints are committed. Its content is never trusted beyond them. */
    void callback(UUID id, Function<String, @Nullable String> header, byte[] body) {
        requireCards();
        try {
            boolean inquires = false;
            for (Hint hint : verify(id, header, body)) {
                if (queue.hint(id, hint)) {
                    inquires = true;
                } else if (hint.partial()) {
                    store.listChangesSoon(id);
                }
            }
            metrics.countCallback(inquires ? "accepted" : "ignored");
        } catch (InvalidCallback e) {
            metrics.countCallback("invalid");
            throw Problem.of(HttpStatus.BAD_REQUEST, "invalid-callback", String.valueOf(e.getMessage()));
        }
    }

    /** Only the stored secrets can refuse a callback, so a new one is valid at once on all replicas. */
    private List<Hint> verify(UUID id, Function<String, @Nullable String> header, byte[] body) throws InvalidCallback {
        long now = System.nanoTime();
        if (verifiers.get(id) instanceof Verifier known && now - known.readAt() < REMEMBERED.toNanos()) {
            try {
                return known.provider().verify(header, body);
            } catch (InvalidCallback e) {
                // The secret may have changed.
            }
        }
        PaymentProvider provider = connect(store.access(id).orElseThrow(() -> notFound(id)), UNLIMITED);
        List<Hint> hints = provider.verify(header, body);
        store.recordCallback(id);
        verifiers.put(id, new Verifier(provider, now));
        return hints;
    }

    private void replaceSecrets(UUID id, @Nullable String apiKey, @Nullable String webhookSecret) {
        Access locked;
        try {
            locked = store.lock(id).orElseThrow();
        } catch (IllegalStateException keyFileLost) {
            if (apiKey == null) {
                throw new InvalidRequest("apiKey", "is required, because the stored key cannot be decrypted");
            }
            store.saveSecrets(id, new ProviderSecrets(apiKey, webhookSecret, null, Instant.EPOCH));
            return;
        }
        store.saveSecrets(
                id, locked.secrets().with(apiKey, webhookSecret, locked.now().plus(OLD_SECRET_VALID_FOR)));
    }

    private void checkWebhookSecret(String provider, @Nullable String secret) {
        String prefix = adapter(provider).webhookSecretPrefix();
        if (secret != null && !secret.startsWith(prefix)) {
            throw new InvalidRequest(
                    "webhookSecret",
                    "must begin with " + prefix + ": copy the endpoint's signing secret, not its id or an API key");
        }
    }

    private PaymentProvider.Identity identify(String provider, String apiKey) {
        try {
            var identity = adapter(provider)
                    .connect(new ProviderFactory.Credentials(apiKey, List.of()), UNLIMITED)
                    .identify();
            if (identity.live() != properties.live()) {
                throw keyRefused("This installation takes only " + (properties.live() ? "live" : "test")
                        + " keys (account.cards.live).");
            }
            return identity;
        } catch (ProviderFailure e) {
            if (e.kind() == ProviderFailure.Kind.KEY_REJECTED) {
                throw keyRefused(String.valueOf(e.getMessage()));
            }
            throw Problem.of(
                            HttpStatus.SERVICE_UNAVAILABLE,
                            "provider-unavailable",
                            "The key could not be checked; try again: " + e.getMessage())
                    .withHeader(HttpHeaders.RETRY_AFTER, "5");
        }
    }

    private ProviderFactory adapter(String provider) {
        requireCards();
        ProviderFactory adapter = adapters.get(provider);
        if (adapter == null) {
            throw new InvalidRequest("provider", "must be one of " + new TreeSet<>(adapters.keySet()));
        }
        return adapter;
    }

    private void requireCards() {
        if (providers().isEmpty()) {
            throw Problem.of(
                    HttpStatus.CONFLICT,
                    "cards-not-configured",
                    "Card payments are off. The operator must set account.stripe.api-base and account.cards.key-file.");
        }
    }

    private static Problem anotherIsActive() {
        return Problem.of(
                HttpStatus.CONFLICT,
                "provider-account-exists",
                "Another provider account is active. The merchant must disable it first.");
    }

    private static Problem keyRefused(String detail) {
        return Problem.of(HttpStatus.UNPROCESSABLE_CONTENT, "provider-key-refused", detail);
    }

    private static Problem notFound(UUID id) {
        return Problem.notFound("Provider account " + id);
    }
}
