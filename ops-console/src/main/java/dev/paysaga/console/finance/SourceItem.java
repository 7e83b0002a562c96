package dev.paysaga.console.finance;

import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A bank or provider account whose statements are imported. */
public record SourceItem(
        String name,
        String type,
        String currency,
        List<String> accountNumbers,
        LocalDate startDate,
        String zone,
        long openingBalance,
        @Nullable String mapping,
        @Nullable String charset,
        @Nullable String providerAccountId,
        @Nullable String payoutText,
        @Nullable String paysTo,
        @Nullable String merchantId,
        @Nullable List<String> unrelatedTexts,
        boolean retired) {

    public record Page(List<SourceItem> sources) {}

    public boolean isProvider() {
        return type.equals("PROVIDER");
    }
}
