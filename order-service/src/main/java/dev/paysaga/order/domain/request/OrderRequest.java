package dev.paysaga.order.domain.request;

import dev.paysaga.events.LineKind;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderRejected;
import dev.paysaga.events.OrderRequested;
import dev.paysaga.order.domain.CardTerms;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.openapi.Text;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A request to place an order, before validation: the body of {@code POST /v1/orders}, or an {@code OrderRequested}. Any
 * field may be missing or invalid.
 *
 * @param outTradeNo the merchant's own number of the order
 * @param payerAccountId the wallet to charge; null for a card order
 * @param currency ISO 4217 code
 * @param amount the total in minor units; with lines, it is optional and compared with them
 * @param lines one for each product and price; null or empty for an order of just an amount
 * @param notifyUrl receives this order's webhooks; null for the merchant's endpoint
 * @param payment how a card order is paid; null for a wallet order
 * @param metadata the merchant's own keys and values
 * @param reference what is being paid, such as a basket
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
        String notifyUrl,

        @Text(description = "For a card order, instead of payerAccountId") @Nullable
        PaymentRequest payment,

        @Text(description = Metadata.LIMITS) @Nullable Map<String, @Nullable String> metadata,

        @Text(
                pattern = Names.PATTERN,
                minLength = 1,
                maxLength = Names.LONGEST,
                description =
                        "What is being paid, such as a basket or an invoice. The order replaces an unpaid one with"
                                + " this reference, and ends with the reason ALREADY_PAID if there is a paid one")
        @Nullable
        String reference) {

    /** The sku of the only line of an order that has just an amount. */
    private static final String AMOUNT_SKU = "amount";

    static final int MOST_LINES = 100;
    private static final int LONGEST_DESCRIPTION = 500;
    private static final List<String> KINDS =
            Arrays.stream(LineKind.values()).map(LineKind::name).toList();

    /**
     * One line of the order.
     *
     * @param sku the merchant's name of the product
     * @param quantity units
     * @param unitPrice in minor units; negative for a discount
     */
    public record Line(
            @Text(pattern = Names.PATTERN, minLength = 1, maxLength = Names.LONGEST) @Nullable
            String sku,

            @Nullable Long quantity,
            @Nullable Long unitPrice,

            @Text(
                    description = "STOCKED (the default), or without stock: DIGITAL, SERVICE, SHIPPING, TAX, OTHER,"
                            + " or DISCOUNT with a negative unitPrice")
            @Nullable
            String kind,

            @Text(maxLength = LONGEST_DESCRIPTION) @Nullable String description) {

        /** Defaults become null, so that the line equals one that an earlier release stored. */
        private OrderLine validate(String path, Validator check) {
            String name = check.reference(path + ".sku", sku);
            long units = check.units(path + ".quantity", quantity);
            String type = check.oneOf(KINDS, path + ".kind", kind);
            long price = unitPrice == null ? check.missing(path + ".unitPrice", 0L) : unitPrice;
            boolean discount = type.equals(LineKind.DISCOUNT.name());
            if (discount ? price > 0 : price < 0) {
                check.reject(
                        path + ".unitPrice",
                        discount
                                ? "must be negative for a DISCOUNT"
                                : "must be at least 0, unless the kind is DISCOUNT");
            }
            String text = check.freeText(LONGEST_DESCRIPTION, path + ".description", description);
            return new OrderLine(
                    name,
                    units,
                    price,
                    type.equals(LineKind.STOCKED.name()) ? null : type,
                    text == null || text.isBlank() ? null : text);
        }
    }

    /** The request of another system, received from Kafka. */
    public static OrderRequest of(OrderRequested event) {
        List<@Nullable Line> lines = new ArrayList<>();
        event.getLines()
                .forEach(line -> lines.add(new Line(
                        line.getSku(),
                        line.getQuantity(),
                        line.getUnitPrice(),
                        line.getKind(),
                        line.getDescription())));
        Map<String, String> metadata = event.getMetadata();
        return new OrderRequest(
                event.getOutTradeNo(),
                event.getPayerAccountId().isEmpty() ? null : event.getPayerAccountId(),
                event.getCurrency(),
                event.getAmount(),
                lines,
                event.getNotifyUrl(),
                PaymentRequest.of(event.getPayment()),
                metadata == null ? null : new HashMap<String, @Nullable String>(metadata),
                event.getReference());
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
     * Validates all fields. Lines that differ only in quantity are merged, in the order of their first appearance. A product
     * at several prices keeps one line for each price; stock is reserved for the sum of their units.
     *
     * @param merchantId who sells
     * @param insecure whether {@code notifyUrl} may use plain HTTP
     */
    public Validation<Terms> validate(@Nullable String merchantId, boolean insecure) {
        var check = new Validator();
        String merchant = check.merchantId("merchantId", merchantId);
        String number = check.number("outTradeNo", outTradeNo);
        String basket = reference == null ? null : check.number("reference", reference);
        String payer = payer(check);
        CardTerms card = payment == null ? null : payment.validate(check);
        Map<String, String> data = Metadata.validate(metadata, check);
        String code = check.currency("currency", currency);
        String url = check.url("notifyUrl", notifyUrl, insecure);
        List<OrderLine> all = lines(check);
        List<OrderLine> merged = check.failed() ? List.of() : merged(all);
        long total = check.failed() ? 0 : total(merged, check);
        return check.failed()
                ? check.invalid()
                : new Validation.Valid<>(
                        new Terms(merchant, number, payer, code, total, merged, url, card, data, basket));
    }

    private String payer(Validator check) {
        if (payment == null && payerAccountId != null) {
            return check.reference("payerAccountId", payerAccountId);
        }
        if (payment == null) {
            check.reject("payerAccountId", "is required, or payment for a card order");
        } else if (payerAccountId != null && !payerAccountId.isEmpty()) {
            check.reject("payerAccountId", "must not be given together with payment");
        }
        return "";
    }

    private List<OrderLine> lines(Validator check) {
        if (lines == null || lines.isEmpty()) {
            if (amount == null) {
                check.reject("lines", "is required, or amount for an order without lines");
                return List.of();
            }
            return List.of(
                    new OrderLine(AMOUNT_SKU, 1L, check.atLeast(0, "amount", amount), LineKind.OTHER.name(), null));
        }
        List<OrderLine> checked = new ArrayList<>();
        var firstOfSku = new HashMap<String, OrderLine>();
        for (Line given : check.entries(1, MOST_LINES, "lines", lines)) {
            String path = "lines[" + checked.size() + "]";
            OrderLine line =
                    given == null ? check.missing(path, new OrderLine("", 1L, 0L)) : given.validate(path, check);
            // Captures and restocks select lines by their sku.
            OrderLine first = firstOfSku.putIfAbsent(Names.normalized(line.getSku()), line);
            if (first != null && !line.getSku().isEmpty() && !Objects.equals(first.getKind(), line.getKind())) {
                check.reject(path + ".sku", "is taken by a line of another kind; give this line its own sku");
            }
            checked.add(line);
        }
        return checked;
    }

    private static List<OrderLine> merged(List<OrderLine> lines) {
        Map<Terms.Offer, OrderLine> merged = new LinkedHashMap<>();
        lines.forEach(line -> merged.merge(
                Terms.Offer.of(line),
                line,
                (one, other) -> new OrderLine(
                        one.getSku(),
                        Math.addExact(one.getQuantity(), other.getQuantity()),
                        one.getUnitPrice(),
                        one.getKind(),
                        one.getDescription())));
        return List.copyOf(merged.values());
    }

    private long total(List<OrderLine> merged, Validator check) {
        try {
            long total = Terms.total(merged);
            if (total < 0) {
                check.reject("lines", "must not total less than 0: the discounts exceed the other lines");
            } else if (amount != null && amount != total) {
                check.reject("amount", "must equal the total of the lines, which is " + total);
            }
            return total;
        } catch (ArithmeticException e) {
            check.reject("lines", "must total at most " + Long.MAX_VALUE + " minor units");
            return 0;
        }
    }
}
