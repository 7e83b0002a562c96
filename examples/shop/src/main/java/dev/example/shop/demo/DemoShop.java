package dev.example.shop.demo;

import static dev.example.shop.Settings.required;

import dev.example.shop.Exchange;
import dev.example.shop.Paysaga;
import dev.example.shop.Settings;
import dev.example.shop.Shop;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;

/** Seeds the demo data, then starts the shop with a link that signs any visitor in to the console. */
public final class DemoShop {
    private static final String SETUP_SCOPES = "accounts:write stock:write providers:write notifications:write";

    /** Services that have just started can be slow. */
    private static final Duration SETUP_TIMEOUT = Duration.ofMinutes(2);

    private DemoShop() {}

    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        Map<String, String> environment = System.getenv();
        if (!environment.getOrDefault("ACCOUNT_CARDS_LIVE", "").strip().matches("(?i)|false|off|no|0")) {
            System.err.println(
                    "The demo shop does not run with ACCOUNT_CARDS_LIVE, because it deposits play money. Start"
                            + " without it: paysaga up --no-shop, or docker compose up --scale shop=0");
            System.exit(1);
        }
        Settings settings = Settings.from(environment, true);
        var tokens = new DemoTokens(Path.of(required(environment, "DEMO_SIGNING_KEY")));
        String console = required(environment, "DEMO_CONSOLE_URL");
        String api = required(environment, "DEMO_API_URL");
        String webhookSecret = seed(environment, tokens, settings);
        new Shop(settings, Shop.client(environment, () -> tokens.merchant("orders:write orders:read")), webhookSecret)
                .with("GET /console", exchange -> signIn(exchange, console, tokens))
                .with("GET /docs", exchange -> exchange.redirect(api + "/docs"))
                .start();
        System.out.println("The shop is open at " + settings.publicUrl());
    }

    /** @return the webhook secret */
    private static String seed(Map<String, String> environment, DemoTokens tokens, Settings settings) {
        String token = tokens.merchant(SETUP_SCOPES);
        var data =
                new DemoData(new Paysaga(URI.create(required(environment, "PAYSAGA_URL")), () -> token, SETUP_TIMEOUT));
        data.openAccounts(settings.wallet());
        data.receiveStock();
        String sandbox = required(environment, "DEMO_SANDBOX_URL");
        // With another provider, the sandbox's API key would be sent there.
        if (environment.getOrDefault("ACCOUNT_STRIPE_API_BASE", sandbox).equals(sandbox)) {
            data.connectSandbox(
                    new Paysaga(URI.create(sandbox), () -> "none", SETUP_TIMEOUT),
                    required(environment, "DEMO_CALLBACK_URL"));
        }
        return data.registerWebhooks(required(environment, "DEMO_WEBHOOK_URL"));
    }

    /** The token is in the fragment, which browsers do not send to servers. */
    private static void signIn(Exchange exchange, String console, DemoTokens tokens) throws IOException {
        String order = exchange.parameter("order", "|[0-9a-f-]{36}");
        String page = order.isEmpty() ? "/" : "/orders/" + order + "%23saga";
        exchange.redirect(console + "/sign-in?to=" + page + "#token=" + tokens.operator());
    }
}
