package dev.paysaga.cli.client;

import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Requests of a merchant: accounts, stock, orders, refunds. Throws if a service refuses an account, a deposit or a receipt. */
public final class Merchant {

    static final List<String> SCOPES = List.of(
            "orders:write",
            "orders:read",
            "stock:write",
            "accounts:write",
            "accounts:read",
            "notifications:write",
            "providers:write");

    /** The statuses in which no further event is expected. */
    public static final Set<String> TERMINAL = Set.of("PAID", "CANCELED", "PARTIALLY_REFUNDED", "REFUNDED");

    /** Limits of the pause between two requests for an order. It is a twentieth of the time waited so far, which is exact and causes little load. */
    private static final long SHORTEST_PAUSE = TimeUnit.MILLISECONDS.toNanos(40);

    private static final long LONGEST_PAUSE = TimeUnit.SECONDS.toNanos(1);

    private final Services services;
    private final String id;
    private final String token;

    Merchant(Services services, String id, String token) {
        this.services = services;
        this.id = id;
        this.token = token;
    }

    /** The merchant's id. */
    public String id() {
        return id;
    }

    /** Its token. */
    public String token() {
        return token;
    }

    /** Opens the account that its payments are captured to. */
    public void openMerchantAccount(String accountId, String currency) {
        accepted(services.post("account", "/v1/accounts", account(accountId, "MERCHANT", currency), token));
    }

    /**
     * Opens a wallet with money in it.
     *
     * @param amount in minor units; 0 leaves it empty
     */
    public void openWallet(String accountId, String currency, long amount) {
        accepted(services.post("account", "/v1/accounts", account(accountId, "WALLET", currency), token));
        if (amount > 0) {
            String deposit = Services.json(Map.of("depositNo", "first-" + accountId, "amount", amount));
            accepted(services.post("account", "/v1/accounts/" + accountId + "/deposits", deposit, token));
        }
    }

    private static String account(String accountId, String kind, String currency) {
        return Services.json(Map.of("accountId", accountId, "kind", kind, "currency", currency));
    }

    /** Receives goods. */
    public void receive(String sku, String receiptNo, long quantity) {
        var receipt = Map.of("receiptNo", receiptNo, "quantity", quantity);
        accepted(services.post("inventory", "/v1/stock/" + sku + "/receipts", Services.json(receipt), token));
    }

    /**
     * Corrects a shelf.
     *
     * @param quantity units found, or missing if negative
     */
    public void adjust(String sku, String adjustmentNo, long quantity, String reason) {
        var adjustment = Map.of("sku", sku, "adjustmentNo", adjustmentNo, "quantity", quantity, "reason", reason);
        accepted(services.post("inventory", "/v1/stock/adjustments", Services.json(adjustment), token));
    }

    /**
     * An order for one product, as the body of a POST.
     *
     * @param unitPrice in minor units of {@code currency}
     */
    public static String order(
            String outTradeNo, String payer, String currency, String sku, long quantity, long unitPrice) {
        var order = new LinkedHashMap<String, Object>();
        order.put("outTradeNo", outTradeNo);
        order.put("payerAccountId", payer);
        order.put("currency", currency);
        order.put("lines", List.of(Map.of("sku", sku, "quantity", quantity, "unitPrice", unitPrice)));
        return Services.json(order);
    }

    /**
     * A card order, as the body of a POST.
     *
     * @param capture AUTOMATIC or MANUAL
     */
    public static String cardOrder(String outTradeNo, String currency, List<?> lines, String capture, URI returnUrl) {
        return providerOrder("CARD", outTradeNo, currency, lines, capture, returnUrl);
    }

    /** @param method CARD or CHECKOUT */
    public static String providerOrder(
            String method, String outTradeNo, String currency, List<?> lines, String capture, URI returnUrl) {
        return Services.json(Map.of(
                "outTradeNo",
                outTradeNo,
                "currency",
                currency,
                "lines",
                lines,
                "payment",
                Map.of("method", method, "capture", capture, "returnUrl", returnUrl)));
    }

    /** Places an order, and retries with the same key until there is an answer. */
    public Answer place(String body) {
        return services.post("order", "/v1/orders", body, token);
    }

    /** Places an order with this key. */
    public Answer place(String body, String key) {
        return services.post("order", "/v1/orders", body, token, key);
    }

    /** Refunds money, with or without restock. */
    public Answer refund(String orderId, String refundNo, long amount, Map<String, Long> restock) {
        return refund(orderId, refundNo, amount, restock, Map.of());
    }

    /** @param more further members of the request, such as {@code replaces} */
    public Answer refund(String orderId, String refundNo, long amount, Map<String, Long> restock, Map<String, ?> more) {
        var refund = new LinkedHashMap<String, Object>(more);
        refund.put("refundNo", refundNo);
        refund.put("amount", amount);
        refund.put(
                "restock",
                restock.entrySet().stream()
                        .map(line -> Map.of("sku", line.getKey(), "quantity", line.getValue()))
                        .toList());
        return services.post("order", "/v1/orders/" + orderId + "/refunds", Services.json(refund), token);
    }

    /** The current order. */
    public Answer order(String orderId) {
        return services.get("order", "/v1/orders/" + orderId, token);
    }

    /** Waits until the order has one of these statuses, up to a time limit. Returns the order. */
    public Answer await(String orderId, Set<String> statuses, Duration atMost) {
        return poll(orderId, order -> statuses.contains(order.text("status")), atMost);
    }

    /** Waits for the URL at which a card order can be paid. Throws if the order ends without one, or at the time limit. */
    public String awaitPayPage(String orderId, Duration atMost) {
        Answer last = poll(
                orderId,
                order -> order.body().hasNonNull("nextAction") || TERMINAL.contains(order.text("status")),
                atMost);
        if (!last.body().hasNonNull("nextAction")) {
            throw new IllegalStateException(
                    "Order " + orderId + " has no pay page: " + last.text("status") + " " + last.text("reason"));
        }
        return last.body().at("/nextAction/url").asText();
    }

    private Answer poll(String orderId, Predicate<Answer> done, Duration atMost) {
        long begin = System.nanoTime();
        while (true) {
            Answer order = order(orderId);
            long waited = System.nanoTime() - begin;
            if (done.test(order) || waited > atMost.toNanos()) {
                return order;
            }
            LockSupport.parkNanos(Math.clamp(waited / 20, SHORTEST_PAUSE, LONGEST_PAUSE));
        }
    }

    /** A shelf: onHand, reserved, available. */
    public Answer stock(String sku) {
        return services.get("inventory", "/v1/stock/" + sku, token);
    }

    /** An account: posted, held, available. */
    public Answer account(String accountId) {
        return services.get("account", "/v1/accounts/" + accountId, token);
    }

    private static void accepted(Answer answer) {
        if (!answer.ok()) {
            throw new UnexpectedAnswer(answer);
        }
    }
}
