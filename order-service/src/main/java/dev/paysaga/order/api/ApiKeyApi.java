package dev.paysaga.order.api;

import dev.paysaga.order.ApiKeyService;
import dev.paysaga.order.domain.ApiKey;
import dev.paysaga.order.store.ApiKeyStore;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.approval.Allowances;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.web.Caller;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The operators' routes for merchants' API keys. */
@RestController
class ApiKeyApi {

    private static final String MAY_ACT = "hasAuthority('SCOPE_ops')";
    private static final int PAGE_SIZE = 100;

    private final ApiKeyService service;
    private final ApiKeyStore store;
    private final Allowances allowances;

    ApiKeyApi(ApiKeyService service, ApiKeyStore store, Allowances allowances) {
        this.service = service;
        this.store = store;
        this.allowances = allowances;
    }

    /** @param needsApproval whether services with approval limits refuse the key */
    record ApiKeyView(
            UUID id,
            String merchantId,
            String name,
            String lastFour,
            List<String> scopes,
            ApiKey.Status status,
            boolean needsApproval,
            String createdBy,
            Instant createdAt,
            @Nullable Instant expiresAt,
            @Nullable String approvedBy,
            @Nullable String revokedBy,
            @Nullable Instant revokedAt,
            @Nullable Instant lastUsedAt) {}

    /** @param notice for the operator, if the merchant is new */
    record NewApiKey(
            String secret, ApiKeyView key, @Nullable String notice) {

        /** Without the secret: Spring MVC logs responses at the level DEBUG. */
        @Override
        public String toString() {
            return key.toString();
        }
    }

    /** @param next the parameter {@code after} of the next page; null on the last one */
    record ApiKeyPage(List<ApiKeyView> keys, @Nullable UUID next) {}

    /** With {@code produces}, a wrong Accept header is refused before a key is created. */
    @PostMapping(path = "/v1/api-keys", produces = MediaType.APPLICATION_JSON_VALUE)
    @ResponseStatus(HttpStatus.CREATED)
    @ApiOperation(
            value = "Creates an API key. Only this response contains its secret",
            optional = "expiresAt",
            problems = {"409 api-key-name-taken", "409 merchant-id-taken"},
            idempotencyKey = false)
    @PreAuthorize(MAY_ACT)
    NewApiKey create(@RequestBody ApiKeyRequest request, Caller caller) {
        ApiKeyService.Terms terms = request.validate(Instant.now());
        String notice = ApiKey.newMerchantNotice(terms.merchantId(), store.merchants());
        ApiKeyService.Created created = service.create(terms, caller);
        return new NewApiKey(created.secret(), view(created.key()), notice);
    }

    @GetMapping("/v1/api-keys")
    @ApiOperation("Lists API keys, newest first")
    @PreAuthorize("hasAnyAuthority('SCOPE_ops', 'SCOPE_ops:read')")
    ApiKeyPage list(
            @RequestParam @Nullable String merchantId,
            @RequestParam @Nullable String name,
            @RequestParam @Nullable UUID after) {
        List<ApiKey> found = store.list(
                merchantId == null ? null : Names.normalized(merchantId),
                name == null ? null : ApiKeyRequest.normalizedName(name),
                after,
                PAGE_SIZE + 1);
        return new ApiKeyPage(
                found.stream().limit(PAGE_SIZE).map(this::view).toList(),
                found.size() > PAGE_SIZE ? found.get(PAGE_SIZE - 1).id() : null);
    }

    @PostMapping("/v1/api-keys/{id}/approval")
    @ApiOperation(
            value = "Approves an API key that another operator has created",
            problems = {"403 own-proposal", "404 not-found", "409 api-key-ended"})
    @PreAuthorize(MAY_ACT)
    ApiKeyView approve(@PathVariable UUID id, Caller caller) {
        return view(service.approve(id, caller));
    }

    @PostMapping("/v1/api-keys/{id}/revocation")
    @ApiOperation(value = "Revokes an API key; all services refuse it within a minute", problems = "404 not-found")
    @PreAuthorize(MAY_ACT)
    ApiKeyView revoke(@PathVariable UUID id, Caller caller) {
        return view(service.revoke(id, caller));
    }

    private ApiKeyView view(ApiKey key) {
        Instant now = Instant.now();
        return new ApiKeyView(
                key.id(),
                key.merchantId(),
                key.name(),
                key.lastFour(),
                key.scopes(),
                key.status(now, allowances.areLimited()),
                key.needsApproval() && !key.hasEnded(now),
                key.createdBy(),
                key.createdAt(),
                key.expiresAt(),
                key.approvedBy(),
                key.revokedBy(),
                key.revokedAt(),
                key.lastUsedAt());
    }
}
