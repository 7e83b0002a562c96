package dev.paysaga.account.cards.domain;

import dev.paysaga.account.payment.domain.policy.LostNumber;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.events.Amounts;
import dev.paysaga.saga.EventIds;
import dev.paysaga.wire.Operations.Subject;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A payment page that the provider has and the restored database lacks. Its work order only informs: settlement posts the money, so
 * that it cannot be posted twice.
 *
 * @param shown null if the provider's response cannot be understood
 * @param repeated whether a later payment with the same order number has taken money
 */
public record LostPayment(
        String page, UUID orderId, String orderNo, @Nullable Snapshot shown, boolean repeated) {

    /** Whether the payer may have paid. */
    public boolean isPaid() {
        return shown == null || shown.status() == Snapshot.Status.CAPTURED || LostNumber.of(shown) == LostNumber.PAID;
    }

    /**
     * Whether it must be checked again without a hint.
     *
     * @param workOrder the one that it has; null if none
     */
    public boolean isUndecided(@Nullable UUID workOrder) {
        return shown == null ? processingId().equals(workOrder) : shown.status() == Snapshot.Status.PROCESSING;
    }

    private UUID processingId() {
        return EventIds.derive(orderId, "account", "PAYMENT_LOST/processing/" + page, 0);
    }

    /** Changes with a late success, each dispute and each failed refund, which need an operator even after a resolution. */
    public UUID workOrderId() {
        if (isUndecided(null)) {
            return processingId();
        }
        long setbacks = shown == null
                ? 0
                : shown.disputes().size()
                        + shown.refunds().stream()
                                .filter(refund -> refund.status() == Snapshot.RefundStatus.FAILED)
                                .count();
        return EventIds.derive(orderId, "account", "PAYMENT_LOST/" + page, (int) setbacks);
    }

    /** Its cause is the provider's status, UNREADABLE, or PAID_TWICE. */
    public Subject subject() {
        if (shown == null) {
            return new Subject(orderId, orderNo, null, null, "UNREADABLE");
        }
        long amount = shown.captured() > 0 ? shown.captured() : shown.total();
        return new Subject(
                orderId,
                orderNo,
                shown.currency(),
                amount,
                repeated ? "PAID_TWICE" : shown.status().name());
    }

    public String detail() {
        return "Order " + orderNo + " (" + orderId + ") has a card payment that was lost in a restore. "
                + (shown == null
                        ? "Its state cannot be read: look up " + page + " in the provider's dashboard."
                        : state(shown))
                + (repeated
                        ? " Another payment with this number has taken money, too: refund or void this one in the dashboard."
                        : " Do not charge the payer again. Unless it is refunded, a new order with its number or reference is canceled with ALREADY_PAID.")
                + " If the order still exists and waits for a payment, cancel it."
                + " This work order posts nothing, and \"Accept as is\" (WRITE_OFF) closes it. The money reaches the ledger through"
                + " the provider's settlement source, so create one if there is none. After three days its lines become LINE_SUSPENDED"
                + " work orders: assign those to the merchant, and make no deposit.";
    }

    private static String state(Snapshot shown) {
        String currency = shown.currency();
        String payment = Amounts.format(shown.captured() > 0 ? shown.captured() : shown.total(), currency) + " ("
                + shown.references().payment() + ")";
        if (shown.status() == Snapshot.Status.HELD) {
            return "The provider holds " + payment + " until " + shown.captureBefore()
                    + ", and the payer considers the order paid."
                    + " In the provider's dashboard, capture it and deliver the order, or cancel it and notify the payer.";
        }
        if (shown.status() == Snapshot.Status.PROCESSING) {
            return "The provider is still processing " + payment + ", which can take days. Do not deliver yet:"
                    + " a new work order opens if the payment succeeds.";
        }
        if (shown.status() != Snapshot.Status.CAPTURED) {
            return "The hold or debit of " + payment + " has ended, and nothing was charged. Notify the payer.";
        }
        var text = new StringBuilder(
                "The provider captured " + payment + " as " + shown.references().charge() + ".");
        shown.refunds()
                .forEach(refund ->
                        text.append(" Refund " + refund.id() + " of " + Amounts.format(refund.amount(), currency) + ": "
                                + refund.status().name().toLowerCase(Locale.ROOT) + "."));
        shown.disputes()
                .forEach(dispute -> text.append(" Dispute " + dispute.id() + " of "
                        + Amounts.format(dispute.amount(), currency) + ": " + dispute.status() + "."));
        return text
                + " Look the order up in your shop. Deliver what the payer still lacks, or refund it in the provider's dashboard.";
    }
}
