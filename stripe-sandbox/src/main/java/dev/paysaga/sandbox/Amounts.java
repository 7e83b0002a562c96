package dev.paysaga.sandbox;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Currency;
import java.util.Locale;

/** The rules of Stripe's "Supported currencies" page. */
final class Amounts {
    static final long MAXIMUM = 99_999_999;

    /** EUR 0.50 or JPY 50. Stripe's own minimum depends on the account and on exchange rates. */
    private static final long MINIMUM = 50;

    private static final long FEE_PER_MILLE = 15;
    private static final long FIXED_FEE = 25;

    private Amounts() {}

    static String currency(String currency) {
        try {
            return Currency.getInstance(currency.toUpperCase(Locale.ROOT)).getCurrencyCode();
        } catch (IllegalArgumentException e) {
            throw new ApiError(400, null, "Unknown currency: " + currency);
        }
    }

    static void checkTotal(long amount, String code) {
        String currency = currency(code);
        if (amount < MINIMUM) {
            throw new ApiError(400, "amount_too_small", "The total must be at least " + format(MINIMUM, currency));
        }
        check(amount, MAXIMUM, currency);
    }

    static void check(long amount, long limit, String currency) {
        if (amount > limit) {
            throw new ApiError(400, "amount_too_large", "The amount exceeds " + format(limit, currency));
        }
        int step = step(currency);
        if (amount <= 0 || amount % step != 0) {
            throw new ApiError(400, "parameter_invalid_integer", "The amount must be a positive multiple of " + step);
        }
    }

    /** The fee of a charge, rounded down. */
    static long fee(long amount, String currency) {
        long fee = amount * FEE_PER_MILLE / 1000 + FIXED_FEE;
        return fee - fee % step(currency);
    }

    static long convert(long amount, ExchangeRate rate) {
        int step = step(rate.to());
        return step
                * BigDecimal.valueOf(amount)
                        .multiply(rate.rate())
                        .divide(BigDecimal.valueOf(step), 0, RoundingMode.HALF_UP)
                        .longValueExact();
    }

    private static int step(String currency) {
        return currency.equals("ISK") || currency.equals("UGX") ? 100 : decimals(currency) == 3 ? 10 : 1;
    }

    static String format(long amount, String currency) {
        return currency + " " + major(amount, currency);
    }

    static String major(long amount, String currency) {
        return BigDecimal.valueOf(amount, decimals(currency)).toPlainString();
    }

    private static int decimals(String currency) {
        return switch (currency) {
            case "BIF",
                    "CLP",
                    "DJF",
                    "GNF",
                    "JPY",
                    "KMF",
                    "KRW",
                    "MGA",
                    "PYG",
                    "RWF",
                    "VND",
                    "VUV",
                    "XAF",
                    "XOF",
                    "XPF" -> 0;
            case "BHD", "JOD", "KWD", "OMR", "TND" -> 3;
            default -> 2;
        };
    }
}
