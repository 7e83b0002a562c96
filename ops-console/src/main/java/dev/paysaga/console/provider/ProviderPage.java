package dev.paysaga.console.provider;

import dev.paysaga.console.client.Operator;
import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.client.Suspended;
import dev.paysaga.console.page.Pages;
import dev.paysaga.console.page.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.servlet.View;

/** The merchants' provider accounts, and the card payments that need attention. */
@Controller
public class ProviderPage {

    private static final Duration STALE = Duration.ofHours(1);

    private final Pages pages;
    private final ServiceClient services;

    ProviderPage(Pages pages, ServiceClient services) {
        this.pages = pages;
        this.services = services;
    }

    /** A row of the statement's section {@code providerAccounts}. */
    public record ProviderAccount(
            String providerAccountId,
            String merchantId,
            String provider,
            String status,
            boolean keyRejected,
            boolean refusing,
            Instant changesAt,
            @Nullable Instant lastCallbackAt,
            @Nullable String lastError,
            @Nullable Instant lastErrorAt) {

        /** Empty if there is none. */
        public String problem() {
            if (keyRejected) {
                return "Key rejected";
            }
            if (refusing) {
                return "Refuses payments";
            }
            return status.equals("ACTIVE") && changesAt.plus(STALE).isBefore(Instant.now()) ? "Changes are stale" : "";
        }
    }

    /** A row of the section {@code providerAttention}; {@code at} is a call's first send, or a deadline. */
    public record Attention(
            String kind,
            UUID orderId,
            String merchantId,
            String currency,
            long amount,
            @Nullable Instant at,
            @Nullable String detail,
            @Nullable String status,
            @Nullable String orderNo,
            @Nullable String reference) {

        public String orderName() {
            return reference != null ? reference : orderNo != null ? orderNo : Text.shortId(orderId);
        }
    }

    /** The statement of account-service. */
    public record Providers(List<ProviderAccount> providerAccounts, List<Attention> providerAttention) {

        /** Those with a problem first. */
        public List<ProviderAccount> accounts() {
            return providerAccounts.stream()
                    .sorted(Comparator.comparing((ProviderAccount account) ->
                                    account.problem().isEmpty())
                            .thenComparing(ProviderAccount::merchantId))
                    .toList();
        }

        /** The most urgent first. */
        public List<Attention> attention(String kind) {
            return providerAttention.stream()
                    .filter(row -> row.kind().equals(kind))
                    .sorted(Comparator.comparing(row -> Objects.requireNonNullElse(row.at(), Instant.MAX)))
                    .toList();
        }
    }

    public record Content(Reply<Providers> providers, Suspended suspended) {}

    @GetMapping("/providers")
    View show() {
        // Both sections are complete for any order. A statement about one order does not wait for a reconciliation.
        String path = "v1/statement?sections=providerAccounts,providerAttention&orderId=" + new UUID(0, 0);
        return pages.show(
                "providers",
                new Content(
                        services.get(
                                "account",
                                path,
                                Providers.class,
                                Operator.current().token()),
                        Suspended.in(services, "account")));
    }
}
