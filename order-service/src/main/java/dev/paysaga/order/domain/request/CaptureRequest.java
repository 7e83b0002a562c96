package dev.paysaga.order.domain.request;

import dev.paysaga.order.domain.Capture;
import dev.paysaga.order.domain.CaptureTerms;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.openapi.Text;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /v1/orders/{orderId}/captures}, before validation.
 *
 * @param captureNo the merchant's own number of the capture
 * @param lines null for the whole order, or with an amount
 * @param amount in minor units, for an order without stocked lines
 */
public record CaptureRequest(
        @Text(pattern = Names.PATTERN, minLength = 1, maxLength = Names.LONGEST) @Nullable
        String captureNo,

        @Nullable List<@Nullable CaptureLine> lines,
        @Nullable Long amount) {

    /** As {@link CaptureTerms.Part}. */
    public record CaptureLine(
            @Text(pattern = Names.PATTERN, minLength = 1, maxLength = Names.LONGEST) @Nullable
            String sku,

            @Nullable Long unitPrice,
            @Nullable Long quantity,
            @Nullable Long amount) {

        private CaptureTerms.Part validate(String path, Validator check) {
            if (quantity != null) {
                check.units(path + ".quantity", quantity);
                if (amount != null) {
                    check.reject(path + ".amount", "must not be given together with quantity");
                }
            }
            return new CaptureTerms.Part(check.reference(path + ".sku", sku), unitPrice, quantity, amount);
        }
    }

    /** Validates the fields, without the order. */
    public Validation<CaptureTerms> validate() {
        var check = new Validator();
        String number = check.number("captureNo", captureNo);
        if (number.startsWith(Capture.RESERVED_PREFIX)) {
            check.reject("captureNo", "must not begin with " + Capture.RESERVED_PREFIX);
        }
        if (amount != null) {
            check.atLeast(0, "amount", amount);
            if (lines != null) {
                check.reject("amount", "must not be given together with lines");
            }
        }
        var parts = new ArrayList<CaptureTerms.Part>();
        if (lines != null) {
            for (CaptureLine line : check.entries(1, OrderRequest.MOST_LINES, "lines", lines)) {
                String path = "lines[" + parts.size() + "]";
                parts.add(
                        line == null
                                ? check.missing(path, new CaptureTerms.Part("-", null, null, null))
                                : line.validate(path, check));
            }
        }
        return check.failed() ? check.invalid() : new Validation.Valid<>(new CaptureTerms(number, parts, amount));
    }
}
