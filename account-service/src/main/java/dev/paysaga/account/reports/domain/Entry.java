package dev.paysaga.account.reports.domain;

import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A transfer that moves money. In the journal by booking date, also a statement's line or a source's opening balance.
 *
 * @param date on which the report counts it
 * @param bookingDate of the statement line that it posts
 * @param reference of its order
 */
public record Entry(
        LocalDate date,
        UUID transferId,
        String kind,
        String debitAccount,
        String creditAccount,
        long amount,
        String currency,
        @Nullable UUID orderId,
        @Nullable String refundNo,
        @Nullable String providerRef,
        @Nullable UUID workOrderId,
        @Nullable UUID lineId,
        @Nullable LocalDate bookingDate,
        Instant createdAt,
        @Nullable String reference,
        @Nullable String outTradeNo) {

    public long gainOf(String accountKey) {
        return creditAccount.equals(accountKey) ? amount : -amount;
    }

    public String counterpartyOf(String accountKey) {
        return creditAccount.equals(accountKey) ? debitAccount : creditAccount;
    }
}
