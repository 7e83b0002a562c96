package dev.paysaga.console.order.domain;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A dispute or a returned debit, as account-service reports it.
 *
 * @param status the provider's term
 * @param dueBy the deadline for evidence; null if the bank accepts none
 */
public record Dispute(
        String disputeId,
        String status,
        long amount,
        long withdrawn,
        @Nullable Instant dueBy) {

    /** Whether staff can contest it. */
    public enum Appeal {
        POSSIBLE("Yes, in the provider's dashboard"),
        SUBMITTED("Already contested. The payer's bank is deciding"),
        TOO_LATE("No, the deadline has passed"),
        NOT_ACCEPTED("No, the payer's bank accepts no evidence, as for a returned debit"),
        WON("No need, the merchant has won"),
        CLOSED("No, it is closed");

        private final String text;

        Appeal(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /** The statuses are Stripe's (docs.stripe.com/api/disputes/object). */
    public Appeal appeal(Instant now) {
        if (status.equals("won")) {
            return Appeal.WON;
        }
        if (status.endsWith("under_review")) {
            return Appeal.SUBMITTED;
        }
        if (dueBy == null) {
            return Appeal.NOT_ACCEPTED;
        }
        if (!status.endsWith("needs_response")) {
            return Appeal.CLOSED;
        }
        return dueBy.isAfter(now) ? Appeal.POSSIBLE : Appeal.TOO_LATE;
    }
}
