package dev.paysaga.chaos.clients;

import dev.paysaga.chaos.clients.Promise.Terms;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A merchant with wallets and products, and requests about its orders. Records all answers. */
public final class ShopClient {

    public static final String CURRENCY = "EUR";

    /** Few enough that some concurrent orders lock the same wallet. */
    private static final int WALLETS = 12;

    private static final int PRODUCTS = 6;

    /** More than all orders of a run need. */
    private static final long UNLIMITED = 1_000_000_000L;

    private static final String SCARCE = "scarce";
    static final String EMPTY = "empty";

    /** The wallet of a blocked payer. */
    public static final String BLOCKED = "blocked";

    /** Problems in answers to {@code Prefer: wait} for an order that was placed and canceled. */
    private static final Set<String> CANCELED = Set.of("payment-declined", "out-of-stock", "order-canceled");

    private static final Duration SETTLING = Duration.ofMinutes(3);

    /**
     * The first pause between two requests for the status of an order; each further one is twice as long. Clients and services share the
     * processors, so that frequent requests would slow down the orders.
     */
    private static final Duration SHORTEST_POLL = Duration.ofSeconds(1);

    private static final long LONGEST_POLL = TimeUnit.SECONDS.toNanos(10);

    private final Services services;
    private final Promises promises;
    private final Merchant merchant;

    ShopClient(Services services, Promises promises, String merchantId) {
        this.services = services;
        this.promises = promises;
        this.merchant = services.merchant(merchantId);
    }

    String merchantId() {
        return merchant.id();
    }

    /** Opens accounts and fills shelves. */
    void open(boolean all) {
        merchant.openMerchantAccount("shop", CURRENCY);
        for (int number = 0; number < (all ? WALLETS : 1); number++) {
            openWallet("payer-" + number, UNLIMITED);
        }
        openWallet(EMPTY, 1);
        openWallet(BLOCKED, UNLIMITED);
        block(BLOCKED);
        for (int number = 0; number < (all ? PRODUCTS : 1); number++) {
            receive("sku-" + number, "first-" + number, UNLIMITED);
        }
        receive(SCARCE, "first-" + SCARCE, 1);
    }

    private void openWallet(String account, long money) {
        merchant.openWallet(account, CURRENCY, 0);
        promises.add(new Promise.Wallet(Instant.now(), merchant.id(), account));
        deposit(account, "first-" + account, money);
    }

    void deposit(String account, String depositNo, long amount) {
        Answer answer = services.post(
                "account",
                "/v1/accounts/" + account + "/deposits",
                Services.json(Map.of("depositNo", depositNo, "amount", amount)),
                merchant.token());
        if (hasStatus(answer, 201, account)) {
            promises.add(new Promise.Deposit(Instant.now(), merchant.id(), account, depositNo, amount));
        }
    }

    public void receive(String sku, String receiptNo, long quantity) {
        merchant.receive(sku, receiptNo, quantity);
        promises.add(new Promise.Receipt(Instant.now(), merchant.id(), sku, receiptNo, quantity));
    }

    private void block(String account) {
        Answer answer = services.post(
                "account",
                "/v1/accounts/" + account + "/block",
                Services.json(Map.of("merchantId", merchant.id())),
                services.token(null, List.of("ops", "ops:money")));
        status(answer, account, "BLOCKED");
    }

    /** Returns false if the account still has money. */
    boolean close(String account) {
        Answer answer = services.post("account", "/v1/accounts/" + account + "/close", "{}", merchant.token());
        if (answer.status() == 409) {
            return false;
        }
        status(answer, account, "CLOSED");
        return answer.ok();
    }

    private void status(Answer answer, String account, String status) {
        if (hasStatus(answer, 200, account)) {
            promises.add(new Promise.Status(Instant.now(), merchant.id(), account, status));
        }
    }

    /** An order with enough stock and money. */
    Terms normalOrder(String outTradeNo, Random random) {
        return order(
                outTradeNo,
                "payer-" + random.nextInt(WALLETS),
                anyProduct(random),
                1 + random.nextInt(3),
                100 + random.nextInt(2_000));
    }

