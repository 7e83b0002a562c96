package dev.paysaga.cli.demo;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.SandboxConnection;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.hooks.WebhookReceiver;
import dev.paysaga.cli.hooks.WebhookReceiver.Received;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.embedded.Stack;
import dev.paysaga.events.Amounts;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.sandbox.TestCard;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The scenarios of the demonstration, run against real services. Each has its own merchant, so that they can run repeatedly on one stack.
 */
final class Scenarios implements AutoCloseable {

    private static final String CURRENCY = "EUR";
    private static final String WALLET = "alice";
    private static final String SHOP = "shop";
    private static final String SKU = "tea";
    private static final long PRICE = 1_250;
    private static final long MONEY = 100_000;
    private static final long UNITS = 100;

    /** The time limit without faults. An order usually takes a fraction of a second. */
    private static final Duration UNDISTURBED = Duration.ofSeconds(60);

    /** The time limit with a killed process. */
    private static final Duration DISTURBED = Duration.ofMinutes(3);

    /** Enough orders that some are in each state when a process is killed. */
    private static final int BURST = 20;

    private final PaymentSystem system;
    private final Services services;
    private final Timeline timeline;
    private final PrintStream out;
    private final String run = Long.toString(System.currentTimeMillis(), 36);
    private final boolean verbose;
    private int played;
    private long deposited;
    private @Nullable String cardMerchant;

    /** @param verbose whether to print the events of all scenarios, or only those of the first */
    public Scenarios(PaymentSystem system, PrintStream out, boolean verbose) {
        this.verbose = verbose;
        this.system = system;
        this.services = new Services(system);
        this.timeline = new Timeline(system, out);
        this.out = out;
    }

    /**
     * The result of a scenario.
     *
     * @param wrong the failed checks
     */
    public record Outcome(String name, List<String> wrong, Duration took) {

        /** Whether all checks succeeded. */
        public boolean passed() {
            return wrong.isEmpty();
        }
    }

    /** The play money that the scenarios have put into wallets, in minor units. */
    long deposited() {
        return deposited;
    }

    /** The merchant that has taken a card payment; null if that scenario did not start. */
    @Nullable
    String cardMerchant() {
        return cardMerchant;
    }

    /** The steps and checks of a scenario. */
    private interface Steps {
        void run(Merchant merchant, Checks checks) throws Exception;
    }

    private static final class Checks {
        private final List<String> wrong = new ArrayList<>();

        void equalAmount(String what, long expected, long found) {
            equal(what, Amounts.format(expected, CURRENCY), Amounts.format(found, CURRENCY));
        }

        void equal(String what, @Nullable Object expected, @Nullable Object found) {
            if (!Objects.equals(expected, found)) {
                wrong.add(what + ": expected " + expected + ", found " + found);
            }
        }
    }

    /**
     * Runs all scenarios, one after the other.
     *
     * @param afterFirstOrder starts the processes that only the later scenarios need
     */
    public List<Outcome> all(Runnable afterFirstOrder) {
        var outcomes = new ArrayList<>(List.of(paid()));
        afterFirstOrder.run();
        outcomes.addAll(List.of(outOfStock(), insufficientFunds(), fiveTimesAtOnce(), refund()));
        // Containers do not reach this process.
        if (system instanceof Stack) {
            outcomes.add(toldByWebhook());
        }
        outcomes.addAll(
                List.of(accountKilled(), captureResponseLost(), killedInMidFlow("order-db"), killedInMidFlow("kafka")));
        return outcomes;
    }

    /** Stock is reserved, money is held, then both are committed. */
    public Outcome paid() {
        return play("An order is paid", (merchant, checks) -> {
            String orderId = placed(merchant, "A-1", 2, PRICE, checks);
            settled(merchant, orderId, "PAID", "", UNDISTURBED, checks);
            balances(merchant, MONEY - 2 * PRICE, UNITS - 2, checks);
        });
    }

    /** Nothing is reserved or held. */
    public Outcome outOfStock() {
        return play("Not enough stock: the order is canceled, no money moves", (merchant, checks) -> {
            String orderId = placed(merchant, "A-1", UNITS + 1, 10, checks);
            settled(merchant, orderId, "CANCELED", "OUT_OF_STOCK", UNDISTURBED, checks);
            balances(merchant, MONEY, UNITS, checks);
        });
    }

    /** The reservation is released. */
    public Outcome insufficientFunds() {
        return play("Not enough money: the reserved stock is released", (merchant, checks) -> {
            String orderId = placed(merchant, "A-1", 3, MONEY, checks);
            settled(merchant, orderId, "CANCELED", "INSUFFICIENT_FUNDS", UNDISTURBED, checks);
            balances(merchant, MONEY, UNITS, checks);
        });
    }

