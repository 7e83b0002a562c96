package dev.paysaga.chaos.verdict;

import dev.paysaga.chaos.clients.CardClients;
import dev.paysaga.chaos.clients.Returns;
import dev.paysaga.reconciliation.Difference;
import dev.paysaga.sandbox.Books;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Compares the provider's own books with the ledger, the orders and the clients' requests, order by order. All amounts are in cents.
 *
 * @param payers by order id
 */
record CardAudit(
        List<Books.Entry> provider,
        Map<String, Ledger> ledger,
        Map<String, Order> orders,
        Map<String, CardClients.Intent> intents,
        Map<String, PayerAudit> payers) {

    /** The transfers of one order, net of reversals. */
    record Ledger(long captured, long refunded, long withdrawn, long suspended) {
        static final Ledger EMPTY = new Ledger(0, 0, 0, 0);
    }

    record Order(String merchant, int state, long captured, long refunded) {}

    List<Difference> differences() {
        Map<String, List<Books.Entry>> pages =
                provider.stream().collect(Collectors.groupingBy(entry -> String.valueOf(entry.orderId())));
        var ids = new TreeSet<>(pages.keySet());
        ids.addAll(ledger.keySet());
        ids.addAll(orders.keySet());
        return ids.stream()
                .flatMap(id -> differences(id, pages.getOrDefault(id, List.of())).stream())
                .toList();
    }

    private List<Difference> differences(String id, List<Books.Entry> pages) {
        Ledger posted = ledger.getOrDefault(id, Ledger.EMPTY);
        Order order = orders.get(id);
        CardClients.Intent intent = intents.getOrDefault(id, new CardClients.Intent("", 0, new Returns()));
        long captured = sum(pages, Books.Entry::captured);
        long refunded = sum(pages, Books.Entry::refunded);

        var rules = new ArrayList<String>();
        if (captured != posted.captured()
                || refunded != posted.refunded()
                || sum(pages, Books.Entry::withdrawn) != posted.withdrawn()) {
            rules.add("ledger-differs-from-provider");
        }
        if (captured != 0 && captured != intent.capture()) {
            rules.add("capture-not-requested");
        }
        if (pages.stream().anyMatch(page -> isOpen(page, intent))) {
            rules.add("open-at-provider");
        }
        if (order != null && PromiseAudit.PAID_ONCE.contains(order.state())) {
            if (captured != order.captured() || refunded != order.refunded()) {
                rules.add("order-differs-from-provider");
            }
        } else if (captured != refunded + posted.suspended()) {
            rules.add("unpaid-order-charged");
        }
        PayerAudit payer = payers.get(id);
        if (payer != null) {
            rules.addAll(payer.brokenRules());
        }
        return rules.stream()
                .map(rule -> new Difference(
                        rule,
                        id,
                        "provider %s, %s, %s, requested capture %d of page %s, %s"
                                .formatted(
                                        pages,
                                        posted,
                                        order,
                                        intent.capture(),
                                        intent.page(),
                                        payer == null ? "no order" : payer.history())))
                .toList();
    }

    /** A page whose URL was never given out cannot be paid, and may stay open. */
    private static boolean isOpen(Books.Entry page, CardClients.Intent intent) {
        return page.status() == Books.Status.HELD
                || page.status() == Books.Status.PROCESSING
                || page.pendingRefunds() > 0
                || page.status() == Books.Status.OPEN && page.page().equals(intent.page());
    }

    static <T> long sum(Collection<T> all, ToLongFunction<T> amount) {
        return all.stream().mapToLong(amount).sum();
    }
}
