package dev.paysaga.account.provider.domain;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Everything the provider knows about one payment. Start with the factory for its status, and add the rest with the {@code with} methods.
 *
 * @param currency ISO 4217, upper case
 * @param total the amount that the payer was asked for
 * @param captured 0 unless {@link Status#CAPTURED}; refunds and disputes do not reduce it
 * @param captureBefore when the hold expires; always present while {@link Status#HELD}
 * @param expired whether a {@link Status#CLOSED} payment ended because its hold expired
 * @param declineCode why the payer's last attempt failed
 * @param refunds oldest first
 * @param disputes oldest first
 * @param review the fraud review; null if there is none. A provider may also omit one that is closed
 * @param payer present once the payer has completed the page. Personal data: store only {@link #withoutPayer()} with the payment
 * @param instructions null unless it is {@link Status#PROCESSING} and the payer has to act
 */
public record Snapshot(
        Status status,
        String currency,
        long total,
        long captured,
        @Nullable Instant captureBefore,
        boolean expired,
        @Nullable String declineCode,
        References references,
        List<Refund> refunds,
        List<Dispute> disputes,
        @Nullable Review review,
        @Nullable Payer payer,
        @Nullable Instructions instructions) {
    public Snapshot {
        refunds = List.copyOf(refunds);
        disputes = List.copyOf(disputes);
    }

    /**
     * Nothing is held or captured.
     *
     * @param status OPEN, PROCESSING or CLOSED
     */
    public static Snapshot unpaid(Status status, String currency, long total, References references) {
        return of(status, currency, total, 0, null, references);
    }

    public static Snapshot held(String currency, long total, References references, Instant captureBefore) {
        return of(Status.HELD, currency, total, 0, captureBefore, references);
    }

    public static Snapshot captured(String currency, long total, References references, long captured) {
        return of(Status.CAPTURED, currency, total, captured, null, references);
    }

    private static Snapshot of(
            Status status, String currency, long total, long captured, @Nullable Instant before, References ids) {
        return new Snapshot(
                status, currency, total, captured, before, false, null, ids, List.of(), List.of(), null, null, null);
    }

    public Snapshot withExpired(boolean next) {
        return with(next, declineCode, refunds, disputes, review, payer, instructions);
    }

    public Snapshot withDeclineCode(@Nullable String next) {
        return with(expired, next, refunds, disputes, review, payer, instructions);
    }

    public Snapshot withRefunds(List<Refund> next) {
        return with(expired, declineCode, next, disputes, review, payer, instructions);
    }

    public Snapshot withDisputes(List<Dispute> next) {
        return with(expired, declineCode, refunds, next, review, payer, instructions);
    }

    public Snapshot withReview(@Nullable Review next) {
        return with(expired, declineCode, refunds, disputes, next, payer, instructions);
    }

    public Snapshot withPayer(@Nullable Payer next) {
        return with(expired, declineCode, refunds, disputes, review, next, instructions);
    }

    public Snapshot withoutPayer() {
        return withPayer(null);
    }

    public Snapshot withInstructions(@Nullable Instructions next) {
        return with(expired, declineCode, refunds, disputes, review, payer, next);
    }

    /** With this refund added, or in place of the one with its id. */
    public Snapshot with(Refund changed) {
        var byId = new LinkedHashMap<String, Refund>();
        refunds.forEach(refund -> byId.put(refund.id(), refund));
        byId.put(changed.id(), changed);
        return withRefunds(List.copyOf(byId.values()));
    }

    private Snapshot with(
            boolean expired,
            @Nullable String declineCode,
            List<Refund> refunds,
            List<Dispute> disputes,
            @Nullable Review review,
            @Nullable Payer payer,
            @Nullable Instructions instructions) {
        return new Snapshot(
                status,
                currency,
                total,
                captured,
                captureBefore,
                expired,
                declineCode,
                references,
                refunds,
                disputes,
                review,
                payer,
                instructions);
    }

    public enum Status {
        /** The payer can pay, or is paying. */
        OPEN,
        HELD,
        CAPTURED,
        /** Nothing is payable, held or captured. */
        CLOSED,
        /**
         * The page can no longer be paid, and the provider has not decided. No call ends this state. Only for a page with
         * {@link ProviderCall.Start#anyMethod()}.
         */
        PROCESSING;

        /** Orders the steps of a successful payment; 0 for the others. Stored. */
        public int progress() {
            return switch (this) {
                case OPEN, PROCESSING, CLOSED -> 0;
                case HELD -> 1;
                case CAPTURED -> 2;
            };
        }
    }

    /** The provider's page with a voucher to pay or a bank account to verify. */
    public record Instructions(String url, Instant expiresAt) {}

    /**
     * How the payer paid. A later snapshot can add a value.
     *
     * @param method the provider's own term, for display; likewise {@code brand}, which is a card's brand or a bank
     * @param last4 of the card's or bank account's number
     */
    public record Payer(
            @Nullable String method,
            @Nullable String brand,
            @Nullable String last4,
            @Nullable String email) {
        @Override
        public String toString() {
            return "Payer[hidden]";
        }
    }

    /**
     * The provider's ids.
     *
     * @param page at Stripe, the Checkout Session
     * @param payment at Stripe, the PaymentIntent; always present while PROCESSING, HELD or CAPTURED
     * @param charge the latest attempt; always present once CAPTURED
     * @param balanceTransaction the charge's line in the provider's statement; can appear after the capture, or for a debit before it
     * @param failureBalanceTransaction the line that took back the amount of a failed debit
     */
    public record References(
            String page,
            @Nullable String payment,
            @Nullable String charge,
            @Nullable String balanceTransaction,
            @Nullable String failureBalanceTransaction) {

        /** Of a page that has no payment yet. */
        public static References ofPage(String page) {
            return new References(page, null, null, null, null);
        }

        /** Without a failure. */
        public References(
                String page, @Nullable String payment, @Nullable String charge, @Nullable String balanceTransaction) {
            this(page, payment, charge, balanceTransaction, null);
        }
    }

    /**
     * @param callId the call that made the refund; null if it was made elsewhere, such as in the provider's dashboard
     * @param failureReason the provider's own term, for display; likewise {@code pendingReason}
     * @param failureBalanceTransaction the line that returned the amount after a failure
     * @param refundNo as its call sent it; null if the provider does not store it
     */
    public record Refund(
            String id,
            @Nullable UUID callId,
            long amount,
            RefundStatus status,
            @Nullable String failureReason,
            @Nullable String balanceTransaction,
            @Nullable String failureBalanceTransaction,
            @Nullable String pendingReason,
            @Nullable String refundNo) {}

    /** @param reason the provider's own term for why it was closed, for display */
    public record Review(
            String id, ReviewStatus status, @Nullable String reason) {}

    /** Stored and published by name. */
    public enum ReviewStatus {
        OPEN,
        APPROVED,
        /** Closed without approval, as by a refund, a cancellation or a dispute. */
        REJECTED
    }

    public enum RefundStatus {
        PENDING,
        /** Can still become FAILED. */
        SUCCEEDED,
        FAILED
    }

    /**
     * @param status the provider's own term, for display; only {@code transactions} move money
     * @param open whether the dispute is undecided
     * @param dueBy the deadline for evidence
     * @param transactions oldest first
     */
    public record Dispute(
            String id,
            long amount,
            String status,
            boolean open,
            @Nullable Instant dueBy,
            List<BalanceTransaction> transactions) {
        public Dispute {
            transactions = List.copyOf(transactions);
        }

        /** What the provider has withdrawn and not reinstated. */
        public long withdrawn() {
            return -transactions.stream().mapToLong(BalanceTransaction::amount).sum();
        }
    }

    /** @param amount in the payment's currency, without fees: negative if withdrawn, positive if reinstated, never 0 */
    public record BalanceTransaction(String id, long amount) {}
}
