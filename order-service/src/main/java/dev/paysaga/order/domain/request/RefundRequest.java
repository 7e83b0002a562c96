package dev.paysaga.order.domain.request;

import dev.paysaga.events.RestockLine;
import dev.paysaga.order.domain.RefundTerms;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.openapi.Text;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A request for a refund, before validation: the body of {@code POST /v1/orders/{orderId}/refunds}. Any field may be missing
 * or invalid.
 *
 * @param refundNo the merchant's own number of the refund
 * @param amount in minor units of the order's currency
 * @param reason the merchant's own words; optional
 * @param restock units that go back into stock; optional
 * @param alreadyReturned what the caller knows to have gone back to the payer, or to be pending; optional. If more has gone back, nothing is refunded
 * @param replaces the failed refunds that this one retries, each with the part of the amount that is meant for it; empty for a new return; optional
 */
public record RefundRequest(
        @Text(pattern = Names.PATTERN, minLength = 1, maxLength = Names.LONGEST) @Nullable
        String refundNo,

        @Nullable Long amount,
        @Text(maxLength = LONGEST_REASON) @Nullable String reason,
        @Nullable List<@Nullable Line> restock,
        @Nullable Long alreadyReturned,
        @Nullable Map<String, @Nullable Long> replaces) {

    /** Without a condition. */
    public RefundRequest(
            @Nullable String refundNo,
            @Nullable Long amount,
            @Nullable String reason,
            @Nullable List<@Nullable Line> restock) {
        this(refundNo, amount, reason, restock, null, null);
    }

    private static final int MOST_LINES = 100;
    private static final int LONGEST_REASON = 500;

    /**
     * Units of one product.
     *
     * @param sku the merchant's name of the product
     * @param quantity units
     */
    public record Line(
            @Text(pattern = Names.PATTERN, minLength = 1, maxLength = Names.LONGEST) @Nullable
            String sku,

            @Nullable Long quantity) {}

    /** Validates the fields. Whether the order allows the refund is decided by {@link dev.paysaga.order.domain.RefundReactions#request}. */
    public Validation<RefundTerms> validate() {
        return validate(false);
    }

    /** @param all whether it asks for all that is left. The terms then have the amount 1, which {@link dev.paysaga.order.domain.FullRefunds} replaces */
    public Validation<RefundTerms> validate(boolean all) {
        var check = new Validator();
        if (all && (amount != null || restock != null || (replaces != null && !replaces.isEmpty()))) {
            check.reject("all", "must not be given together with amount, restock or entries of replaces");
            return check.invalid();
        }
        String number = check.number("refundNo", refundNo);
        long back = all ? 1 : check.atLeast(1, "amount", amount);
        String why = check.text(LONGEST_REASON, "reason", reason);
        List<RestockLine> merged = merged(check);
        if (alreadyReturned != null) {
            check.atLeast(0, "alreadyReturned", alreadyReturned);
        }
        Map<String, Long> parts = replaces == null ? null : parts(replaces, back, check);
        return check.failed()
                ? check.invalid()
                : new Validation.Valid<>(new RefundTerms(number, back, why, merged, parts));
    }

    private static Map<String, Long> parts(Map<String, @Nullable Long> given, long amount, Validator check) {
        var parts = new HashMap<String, Long>();
        long left = amount;
        for (String refundNo : check.entries(0, MOST_LINES, "replaces", List.copyOf(given.keySet()))) {
            long part = check.atLeast(1, "replaces", given.get(refundNo));
            if (part > left) {
                check.reject("replaces", "must not add up to more than amount");
                break;
            }
            left -= Math.max(0, part);
            parts.merge(check.number("replaces", refundNo), part, Long::sum);
        }
        return parts;
    }

    private List<RestockLine> merged(Validator check) {
        var bySku = new TreeMap<String, Long>();
        if (restock != null) {
            int i = 0;
            for (Line line : check.entries(0, MOST_LINES, "restock", restock)) {
                String path = "restock[" + i++ + "]";
                Line given = line == null ? check.missing(path, new Line("-", 1L)) : line;
                bySku.merge(
                        check.reference(path + ".sku", given.sku()),
                        check.units(path + ".quantity", given.quantity()),
                        (one, other) -> check.failed() ? one : Math.addExact(one, other));
            }
        }
        return bySku.entrySet().stream()
                .map(line -> new RestockLine(line.getKey(), line.getValue()))
                .toList();
    }
}
