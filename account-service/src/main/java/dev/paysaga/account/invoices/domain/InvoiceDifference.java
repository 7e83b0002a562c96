package dev.paysaga.account.invoices.domain;

import dev.paysaga.events.Amounts;

/**
 * Sums that staff should look at, in minor units.
 *
 * @param online the amount of the orders that keep money, less their refunds and chargebacks
 */
public record InvoiceDifference(Cause cause, long received, long price, long online) {

    public enum Cause {
        ALSO_PAID_ONLINE,
        OVERPAID,
        UNDERPAID,
        /** The transfers have reached the price, and an order could take it again. */
        STILL_PAYABLE
    }

    /** The price does not decide {@link Cause#ALSO_PAID_ONLINE}, and release 0.7.0 stored the latest order's amount as the price. */
    public boolean sameAs(InvoiceDifference other) {
        return cause == other.cause
                && received == other.received
                && online == other.online
                && (price == other.price || cause == Cause.ALSO_PAID_ONLINE);
    }

    /** Recommends no repayment: only the shop knows the invoice's total. */
    public String describe(String reference, String currency) {
        return reference + ": " + Amounts.format(received, currency) + " of " + Amounts.format(price, currency)
                + " received by transfer"
                + switch (cause) {
                    case ALSO_PAID_ONLINE ->
                        ", and an order for " + Amounts.format(online, currency) + " is paid online too.";
                    case OVERPAID -> ", which is more than its price.";
                    case UNDERPAID -> ", but it takes no further payment.";
                    case STILL_PAYABLE ->
                        ", and it can still be paid online until it is marked as paid outside Paysaga.";
                }
                + " This closes by itself once the sums fit. WRITE_OFF accepts them until one changes.";
    }
}
