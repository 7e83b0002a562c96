package dev.paysaga.chaos.clients;

import dev.paysaga.events.RefundKind;
import dev.paysaga.wire.Operations.Decision.Action;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The clients' own record of one card order: which returned item each refund and each decision is meant for. An entry is added before
 * its request is sent, because the response can be lost. Amounts are in cents. Thread-safe.
 */
public final class Returns {

    /** Stands for the number of a refund in the dashboard, which the provider chooses. An order has at most one. */
    public static final String DASHBOARD = "dashboard";

    /** The item of a decision about a canceled order. */
    public static final String WHOLE_ORDER = "order";

    public enum Sender {
        SHOP_WITH_REPLACES,
        /** A shop that knows only its own refunds. */
        SHOP_WITHOUT_REPLACES,
        OPERATOR,
        DASHBOARD
    }

    /** Something that may give the payer money, or end a debt. */
    public sealed interface Entry {}

    /**
     * A refund of one item's price.
     *
     * @param retry whether its sender has seen a refund for this item fail
     */
    public record Attempt(String number, String item, long amount, Sender sender, boolean retry) implements Entry {}

    /** @param parts by item, what the operator pays elsewhere or writes off if the work order accepts the decision */
    public record Decision(String workOrderId, Action action, Map<String, Long> parts) implements Entry {}

    private final List<Entry> entries = new CopyOnWriteArrayList<>();
    private final Set<String> refused = ConcurrentHashMap.newKeySet();

    public void add(Entry entry) {
        entries.add(entry);
    }

    /** Records that the request got a response with status 4xx. */
    public void refuse(Attempt attempt) {
        refused.add(attempt.number());
    }

    public boolean wasRefused(Attempt attempt) {
        return refused.contains(attempt.number());
    }

    /** Oldest first. */
    public List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** Oldest first. */
    public List<Attempt> attempts() {
        return all(Attempt.class);
    }

    public List<Decision> decisions() {
        return all(Decision.class);
    }

    private <T> List<T> all(Class<T> type) {
        return entries.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** @param refundNo as Paysaga shows it */
    Optional<Attempt> attempt(String refundNo) {
        String number = RefundKind.of(refundNo) == RefundKind.OUTSIDE ? DASHBOARD : refundNo;
        return attempts().stream()
                .filter(attempt -> attempt.number().equals(number))
                .findFirst();
    }

    /** The other refund with which its item was returned: the one that it retries, or one that someone sent unaware of it. */
    Optional<Attempt> repeatedBy(Attempt asked) {
        return attempts().stream()
                .filter(other -> other.item().equals(asked.item()) && !other.retry() && !other.equals(asked))
                .findFirst();
    }

    @Override
    public String toString() {
        return entries + ", refused " + refused;
    }
}
