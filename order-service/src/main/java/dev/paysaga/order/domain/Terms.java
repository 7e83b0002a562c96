package dev.paysaga.order.domain;

import dev.paysaga.events.Amounts;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.WebhookAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The content of an order, valid by {@link dev.paysaga.order.domain.request.OrderRequest#validate}. It never changes.
 *
 * @param merchantId the seller
 * @param outTradeNo the merchant's own number of the order; unique per merchant without end
 * @param payerAccountId the wallet to charge, named as in the request
 * @param currency ISO 4217 code
 * @param amount total of the lines, in minor units; 0 if the order is free
 * @param lines one for each product and price; at least one
 * @param notifyUrl receives this order's webhooks; null for the merchant's endpoint
 */
public record Terms(
        String merchantId,
        String outTradeNo,
        String payerAccountId,
        String currency,
        long amount,
        List<OrderLine> lines,
        @Nullable String notifyUrl) {

    /** A product at a price. One order may sell a product at several prices. */
    public record Offer(String sku, long unitPrice) {

        public static Offer of(OrderLine line) {
            return new Offer(line.getSku(), line.getUnitPrice());
        }
    }

    /** @throws IllegalArgumentException if the lines repeat a product at one price, or do not add up to the amount */
    public Terms {
        lines = List.copyOf(lines);
        if (lines.stream().map(Offer::of).distinct().count() != lines.size()) {
            throw new IllegalArgumentException(
                    "order " + merchantId + "/" + outTradeNo + " has two lines of one product at one price");
        }
        if (amount < 0 || amount != total(lines)) {
            throw new IllegalArgumentException("order " + merchantId + "/" + outTradeNo + " cannot be for "
                    + Amounts.format(amount, currency) + ": its lines total " + Amounts.format(total(lines), currency));
        }
    }

    /** The merchant's own number of the order, unique with its merchant. */
    public OrderNumber number() {
        return new OrderNumber(merchantId, outTradeNo);
    }

    /**
     * Whether both have the same content; the order of the lines does not matter. Nor does a notifyUrl of this order that is refused
     * today: older releases accepted it, and a client has to change it in order to retry.
     */
    boolean sameAs(Terms other) {
        return amount == other.amount
                && merchantId.equals(other.merchantId)
                && outTradeNo.equals(other.outTradeNo)
                && payerAccountId.equals(other.payerAccountId)
                && currency.equals(other.currency)
                && (Objects.equals(notifyUrl, other.notifyUrl)
                        || (notifyUrl != null
                                && WebhookAddress.refusal(notifyUrl, false).isPresent()))
                && new HashSet<>(lines).equals(new HashSet<>(other.lines));
    }

    /** Units by product. */
    Map<String, Long> units() {
        return lines.stream().collect(Collectors.toMap(OrderLine::getSku, OrderLine::getQuantity, Math::addExact));
    }

    /** @throws ArithmeticException if the total exceeds a long */
    public static long total(List<OrderLine> lines) {
        long total = 0;
        for (OrderLine line : lines) {
            total = Math.addExact(total, Math.multiplyExact(line.getQuantity(), line.getUnitPrice()));
        }
        return total;
    }

    Terms with(String otherOutTradeNo, @Nullable String otherNotifyUrl) {
        return new Terms(merchantId, otherOutTradeNo, payerAccountId, currency, amount, lines, otherNotifyUrl);
    }
}
