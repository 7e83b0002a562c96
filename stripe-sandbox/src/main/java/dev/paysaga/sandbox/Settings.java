package dev.paysaga.sandbox;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an account. They survive a restart.
 *
 * @param faultShare the share of requests and callbacks that get a random fault, from 0 to 1
 * @param managedPayments whether a page must opt out of Managed Payments; false in journals that lack the setting
 * @param setupIncomplete whether the account cannot charge, and its pages are refused
 * @param missingPermissions what the API key may not do
 * @param rateLimits whether requests above Stripe's live limits get 429
 * @param slowRefunds whether refunds of iDEAL and debits are pending for a minute. At Stripe they take days
 * @param endpoints get callbacks, as {@code callbackUrl} does
 */
record Settings(
        String name,
        String apiKey,
        String webhookSecret,
        @Nullable URI callbackUrl,
        CallbackMode callbacks,
        long clockOffsetSeconds,
        long latencyMillis,
        long seed,
        double faultShare,
        boolean managedPayments,
        boolean setupIncomplete,
        Set<Permission> missingPermissions,
        boolean rateLimits,
        boolean slowRefunds,
        List<WebhookEndpoint> endpoints) {
    Settings {
        endpoints = endpoints == null ? List.of() : List.copyOf(endpoints);
        missingPermissions = missingPermissions == null ? Set.of() : missingPermissions;
        ApiError.check(
                missingPermissions.stream().allMatch(Objects::nonNull), "missingPermissions must not contain null");
        ApiError.check(name != null && !name.isBlank(), "name must not be empty");
        ApiError.check(apiKey != null && apiKey.startsWith("sk_test_"), "apiKey must begin with sk_test_");
        ApiError.check(
                webhookSecret != null && webhookSecret.startsWith("whsec_"), "webhookSecret must begin with whsec_");
        ApiError.check(
                callbackUrl == null
                        || (callbackUrl.getHost() != null
                                && callbackUrl.toString().matches("https?://.*")),
                "callbackUrl must be an HTTP URL");
        ApiError.check(callbacks != null, "callbacks must not be null");
        ApiError.check(latencyMillis >= 0 && latencyMillis <= 60_000, "latencyMillis must be from 0 to 60000");
        ApiError.check(faultShare >= 0 && faultShare <= 1, "faultShare must be from 0 to 1");
    }

    static Settings initial(String name) {
        return new Settings(
                name,
                "sk_test_" + Account.newToken(),
                "whsec_" + Account.newToken() + Account.newToken(),
                null,
                CallbackMode.NORMAL,
                0,
                0,
                0,
                0,
                true,
                false,
                Set.of(),
                false,
                false,
                List.of());
    }
}
