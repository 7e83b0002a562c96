package dev.paysaga.console.finance;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An account's statement for a period. */
public record AccountStatementItem(
        String merchantId,
        String accountId,
        String currency,
        @JsonProperty("final") boolean isFinal,
        BigInteger opening,
        List<Line> lines,
        boolean hasMore,
        BigInteger closing) {

    public record Line(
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
            @Nullable String reference,
            @Nullable String outTradeNo) {}
}
