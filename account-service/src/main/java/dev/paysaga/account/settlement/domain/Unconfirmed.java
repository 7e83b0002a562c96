package dev.paysaga.account.settlement.domain;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Money that an account has already counted, or is about to, and that a statement line may be.
 *
 * @param id of a transfer; of a work order if it is {@link State#OWED}; of an order if it is an invoice
 * @param number by which a line can name it
 * @param amount in minor units, with the sign of its line. For a matched transfer or an invoice, what its lines have left missing
 * @param matchedText of the lines that an operator has matched with it; otherwise empty
 */
public record Unconfirmed(UUID id, State state, @Nullable String number, long amount, String matchedText) {

    public enum State {
        /** A transfer that awaits a line of this source: a deposit, a withdrawal, a payment elsewhere or a card transfer. */
        UNMATCHED,
        /** A debt that staff may have paid from the bank without recording it. */
        OWED,
        /** An earlier line fell short of it, and the difference is in suspense. */
        IN_SUSPENSE,
        /** That difference went to fees or out of the ledger, so the account has kept the transfer's full amount. */
        WRITTEN_OFF,
        /** It was matched with a larger line. */
        OVERPAID,
        MATCHED_BY_HAND,
        /** A card transfer that its provider has yet to state. */
        AT_PROVIDER,
        /** A charge whose money has bypassed its provider's balance. */
        BYPASSED_CHARGE,
        /** The same for a refund or a dispute. */
        BYPASSED,
        /** An invoice whose payment page is open, or that a new order can pay. */
        PAYABLE_INVOICE,
        /** An invoice whose order has the payer's money, or is getting it. */
        PAID_INVOICE,
        /** An invoice that earlier lines have paid. */
        TRANSFERRED_INVOICE
    }

    public Unconfirmed(UUID id, State state, @Nullable String number, long amount) {
        this(id, state, number, amount, "");
    }
}
