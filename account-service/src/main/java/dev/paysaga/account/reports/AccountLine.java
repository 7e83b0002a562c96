package dev.paysaga.account.reports;

import dev.paysaga.account.reports.domain.Entry;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A line of an account statement.
 *
 * @param amount positive if the account gains it
 * @param balance after this line
 */
record AccountLine(
        UUID transferId,
        Instant createdAt,
        String kind,
        long amount,
        BigInteger balance,
        String counterparty,
        String counterpartyMerchantId,
        @Nullable UUID orderId,
        @Nullable String refundNo,
        @Nullable String providerRef,
        @Nullable UUID workOrderId,
        @Nullable LocalDate bookingDate,
        @Nullable String reference,
        @Nullable String outTradeNo) {

    static AccountLine of(Entry entry, String accountKey, BigInteger balanceBefore) {
        String other = entry.counterpartyOf(accountKey);
        long gain = entry.gainOf(accountKey);
        return new AccountLine(
                entry.transferId(),
                entry.createdAt(),
                entry.kind(),
                gain,
                balanceBefore.add(BigInteger.valueOf(gain)),
                other.substring(other.indexOf('/') + 1),
                other.substring(0, other.indexOf('/')),
                entry.orderId(),
                entry.refundNo(),
                entry.providerRef(),
                entry.workOrderId(),
                entry.bookingDate(),
                entry.reference(),
                entry.outTradeNo());
    }
}
