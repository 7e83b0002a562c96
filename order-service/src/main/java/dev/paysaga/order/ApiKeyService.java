package dev.paysaga.order;

import dev.paysaga.order.domain.ApiKey;
import dev.paysaga.order.store.ApiKeyStore;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.Sha256;
import dev.paysaga.saga.ops.OpsProperties;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.Problem;
import dev.paysaga.saga.web.token.ApiKeyLookup;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/** Creates, approves and revokes API keys under the money rule of docs/operate/access.md. */
@Component
public final class ApiKeyService {

    /** For the holder of the token signing key, who can act as both operators anyway. */
    private static final String ADMIN = "ops:admin";

    private final ApiKeyStore store;
    private final OpsProperties ops;

    ApiKeyService(ApiKeyStore store, OpsProperties ops) {
        this.store = store;
        this.ops = ops;
    }

    /** Validated. */
    public record Terms(
            String merchantId,
            String name,
            List<String> scopes,
            @Nullable Instant expiresAt) {}

    /** The only object that has the secret. */
    public record Created(ApiKey key, String secret) {

        @Override
        public String toString() {
            return key.toString();
        }
    }

    public Created create(Terms terms, Caller operator) {
        boolean admin = operator.may(ADMIN);
        if (!admin) {
            ops.requireMoneyScope(operator);
        }
        Assert.state(
                !TransactionSynchronizationManager.isActualTransactionActive(),
                "saga.idempotency.excluded-paths must contain /v1/api-keys, or the new key would be stored with the response");
        List<String> alike = store.spellings(terms.merchantId());
        if (!alike.isEmpty() && !alike.contains(terms.merchantId())) {
            throw Problem.of(
                    HttpStatus.CONFLICT,
                    "merchant-id-taken",
                    "The merchant " + alike.getFirst() + " exists. Use that spelling, or another id.");
        }
        String secret = ApiKeyLookup.newKey();
        Instant now = Instant.now();
        var key = new ApiKey(
                EventIds.next(now.toEpochMilli()),
                terms.merchantId(),
                terms.name(),
                secret.substring(secret.length() - 4),
                terms.scopes(),
                operator.subject(),
                now,
                terms.expiresAt(),
                admin ? operator.subject() : null,
                null,
                null,
                null);
        if (!store.insert(key, Sha256.of(secret))) {
            throw Problem.of(
                    HttpStatus.CONFLICT,
                    "api-key-name-taken",
                    "Merchant " + key.merchantId() + " already has a key named " + key.name()
                            + ". Choose another name, or revoke that key first.");
        }
        return new Created(key, secret);
    }

    public ApiKey approve(UUID id, Caller operator) {
        ops.requireApproveScope(operator);
        ApiKey key = get(id);
        if (key.createdBy().equals(operator.subject())) {
            throw Problem.of(
                    HttpStatus.FORBIDDEN, "own-proposal", "You created this key. Another person must approve it.");
        }
        if (key.hasEnded(Instant.now())) {
            throw Problem.of(HttpStatus.CONFLICT, "api-key-ended", "This key is revoked or has expired.");
        }
        store.approve(id, operator.subject());
        return get(id);
    }

    public ApiKey revoke(UUID id, Caller operator) {
        store.revoke(id, operator.subject());
        return get(id);
    }

    private ApiKey get(UUID id) {
        return store.find(id).orElseThrow(() -> Problem.notFound("API key " + id));
    }
}
