package dev.paysaga.system;

import static dev.paysaga.system.SharedStack.PAYSAGA;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A key from the command line, used at the base URL. It waits for the caches to end. */
@OnSharedStack
class ApiKeyFlowIT {

    /** One route of each service. */
    private static final List<String> ROUTES =
            List.of("/v1/orders", "/v1/stock?sku=tea", "/v1/accounts", "/v1/webhook-endpoints");

    private final Services services = new Services(PAYSAGA.stack());

    @AfterEach
    void stop_the_second_replica() {
        PAYSAGA.stack().stop("order#2");
    }

    @Test
    void a_key_pays_an_order_without_the_console_and_ends_on_all_replicas() throws Exception {
        String output = PAYSAGA.succeed(
                "keys",
                "create",
                "--merchant",
                "keyshop",
                "--name",
                "shop",
                "--scope",
                "orders:write,orders:read,stock:write,accounts:write,accounts:read");
        String key = output.lines().findFirst().orElseThrow();
        assertThat(key).matches("psk_\\w+");
        assertThat(output).contains("Merchant keyshop is new");

        PAYSAGA.stack().start("order#2");
        PAYSAGA.stack().kill("console");
        try {
            post(key, "/v1/accounts", "{\"accountId\": \"shop\", \"kind\": \"MERCHANT\", \"currency\": \"EUR\"}");
            post(key, "/v1/accounts", "{\"accountId\": \"wallet\", \"kind\": \"WALLET\", \"currency\": \"EUR\"}");
            post(key, "/v1/accounts/wallet/deposits", "{\"depositNo\": \"D-1\", \"amount\": 600}");
            post(key, "/v1/stock/tea/receipts", "{\"receiptNo\": \"R-1\", \"quantity\": 2}");
            String order = post(key, "/v1/orders", """
                    {"outTradeNo": "T-1", "payerAccountId": "wallet", "currency": "EUR",
                     "lines": [{"sku": "tea", "quantity": 2, "unitPrice": 300}]}""").text("orderId");
            Await.until(
                    "the order is paid",
                    120,
                    () -> get(key, "/v1/orders/" + order).text("status").equals("PAID"));
            assertThat(ROUTES)
                    .allSatisfy(route -> assertThat(get(key, route).status()).isEqualTo(200));
            assertThat(services.post("order", "/v1/provider-accounts", "{}", key)
                            .text("detail"))
                    .contains("needs the scope providers:write");
            assertThat(PAYSAGA.succeed("keys", "list", "--merchant", "keyshop"))
                    .containsPattern("keyshop +shop +psk_\\S+ +active +20");
            assertThat(services.get("order#2", "/v1/orders", key).status()).isEqualTo(200);

            PAYSAGA.succeed("keys", "revoke", "--merchant", "keyshop", "--name", "shop");
        } finally {
            PAYSAGA.succeed("start", "console");
        }

        // Each replica's own port, because each has its own cache.
        for (String service : List.of("order", "order#2", "inventory", "account", "notification")) {
            Await.until(
                    service + " refuses the key",
                    120,
                    () -> services.get(service, "/v1/work-orders", key).status() == 401);
        }
        assertThat(ROUTES)
                .allSatisfy(route -> assertThat(get(key, route).status()).isEqualTo(401));
        try (Stream<Path> logs = Files.list(Path.of(PAYSAGA.variable("PAYSAGA_STATE"), "logs"))) {
            assertThat(logs.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(log -> assertThat(Files.readString(log, StandardCharsets.ISO_8859_1)
                                    .contains(key))
                            .as("%s has the key", log)
                            .isFalse());
        }
    }

    @Test
    void a_removal_ends_the_operators_secrets_and_stops_the_shop_only_on_request() {
        PAYSAGA.succeed("operators", "invite", "--name", "Lea", "--role", "operator");
        String lea = PAYSAGA.stack().secrets().token("Lea", null, List.of("ops", "ops:money"));
        String request = "{\"merchantId\": \"leashop\", \"name\": \"%s\", \"scopes\": [\"orders:read\"]}";
        String spare = post(lea, "/v1/api-keys", request.formatted("spare")).text("secret");
        String used = post(lea, "/v1/api-keys", request.formatted("shop")).text("secret");
        String endpoint = "{\"url\": \"" + PAYSAGA.stack().ports().sandboxUrl() + "/unused\"}";
        Answer created = services.post("notification", "/v1/merchants/leashop/webhook-endpoints", endpoint, lea);
        String secret = created.text("secret");
        assertThat(secret).as(created::toString).startsWith("whsec_");
        assertThat(get(used, "/v1/orders").status()).isEqualTo(200);
        Await.until(
                "the use is recorded",
                60,
                () -> get(lea, "/v1/api-keys?merchantId=leashop&name=shop")
                        .body()
                        .at("/keys/0/lastUsedAt")
                        .isTextual());

        CommandLine.Result first = PAYSAGA.run("operators", "remove", "--name", "lea");

        assertThat(first.code()).as(first.output()).isEqualTo(1);
        assertThat(first.output()).contains("Keep or revoke leashop/shop", "Keep or revoke webhook:leashop/default");
        assertThat(get(spare, "/v1/orders").status()).isEqualTo(401);

        assertThat(PAYSAGA.succeed("operators", "remove", "--name", "lea", "--keep", "all"))
                .contains("It works until", "New secret: whsec_", "Removed lea.")
                .doesNotContain(secret);
        assertThat(get(used, "/v1/orders").status()).isEqualTo(200);
        Await.until(
                "a work order names the key",
                120,
                () -> services.get("console", "/v1/work-orders?merchantId=leashop", lea)
                        .body()
                        .toString()
                        .contains("API_KEY_EXPIRING"));

        PAYSAGA.succeed("operators", "remove", "--name", "lea", "--revoke", "all");
        Await.until("the key is refused", 120, () -> get(used, "/v1/orders").status() == 401);
    }

    private Answer post(String key, String path, String body) {
        Answer response = services.post("order", path, body, key);
        assertThat(response.ok()).as(response::toString).isTrue();
        return response;
    }

    private Answer get(String key, String path) {
        return services.get("order", path, key);
    }
}
