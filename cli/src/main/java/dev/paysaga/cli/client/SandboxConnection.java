package dev.paysaga.cli.client;

import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.sandbox.SandboxAccount;
import java.util.Map;

/** A merchant's account at the sandbox, registered with account-service as a real Stripe account would be. */
public record SandboxConnection(SandboxAccount account, String providerAccountId) {
    /** Registers the API key and the webhook secret, and subscribes to callbacks. Safe to repeat. */
    public static SandboxConnection connect(PaymentSystem system, String merchantId) {
        var services = new Services(system);
        SandboxAccount account = SandboxAccount.open(system.ports().sandboxUrl(), merchantId);
        String credentials = Services.json(
                Map.of("provider", "stripe", "apiKey", account.apiKey(), "webhookSecret", account.webhookSecret()));
        Answer registered = services.post(
                "account",
                "/v1/provider-accounts",
                credentials,
                services.merchant(merchantId).token());
        if (!registered.ok()) {
            throw new UnexpectedAnswer(registered);
        }
        account.sendCallbacksTo(system.internalAddress("account").resolve(registered.text("callbackPath")));
        return new SandboxConnection(account, registered.text("providerAccountId"));
    }
}
