package dev.paysaga.console.finance;

import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What an import has stored, or would store. */
public record ImportItem(
        String source,
        String currency,
        boolean dryRun,
        boolean knownFile,
        int newLines,
        int knownLines,
        int skippedLines,
        long newAmount,
        @Nullable Long closingGap,
        List<Statement> statements,
        List<String> otherAccounts,
        @Nullable List<String> skippedFiles,
        @Nullable List<SkippedRow> skippedRows,
        List<LineItem> preview) {

    /** Whether a provider's lines do not lead to the closing balance. */
    public boolean differs() {
        return closingGap != null && closingGap != 0;
    }

    /** Whether a row that may have an amount was skipped without the mapping or the source's start asking for it. */
    public boolean skipsAmounts() {
        return skippedRows != null
                && skippedRows.stream().anyMatch(row -> row.reason().matches("NOT_BOOKED|OUTSIDE_TABLE"));
    }

    public record SkippedRow(String position, String reason, String text) {}

    public record Statement(
            @Nullable Long opening,
            @Nullable Long closing,
            @Nullable LocalDate closingDate) {}
}
