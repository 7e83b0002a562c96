package dev.paysaga.simulation;

import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.PaymentRefund;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.provider.domain.Snapshot.RefundStatus;
import dev.paysaga.events.RefundKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What the payer of a paid card order is entitled to, item by item. It follows from what each refund is {@link Meant} for, the provider's
 * books and the {@link Pocket}. Of account-service, it reads only which requests have arrived and failed, and never a sum or a purpose.
 */
final class Entitlement {

    /**
     * A request, or a refund at the provider.
     *
     * @param paying whether the provider has paid it or is paying it
     */
    record Entry(String number, List<Meant> parts, boolean paying, boolean failed) {}

    private final ProviderBooks books;
    private final Pocket pocket;
    private final List<Entry> entries = new ArrayList<>();

    /** The price of each item that someone has decided to refund, oldest first. */
    private final Map<String, Long> returned = new LinkedHashMap<>();

    Entitlement(Payment payment, ProviderBooks books, Pocket pocket) {
        this.books = books;
        this.pocket = pocket;
        var made = new LinkedHashMap<String, Snapshot.Refund>();
        books.refunds().forEach(refund -> made.put(number(refund), refund));
        for (PaymentRefund request : payment.refunds()) {
            if (made.remove(request.refundNo()) instanceof Snapshot.Refund refund) {
                add(refund);
            } else if (RefundKind.of(request.refundNo()) == RefundKind.REQUESTED) {
                add(request.refundNo(), request.amount(), false, request.status() == PaymentRefund.Status.FAILED);
            }
        }
        made.values().forEach(this::add);
    }

    static String number(Snapshot.Refund refund) {
        return Objects.requireNonNullElseGet(refund.refundNo(), () -> RefundKind.OUTSIDE.number(refund.id()));
    }

    private void add(Snapshot.Refund refund) {
        boolean failed = refund.status() == RefundStatus.FAILED;
        add(number(refund), refund.amount(), !failed, failed);
    }

    private void add(String number, long amount, boolean paying, boolean failed) {
        if (paying || !pocket.declined().contains(number)) {
            var entry = new Entry(number, Meant.by(number, amount), paying, failed);
            entries.add(entry);
            entry.parts().forEach(part -> returned.put(part.item(), part.price()));
        }
    }

    /** Without the requests that grant nothing. */
    List<Entry> entries() {
        return entries;
    }

    /** What the shop has decided to give back. */
    long granted() {
        return Math.min(books.captured(), unlimited());
    }

    /** What the returns exceed the payment by. Only refunds with plain numbers can do that. */
    long beyondPayment() {
        return unlimited() - granted();
    }

    private long unlimited() {
        return returned.values().stream().mapToLong(Long::longValue).sum() + accepted() - pocket.waived();
    }

    /** By item. A duplicate that has failed is no longer accepted. */
    Map<String, Long> acceptedExcess() {
        var left = new HashMap<>(pocket.excess());
        left.replaceAll((item, excess) -> Math.clamp(-lacks(item), 0, excess));
        left.values().removeIf(excess -> excess == 0);
        return left;
    }

    long accepted() {
        return acceptedExcess().values().stream().mapToLong(Long::longValue).sum();
    }

    /** What the payer has not got for this item, in any way. Negative if it was made good twice. */
    long lacks(String item) {
        long given = entries.stream()
                .filter(Entry::paying)
                .flatMap(entry -> entry.parts().stream())
                .filter(part -> part.item().equals(item))
                .mapToLong(Meant::amount)
                .sum();
        return returned.getOrDefault(item, 0L) - given - pocket.settled().getOrDefault(item, 0L);
    }

    List<String> items() {
        return List.copyOf(returned.keySet());
    }

    /** Whether a refund for this item has failed. */
    boolean hasFailed(String item) {
        return entries.stream().anyMatch(entry -> entry.failed() && Meant.isFor(item, entry.number()));
    }
}
