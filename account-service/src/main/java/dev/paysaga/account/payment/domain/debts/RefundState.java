package dev.paysaga.account.payment.domain.debts;

import org.jspecify.annotations.Nullable;

/**
 * What {@link RefundDebts} knows of one refund.
 *
 * @param amount in minor units
 * @param status the name of its status, for texts
 * @param reason why it has failed; null if it has not
 * @param providerReason the provider's term for why it is pending or has failed; null if it gives none
 */
public record RefundState(
        String refundNo,
        long amount,
        Money money,
        Request request,
        String status,
        @Nullable String reason,
        @Nullable String providerReason) {

    public enum Money {
        /** Requested, and not shown by the provider yet. */
        UNCONFIRMED,
        /** Paid, or pending at the provider. */
        LEAVING,
        FAILED
    }

    /** How far its call to the provider is. */
    public enum Request {
        /** It has none: it was made in the dashboard or elsewhere, or a restore has lost the request. */
        NONE,
        UNSENT,
        SENT,
        ENDED
    }

    /** Whether Paysaga may still send it. */
    boolean isOpenRequest() {
        return money == Money.UNCONFIRMED && (request == Request.UNSENT || request == Request.SENT);
    }

    boolean hasFailed() {
        return money == Money.FAILED;
    }
}
