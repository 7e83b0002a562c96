package dev.paysaga.console.status.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The key of a provider account, as account-service states it.
 *
 * @param refusing whether the account cannot charge, or its payment pages keep being refused
 * @param refundsWait whether refunds wait for a working key
 */
public record ProviderKey(
        UUID providerAccountId,
        String merchantId,
        String status,
        boolean keyRejected,
        boolean refusing,
        boolean refundsWait) {

    private static final Duration WRITE_OFF_LASTS = Duration.ofDays(1);

    /** False for an installation that takes no cards. */
    public static boolean noneWorks(List<ProviderKey> all) {
        List<ProviderKey> active = all.stream().filter(ProviderKey::isActive).toList();
        return !active.isEmpty() && active.stream().allMatch(ProviderKey::fails);
    }

    /** A key can pass its check and be rejected again for the next page, so its work order stays open until a page works. */
    public boolean fails() {
        return isNeeded() && (keyRejected || refusing);
    }

    /** @param writtenOffAt when an operator wrote off the latest work order; null if that did not happen */
    public boolean needsWorkOrder(Instant now, @Nullable Instant writtenOffAt) {
        return isNeeded() && keyRejected && (writtenOffAt == null || !now.isBefore(writtenOffAt.plus(WRITE_OFF_LASTS)));
    }

    /** The text of the work order. */
    public String detail() {
        if (!isActive()) {
            return "Stripe rejects the API key of the disabled provider account " + providerAccountId + " of merchant "
                    + merchantId
                    + ", so refunds for its earlier payments wait. Send a working key to POST /v1/provider-accounts/{id}/secrets."
                    + " If the Stripe account no longer exists, add this id to account.cards.closed-accounts: unsent refunds then fail, and staff can repay them.";
        }
        return "Stripe rejects the API key of merchant " + merchantId
                + ", so its card orders fail and its refunds wait."
                + " The console's Providers page shows the cause. Enter a new key on the merchant's Set-up page.";
    }

    private boolean isActive() {
        return status.equals("ACTIVE");
    }

    private boolean isNeeded() {
        return isActive() || refundsWait;
    }
}
