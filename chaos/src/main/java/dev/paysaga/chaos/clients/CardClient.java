package dev.paysaga.chaos.clients;

import dev.paysaga.chaos.clients.Returns.Attempt;
import dev.paysaga.chaos.clients.Returns.Sender;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Services;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.sandbox.TestMethod;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** One CARD or CHECKOUT order, with everything that its payer, its merchant and the payer's bank do. */
final class CardClient {

    private static final long SHIPPING = 490;
    private static final long DISCOUNT = 70;
    private static final int SHORTEST_TIMEOUT_SECONDS = 60;

    /** Allows for a lost callback, after which account-service inquires within a minute. */
    private static final int TIMEOUT_SECONDS = 180;

    private static final int CAPTURE_ATTEMPTS = 3;
    private static final int LONGEST_PAUSE_MILLIS = 2_000;

    /** One in so many clients has a failing refund, which has more variants than any other task. */
    private static final int ONE_FAILING_REFUND_IN = 5;

    private static final String ITEM = "a";

    /** The other clients choose among all tasks with equal probability. */
    private enum Task {
        PAY,
        SECOND_CARD,
        ABANDON,
        EXPIRE_PAGE,
        CANCEL_THEN_PAY,
        PAY_THEN_CANCEL,
        CAPTURE,
        CAPTURE_PART,
        VOID,
        CAPTURE_IN_DASHBOARD_AND_CANCEL,
        REFUND,
        SLOW_REFUND,
        FAILING_REFUND,
        REFUND_IN_DASHBOARD,
        REFUND_TWICE,
        DISPUTE,
        CARD_AT_CHECKOUT,
        IMMEDIATE,
        IMMEDIATE_AND_CANCEL,
        DEBIT,
        FAILING_DEBIT,
        CANCELED_DEBIT,
        RETURNED_DEBIT
    }

    private static final Set<Task> CHECKOUT = EnumSet.range(Task.CARD_AT_CHECKOUT, Task.RETURNED_DEBIT);

    private static final Set<Task> WITH_DEBTS = Set.of(
            Task.FAILING_REFUND, Task.REFUND_TWICE, Task.DISPUTE, Task.IMMEDIATE_AND_CANCEL, Task.RETURNED_DEBIT);

    private static final Set<Task> MANUAL =
            Set.of(Task.CAPTURE, Task.CAPTURE_PART, Task.VOID, Task.CAPTURE_IN_DASHBOARD_AND_CANCEL);

    private final ShopClient shop;
    private final SandboxAccount provider;
    private final Services services;
    private final Map<String, CardClients.Intent> intents;
    private final Random random;
    private final Task task;
    private final long unitPrice;
    private final Promise.Terms terms;
    private final Returns returns = new Returns();
    private String orderId = "";
    private String page = "";

    CardClient(
            ShopClient shop,
            SandboxAccount provider,
            Services services,
            Map<String, CardClients.Intent> intents,
            String number,
            Random random) {
        this.shop = shop;
        this.provider = provider;
        this.services = services;
        this.intents = intents;
        this.random = random;
        this.task = random.nextInt(ONE_FAILING_REFUND_IN) == 0
                ? Task.FAILING_REFUND
                : Task.values()[random.nextInt(Task.values().length)];
        this.unitPrice = 200L + random.nextInt(2_000);
        this.terms = new Promise.Terms(
                shop.merchantId(),
                number,
                "",
                ShopClient.CURRENCY,
                ShopClient.anyProduct(random),
                2,
                2 * unitPrice + SHIPPING - DISCOUNT);
    }

    void run() {
        orderId = shop.place(terms, body(), ShopClient.newKey(), Map.of());
        String url = shop.await(orderId, order -> order.body().hasNonNull("nextAction"))
                .body()
                .at("/nextAction/url")
                .asText();
        if (url.isEmpty()) {
            return;
        }
        page = url.substring(url.lastIndexOf('/') + 1);
        intend(terms.amount());
        switch (task) {
            case PAY, CARD_AT_CHECKOUT -> pay(TestCard.PAYS);
            case SECOND_CARD -> {
                provider.pay(page, TestCard.DECLINED);
                pause();
                pay(TestCard.THREE_D_SECURE);
            }
            case ABANDON -> provider.pay(page, TestCard.DECLINED);
            case EXPIRE_PAGE -> ifStillPossible(() -> provider.expirePage(page));
            case CANCEL_THEN_PAY -> {
                shop.cancel(orderId);
                provider.pay(page, TestCard.PAYS);
            }
            case PAY_THEN_CANCEL -> {
                provider.pay(page, TestCard.PAYS);
                pause();
                shop.cancel(orderId);
            }
            case CAPTURE -> capture(terms.amount(), List.of());
            case CAPTURE_PART ->
                capture(
                        unitPrice + SHIPPING - DISCOUNT,
                        List.of(Map.of("sku", terms.sku(), "quantity", 1), Map.of("sku", "shipping")));
            case VOID, CAPTURE_IN_DASHBOARD_AND_CANCEL -> cancelAuthorized();
            case REFUND -> refund(TestCard.PAYS, terms.amount());
            case SLOW_REFUND -> refund(TestCard.SLOW_REFUND, unitPrice);
            case FAILING_REFUND -> failRefund();
            case REFUND_IN_DASHBOARD -> refundInDashboard();
            case REFUND_TWICE -> refundTwice();
            case DISPUTE -> dispute();
            case IMMEDIATE -> {
                provider.pay(page, TestMethod.IDEAL);
                shop.awaitPaid(orderId);
            }
            case IMMEDIATE_AND_CANCEL -> {
                provider.pay(page, random.nextBoolean() ? TestMethod.IDEAL : TestMethod.IDEAL_NO_REFUND);
                shop.cancel(orderId);
            }
            case DEBIT -> debit(true);
            case FAILING_DEBIT -> debit(false);
            case CANCELED_DEBIT -> debit(random.nextBoolean());
            case RETURNED_DEBIT -> returnDebit();
        }
        if (WITH_DEBTS.contains(task)) {
            pause();
            operator().decideAny(random);
        }
    }

