package dev.paysaga.saga.ops;

import dev.paysaga.saga.approval.ApprovalLimits;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads and prints the values of {@code saga.ops.approval-limits}. */
final class ConfiguredLimits {

    private static final int DEFAULT_DECIMALS = 2;

    private ConfiguredLimits() {}

    /** Values are in major units. A whole number is refused where it could also mean minor units, as it does in the API. */
    static Map<String, Long> parse(Map<String, String> configured) {
        var limits = new HashMap<String, Long>();
        configured.forEach((unit, text) -> limits.put(unit, parse(unit, text.strip())));
        return limits;
    }

    private static long parse(String unit, String text) {
        try {
            var number = new BigDecimal(text);
            if (!text.contains(".") && decimals(unit) > 0 && number.signum() != 0) {
                throw refusal(
                        unit,
                        text,
                        ". For minor units, write " + BigDecimal.valueOf(number.longValueExact(), decimals(unit))
                                + ", and otherwise "
                                + BigDecimal.valueOf(number.longValueExact()).setScale(decimals(unit)));
            }
            // 1.000 can mean a thousand. YAML turns 1000.00 into 1000.0, so one decimal is always accepted.
            if (number.scale() > Math.max(1, decimals(unit))) {
                throw new ArithmeticException("too many decimals");
            }
            return number.movePointRight(decimals(unit)).longValueExact();
        } catch (NumberFormatException | ArithmeticException e) {
            throw refusal(unit, text, "");
        }
    }

    private static IllegalArgumentException refusal(String unit, String text, String readings) {
        return new IllegalArgumentException("saga.ops.approval-limits has " + unit + "=" + text
                + ". Write it with a decimal point and without thousands separators, such as EUR=1000.00" + readings);
    }

    /** For example {@code 1000.00 EUR, 150000 JPY}. */
    static String describe(ApprovalLimits limits) {
        return limits.byUnit().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(limit -> BigDecimal.valueOf(limit.getValue(), decimals(limit.getKey()))
                                .toPlainString() + " " + limit.getKey())
                .collect(Collectors.joining(", "));
    }

    private static int decimals(String unit) {
        try {
            int decimals = Currency.getInstance(unit.toUpperCase(Locale.ROOT)).getDefaultFractionDigits();
            return decimals < 0 ? DEFAULT_DECIMALS : decimals;
        } catch (IllegalArgumentException unknownCode) {
            return DEFAULT_DECIMALS;
        }
    }
}
