package dev.paysaga.console.workorder.domain;

import dev.paysaga.console.order.domain.CardRefund;
import dev.paysaga.events.Amounts;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The refund that staff have chosen in a decision about a debt or about an unclear refund. */
public sealed interface RefundChoice {

    /** The value of the form's field for all debts. */
    String ALL = "all";

    /** The value of the form's field for one refund. A refund's number can be any text, including {@link #ALL}. */
    static String of(CardRefund refund) {
        return "refund:" + refund.refundNo();
    }

    /** The decision covers the whole work order. */
    record Whole() implements RefundChoice {}

    /**
     * @param amount what the decision covers, in minor units
     * @param typed whether staff entered that amount, so that the request must have it
     */
    record One(CardRefund refund, long amount, boolean typed) implements RefundChoice {}

    record Refused(String why) implements RefundChoice {}

    /** Staff must choose only between several debts. */
    static RefundChoice ofDebt(String field, PaymentRefunds refunds) {
        if (field.equals(ALL) || (field.isEmpty() && refunds.debts().size() < 2)) {
            return new Whole();
        }
        return find(field, refunds.debts())
                .<RefundChoice>map(debt -> new One(debt, debt.owed(), false))
                .orElse(new Refused("Choose one of the refunds that are still owed, or all of them."));
    }

    /** @param part in minor units; null for as much as both refunds have */
    static RefundChoice ofRetry(String field, @Nullable Long part, PaymentRefunds refunds, String currency) {
        if (!(find(field, refunds.repeatable()).orElse(null) instanceof CardRefund repeated)) {
            return new Refused("Choose the refund that was retried.");
        }
        long most = refunds.mostRepeated(repeated);
        if (part == null) {
            return new One(repeated, most, false);
        }
        return part < 1 || part > most
                ? new Refused("Enter a part from " + Amounts.format(1, currency) + " to "
                        + Amounts.format(most, currency) + ", or leave it empty.")
                : new One(repeated, part, true);
    }

    private static Optional<CardRefund> find(String field, List<CardRefund> offered) {
        return offered.stream().filter(refund -> of(refund).equals(field)).findFirst();
    }
}
