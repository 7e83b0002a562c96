package dev.paysaga.sandbox;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The sandbox's own record of one account, oldest first. Amounts are in Stripe's units; currencies are in upper case. */
public record Books(List<Entry> payments, List<Transaction> transactions, List<Refund> refunds) {
    /** Captures, less successful refunds, less funds withdrawn by disputes. Excludes fees and converted adjustments. */
    public long net(String currency) {
        return payments.stream()
                .filter(entry -> entry.currency().equals(currency))
                .mapToLong(Entry::net)
                .sum();
    }

    /** After fees and payouts, including pending funds. */
    public long balance(String currency) {
        return transactions.stream()
                .filter(each -> each.currency().equals(currency))
                .mapToLong(Transaction::net)
                .sum();
    }

    public enum Status {
        OPEN,
        HELD,
        CAPTURED,
        CLOSED,
        /** A debit that is not decided. It has a balance transaction, and nothing captured. */
        PROCESSING
    }

    /**
     * One Checkout Session. An order has several if its start was repeated with a new key.
     *
     * @param orderId the session's {@code client_reference_id}
     * @param refunds how many were created, including failed ones
     */
    public record Entry(
            String page,
            @Nullable String orderId,
            Status status,
            String currency,
            long total,
            long captured,
            int refunds,
            long refunded,
            long pendingRefunds,
            long withdrawn) {
        public long net() {
            return captured - refunded - withdrawn;
        }
    }

    /**
     * One refund. Those of a page are listed together.
     *
     * @param failed also if it was canceled
     * @param metadata empty for a refund in the dashboard
     */
    public record Refund(String page, String id, long amount, boolean failed, Map<String, String> metadata) {}

    /**
     * A balance transaction. A debit or a refund has one from its creation, also while it is pending.
     *
     * @param category Stripe's reporting category
     * @param source the charge, refund, dispute or payout; null for a fee
     * @param amount before the fee; positive if the balance grows
     * @param created epoch seconds
     * @param converted null if the payment has the same currency
     */
    public record Transaction(
            String id,
            String category,
            @Nullable String source,
            String currency,
            long amount,
            long fee,
            long created,
            @Nullable Converted converted) {
        public Transaction(
                String id,
                String category,
                @Nullable String source,
                String currency,
                long amount,
                long fee,
                long created) {
            this(id, category, source, currency, amount, fee, created, null);
        }

        /** In the payment's currency. */
        long presentedAmount() {
            return converted == null ? amount : converted.amount();
        }

        public long net() {
            return amount - fee;
        }

        /** In UTC. */
        public LocalDate date() {
            return LocalDate.ofEpochDay(created / Payment.DAY);
        }
    }

    /**
     * @param amount in the payment's currency; 0 for an adjustment
     * @param rate null for an adjustment
     */
    public record Converted(long amount, @Nullable BigDecimal rate) {}
}
