package dev.paysaga.console.setup;

import dev.paysaga.console.client.AccountItem;
import dev.paysaga.console.client.Merchants;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.client.StockItem;
import dev.paysaga.console.client.Suspended;
import dev.paysaga.console.finance.SourceItem;
import dev.paysaga.console.keys.ApiKeyItem;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How far a merchant is set up, according to the services. */
public record Progress(
        List<String> currencies,
        List<Provider> providers,
        List<ApiKeyItem> keys,
        Webhooks webhooks,
        boolean hasStock,
        List<SourceItem> sources,
        Suspended suspended) {

    /** @param callbackUrl null unless account-service knows the installation's address */
    public record Provider(
            UUID providerAccountId,
            String externalId,
            boolean live,
            String status,
            String callbackPath,
            @Nullable String callbackUrl,
            List<String> callbackEvents,
            boolean hasWebhookSecret,
            boolean keyRejected,
            List<String> warnings,
            @Nullable Instant lastCallbackAt) {

        record Page(List<Provider> providerAccounts) {}

        String path() {
            return "v1/provider-accounts/" + providerAccountId;
        }
    }

    public record Webhooks(List<Endpoint> endpoints, boolean mayBeSetUp) {}

    public record Endpoint(String url, String status) {

        /** Without its parameters, which can be secrets. */
        public String address() {
            return url.replaceFirst("\\?.*", "");
        }
    }

    /** In the order of the page. */
    public enum Step {
        CURRENCY("Currency"),
        STRIPE("Stripe account"),
        CALLBACKS("Updates from Stripe"),
        KEY("API key"),
        WEBHOOK("Webhook to your shop"),
        STOCK("Stock"),
        BOOKS("Bookkeeping");

        private final String title;

        Step(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    static Progress read(String merchantId, Merchants merchants, ServiceClient services) {
        String own = "v1/merchants/" + merchantId;
        String filter = "?merchantId=" + merchantId;
        return new Progress(
                merchants.accounts(merchantId).stream()
                        .map(AccountItem::currency)
                        .toList(),
                services.find("account", "v1/provider-accounts" + filter, Provider.Page.class)
                        .providerAccounts(),
                services.find("order", "v1/api-keys" + filter, ApiKeyItem.Page.class).keys().stream()
                        .filter(key -> !key.hasEnded() && key.scopes().contains("orders:write"))
                        .toList(),
                services.find("notification", own + "/webhook-endpoints", Webhooks.class),
                !services.find("inventory", own + "/stock?limit=1", StockItem.Page.class)
                        .stock()
                        .isEmpty(),
                services.find("account", "v1/statement-sources", SourceItem.Page.class)
                        .sources(),
                Suspended.in(services, "order", "account", "notification").of(merchantId));
    }

    /** The account that takes new payments. */
    public @Nullable Provider provider() {
        return providers.stream()
                .filter(each -> each.status().equals("ACTIVE"))
                .findAny()
                .orElse(null);
    }

    public boolean isDone(Step step) {
        Provider provider = provider();
        return switch (step) {
            case CURRENCY -> !currencies.isEmpty();
            case STRIPE -> provider != null && !provider.keyRejected();
            case CALLBACKS -> provider != null && provider.hasWebhookSecret();
            case KEY -> keys.stream().anyMatch(key -> key.status().equals("ACTIVE"));
            case WEBHOOK ->
                webhooks.endpoints().stream().anyMatch(each -> each.status().equals("ENABLED"));
            case STOCK -> hasStock;
            case BOOKS ->
                !currencies.isEmpty()
                        && currencies.stream()
                                .map(this::source)
                                .allMatch(each -> each != null && each.paysTo() != null);
        };
    }

    public List<Step> missing() {
        return Stream.of(Step.values()).filter(step -> !isDone(step)).toList();
    }

    public boolean takesPayments() {
        return suspended.isEmpty()
                && Stream.of(Step.CURRENCY, Step.STRIPE, Step.KEY).allMatch(this::isDone);
    }

    /** The settlement source of the active provider account. */
    public @Nullable SourceItem source(String currency) {
        String id = provider() instanceof Provider active
                ? active.providerAccountId().toString()
                : "";
        return sources.stream()
                .filter(source -> id.equals(source.providerAccountId())
                        && source.currency().equals(currency))
                .findAny()
                .orElse(null);
    }

    /** A source that is fed with files can stand for the same Stripe account. Its money must not count twice. */
    public boolean mayHaveFileSource(String currency) {
        return sources.stream()
                .anyMatch(source -> source.isProvider()
                        && source.providerAccountId() == null
                        && source.currency().equals(currency));
    }
}
