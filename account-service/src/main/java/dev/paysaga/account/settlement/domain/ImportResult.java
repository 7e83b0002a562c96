package dev.paysaga.account.settlement.domain;

import dev.paysaga.statements.SkippedRow;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What an import has stored, or would store. A batch entry counts as one line.
 *
 * @param importId null for a dry run
 * @param knownFile whether the same bytes were imported before, and since the source's last reversal
 * @param skippedLines the number of rows and entries that became no line
 * @param newAmount the net sum of the new lines
 * @param closingGap for a provider's file with a closing balance: that balance, less the opening balance and all lines through its
 *     date. It is not 0 if a file is wrong, or another one of the period is still missing
 * @param statements the first 100 of this source
 * @param otherAccounts the first 100 accounts and currencies whose statements were skipped
 * @param skippedFiles copies and files of other formats in a ZIP or among several files, each with the reason
 * @param skippedRows the first 1,000 of those or all, in the order of their reasons
 * @param preview the first 20 new lines
 */
public record ImportResult(
        @Nullable UUID importId,
        String source,
        String currency,
        boolean dryRun,
        boolean knownFile,
        int newLines,
        int knownLines,
        int skippedLines,
        long newAmount,
        @Nullable Long closingGap,
        List<ImportedStatement> statements,
        List<String> otherAccounts,
        List<String> skippedFiles,
        List<SkippedRow> skippedRows,
        List<PreviewLine> preview) {

    public record ImportedStatement(
            @Nullable Long opening,
            @Nullable Long closing,
            @Nullable LocalDate closingDate,
            int newLines,
            int knownLines,
            int skippedLines) {}

    public record PreviewLine(
            LocalDate bookingDate,
            long amount,
            long fee,
            String kind,
            @Nullable String category,
            @Nullable String reference,
            @Nullable String text,
            @Nullable String counterparty) {}
}
