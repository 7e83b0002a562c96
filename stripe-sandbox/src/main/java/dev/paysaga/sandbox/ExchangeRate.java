package dev.paysaga.sandbox;

import java.math.BigDecimal;

/**
 * Makes an account settle payments in one currency in another. Each charge, refund and dispute is converted at the rate of its own
 * time, as in Stripe's "Conversions on disputes and refunds".
 *
 * @param rate Stripe's units of {@code to} per unit of {@code from}, like a balance transaction's {@code exchange_rate}
 */
record ExchangeRate(String from, String to, BigDecimal rate) {
    private static final BigDecimal LIMIT = BigDecimal.valueOf(1_000_000);

    ExchangeRate {
        ApiError.check(from != null && to != null && rate != null, "from, to and rate are required");
        from = Amounts.currency(from);
        to = Amounts.currency(to);
        ApiError.check(
                rate.compareTo(BigDecimal.ONE.divide(LIMIT)) >= 0 && rate.compareTo(LIMIT) <= 0,
                "rate must be from 0.000001 to 1000000");
        ApiError.check(
                !from.equals(to) || rate.compareTo(BigDecimal.ONE) == 0, "The rate of a currency to itself is 1.");
    }
}
