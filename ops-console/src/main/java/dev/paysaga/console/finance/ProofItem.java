package dev.paysaga.console.finance;

import dev.paysaga.console.page.Query;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The response of {@code GET /v1/ledger/proof-of-cash}. */
public record ProofItem(
        @Nullable LocalDate date,
        boolean dateFinal,
        boolean proven,
        boolean cleared,
        long unmatchedLines,
        long undecidedLines,
        List<Source> sources,
        List<Currency> currencies) {

    public record Source(
            String source,
            String type,
            String currency,
            String account,
            String status,
            @Nullable LocalDate statedOn,
            @Nullable BigInteger stated,
            BigInteger ledger,
            BigInteger linesNotPosted,
            BigInteger transfersNotStated,
            BigInteger reserves,
            @Nullable BigInteger unexplained,
            BigInteger inTransit,
            BigInteger fees,
            BigInteger unprovenPayouts,
            long pendingLines,
            boolean statementMissing) {}

    public record Currency(
            String currency,
            BigInteger cash,
            BigInteger owed,
            BigInteger suspense,
            BigInteger converted,
            BigInteger surplus,
            List<MissingSource> missingSources,
            long openCount,
            long suspendedCount,
            long overdueCount,
            long settledCount,
            List<OpenItem> openItems) {

        public boolean isConverted() {
            return converted.signum() != 0;
        }
    }

    public record MissingSource(
            String providerAccountId, @Nullable String merchantId, LocalDate startDate, BigInteger cash) {}

    /** @param type LINE or TRANSFER */
    public record OpenItem(
            String type,
            UUID id,
            String status,
            @Nullable String source,
            String kind,
            @Nullable String reference,
            @Nullable String text,
            @Nullable String counterparty,
            long amount,
            LocalDate date,
            int ageDays,
            @Nullable UUID workOrderId,
            boolean settledSince,
            boolean awaitsProvider) {

        public boolean isLine() {
            return type.equals("LINE");
        }

        public boolean needsDecision() {
            return isLine() && !settledSince && !awaitsProvider;
        }

        public String details() {
            return Stream.of(counterparty, reference, text)
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining(" · "));
        }
    }

    public boolean passes() {
        return proven || cleared;
    }

    public String openItemsAddress() {
        return "/finance/open" + new Query().with("date", date);
    }

    public long pendingLines() {
        return sources.stream().mapToLong(Source::pendingLines).sum();
    }
}
