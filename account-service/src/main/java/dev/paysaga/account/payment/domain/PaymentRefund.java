package dev.paysaga.account.payment.domain;

import dev.paysaga.account.ledger.domain.Reasons;
import dev.paysaga.events.RefundKind;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.RestockLine;
import dev.paysaga.saga.Coded;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Money that goes back to the payer, or was meant to. For a card payment, its {@link #kind} says who caused it.
 *
 * @param refundNo unique within the order; the merchant's own number if the refund was requested
 * @param amount minor units, at least 1
 * @param restock units that inventory puts back once the refund is paid; passed on unread
 * @param restockHeld whether order-service decides instead which of these units go back
 * @param attempts to credit the payer's account
 * @param nextAttemptAt time of the next attempt; null unless {@link Status#TRYING}
 * @param reason why it was refused; null if it was not
 */
public record PaymentRefund(
        String refundNo,
        long amount,
        List<RestockLine> restock,
        boolean restockHeld,
        Status status,
        int attempts,
        @Nullable Instant nextAttemptAt,
        @Nullable String reason) {

    /** Stored as its code. */
    public enum Status implements Coded {
        /** Refused by the payer's account; another attempt follows. */
        TRYING(1),
        /** Credited to the payer. */
        COMPLETED(2),
        /** More than was captured, or refused by the provider; the merchant keeps the money. */
        FAILED(3),
        /** In suspense until an operator decides. */
        SUSPENDED(4),
        /** Paid from suspense by an operator. */
        PAID_OUT(5),
        /** Returned to the merchant by an operator. */
        RETURNED(6),
        /** Card only: waits for the provider. */
        PENDING(7);

        private final int code;

        Status(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    public PaymentRefund {
        restock = List.copyOf(restock);
        if (amount <= 0) {
            throw new IllegalArgumentException("a refund has at least one minor unit, not " + amount);
        }
        if ((nextAttemptAt != null) != (status == Status.TRYING)) {
            throw new IllegalStateException("a refund has a next attempt exactly while it is TRYING: " + status);
        }
    }

    /** A requested refund before its first attempt, whose outcome replaces the status. */
    static PaymentRefund requested(RefundRequested request) {
        return pending(request).decided(Status.COMPLETED, null);
    }

    static PaymentRefund pending(RefundRequested request) {
        return pending(
                request.getRefundNo(),
                request.getAmount(),
                request.getRestock(),
                Boolean.TRUE.equals(request.getRestockHeld()));
    }

    static PaymentRefund pending(String refundNo, long amount, List<RestockLine> restock) {
        return pending(refundNo, amount, restock, false);
    }

    static PaymentRefund pending(String refundNo, long amount, List<RestockLine> restock, boolean restockHeld) {
        return new PaymentRefund(refundNo, amount, restock, restockHeld, Status.PENDING, 0, null, null);
    }

    /** Only for a card payment. */
    RefundKind kind() {
        return RefundKind.of(refundNo);
    }

    /** Whether it counts against the captured amount: false if the merchant kept, or got back, the money. */
    boolean isClaimed() {
        return status != Status.FAILED && status != Status.RETURNED;
    }

    boolean isPaid() {
        return status == Status.COMPLETED || status == Status.PAID_OUT;
    }

    boolean isOpen() {
        return status == Status.TRYING || status == Status.SUSPENDED || status == Status.PENDING;
    }

    /** Failed without an attempt: it exceeds the captured amount. */
    PaymentRefund exceedsCaptured() {
        return decided(Status.FAILED, Reasons.REFUND_EXCEEDS_CAPTURED);
    }

    /** After an attempt that credited the payer. */
    PaymentRefund completed() {
        return new PaymentRefund(refundNo, amount, restock, restockHeld, Status.COMPLETED, attempts + 1, null, null);
    }

    /**
     * After an attempt that the payer's account refused.
     *
     * @param nextAttempt null if this was the last attempt: then the money goes into suspense
     */
    PaymentRefund refused(String refusal, @Nullable Instant nextAttempt) {
        Status next = nextAttempt == null ? Status.SUSPENDED : Status.TRYING;
        return new PaymentRefund(refundNo, amount, restock, restockHeld, next, attempts + 1, nextAttempt, refusal);
    }

    /** After an operator had it paid from suspense. */
    PaymentRefund paidOut() {
        return decided(Status.PAID_OUT, reason);
    }

    /** After an operator returned it from suspense to the merchant. */
    PaymentRefund returned() {
        return decided(Status.RETURNED, Reasons.RETURNED_TO_MERCHANT);
    }

    PaymentRefund decided(Status next, @Nullable String because) {
        return new PaymentRefund(refundNo, amount, restock, restockHeld, next, attempts, null, because);
    }
}
