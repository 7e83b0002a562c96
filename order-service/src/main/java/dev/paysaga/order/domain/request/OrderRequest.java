package dev.paysaga.order.domain.request;

import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderRejected;
import dev.paysaga.events.OrderRequested;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.openapi.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A request to place an order, before validation: the body of {@code POST /v1/orders}, or an {@code OrderRequested}. Any
 * field may be missing or invalid.
 *
 * @param outTradeNo the merchant's own number of the order
 * @param payerAccountId the wallet to charge
 * @param currency ISO 4217 code
 * @param amount the total in minor units, to be compared with the lines; null if the client does not state it
 * @param lines one for each product and price
 * @param notifyUrl receives this order's webhooks; null for the merchant's endpoint
 */
public record OrderRequest(
        @Text(pattern = Names.PATTERN, minLength = 1, maxLength = Names.LONGEST) @Nullable
        String outTradeNo,

        @Text(pattern = Names.PATTERN, minLength = 1, maxLength = Names.LONGEST) @Nullable
        String payerAccountId,

        @Nullable String currency,
        @Nullable Long amount,
        @Nullable List<@Nullable Line> lines,

        @Text(description = "Replaces the URL of the webhook endpoint named default; ignored without that endpoint")
        @Nullable
        String notifyUrl) {

    private static final int MOST_LINES = 100;

    /**
     * One line of the order.
     *
     * @param sku the merchant's name of the product
     * @param quantity units
     * @param unitPrice in minor units
     */
    public record Line(
            @Text(pattern = Names.PATTERN, minLength = 1, maxLength = Names.LONGEST) @Nullable
            String sku,

            @Nullable Long quantity,
            @Nullable Long unitPrice) {}

    /** The request of another system, received from Kafka. */
    public static OrderRequest of(OrderRequested event) {
        List<@Nullable Line> lines = new ArrayList<>();
        event.getLines().forEach(line -> lines.add(new Line(line.getSku(), line.getQuantity(), line.getUnitPrice())));
        return new OrderRequest(
                event.getOutTradeNo(),
                event.getPayerAccountId(),
                event.getCurrency(),
                event.getAmount(),
                lines,
                event.getNotifyUrl());
    }

    /** The answer to an invalid OrderRequested. It repeats the number, which may have any length, as the key of its record. */
    public static OrderRejected reject(OrderRequested requested, List<Violation> violations) {
        return reject(requested.getMerchantId(), requested.getOutTradeNo(), violations);
    }

    /** The same for a request of which only these two fields could be read. */
    public static OrderRejected reject(String merchantId, String outTradeNo, List<Violation> violations) {
        return new OrderRejected(
                Validator.shorten(merchantId),
                Validator.shorten(outTradeNo),
                "INVALID_REQUEST",
                violations.stream().map(Violation::toString).collect(Collectors.joining("; ")));
    }

    /** As {@link #validate(String, boolean)}, without plain HTTP. */
    public Validation<Terms> validate(@Nullable String merchantId) {
        return validate(merchantId, false);
    }

    /**
     * Validates all fields. Lines of one product at one price are merged, in the order of their first appearance. A product
     * at several prices keeps one line for each price; stock is reserved for the sum of their units.
     *
     * @param merchantId who sells
     * @param insecure whether {@code notifyUrl} may use plain HTTP
     */
    public Validation<Terms> validate(@Nullable String merchantId, boolean insecure) {
        var check = new Validator();
        String merchant = check.merchantId("merchantId", merchantId);
        String number = check.number("outTradeNo", outTradeNo);
        String payer = check.reference("payerAccountId", payerAccountId);
        String code = check.currency("currency", currency);
        String url = check.url("notifyUrl", notifyUrl, insecure);
        List<OrderLine> all = lines(check);
        List<OrderLine> merged = check.failed() ? List.of() : merged(all);
        long total = check.failed() ? 0 : total(merged, check);
        return check.failed()
                ? check.invalid()
                : new Validation.Valid<>(new Terms(merchant, number, payer, code, total, merged, url));
    }

    private List<OrderLine> lines(Validator check) {
        List<OrderLine> checked = new ArrayList<>();
        for (Line line : check.entries(1, MOST_LINES, "lines", lines)) {
            String path = "lines[" + checked.size() + "]";
            Line given = line == null ? check.missing(path, new Line("-", 1L, 0L)) : line;
            checked.add(new OrderLine(
                    check.reference(path + ".sku", given.sku()),
                    check.units(path + ".quantity", given.quantity()),
                    check.atLeast(0, path + ".unitPrice", given.unitPrice())));
        }
        return checked;
    }

    private static List<OrderLine> merged(List<OrderLine> lines) {
        Map<Terms.Offer, OrderLine> merged = new LinkedHashMap<>();
        lines.forEach(line -> merged.merge(
                Terms.Offer.of(line),
                line,
                (one, other) -> new OrderLine(
                        one.getSku(), Math.addExact(one.getQuantity(), other.getQuantity()), one.getUnitPrice())));
        return List.copyOf(merged.values());
    }

    private long total(List<OrderLine> merged, Validator check) {
        try {
            long total = Terms.total(merged);
            if (amount != null && amount != total) {
                check.reject("amount", "must equal the total of the lines, which is " + total);
            }
            return total;
        } catch (ArithmeticException e) {
            check.reject("lines", "must total at most " + Long.MAX_VALUE + " minor units");
            return 0;
        }
    }
}
