package dev.paysaga.chaos.verdict;

import dev.paysaga.reconciliation.Difference;
import dev.paysaga.sandbox.Books;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks by the provider's books that the orders of one reference have cost their payer one payment. */
record BasketAudit(List<Attempt> attempts, List<Books.Entry> provider) {

    /** @param basket the merchant and the reference */
    record Attempt(
            String orderId,
            String basket,
            int state,
            @Nullable String reason) {}

    List<Difference> differences() {
        Set<String> charged =
                orders(provider.stream().filter(page -> page.captured() > 0).toList());
        Set<String> kept =
                orders(provider.stream().filter(page -> page.net() > 0).toList());
        var differences = new ArrayList<Difference>();
        Map<String, List<Attempt>> paid = attempts.stream()
                .filter(attempt -> PromiseAudit.PAID_ONCE.contains(attempt.state()) || kept.contains(attempt.orderId()))
                .collect(Collectors.groupingBy(Attempt::basket));
        paid.forEach((basket, orders) -> {
            if (orders.size() > 1) {
                differences.add(new Difference("basket-paid-twice", basket, orders.toString()));
            }
        });
        attempts.stream()
                .filter(attempt -> "REPLACED".equals(attempt.reason()) && charged.contains(attempt.orderId()))
                .forEach(attempt -> differences.add(
                        new Difference("replaced-order-charged", attempt.orderId(), attempt.toString())));
        return differences;
    }

    long count(String reason) {
        return attempts.stream()
                .filter(attempt -> reason.equals(attempt.reason()))
                .count();
    }

    private static Set<String> orders(List<Books.Entry> pages) {
        return pages.stream().map(page -> String.valueOf(page.orderId())).collect(Collectors.toSet());
    }
}
