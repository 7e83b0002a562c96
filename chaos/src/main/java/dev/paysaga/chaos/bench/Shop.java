package dev.paysaga.chaos.bench;

import dev.paysaga.cli.client.Http;
import dev.paysaga.cli.client.Merchant;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A merchant with enough money in its customers' wallets and enough stock. It sends the measured requests itself, because
 * {@link Merchant} retries refusals and limits concurrency.
 */
final class Shop {

    static final int WALLETS = 100;
    static final int PRODUCTS = 20;
    static final List<String> SCOPES =
            List.of("orders:write", "orders:read", "stock:write", "accounts:write", "accounts:read");

    private static final AtomicInteger COUNT = new AtomicInteger();

    private final Target target;
    private final String merchant;
    private final int products;
    private final String token;
    private final AtomicInteger turn = new AtomicInteger();
    private final HttpClient http =
            Http.client().connectTimeout(Duration.ofSeconds(5)).build();

    private Shop(Target target, String merchant, int products) {
        this(target, merchant, products, target.services().token(merchant, SCOPES));
    }

    private Shop(Target target, String merchant, int products, String token) {
        this.target = target;
        this.merchant = merchant;
        this.products = products;
        this.token = token;
    }

    /** Opens a new merchant's accounts and fills its shelves. */
    static Shop open(Target target) {
        var shop = new Shop(
                target,
                "bench-" + Long.toString(System.currentTimeMillis(), 36) + "-" + COUNT.incrementAndGet(),
                PRODUCTS);
        shop.stockUp();
        return shop;
    }

    /** For a target that has wallets and stock already. */
    static Shop stocked(Target target) {
        return new Shop(target, "bench", PRODUCTS);
    }

    /** The same merchant, of which customers order only so many products, at other addresses. */
    Shop with(Target other, int fewerProducts) {
        return new Shop(other, merchant, fewerProducts);
    }

    Shop withToken(String other) {
        return new Shop(target, merchant, products, other);
    }

    String merchant() {
        return merchant;
    }

    private void stockUp() {
        Merchant owner = target.services().merchant(merchant);
        owner.openMerchantAccount("shop", "EUR");
        for (int wallet = 0; wallet < WALLETS; wallet++) {
            owner.openWallet("payer-" + wallet, "EUR", 1_000_000_000);
        }
        for (int product = 0; product < PRODUCTS; product++) {
            owner.receive("sku-" + product, "r-" + product, 100_000_000);
        }
    }

    /** Places an order for three units of random products. */
    HttpResponse<String> order() {
        var random = ThreadLocalRandom.current();
        int first = random.nextInt(products);
        String lines = products == 1
                ? line(first, 3)
                : line(first, 1) + "," + line((first + random.nextInt(1, products)) % products, 2);
        String reference = target.references() ? "\"reference\":\"" + UUID.randomUUID() + "\"," : "";
        String body = "{" + reference + "\"outTradeNo\":\"" + UUID.randomUUID() + "\",\"payerAccountId\":\"payer-"
                + random.nextInt(WALLETS) + "\",\"currency\":\"EUR\",\"lines\":[" + lines + "]}";
        List<URI> replicas = target.order();
        return send(replicas.get(Math.floorMod(turn.getAndIncrement(), replicas.size())), "/v1/orders", body);
    }

    private static String line(int product, int quantity) {
        return "{\"sku\":\"sku-" + product + "\",\"quantity\":" + quantity + ",\"unitPrice\":1999}";
    }

    /** Requests a refund of one cent. */
    void refund(String orderId, String refundNo) {
        String path = "/v1/orders/" + orderId + "/refunds";
        HttpResponse<String> answer =
                send(target.order().getFirst(), path, "{\"refundNo\":\"" + refundNo + "\",\"amount\":1}");
        if (answer.statusCode() >= 300) {
            throw new IllegalStateException("POST " + path + " answered " + answer.statusCode() + ": " + answer.body());
        }
    }

    private HttpResponse<String> send(URI base, String path, String body) {
        var request = HttpRequest.newBuilder(base.resolve(path))
                .timeout(Duration.ofSeconds(60))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .POST(HttpRequest.BodyPublishers.ofString(body));
        try {
            return Http.send(http, request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException("POST " + path + " failed", e);
        }
    }
}
