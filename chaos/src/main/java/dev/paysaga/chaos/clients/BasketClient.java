package dev.paysaga.chaos.clients;

import dev.paysaga.cli.client.Services;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.sandbox.TestMethod;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * A shopper who checks one basket out in several tabs, and pays every page that appears. The tabs begin and pay at random times, so a
 * payment can come before, during or after the attempt that replaces its page.
 */
final class BasketClient {

    private static final int TABS = 3;
    private static final int LONGEST_PAUSE_MILLIS = 6_000;

    /** Allows for a lost callback, after which account-service inquires within a minute. */
    private static final int TIMEOUT_SECONDS = 180;

    private final ShopClient shop;
    private final SandboxAccount provider;
    private final Map<String, CardClients.Intent> intents;
    private final String reference;

    BasketClient(ShopClient shop, SandboxAccount provider, Map<String, CardClients.Intent> intents, String reference) {
        this.shop = shop;
        this.provider = provider;
        this.intents = intents;
        this.reference = reference;
    }

    void run(Random random) {
        long[] seeds = random.longs(TABS).toArray();
        Concurrently.run(IntStream.range(0, TABS)
                .<Runnable>mapToObj(tab -> () -> checkOut(reference + "-" + tab, new Random(seeds[tab])))
                .toList());
    }

    private void checkOut(String number, Random random) {
        boolean wallet = random.nextInt(5) == 0;
        Promise.Terms basket = shop.normalOrder(number, random);
        Promise.Terms terms = wallet ? basket : basket.byCardInstead();
        pause(random);
        String orderId = shop.place(terms, body(terms), ShopClient.newKey(), Map.of());
        String url = shop.await(orderId, order -> order.body().hasNonNull("nextAction"))
                .body()
                .at("/nextAction/url")
                .asText();
        if (!url.isEmpty()) {
            String page = url.substring(url.lastIndexOf('/') + 1);
            intents.put(orderId, new CardClients.Intent(page, terms.amount(), new Returns()));
            pause(random);
            pay(page, random);
            shop.awaitPaid(orderId);
        }
    }

    private void pay(String page, Random random) {
        switch (random.nextInt(3)) {
            case 0 -> provider.pay(page, TestCard.PAYS);
            case 1 -> provider.pay(page, TestMethod.IDEAL);
            default -> {
                if (provider.pay(page, TestMethod.DEBIT)) {
                    pause(random);
                    if (random.nextBoolean()) {
                        provider.succeedDebit(page);
                    } else {
                        provider.failDebit(page);
                    }
                }
            }
        }
    }

    private String body(Promise.Terms terms) {
        var line = Map.of(
                "sku", terms.sku(), "quantity", terms.quantity(), "unitPrice", terms.amount() / terms.quantity());
        var payment = Map.of(
                "method", "CHECKOUT", "returnUrl", "https://shop.example/done", "timeoutSeconds", TIMEOUT_SECONDS);
        return Services.json(Map.of(
                "outTradeNo",
                terms.outTradeNo(),
                "reference",
                reference,
                "currency",
                terms.currency(),
                "lines",
                List.of(line),
                terms.byCard() ? "payment" : "payerAccountId",
                terms.byCard() ? payment : terms.payer()));
    }

    private static void pause(Random random) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(LONGEST_PAUSE_MILLIS)));
    }
}
