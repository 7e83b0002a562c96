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
 * @param nextAction null unless the customer can pay on the provider's page now, or has a voucher to pay
 * @param instructionsUrl an earlier order's voucher, which can still be paid
 * @param atRisk whether a fraud review or a dispute speaks against shipping
 * @param payerBalance unlike the status, it includes chargebacks, failed refunds and what staff have repaid in another way
 */
public record Order(
        UUID orderId,
        String outTradeNo,
        @Nullable String reference,
        String status,
        @Nullable String reason,
        String currency,
        long amount,
        List<Line> lines,
        @Nullable NextAction nextAction,
        @Nullable String instructionsUrl,
        boolean atRisk,
        @Nullable Review review,
        List<Dispute> disputes,
        Balance payerBalance) {

    public record Line(String sku, @Nullable String description, long quantity, long unitPrice) {}

    public record NextAction(String url) {}

    public record Review(String status) {}

    /** @param withdrawn what the customer's bank has taken back */
    public record Dispute(boolean open, long withdrawn) {}

    public record Balance(long taken, long returned, long owedToPayer) {}

    /** The number that the customer sees. */
    public String number() {
        return reference == null ? outTradeNo : reference;
    }

    /** The shop's page for a basket's number, or for the number of one attempt. */
    public static String path(String number) {
        return "/order?number=" + URLEncoder.encode(number, UTF_8);
    }

    /** Ask it of the order as it is now: a webhook can be out of date. A failed or manual refund leaves the status PAID. */
    public boolean mayShip() {
        return status.equals("PAID") && !atRisk && payerBalance.returned() == 0 && payerBalance.owedToPayer() == 0;
    }

    /** Whether a dispute is open, or has taken money back. */
    public boolean isDisputed() {
        return disputes.stream().anyMatch(dispute -> dispute.open() || dispute.withdrawn() > 0);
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

    public String money(long minorUnits) {
        return Money.format(minorUnits, currency);
    }
}
