package dev.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The fields of Paysaga's order that the shop uses. Amounts are in minor units.
 *
 * @param reference the number of its basket
 * @param reason why the order was canceled
 * @param detail the same in words
 * @param version grows with each change
 * @param nextAction null unless the customer can pay on the provider's page now, or has a voucher to pay
 * @param instructionsUrl an earlier order's voucher, which can still be paid
 * @param atRisk whether a fraud review or a dispute speaks against shipping
 */
public record Order(
        UUID orderId,
        String outTradeNo,
        @Nullable String reference,
        String status,
        @Nullable String reason,
        @Nullable String detail,
        String currency,
        long amount,
        long capturedAmount,
        long refundedAmount,
        int version,
        List<Line> lines,
        @Nullable NextAction nextAction,
        @Nullable String instructionsUrl,
        boolean atRisk) {

    public record Line(String sku, @Nullable String description, long quantity, long unitPrice) {}

    public record NextAction(String url) {}

    /** The number that the customer sees. */
    public String number() {
        return reference == null ? outTradeNo : reference;
    }

    /** The shop's page for a basket's number. */
    public static String path(String number) {
        return "/order?number=" + URLEncoder.encode(number, UTF_8);
    }

    /** Ask it of the order as it is now: a webhook can be out of date. */
    public boolean mayShip() {
        return status.equals("PAID") && !atRisk;
    }

    /** 0 while the order is unpaid or a refund is open. */
    public long refundable() {
        return Set.of("PAID", "PARTIALLY_REFUNDED").contains(status) ? capturedAmount - refundedAmount : 0;
    }

    /** Whether the customer has paid, or the payment is processing. */
    public boolean hasPayment() {
        return !Set.of("CREATED", "STOCK_RESERVED", "CANCELING", "CANCELED").contains(status);
    }

    public boolean mayPayAgain() {
        return status.equals("CANCELED") && reference != null && !wasPaidBefore();
    }

    /** Another order of this basket has the customer's money, or staff have recorded a payment. */
    public boolean wasPaidBefore() {
        return "ALREADY_PAID".equals(reason) || "PAID_ANOTHER_WAY".equals(reason);
    }

    /** Whether the basket's payment is this order's, or can still be. */
    boolean countsForBasket() {
        return hasPayment()
                || status.equals("CREATED")
                || status.equals("STOCK_RESERVED")
                || "PAID_ANOTHER_WAY".equals(reason);
    }

    /**
     * The status in a customer's words.
     *
     * @param returned whether the customer has just completed the payment page, which Paysaga may not know yet
     */
    public String summary(boolean returned) {
        return switch (status) {
            case "CREATED" -> "Reserving your items";
            case "STOCK_RESERVED" ->
                returned
                        ? "Confirming your payment"
                        : nextAction == null ? "Preparing your payment" : "Waiting for your payment";
            case "PROCESSING" -> "Your payment is processing";
            case "PAID" -> mayShip() ? "Paid. Thank you!" : "We are checking your payment before we ship";
            case "CANCELING" -> "This order is being canceled";
            case "CANCELED" ->
                wasPaidBefore() ? "You have already paid. Please do not pay again" : "This order was canceled";
            case "REFUNDING" -> "Your refund is in progress";
            case "PARTIALLY_REFUNDED" -> "Partially refunded";
            case "REFUNDED" -> "Refunded";
            default -> "Confirming your payment";
        };
    }
}
