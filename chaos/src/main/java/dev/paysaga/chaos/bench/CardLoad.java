package dev.paysaga.chaos.bench;

import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.SandboxConnection;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.events.Tail;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.events.OrderAuthorized;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderProcessing;
import dev.paysaga.events.PaymentActionRequired;
import dev.paysaga.events.Topics;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.sandbox.TestMethod;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Places card orders for new merchants in turn, and pays each page as soon as it is published. */
final class CardLoad implements AutoCloseable {

    private static final int TIMEOUT_MINUTES = 3;

    private final List<Merchant> merchants = new ArrayList<>();
    private final Map<String, SandboxAccount> accounts = new HashMap<>();
    private final Map<UUID, CompletableFuture<Long>> outcomes = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CompletableFuture<Void> reader;
    private final boolean checkout;
    private volatile boolean debits;
    private volatile boolean closed;
    private int placed;

    /** From the request until the event that completes the order, in {@link System#nanoTime}. */
    record Completed(long sent, long done) {}

    /** @param checkout whether orders have the method CHECKOUT. Payers still use a card, which takes the most requests */
    CardLoad(PaymentSystem system, int merchantCount, boolean checkout) {
        this.checkout = checkout;
        var services = new Services(system);
        for (int i = 0; i < merchantCount; i++) {
            Merchant merchant = services.merchant("cards-" + UUID.randomUUID());
            merchant.openMerchantAccount("shop", "EUR");
            merchant.receive("tea", "first", 1_000_000_000);
            merchants.add(merchant);
            accounts.put(
                    merchant.id(),
                    SandboxConnection.connect(system, merchant.id()).account());
        }
        var tail = Tail.ofNew(system, List.of(Topics.ACCOUNT_EVENTS, Topics.ORDER_EVENTS));
        reader = CompletableFuture.runAsync(
                () -> {
                    try (tail) {
                        tail.follow(this::on, () -> !closed);
                    }
                },
                Thread.ofPlatform().daemon()::start);
    }

    Collection<SandboxAccount> accounts() {
        return accounts.values();
    }

    boolean checkout() {
        return checkout;
    }

    /** Completes when the order is PAID. */
    CompletableFuture<Completed> place() {
        return place("AUTOMATIC");
    }

    /** Completes when the order is AUTHORIZED, or with CHECKOUT when it is PROCESSING. All later payers then pay by debit. */
    CompletableFuture<Completed> placeWaiting() {
        debits = checkout;
        return place(checkout ? "AUTOMATIC" : "MANUAL");
    }

    private CompletableFuture<Completed> place(String capture) {
        Merchant merchant = merchants.get(placed++ % merchants.size());
        String body = """
                {"outTradeNo": "o-%d", "currency": "EUR", "lines": [{"sku": "tea", "quantity": 1, "unitPrice": 1000}],
                 "payment": {"method": "%s", "returnUrl": "https://shop.example/done", "capture": "%s"}}
                """.formatted(placed, checkout ? "CHECKOUT" : "CARD", capture);
        long sent = System.nanoTime();
        return CompletableFuture.supplyAsync(() -> merchant.place(body), threads)
                .thenCompose(response -> response.ok()
                        ? outcome(UUID.fromString(response.text("orderId")))
                        : CompletableFuture.failedFuture(new IllegalStateException(response.toString())))
                .thenApply(done -> new Completed(sent, done))
                .orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES);
    }

    private void on(Tail.Seen seen) {
        switch (seen.event()) {
            case PaymentActionRequired page -> threads.execute(() -> pay(page));
            case OrderAuthorized order -> outcome(order.getOrderId()).complete(System.nanoTime());
            case OrderProcessing order -> outcome(order.getOrderId()).complete(System.nanoTime());
            case OrderPaid order -> outcome(order.getOrderId()).complete(System.nanoTime());
            case null, default -> {}
        }
    }

    private void pay(PaymentActionRequired page) {
        SandboxAccount account = accounts.get(page.getMerchantId());
        if (account != null) {
            Runnable payer = debits
                    ? () -> account.pay(page.getUrl(), TestMethod.DEBIT)
                    : () -> account.pay(page.getUrl(), TestCard.PAYS);
            try {
                payer.run();
            } catch (UncheckedIOException staleConnection) {
                payer.run();
            }
        }
    }

    private CompletableFuture<Long> outcome(UUID orderId) {
        return outcomes.computeIfAbsent(orderId, id -> new CompletableFuture<>());
    }

    @Override
    public void close() {
        closed = true;
        try (threads) {
            reader.join();
        }
    }
}
