package dev.paysaga.account.recovery;

import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.saga.recovery.LostHistory;
import dev.paysaga.saga.recovery.PublishedEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Lost events are sorted by the start of their transactions, but a transaction can wait for a payment's lock while a younger one
 * commits. The versions of the payment's balances show that. Restored first, a later balance would book a payout without knowing what
 * staff have paid.
 */
public final class CommitOrder {

    private CommitOrder() {}

    /** Moves each transaction with a balance behind that of the previous balance. Events with the same time are one transaction. */
    public static LostHistory of(LostHistory history) {
        var byVersion = new TreeMap<Integer, Instant>();
        for (PublishedEvent event : history.published()) {
            if (event.body() instanceof PaymentBalanceChanged balance) {
                byVersion.putIfAbsent(balance.getVersion(), event.at());
            }
        }
        List<Instant> transactions = byVersion.values().stream().distinct().toList();
        var events = new ArrayList<>(history.published());
        for (int i = 1; i < transactions.size(); i++) {
            moveBehind(transactions.get(i - 1), transactions.get(i), events);
        }
        return new LostHistory(history.key(), events, history.received());
    }

    private static void moveBehind(Instant earlier, Instant later, List<PublishedEvent> events) {
        int end = events.stream().map(PublishedEvent::at).toList().lastIndexOf(earlier) + 1;
        List<PublishedEvent> head = events.subList(0, end);
        List<PublishedEvent> overtaken =
                head.stream().filter(event -> event.at().equals(later)).toList();
        head.removeIf(event -> event.at().equals(later));
        head.addAll(overtaken);
    }
}
