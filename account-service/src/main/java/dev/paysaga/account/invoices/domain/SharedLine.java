package dev.paysaga.account.invoices.domain;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The money of a line's work order, on its way to a merchant's account or already there.
 *
 * @param amount in minor units; negative if it is taken from the account
 * @param assignedAt null until the money is posted. Only then do its shares count
 */
public record SharedLine(
        UUID workOrderId,
        UUID lineId,
        String account,
        String currency,
        long amount,
        @Nullable Instant assignedAt) {

    public String merchantId() {
        return account.substring(0, account.indexOf('/'));
    }
}
