package dev.paysaga.account.payment.domain;

import dev.paysaga.events.Amounts;
import org.jspecify.annotations.Nullable;

/**
 * Accounts, currency and amount of a payment.
 *
 * @param payerAccount key of the account that the order names as its payer; the account may not exist. For a card, the clearing account
 * @param merchantAccount key of the account to credit; null if the merchant has none in this currency
 * @param currency ISO 4217 code
 * @param amount minor units; 0 for a free order
 * @param orderNo the merchant's number of the order; null if release 0.4.0 or an earlier one has handled its reservation
 * @param reference the order's; null without one, and up to release 0.5.0
 */
public record Terms(
        String payerAccount,
        @Nullable String merchantAccount,
        String currency,
        long amount,
        @Nullable String orderNo,
        @Nullable String reference) {

    public Terms {
        if (amount < 0) {
            throw new IllegalArgumentException(
                    "the amount of a payment is negative: " + Amounts.format(amount, currency));
        }
    }

    /** Whether the order is free. Its payment has the same states, but no transfers. */
    boolean isFree() {
        return amount == 0;
    }
}
