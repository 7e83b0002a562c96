package dev.paysaga.order.domain;

import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Describes to the merchant why an order was canceled, and names what was missing. */
public final class Cancellation {

    public static final String ALREADY_PAID = "ALREADY_PAID";

    public static final String REPLACED = "REPLACED";

    public static final String PAID_ANOTHER_WAY = "PAID_ANOTHER_WAY";
    public static final String MARK_REMOVED = "MARK_REMOVED";

    private Cancellation() {}

    /**
     * One sentence for the merchant.
     *
     * @param reason as in {@code OrderClosed}
     * @param shortSku the product that was out of stock or unknown; null for other reasons, or if it is not known
     */
    public static String describe(String reason, @Nullable String shortSku, String payerAccountId, String currency) {
        return switch (reason) {
            case "OUT_OF_STOCK" -> "There is not enough stock of " + product(shortSku) + ".";
            case "UNKNOWN_SKU" ->
                "There is no product " + (shortSku == null ? "of this sku" : shortSku)
                        + ": the merchant has never received any of it.";
            case "INSUFFICIENT_FUNDS" -> "Account " + payerAccountId + " has insufficient funds.";
            case "UNKNOWN_ACCOUNT" -> "There is no wallet " + payerAccountId + ".";
            case "UNKNOWN_MERCHANT_ACCOUNT" -> "The merchant has no MERCHANT account in " + currency + ".";
            case "ACCOUNT_BLOCKED" -> accounts(payerAccountId, currency) + " is blocked.";
            case "ACCOUNT_CLOSED" -> accounts(payerAccountId, currency) + " is closed.";
            case "CURRENCY_MISMATCH" -> "Account " + payerAccountId + " is not in " + currency + ".";
            case "NO_PROVIDER_ACCOUNT" -> "The merchant has no active provider account for card payments.";
            case "AMOUNT_NOT_SUPPORTED" -> "The payment provider does not accept this amount in " + currency + ".";
            case "PROVIDER_REFUSED" -> "The payment provider refused to start the payment.";
            case "PAYMENT_ABANDONED" -> "An operator ended the payment, because the provider reported a different one.";
            case ALREADY_PAID ->
                "The payer has already paid an order with this number or reference, which a restore has lost. Do not charge the payer again.";
            case REPLACED -> "A newer order with the same reference has replaced this one.";
            case PAID_ANOTHER_WAY -> "The payer has paid outside Paysaga, so this reference takes no further payment.";
            case MARK_REMOVED -> "This order marked its reference as paid outside Paysaga. The mark was removed.";
            case "PAYMENT_UNDECIDED" ->
                "A restore may have lost a payment with this reference, and the provider has not confirmed that it is unpaid.";
            case "PAYMENT_TIMED_OUT" -> "The payer did not pay in time.";
            case CardProgress.PAYMENT_FAILED -> "The payment failed after it had been processing.";
            case "AUTHORIZATION_EXPIRED" -> "The card authorization expired before it was captured.";
            case "AUTHORIZATION_CANCELED" -> "The card authorization was canceled at the payment provider.";
            case "CAPTURE_REFUSED" -> "The payment provider refused the capture.";
            case "TIMED_OUT" -> "The order was not confirmed in time.";
            case "CANCELED_BY_MERCHANT" -> "The merchant, or an operator on its behalf, canceled the order.";
            default -> "The order was canceled.";
        };
    }

    /** Describes the cancellation of an order that was queued behind another; null if that was not its cause. */
    public static @Nullable String ofQueued(String reason, Attempt attempt, Siblings siblings) {
        if (attempt.waitsFor() == null) {
            return null;
        }
        String earlier = "Order " + attempt.waitsFor() + " has the same reference";
        return switch (reason) {
            case Reactions.TIMED_OUT ->
                earlier
                        + ", and was not closed in time. The payer may still be on a bank's page. Try again in a few minutes.";
            case ALREADY_PAID -> earlier + alreadyPaid(attempt, siblings);
            default -> null;
        };
    }

    private static String alreadyPaid(Attempt attempt, Siblings siblings) {
        if (attempt.anotherWay()) {
            return ", and the payer had just paid it. If both payments arrive, return one of them.";
        }
        if (siblings.markRemoved()) {
            return ", and marked it as paid at the time. That mark was removed. Check for bank transfers before you charge the payer.";
        }
        if (siblings.instructions() instanceof CardProgress.Instructions open) {
            return ". It is not paid yet, but its voucher or bank instructions can take money until "
                    + open.expiresAt().truncatedTo(ChronoUnit.SECONDS)
                    + (siblings.canceled()
                            ? ". That order is canceled, so such a payment would be refunded."
                            : ". The payer can pay there.")
                    + " A new attempt works once they have expired.";
        }
        return (siblings.anotherWay()
                        ? ", which was paid outside Paysaga."
                        : ", and the payer has paid it or is paying it.")
                + " Do not charge the payer again.";
    }

    private static String product(@Nullable String sku) {
        return sku == null ? "a product" : sku;
    }

    private static String accounts(String payerAccountId, String currency) {
        return (payerAccountId.isEmpty() ? "The" : "Account " + payerAccountId + " or the") + " merchant's account in "
                + currency;
    }
}
