package dev.paysaga.chaos.clients;

import dev.paysaga.chaos.clients.Returns.Attempt;
import dev.paysaga.chaos.clients.Returns.Sender;
import dev.paysaga.sandbox.SandboxAccount;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A paid card order whose first refund fails. Then the shop, an operator, a dashboard user and the bank take random steps. */
final class FailedRefundClient {

    private static final String FIRST_ITEM = "a";
    private static final String SECOND_ITEM = "b";
    private static final int STEPS = 5;
    private static final int LONGEST_PAUSE_MILLIS = 2_000;

    /** If the callback is lost, the shop goes on without having seen the failure. */
    private static final int POLLS_FOR_FAILURE = 8;

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private enum Step {
        SHOP_RETRIES,
        SECOND_ITEM,
        OPERATOR_RETRIES,
        OPERATOR_DECIDES,
        DASHBOARD_RETRIES,
        NEWEST_FAILS
    }

    private final ShopClient shop;
    private final SandboxAccount provider;
    private final CardOperator operator;
    private final String orderId;
    private final Returns returns;
    private final String page;
    private final Random random;
    private final Sender program;

    FailedRefundClient(ShopClient shop, SandboxAccount provider, CardOperator operator, String page, Random random) {
        this.shop = shop;
        this.provider = provider;
        this.operator = operator;
        this.orderId = operator.orderId();
        this.returns = operator.returns();
        this.page = page;
        this.random = random;
        this.program = random.nextBoolean() ? Sender.SHOP_WITH_REPLACES : Sender.SHOP_WITHOUT_REPLACES;
    }

    /** @param paid the order's amount */
    void run(long paid) {
        // The price of an item is so low that the provider would accept every duplicate.
        boolean whole = random.nextInt(5) == 0;
        long price = whole ? paid : paid / 20;
        refundNew(add(FIRST_ITEM, price, random.nextInt(3) == 0 ? Sender.OPERATOR : program, false));
        shop.await(orderId, order -> !order.text("status").equals("REFUNDING"));
        if (!failNewest() && failed().isEmpty()) {
            return; // its outcome is still unknown
        }
        int polls = random.nextInt(5) == 0 ? 0 : POLLS_FOR_FAILURE;
        for (int poll = 0; poll < polls && failed().isEmpty(); poll++) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(4) == 0 ? Step.SHOP_RETRIES : any(List.of(Step.values()))) {
                case SHOP_RETRIES -> retryInShop();
                case SECOND_ITEM -> {
                    if (!whole
                            && returns.attempts().stream()
                                    .noneMatch(other -> other.item().equals(SECOND_ITEM))) {
                        refundNew(add(SECOND_ITEM, random.nextBoolean() ? price : price + 7, program, false));
                    }
                }
                case OPERATOR_RETRIES -> retryAsOperator();
                case OPERATOR_DECIDES -> {
                    operator.answerQuestions();
                    operator.decideAny(random);
                }
                case DASHBOARD_RETRIES -> retryInDashboard(price);
                case NEWEST_FAILS -> failNewest();
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(LONGEST_PAUSE_MILLIS)));
        }
    }

    private void refundNew(Attempt attempt) {
        request(attempt, attempt.sender() == Sender.SHOP_WITHOUT_REPLACES ? Map.of() : Map.of("replaces", Map.of()));
    }

    private void retryInShop() {
        List<Attempt> failed = failed();
        Attempt first = returns.attempts().getFirst();
        if (failed.contains(first)
                && returns.attempts().stream()
                        .noneMatch(own -> own.sender() == program && own.item().equals(FIRST_ITEM))) {
            // Like the shop guide's code, it has no record of the refund that staff made.
            refundNew(add(FIRST_ITEM, first.amount(), program, true));
        } else if (program == Sender.SHOP_WITHOUT_REPLACES) {
            retryWithoutReplaces(failed);
        } else if (!failed.isEmpty()) {
            // It does not check for earlier retries, and two of its processes may handle the same failure.
            Attempt named = any(failed);
            Concurrently.run(random.nextInt(3) == 0 ? List.of(retry(named), retry(named)) : List.of(retry(named)));
        }
    }

    private Runnable retry(Attempt failed) {
        Attempt retry = add(failed.item(), failed.amount(), program, true);
        return () -> request(retry, replacing(failed));
    }

    /** Retries an item if all its own refunds for that item have failed. */
    private void retryWithoutReplaces(List<Attempt> failed) {
        List<String> refunded = returns.attempts().stream()
                .filter(own -> own.sender() == program && !failed.contains(own) && !returns.wasRefused(own))
                .map(Attempt::item)
                .toList();
        List<Attempt> due = failed.stream()
                .filter(own -> own.sender() == program && !refunded.contains(own.item()))
                .toList();
        if (!due.isEmpty()) {
            Attempt again = any(due);
            request(
                    add(again.item(), again.amount(), program, true),
                    refunded.isEmpty() && random.nextBoolean() ? Map.of("alreadyReturned", 0) : Map.of());
        }
    }

    private void retryAsOperator() {
        List<Attempt> failed = failed();
        if (!failed.isEmpty()) {
            Attempt named = any(failed);
            request(add(named.item(), named.amount(), Sender.OPERATOR, true), replacing(named));
        }
    }

    private void retryInDashboard(long price) {
        if (returns.attempts().stream().noneMatch(other -> other.sender() == Sender.DASHBOARD)) {
            returns.add(new Attempt(Returns.DASHBOARD, FIRST_ITEM, price, Sender.DASHBOARD, true));
            CardClient.ifStillPossible(() -> provider.refund(page, price));
        }
    }

    /** @return false if the provider has no refund that can fail */
    private boolean failNewest() {
        return CardClient.ifStillPossible(
                random.nextInt(4) == 0 ? () -> provider.cancelRefund(page) : () -> provider.failRefund(page));
    }

    /** The requests that the order shows as failed. */
    private List<Attempt> failed() {
        Set<String> numbers = shop.failedRefunds(orderId);
        return returns.attempts().stream()
                .filter(attempt -> numbers.contains(attempt.number()))
                .toList();
    }

    private Attempt add(String item, long price, Sender sender, boolean retry) {
        var attempt = new Attempt("r-" + (returns.attempts().size() + 1), item, price, sender, retry);
        returns.add(attempt);
        return attempt;
    }

    private void request(Attempt attempt, Map<String, ?> more) {
        shop.refund(orderId, attempt, more, returns);
    }

    private static Map<String, ?> replacing(Attempt failed) {
        return Map.of("replaces", Map.of(failed.number(), failed.amount()));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
