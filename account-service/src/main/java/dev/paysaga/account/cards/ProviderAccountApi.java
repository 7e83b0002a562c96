package dev.paysaga.account.cards;

import dev.paysaga.account.ledger.domain.Currencies;
import dev.paysaga.account.payment.domain.policy.PageRefusals;
import dev.paysaga.account.shared.Owner;
import dev.paysaga.account.shared.Scopes;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.ops.ApprovalRequired;
import dev.paysaga.saga.ops.OpsProperties;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.saga.web.Problem;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * A merchant's accounts at payment providers, and their callbacks. These POSTs can be repeated safely and take no Idempotency-Key, whose
 * transaction would stay open while the provider checks a key.
 */
@RestController
class ProviderAccountApi {

    private static final String CALLBACKS = ProviderSetup.CALLBACKS;
    private static final String CONNECT = "hasAnyAuthority('SCOPE_providers:write', 'SCOPE_ops')";
    private static final String WRITE = "hasAuthority('SCOPE_providers:write')";
    private static final String READ =
            "hasAnyAuthority('SCOPE_providers:write', 'SCOPE_accounts:read', 'SCOPE_ops', 'SCOPE_ops:read')";
    private static final Pattern SECRET = Pattern.compile("[!-~]{1,500}");

    private final ProviderAccountService service;
    private final ProviderAccountStore store;
    private final ProviderSetup setup;
    private final ActivationApprovals approvals;
    private final OpsProperties ops;

    ProviderAccountApi(
            ProviderAccountService service,
            ProviderAccountStore store,
            ProviderSetup setup,
            ActivationApprovals approvals,
            OpsProperties ops) {
        this.setup = setup;
        this.approvals = approvals;
        this.ops = ops;
        this.service = service;
        this.store = store;
    }

    /** @param merchantId only for an operator whose token names no merchant */
    record NewProviderAccount(
            @Nullable String merchantId,
            @Nullable String provider,
            @Nullable String apiKey,
            @Nullable String webhookSecret) {
        @Override
        public String toString() {
            return "NewProviderAccount[hidden]";
        }
    }

    record NewSecrets(@Nullable String apiKey, @Nullable String webhookSecret) {
        @Override
        public String toString() {
            return "NewSecrets[hidden]";
        }
    }

    /**
     * @param callbackPath where the provider is to send its events
     * @param callbackUrl the same as a URL; null unless {@code account.cards.base-url} is set
     * @param warnings why payments may fail although the key works; for people to read
     */
    record ProviderAccountView(
            UUID providerAccountId,
            String merchantId,
            String provider,
            String externalId,
            boolean live,
            String status,
            String callbackPath,
            @Nullable String callbackUrl,
            List<String> callbackEvents,
            boolean hasWebhookSecret,
            boolean keyRejected,
            List<String> warnings,
            @Nullable String lastError,
            @Nullable Instant lastErrorAt,
            @Nullable Instant lastCallbackAt,
            Instant changesAt,
            Instant createdAt) {

        static ProviderAccountView of(ProviderAccount account, @Nullable String callbackUrl, List<String> events) {
            return new ProviderAccountView(
                    account.providerAccountId(),
                    account.merchantId(),
                    account.provider(),
                    account.externalId(),
                    account.live(),
                    account.active() ? "ACTIVE" : "DISABLED",
                    CALLBACKS + account.providerAccountId(),
                    callbackUrl,
                    events,
                    account.hasWebhookSecret(),
                    account.keyRejected(),
                    warningsOf(account),
                    account.lastError(),
                    account.lastErrorAt(),
                    account.lastCallbackAt(),
                    account.changesAt(),
                    account.createdAt());
        }

        private static List<String> warningsOf(ProviderAccount account) {
            var warnings = new ArrayList<String>();
            if (!account.canCharge()) {
                warnings.add("This account cannot take live payments. Complete its setup in the provider's dashboard.");
            }
            if (account.refusedPages() >= PageRefusals.TOO_MANY) {
                warnings.add(
                        "The provider refused the last " + account.refusedPages() + " payment pages. See lastError.");
            }
            return warnings;
        }
    }

    record ProviderAccounts(List<ProviderAccountView> providerAccounts) {}

    @PostMapping("/v1/provider-accounts")
    @ResponseStatus(HttpStatus.CREATED)
    @PreAuthorize(CONNECT)
    @ApiOperation(
            value = "Verifies an API key and activates its provider account",
            idempotencyKey = false,
            optional = {"merchantId", "webhookSecret"},
            problems = {
                ApprovalRequired.PROBLEM,
                "409 cards-not-configured",
                "409 provider-account-exists",
                "422 provider-key-refused",
                "503 provider-unavailable"
            })
    ResponseEntity<ProviderAccountView> register(@RequestBody NewProviderAccount requested, Caller caller) {
        managedBy(caller);
        requireMoneyScope(caller);
        String merchantId = Owner.checkId(Owner.resolve(caller, requested.merchantId()));
        String apiKey = secret("apiKey", requested.apiKey());
        if (apiKey == null) {
            throw new InvalidRequest("apiKey", "is required");
        }
        String provider =
                Objects.requireNonNullElse(requested.provider(), "").strip().toLowerCase(Locale.ROOT);
        String webhookSecret = secret("webhookSecret", requested.webhookSecret());
        boolean limited = approvals.areNeededFor(caller);
        ProviderAccount account = service.register(merchantId, provider, apiKey, webhookSecret, !limited);
        return limited && !account.active()
                ? ApprovalRequired.response(approvals.propose(account, caller.subject()))
                : ResponseEntity.status(HttpStatus.CREATED).body(view(account));
    }

