package dev.paysaga.notification;

import dev.paysaga.notification.client.WebhookClient;
import dev.paysaga.notification.client.WebhookRequest;
import dev.paysaga.notification.client.WebhookResponse;
import dev.paysaga.notification.domain.DeliveryStatus;
import dev.paysaga.notification.domain.EndpointHeaders;
import dev.paysaga.notification.domain.WebhookEvent;
import dev.paysaga.notification.store.DeliveryStore;
import dev.paysaga.notification.store.Endpoint;
import dev.paysaga.notification.store.EndpointStore;
import dev.paysaga.notification.store.HeaderStore;
import dev.paysaga.notification.store.SecretStore;
import dev.paysaga.notification.store.SecretStore.Secret;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.suspension.internal.Suspensions;
import dev.paysaga.saga.web.Problem;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Changes endpoints and their secrets, each change in one transaction with its record in {@code webhook_changes}. */
@Component
public final class EndpointService {

    private static final int MOST_ENDPOINTS = 10;
    private static final int MOST_SECRETS = 3;

    /** Shorter than deliveries are kept, so an endpoint of this age without one has never had one. */
    private static final Duration NEW_FOR = Duration.ofDays(7);

    /** A ping holds the connection of its request's transaction while it waits for the merchant. */
    private static final int PINGS_AT_ONCE = 2;

    private final EndpointStore endpoints;
    private final SecretStore secrets;
    private final HeaderStore headers;
    private final DeliveryStore deliveries;
    private final WebhookClient client;
    private final Suspensions suspensions;
    private final TransactionOperations transaction;
    private final Semaphore pings = new Semaphore(PINGS_AT_ONCE);

    EndpointService(
            EndpointStore endpoints,
            SecretStore secrets,
            HeaderStore headers,
            DeliveryStore deliveries,
            WebhookClient client,
            Suspensions suspensions,
            TransactionOperations transaction) {
        this.endpoints = endpoints;
        this.secrets = secrets;
        this.headers = headers;
        this.deliveries = deliveries;
        this.client = client;
        this.suspensions = suspensions;
        this.transaction = transaction;
    }

    /**
     * What a person decides about an endpoint.
     *
     * @param events the published names of the types it gets; empty for all
     */
    public record Settings(String url, List<String> events, int ratePerSecond, EndpointHeaders headers) {}

    /** @param newSecret as merchants store it; null if the endpoint was there already */
    public record Stored(Endpoint endpoint, @Nullable String newSecret) {}

    public List<Endpoint> list(String merchantId) {
        return endpoints.of(merchantId);
    }

    /** @throws Problem 404 if there is none */
    public Endpoint get(String merchantId, String name) {
        return endpoints.find(merchantId, name).orElseThrow(() -> missing(name));
    }

    /** How many deliveries wait for an endpoint. */
    public long waiting(Endpoint endpoint) {
        return deliveries.waiting(endpoint.endpointId());
    }

    /** Makes an endpoint with a secret, or changes it. */
    public Stored put(String merchantId, String name, Settings wanted, String actor) {
        return transaction.execute(status -> {
            endpoints.lockMerchant(merchantId);
            Optional<Endpoint> known = endpoints.lock(merchantId, name);
            if (known.isPresent()) {
                return new Stored(change(known.get(), wanted, actor), null);
            }
            if (!secrets.isAvailable()) {
                throw Problem.of(
                        HttpStatus.CONFLICT,
                        "webhooks-not-configured",
                        "This service has no key to encrypt secrets with: its operator must set"
                                + " paysaga.webhooks.key-file.");
            }
            if (endpoints.of(merchantId).size() >= MOST_ENDPOINTS) {
                throw Problem.of(
                        HttpStatus.CONFLICT,
                        "too-many-endpoints",
                        "There are " + MOST_ENDPOINTS + " endpoints already. Delete one, or change one.");
            }
            UUID id = EventIds.next(System.currentTimeMillis());
            endpoints.insert(id, merchantId, name, wanted.url(), wanted.events(), wanted.ratePerSecond());
            secrets.rotate(id, Duration.ZERO);
            headers.replace(id, wanted.headers());
            log(id, actor, "created");
            return new Stored(get(merchantId, name), secrets.of(id).getFirst().text());
        });
    }

    /**
     * Creates a merchant's first endpoint for an operator. A new one that has received nothing is replaced, with a new secret: its URL
     * may be mistyped or its secret lost. Any other would let one operator divert a shop's webhooks.
     */
    public Stored setUp(String merchantId, Settings wanted, String actor) {
        return transaction.execute(status -> {
            endpoints.lockMerchant(merchantId);
            if (!mayBeSetUp(merchantId)) {
                throw Problem.of(
                        HttpStatus.CONFLICT,
                        "endpoint-in-use",
                        "The merchant's webhook endpoint is in use. Only the merchant can change it, with an API key.");
            }
            Stored stored = put(merchantId, Endpoint.DEFAULT, wanted, actor);
            if (stored.newSecret() != null) {
                return stored;
            }
            rotateSecret(merchantId, Endpoint.DEFAULT, Duration.ZERO, actor);
            Endpoint enabled = enable(merchantId, Endpoint.DEFAULT, actor);
            return new Stored(
                    enabled, secrets.of(enabled.endpointId()).getFirst().text());
        });
    }