    /** Five clients send the same order concurrently, each with its own key. */
    public Outcome fiveTimesAtOnce() {
        return play("The same order five times at once: one order", (merchant, checks) -> {
            String body = Merchant.order("A-1", WALLET, CURRENCY, SKU, 1, PRICE);
            Set<String> orderIds = new HashSet<>();
            try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
                List<CompletableFuture<Answer>> answers = new ArrayList<>();
                for (int client = 0; client < 5; client++) {
                    answers.add(CompletableFuture.supplyAsync(() -> merchant.place(body), clients));
                }
                answers.forEach(answer -> {
                    checks.equal("response status", 202, answer.join().status());
                    orderIds.add(answer.join().text("orderId"));
                });
            }
            print("five responses, %d order", orderIds.size());
            checks.equal("orders", 1, orderIds.size());
            String orderId = orderIds.iterator().next();
            timeline.follow(orderId);
            settled(merchant, orderId, "PAID", "", UNDISTURBED, checks);
            balances(merchant, MONEY - PRICE, UNITS - 1, checks);
        });
    }

    /** Part of the money is refunded, and one unit is restocked. */
    public Outcome refund() {
        return play("A refund: money and one unit go back", (merchant, checks) -> {
            String orderId = placed(merchant, "A-1", 2, PRICE, checks);
            settled(merchant, orderId, "PAID", "", UNDISTURBED, checks);
            Answer refund = merchant.refund(orderId, "R-1", PRICE, Map.of(SKU, 1L), Map.of("replaces", Map.of()));
            checks.equal("response status of the refund", 202, refund.status());
            Answer order = settled(merchant, orderId, "PARTIALLY_REFUNDED", "", UNDISTURBED, checks);
            checks.equalAmount("refundedAmount", PRICE, order.number("refundedAmount"));
            timeline.awaitEvent(orderId, "StockRestocked", UNDISTURBED);
            timeline.awaitEvent(orderId, "OrderRefunded", UNDISTURBED);
            balances(merchant, MONEY - PRICE, UNITS - 1, checks);
        });
    }

    /** The merchant's server gets the outcome with a signature that verifies. */
    public Outcome toldByWebhook() {
        return play("The merchant is notified by a signed webhook", (merchant, checks) -> {
            var webhooks = new LinkedBlockingQueue<Received>();
            try (var receiver = new WebhookReceiver(services, merchant.id(), "demo", 0, any -> 204, webhooks::add)) {
                print("a receiver listens on port %d", receiver.port());
                String orderId = placed(merchant, "A-1", 1, PRICE, checks);
                settled(merchant, orderId, "PAID", "", UNDISTURBED, checks);
                Received webhook = webhooks.poll(UNDISTURBED.toSeconds(), TimeUnit.SECONDS);
                if (webhook == null) {
                    throw new IllegalStateException("no webhook arrived");
                }
                print("webhook %s arrives%s", webhook.id(), verbose ? ": " + webhook.body() : "");
                checks.equal("problem with the signature", null, webhook.problem());
                checks.equal("about the order", true, webhook.body().contains(orderId));
            }
        });
    }

    /** The service is paused before the order is placed, killed when stock is reserved, and started again. */
    public Outcome accountKilled() {
        return play("account-service killed between StockReserved and PaymentAuthorized", (merchant, checks) -> {
            system.pause("account");
            String orderId;
            try {
                orderId = placed(merchant, "A-1", 1, PRICE, checks);
                checks.equal("StockReserved seen", true, timeline.awaitEvent(orderId, "StockReserved", UNDISTURBED));
            } finally {
                killAndStart("account");
            }
            settled(merchant, orderId, "PAID", "", DISTURBED, checks);
            balances(merchant, MONEY - PRICE, UNITS - 1, checks);
        });
    }

    /** The provider takes the money, and account-service is killed before the response arrives. */
    public Outcome captureResponseLost() {
        return play("A card is charged once: capture response lost, account-service killed", (merchant, checks) -> {
            cardMerchant = merchant.id();
            SandboxAccount provider =
                    SandboxConnection.connect(system, merchant.id()).account();
            provider.failNext(Operation.CAPTURE, SandboxFault.HELD_RESPONSE);
            var line = Map.of("sku", SKU, "quantity", 2, "unitPrice", PRICE);
            String orderId = placed(
                    merchant,
                    Merchant.cardOrder(
                            "A-1",
                            CURRENCY,
                            List.of(line),
                            "AUTOMATIC",
                            system.ports().sandboxUrl()),
                    checks);
            checks.equal(
                    "card accepted", true, provider.pay(merchant.awaitPayPage(orderId, UNDISTURBED), TestCard.PAYS));
            print("the payer pays on the sandbox's page");
            checks.equal(
                    "capture executed",
                    true,
                    Await.holds(UNDISTURBED, () -> provider.traffic().held() > 0));
            print(
                    "the provider has captured %s, but does not respond",
                    Amounts.format(provider.books().net(CURRENCY), CURRENCY));
            killAndStart("account");
            provider.release();
            settled(merchant, orderId, "PAID", "", DISTURBED, checks);
            checks.equalAmount(
                    "captured at the provider", 2 * PRICE, provider.books().net(CURRENCY));
            checks.equalAmount(
                    "merchant's balance", 2 * PRICE, merchant.account(SHOP).number("posted"));
            balances(merchant, MONEY, UNITS - 2, checks);
        });
    }

    /** Many orders while a process is killed and started again. Clients repeat unanswered requests with the same key. */
    public Outcome killedInMidFlow(String process) {
        return play(process + " killed in mid-flow, " + BURST + " orders in flight", (merchant, checks) -> {
            var orderIds = ConcurrentHashMap.<String>newKeySet();
            var refused = new ConcurrentLinkedQueue<Answer>();
            var clients = new Semaphore(4);
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int number = 1; number <= BURST; number++) {
                    String body = Merchant.order("A-" + number, WALLET, CURRENCY, SKU, 1, PRICE);
                    threads.submit(() -> {
                        clients.acquireUninterruptibly();
                        try {
                            Answer answer = merchant.place(body);
                            if (answer.status() != 202) {
                                refused.add(answer);
                            } else if (orderIds.add(answer.text("orderId")) && orderIds.size() == 1) {
                                timeline.follow(answer.text("orderId"));
                            }
                        } finally {
                            clients.release();
                        }
                    });
                }
                Await.holds(UNDISTURBED, () -> orderIds.size() >= BURST / 4);
                killAndStart(process);
            }
            checks.equal("refused orders", List.of(), List.copyOf(refused));
            checks.equal("accepted orders", BURST, orderIds.size());
            Await.holds(
                    DISTURBED,
                    () -> timeline.countAll(orderIds, seen -> seen.type().equals("OrderPaid")) >= BURST);
            for (String orderId : orderIds) {
                checks.equal(
                        "status of " + orderId,
                        "PAID",
                        merchant.await(orderId, Set.of("PAID"), DISTURBED).text("status"));
            }
            print("all %d orders are settled", orderIds.size());
            balances(merchant, MONEY - BURST * PRICE, UNITS - BURST, checks);
        });
    }

    private void killAndStart(String process) {
        system.kill(process);
        print("SIGKILL to %s", process);
        long begin = System.nanoTime();
        system.start(process);
        print("%s is back after %.1f s", process, (System.nanoTime() - begin) / 1e9);
    }

    private Outcome play(String name, Steps steps) {
        out.printf("%n  %s%n", name);
        long begin = System.nanoTime();
        var checks = new Checks();
        try {
            Merchant merchant = merchant();
            timeline.begin(played++ == 0 || verbose);
            steps.run(merchant, checks);
        } catch (Exception e) {
            checks.wrong.add(e.toString());
        }
        var outcome = new Outcome(name, List.copyOf(checks.wrong), Duration.ofNanos(System.nanoTime() - begin));
        out.printf(
                "    %s in %.1f s%n",
                outcome.passed() ? "✓ succeeded" : "✗ FAILED", outcome.took().toMillis() / 1e3);
        outcome.wrong().forEach(wrong -> out.println("      " + wrong));
        return outcome;
    }

    /** A merchant with a wallet to charge and a full shelf. */
    private Merchant merchant() {
        Merchant merchant = services.merchant(
                "demo-" + run + "-" + UUID.randomUUID().toString().substring(0, 4));
        merchant.openMerchantAccount(SHOP, CURRENCY);
        merchant.openWallet(WALLET, CURRENCY, MONEY);
        deposited += MONEY;
        merchant.receive(SKU, "first", UNITS);
        return merchant;
    }

    private String placed(Merchant merchant, String outTradeNo, long quantity, long unitPrice, Checks checks) {
        return placed(merchant, Merchant.order(outTradeNo, WALLET, CURRENCY, SKU, quantity, unitPrice), checks);
    }

    private String placed(Merchant merchant, String body, Checks checks) {
        Answer answer = merchant.place(body);
        checks.equal("response status", 202, answer.status());
        String orderId = answer.text("orderId");
        if (orderId.isEmpty()) {
            throw new IllegalStateException("no order was placed: " + answer);
        }
        timeline.follow(orderId);
        return orderId;
    }

    private Answer settled(
            Merchant merchant, String orderId, String status, String reason, Duration atMost, Checks checks) {
        Answer order = merchant.await(orderId, Set.of(status), atMost);
        checks.equal("status of the order", status, order.text("status"));
        checks.equal("reason", reason, order.body().path("reason").isNull() ? "" : order.text("reason"));
        if (status.equals("PAID") || status.equals("CANCELED")) {
            // The event follows the change of status; wait for it, so that the output is complete.
            timeline.awaitEvent(orderId, status.equals("PAID") ? "OrderPaid" : "OrderClosed", UNDISTURBED);
        }
        return order;
    }

    /** Checks the wallet and the shelf, and that nothing is held or reserved. */
    private static void balances(Merchant merchant, long money, long units, Checks checks) {
        Answer wallet = merchant.account(WALLET);
        checks.equalAmount("money in the wallet", money, wallet.number("posted"));
        checks.equalAmount("money held", 0L, wallet.number("held"));
        Answer stock = merchant.stock(SKU);
        checks.equal("units on hand", units, stock.number("onHand"));
        checks.equal("units reserved", 0L, stock.number("reserved"));
    }

    private void print(String format, Object... arguments) {
        out.println(Timeline.wrap("    · ", format.formatted(arguments)));
    }

    @Override
    public void close() {
        timeline.close();
    }
}