    @GetMapping("/v1/provider-accounts")
    @PreAuthorize(READ)
    @ApiOperation("Lists provider accounts")
    ProviderAccounts list(@RequestParam @Nullable String merchantId, Caller caller) {
        return new ProviderAccounts(store.list(Owner.visibleTo(caller, merchantId)).stream()
                .map(this::view)
                .toList());
    }

    @GetMapping("/v1/provider-accounts/{providerAccountId}")
    @PreAuthorize(READ)
    @ApiOperation("Reads a provider account")
    ProviderAccountView get(@PathVariable UUID providerAccountId, Caller caller) {
        return view(service.get(providerAccountId, Owner.visibleTo(caller, null)));
    }

    @PostMapping("/v1/provider-accounts/{providerAccountId}/secrets")
    @PreAuthorize(CONNECT)
    @ApiOperation(
            value = "Replaces the API key, the webhook secret or both",
            idempotencyKey = false,
            optional = {"apiKey", "webhookSecret"},
            problems = {"409 cards-not-configured", "422 provider-key-refused", "503 provider-unavailable"})
    ProviderAccountView secrets(
            @PathVariable UUID providerAccountId, @RequestBody NewSecrets requested, Caller caller) {
        if (requested.apiKey() == null && requested.webhookSecret() == null) {
            throw new InvalidRequest("body", "must have apiKey, webhookSecret or both");
        }
        if (requested.apiKey() != null) {
            requireMoneyScope(caller);
        }
        return view(service.changeSecrets(
                providerAccountId,
                managedBy(caller),
                secret("apiKey", requested.apiKey()),
                secret("webhookSecret", requested.webhookSecret())));
    }

    @PostMapping("/v1/provider-accounts/{providerAccountId}/webhook-endpoint")
    @PreAuthorize(CONNECT)
    @ApiOperation(
            value = "Creates or replaces the provider's webhook endpoint at callbackUrl, and stores its secret",
            idempotencyKey = false,
            problems = {"409 cards-not-configured", "409 webhook-endpoint-refused", "503 provider-unavailable"})
    ProviderAccountView webhookEndpoint(@PathVariable UUID providerAccountId, Caller caller) {
        setup.createWebhookEndpoint(
                service.get(providerAccountId, managedBy(caller)).providerAccountId());
        return view(service.get(providerAccountId, null));
    }

    @GetMapping("/v1/provider-accounts/{providerAccountId}/source-start")
    @PreAuthorize(Scopes.OPS)
    @ApiOperation(
            value = "Reads from the provider the start date and opening balance for a statement source",
            problems = {"409 cards-not-configured", "409 source-start-unknown", "503 provider-unavailable"})
    ProviderSetup.SourceStart sourceStart(@PathVariable UUID providerAccountId, @RequestParam String currency) {
        if (!Currencies.isMoney(currency)) {
            throw new InvalidRequest("currency", "must be an ISO 4217 code such as EUR");
        }
        return setup.sourceStart(service.get(providerAccountId, null), currency);
    }

    @PostMapping("/v1/provider-accounts/{providerAccountId}/disable")
    @PreAuthorize(WRITE)
    @ApiOperation(value = "Stops new payments; existing ones continue", idempotencyKey = false)
    ProviderAccountView disable(@PathVariable UUID providerAccountId, Caller caller) {
        return view(service.disable(providerAccountId, caller.merchant()));
    }

    @PostMapping(CALLBACKS + "{providerAccountId}")
    @ApiOperation(
            value = "Receives a signed event from the provider",
            idempotencyKey = false,
            token = false,
            problems = {"400 invalid-callback", "409 cards-not-configured"})
    void callback(@PathVariable UUID providerAccountId, HttpServletRequest request) {
        try {
            service.callback(
                    providerAccountId,
                    request::getHeader,
                    request.getInputStream().readAllBytes());
        } catch (IOException e) {
            throw new InvalidRequest("body", "could not be read to its end");
        }
    }

    private void requireMoneyScope(Caller caller) {
        if (caller.may("ops")) {
            ops.requireMoneyScope(caller);
        }
    }

    /** Null for an operator of all merchants. One who is confined to a merchant needs the merchant's own scope. */
    private static @Nullable String managedBy(Caller caller) {
        if (caller.merchantId() != null && !caller.may("providers:write")) {
            throw Problem.of(
                    HttpStatus.FORBIDDEN,
                    "forbidden",
                    "A token for one merchant needs the scope providers:write here.");
        }
        return caller.may("ops") ? caller.merchantId() : caller.merchant();
    }

    private ProviderAccountView view(ProviderAccount account) {
        return ProviderAccountView.of(
                account, setup.callbackUrl(account.providerAccountId()), service.callbackEvents(account.provider()));
    }

    /** Removes the white space and invisible characters that come with pasting. */
    private static @Nullable String secret(String field, @Nullable String given) {
        if (given == null) {
            return null;
        }
        String secret = Names.normalized(given);
        if (!SECRET.matcher(secret).matches()) {
            throw new InvalidRequest(field, "must be 1 to 500 ASCII characters without spaces");
        }
        return secret;
    }
}