    Terms orderBeyondStock(String outTradeNo, Random random) {
        return order(outTradeNo, "payer-" + random.nextInt(WALLETS), SCARCE, 2, 100);
    }

    Terms orderWithoutFunds(String outTradeNo, Random random) {
        return order(outTradeNo, EMPTY, anyProduct(random), 1, 1_000);
    }

    Terms orderOfBlockedPayer(String outTradeNo, Random random) {
        return order(outTradeNo, BLOCKED, anyProduct(random), 1, 1_000);
    }

    /** An order that empties a new wallet, which can be closed afterwards. */
    Terms orderOfNewPayer(String outTradeNo, Random random) {
        String payer = "closing-" + outTradeNo;
        String sku = anyProduct(random);
        long price = 100L + random.nextInt(2_000);
        openWallet(payer, price);
        return order(outTradeNo, payer, sku, 1, price);
    }

    /** Orders of a new wallet that can pay for only one of them. */
    List<Terms> ordersBeyondFunds(String number, int count, Random random) {
        String payer = "tight-" + number;
        long price = 100L + random.nextInt(2_000);
        openWallet(payer, price);
        return IntStream.range(0, count)
                .mapToObj(i -> order(number + "-" + i, payer, anyProduct(random), 1, price))
                .toList();
    }

    Terms order(String outTradeNo, String payer, String sku, long quantity, long unitPrice) {
        return new Terms(
                merchant.id(), outTradeNo, payer, CURRENCY, sku, quantity, Math.multiplyExact(quantity, unitPrice));
    }

    /**
     * Places an order, and retries until there is an answer.
     *
     * @return the id of the order
     * @throws IllegalStateException if there was no answer, or a wrong one
     */
    public String place(Terms terms, String key) {
        return place(terms, body(terms), key, Map.of());
    }

    /** As {@link #place}, with {@code Prefer: wait}. */
    String placeAndWait(Terms terms, String key, int seconds) {
        return place(terms, body(terms), key, Map.of("Prefer", "wait=" + seconds));
    }

    String place(Terms terms, String body, String key, Map<String, String> headers) {
        promises.requested(terms.key());
        Answer answer;
        try {
            answer = services.post("order", "/v1/orders", body, merchant.token(), key, headers);
        } catch (IllegalStateException noAnswer) {
            promises.unanswered(terms.key());
            throw noAnswer;
        }
        String orderId = answer.text("orderId");
        boolean canceled = CANCELED.contains(answer.problem());
        if (orderId.isEmpty() || !answer.ok() && !canceled) {
            promises.unexpected(answer);
            throw new IllegalStateException("no order: " + answer);
        }
        promises.add(new Promise.Accepted(Instant.now(), orderId, terms));
        if (canceled) {
            promises.add(new Promise.Outcome(Instant.now(), orderId, "CANCELED", answer.text("reason")));
        } else if (answer.status() == 201 || answer.text("status").equals("PAID")) {
            promises.add(new Promise.Outcome(Instant.now(), orderId, "PAID", ""));
        }
        return orderId;
    }

    /** Sends the same order number with other content. */
    void placeWithOtherContent(Terms terms) {
        var other = order(terms.outTradeNo(), terms.payer(), terms.sku(), terms.quantity(), 2 * terms.amount() + 1);
        Answer answer = services.post("order", "/v1/orders", body(other), merchant.token());
        if (hasStatus(answer, 409, terms.key())) {
            promises.add(new Promise.Conflict(Instant.now(), other));
        }
    }

    private static String body(Terms terms) {
        return Merchant.order(
                terms.outTradeNo(),
                terms.payer(),
                terms.currency(),
                terms.sku(),
                terms.quantity(),
                terms.amount() / terms.quantity());
    }

    void cancel(String orderId) {
        Answer answer = services.post("order", "/v1/orders/" + orderId + "/cancel", "{}", merchant.token());
        if (answer.status() == 202 || answer.status() == 409 && answer.problem().equals("order-not-cancelable")) {
            promises.add(new Promise.Cancel(Instant.now(), orderId, answer.ok()));
        } else {
            promises.unexpected(answer, orderId);
        }
    }