    private String body() {
        var lines = List.of(
                Map.of("sku", terms.sku(), "quantity", terms.quantity(), "unitPrice", unitPrice),
                Map.of("sku", "shipping", "kind", "SHIPPING", "quantity", 1, "unitPrice", SHIPPING),
                Map.of("sku", "welcome", "kind", "DISCOUNT", "quantity", 1, "unitPrice", -DISCOUNT));
        var payment = Map.of(
                "method",
                CHECKOUT.contains(task) ? "CHECKOUT" : "CARD",
                "returnUrl",
                "https://shop.example/done",
                "capture",
                MANUAL.contains(task) ? "MANUAL" : "AUTOMATIC",
                "timeoutSeconds",
                task == Task.ABANDON ? SHORTEST_TIMEOUT_SECONDS : TIMEOUT_SECONDS);
        return Services.json(Map.of(
                "outTradeNo", terms.outTradeNo(), "currency", terms.currency(), "lines", lines, "payment", payment));
    }

    private boolean pay(TestCard card) {
        provider.pay(page, card);
        return shop.awaitPaid(orderId);
    }

    private boolean awaitAuthorized() {
        Predicate<Answer> authorized = order -> order.text("status").equals("AUTHORIZED");
        return authorized.test(shop.await(orderId, authorized));
    }

    /** A refused capture returns the order to AUTHORIZED. */
    private void capture(long amount, List<Map<String, ?>> lines) {
        intend(amount);
        provider.pay(page, TestCard.PAYS);
        for (int attempt = 1; attempt <= CAPTURE_ATTEMPTS && awaitAuthorized(); attempt++) {
            String number = "c-" + attempt;
            shop.capture(
                    orderId,
                    lines.isEmpty() ? Map.of("captureNo", number) : Map.of("captureNo", number, "lines", lines));
        }
    }

    private void cancelAuthorized() {
        provider.pay(page, TestCard.PAYS);
        if (awaitAuthorized()) {
            if (task == Task.CAPTURE_IN_DASHBOARD_AND_CANCEL) {
                ifStillPossible(() -> provider.capture(page, terms.amount()));
            }
            shop.cancel(orderId);
        }
    }

    private boolean refund(TestCard card, long amount) {
        if (!pay(card)) {
            return false;
        }
        returns.add(new Attempt("r-1", ITEM, amount, Sender.SHOP_WITHOUT_REPLACES, false));
        shop.refund(orderId, "r-1", amount, terms.sku(), random.nextInt(2));
        return true;
    }

    private void failRefund() {
        if (pay(TestCard.PAYS)) {
            new FailedRefundClient(shop, provider, operator(), page, random).run(terms.amount());
        }
    }

    /** Of the same amount as an open refund, with which it must not be confused. */
    private void refundInDashboard() {
        if (refund(TestCard.PAYS, unitPrice / 2)) {
            returns.add(new Attempt(Returns.DASHBOARD, "b", unitPrice / 2, Sender.DASHBOARD, false));
            provider.refund(page, unitPrice / 2);
        }
    }

    /** Staff refund in the dashboard, where it stays pending. An operator, who saw the order before that, refunds the same again. */
    private void refundTwice() {
        if (pay(TestCard.SLOW_REFUND)) {
            returns.add(new Attempt(Returns.DASHBOARD, ITEM, unitPrice / 2, Sender.DASHBOARD, false));
            provider.refund(page, unitPrice / 2);
            var again = new Attempt("console-1", ITEM, unitPrice / 2, Sender.OPERATOR, false);
            returns.add(again);
            shop.refund(orderId, again, Map.of("alreadyReturned", 0), returns);
        }
    }

    private void dispute() {
        if (pay(TestCard.DISPUTED)) {
            pause();
            provider.closeDispute(page, random.nextBoolean());
        }
    }

    /** @return whether the order was paid */
    private boolean debit(boolean succeeds) {
        if (!provider.pay(page, TestMethod.DEBIT)) {
            return false;
        }
        try {
            shop.await(orderId, order -> order.text("status").equals("PROCESSING"));
            if (task == Task.CANCELED_DEBIT) {
                shop.cancel(orderId);
            }
            pause();
            shop.expectUndecided(orderId);
        } finally {
            if (succeeds) {
                provider.succeedDebit(page);
            } else {
                provider.failDebit(page);
            }
        }
        return shop.awaitPaid(orderId);
    }

    private void returnDebit() {
        if (debit(true)) {
            returns.add(new Attempt("r-1", ITEM, unitPrice, Sender.SHOP_WITHOUT_REPLACES, false));
            shop.refund(orderId, "r-1", unitPrice, terms.sku(), 0);
            pause();
            provider.returnDebit(page);
        }
    }

    private CardOperator operator() {
        return new CardOperator(services, orderId, returns);
    }

    private void intend(long capture) {
        intents.put(orderId, new CardClients.Intent(page, capture, returns));
    }

    private void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(LONGEST_PAUSE_MILLIS)));
    }

    /** @return false if the provider has refused the action */
    static boolean ifStillPossible(Runnable dashboardAction) {
        try {
            dashboardAction.run();
            return true;
        } catch (IllegalStateException refused) {
            // A time-out or an injected refusal has already ended the page, hold or refund.
            return false;
        }
    }
}
