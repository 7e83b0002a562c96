package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.invoices.domain.Shares;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Suggests a line's shares from its text. After the assignment, only the stored shares count.
 *
 * @param named the invoices of one merchant that the line names, in that order
 * @param amount of the line
 */
public record SuggestedShares(List<Invoice> named, long amount) {

    /** For a form that an operator checks. Each invoice gets what it lacks, or an equal part of a partial return. The last one gets the rest. */
    public Map<String, Long> forForm() {
        var shares = new LinkedHashMap<String, Long>();
        long left = Math.abs(amount);
        for (Invoice invoice : named) {
            long share = invoice.equals(named.getLast())
                    ? left
                    : Math.min(left, amount > 0 || isExact() ? room(invoice) : Math.abs(amount) / named.size());
            if (share > 0) {
                shares.put(invoice.reference(), Long.signum(amount) * share);
            }
            left -= share;
        }
        return shares;
    }

    /**
     * For an assignment without shares.
     *
     * @param note as a reference; null if it cannot be one
     * @param otherMoney the orders that an operator has ruled out, which was the only way past a refusal in release 0.6.0
     */
    public Shares assumed(@Nullable String note, Set<UUID> otherMoney) {
        boolean ruledOut = named.stream().anyMatch(invoice -> otherMoney.contains(invoice.orderId()));
        if (named.size() > 1 && isExact()) {
            return shares(ruledOut, forForm());
        }
        return named.stream()
                .filter(invoice -> named.size() == 1 || invoice.reference().equals(note))
                .findAny()
                .or(() -> named.stream()
                        .filter(invoice -> room(invoice) == amount)
                        .findFirst())
                .map(invoice -> shares(ruledOut || mayBeMore(invoice), Map.of(invoice.reference(), amount)))
                .orElseGet(() -> named.isEmpty()
                        ? shares(false, note == null ? Map.of() : Map.of(note, amount))
                        : shares(true, forForm()));
    }

    private boolean isExact() {
        return named.stream().mapToLong(this::room).sum() == Math.abs(amount);
    }

    /** Whether the line may pay something else, or pay it too. A bare number can be a year. */
    private boolean mayBeMore(Invoice invoice) {
        return Math.abs(amount) != invoice.amount() && (named.size() > 1 || Words.isBare(invoice.reference()));
    }

    /** What a credit can pay of it, or a debit take back. */
    private long room(Invoice invoice) {
        return Math.max(0, amount > 0 ? invoice.amount() - invoice.received() : invoice.received());
    }

    private static Shares shares(boolean doubtful, Map<String, Long> amounts) {
        return new Shares(doubtful ? Shares.Basis.DOUBTFUL : Shares.Basis.ASSUMED, amounts);
    }
}