    void refund(String orderId, String refundNo, long amount, String sku, long restock) {
        Answer answer = merchant.refund(orderId, refundNo, amount, restock == 0 ? Map.of() : Map.of(sku, restock));
        if (answer.status() == 202 || answer.status() == 409 || answer.status() == 422) {
            promises.add(new Promise.Refund(Instant.now(), orderId, refundNo, amount, restock, answer.problem()));
        } else {
            promises.unexpected(answer, orderId);
        }
    }

    /**
     * Requests a card refund that Paysaga may refuse. The audit of the payer's balance judges a refusal.
     *
     * @param attempt one of {@code returns}; it is sent with an operator's token if that is its sender
     * @param more further members of the request
     */
    void refund(String orderId, Returns.Attempt attempt, Map<String, ?> more, Returns returns) {
        var body = new HashMap<String, Object>(more);
        body.putAll(Map.of("refundNo", attempt.number(), "amount", attempt.amount()));
        String token = attempt.sender() == Returns.Sender.OPERATOR ? CardOperator.token(services) : merchant.token();
        Answer answer = services.post("order", "/v1/orders/" + orderId + "/refunds", Services.json(body), token);
        if (answer.status() == 202) {
            promises.add(new Promise.Refund(Instant.now(), orderId, attempt.number(), attempt.amount(), 0, ""));
        } else if (answer.status() == 409 || answer.status() == 422) {
            returns.refuse(attempt);
        } else {
            promises.unexpected(answer, orderId);
        }
    }

    /** The numbers of the refunds that the order shows as failed. */
    Set<String> failedRefunds(String orderId) {
        return services.get("order", "/v1/orders/" + orderId + "/refunds", merchant.token())
                .body()
                .path("refunds")
                .valueStream()
                .filter(refund -> refund.path("status").asText().equals("FAILED"))
                .map(refund -> refund.path("refundNo").asText())
                .collect(Collectors.toSet());
    }

    /** Waits until the order is decided, and records its status. */
    boolean awaitPaid(String orderId) {
        return await(orderId, order -> false).text("status").equals("PAID");
    }

    /** As {@link #awaitPaid}, but also returns when the condition holds. Returns the last response. */
    Answer await(String orderId, Predicate<Answer> condition) {
        return await(orderId, condition, SHORTEST_POLL);
    }

    Answer await(String orderId, Predicate<Answer> condition, Duration firstPause) {
        long deadline = System.nanoTime() + SETTLING.toNanos();
        for (long pause = firstPause.toNanos(); ; pause = Math.min(2 * pause, LONGEST_POLL)) {
            Answer order = merchant.order(orderId);
            String status = order.text("status");
            if (!order.ok()) {
                promises.unexpected(order, orderId);
            } else if (status.equals("PAID")) {
                promises.add(new Promise.Outcome(Instant.now(), orderId, "PAID", ""));
            } else if (status.equals("CANCELING") || status.equals("CANCELED")) {
                // A canceling order is always canceled, and its reason stays.
                promises.add(new Promise.Outcome(Instant.now(), orderId, "CANCELED", order.text("reason")));
            } else if (!condition.test(order) && System.nanoTime() < deadline) {
                LockSupport.parkNanos(pause);
                continue;
            }
            return order;
        }
    }

    /** Records a wrong answer if the order is confirmed, which it must not be while the provider has not decided. */
    void expectUndecided(String orderId) {
        Answer order = merchant.order(orderId);
        if (Set.of("CONFIRMED", "PAID").contains(order.text("status"))) {
            promises.unexpected(order, orderId);
        }
    }

    void capture(String orderId, Map<String, ?> request) {
        Answer answer =
                services.post("order", "/v1/orders/" + orderId + "/captures", Services.json(request), merchant.token());
        // After a failover, the order may be back in an earlier state.
        if (!answer.problem().equals("order-not-capturable")) {
            hasStatus(answer, 202, orderId);
        }
    }

    private boolean hasStatus(Answer answer, int status, String subject) {
        if (answer.status() != status) {
            promises.unexpected(answer, subject);
        }
        return answer.status() == status;
    }

    static String anyProduct(Random random) {
        return "sku-" + random.nextInt(PRODUCTS);
    }

    static String newKey() {
        return UUID.randomUUID().toString();
    }
}