    public boolean mayBeSetUp(String merchantId) {
        var delivered = new DeliveryStore.Filter(merchantId, null, DeliveryStatus.DELIVERED, null, null, null, null);
        return endpoints.of(merchantId).stream()
                .allMatch(endpoint -> endpoint.name().equals(Endpoint.DEFAULT)
                        && endpoint.createdAt().isAfter(Instant.now().minus(NEW_FOR))
                        && deliveries.list(delivered, null, 1).isEmpty());
    }

    private Endpoint change(Endpoint known, Settings wanted, String actor) {
        var present = new Settings(known.url(), known.events(), known.ratePerSecond(), headers.of(known.endpointId()));
        if (present.equals(wanted)) {
            return known;
        }
        endpoints.update(known.endpointId(), wanted.url(), wanted.events(), wanted.ratePerSecond());
        headers.replace(known.endpointId(), wanted.headers());
        log(known.endpointId(), actor, "changed");
        return get(known.merchantId(), known.name());
    }

    public void delete(String merchantId, String name, String actor) {
        transaction.executeWithoutResult(status -> {
            Endpoint endpoint = lock(merchantId, name);
            endpoints.delete(endpoint.endpointId());
            headers.replace(endpoint.endpointId(), EndpointHeaders.NONE);
            log(endpoint.endpointId(), actor, "deleted");
        });
    }

    /** The secrets that sign now, newest first. Who reads them is recorded. */
    public List<Secret> readSecrets(String merchantId, String name, String actor) {
        return transaction.execute(status -> {
            Endpoint endpoint = lock(merchantId, name);
            log(endpoint.endpointId(), actor, "secrets read");
            return secrets.of(endpoint.endpointId());
        });
    }

    /** The names of the endpoint's own headers, sorted. */
    public List<String> headerNames(String merchantId, String name) {
        return headers.of(get(merchantId, name).endpointId()).values().keySet().stream()
                .sorted()
                .toList();
    }

    /** Makes a new secret. The present ones sign beside it for so long. */
    public void rotateSecret(String merchantId, String name, Duration oldValidFor, String actor) {
        transaction.executeWithoutResult(status -> {
            Endpoint endpoint = lock(merchantId, name);
            boolean keepsOld = oldValidFor.isPositive();
            if (keepsOld && secrets.of(endpoint.endpointId()).size() >= MOST_SECRETS) {
                throw Problem.of(
                        HttpStatus.CONFLICT,
                        "too-many-secrets",
                        "There are " + MOST_SECRETS
                                + " secrets already. Wait until one has expired, or let all old ones"
                                + " expire at once with PT0S.");
            }
            secrets.rotate(endpoint.endpointId(), oldValidFor);
            log(endpoint.endpointId(), actor, "secret rotated");
        });
    }

    public Endpoint enable(String merchantId, String name, String actor) {
        return transaction.execute(status -> {
            Endpoint endpoint = lock(merchantId, name);
            if (!endpoint.isEnabled()) {
                endpoints.enable(endpoint.endpointId());
                log(endpoint.endpointId(), actor, "enabled");
            }
            return get(merchantId, name);
        });
    }

    /** Ends all sending. What waits, and what comes, is held until it is recovered. */
    public Endpoint disable(String merchantId, String name, String actor) {
        return transaction.execute(status -> {
            Endpoint endpoint = lock(merchantId, name);
            if (endpoint.isEnabled()) {
                endpoints.disable(endpoint.endpointId(), EndpointStore.BY_REQUEST);
                deliveries.hold(endpoint.endpointId());
                log(endpoint.endpointId(), actor, "disabled");
            }
            return get(merchantId, name);
        });
    }

    /** Sends {@code webhook.ping} now, once, also to a disabled endpoint. */
    public WebhookResponse ping(String merchantId, String name) {
        Endpoint endpoint = get(merchantId, name);
        suspensions.refuseIfSuspended(Endpoint.SUSPENSION, endpoint.endpointId(), "this endpoint");
        if (!pings.tryAcquire()) {
            throw Problem.of(
                            HttpStatus.TOO_MANY_REQUESTS,
                            "rate-limited",
                            "Too many pings are in progress. Try again in a moment.")
                    .withHeader(HttpHeaders.RETRY_AFTER, "5");
        }
        try {
            Instant now = Instant.now();
            UUID id = EventIds.next(now.toEpochMilli());
            URI url = URI.create(endpoint.url());
            return client.send(new WebhookRequest(
                    url,
                    id,
                    DeliveryService.body(WebhookEvent.ping(id, now)),
                    secrets.of(endpoint.endpointId()).stream().map(Secret::key).toList(),
                    headers.of(endpoint.endpointId()).sentTo(url)));
        } finally {
            pings.release();
        }
    }

    /** Call it with the endpoint locked. A refusal rolls the change back. */
    private void log(UUID id, String actor, String change) {
        if (endpoints.isLockedOut(id, actor)) {
            throw Problem.of(
                    HttpStatus.FORBIDDEN,
                    "forbidden",
                    "This key's creator has just been removed or demoted. Use another key.");
        }
        endpoints.log(id, actor, change);
    }

    private Endpoint lock(String merchantId, String name) {
        return endpoints.lock(merchantId, name).orElseThrow(() -> missing(name));
    }

    private static Problem missing(String name) {
        return Problem.notFound("Webhook endpoint " + name);
    }
}
