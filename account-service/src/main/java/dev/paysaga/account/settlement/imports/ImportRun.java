package dev.paysaga.account.settlement.imports;

import dev.paysaga.account.settlement.ImportStore;
import dev.paysaga.account.settlement.domain.BankHistory;
import dev.paysaga.account.settlement.domain.ImportResult;
import dev.paysaga.account.settlement.domain.ImportResult.ImportedStatement;
import dev.paysaga.account.settlement.domain.ImportResult.PreviewLine;
import dev.paysaga.account.settlement.domain.NewEntry;
import dev.paysaga.account.settlement.domain.ProviderHistory;
import dev.paysaga.account.settlement.domain.Refusal;
import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.account.settlement.domain.SourceStatement;
import dev.paysaga.account.settlement.domain.StatedBalance;
import dev.paysaga.saga.EventIds;
import dev.paysaga.statements.Line;
import dev.paysaga.statements.SkippedRow;
import dev.paysaga.statements.StatementFiles;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One import: stores the new lines of its statements, and counts them. The caller holds the source's lock. */
final class ImportRun {

    private static final int MAX_PREVIEW = 20;
    private static final int MAX_STATEMENTS = 100;
    private static final int MAX_SKIPPED = 1000;

    private final UUID id = EventIds.next(System.currentTimeMillis());
    private final ImportStore store;
    private final Source source;
    private final boolean dryRun;
    private final Runnable afterWrite;
    private final List<ImportedStatement> statements = new ArrayList<>();
    private final List<PreviewLine> preview = new ArrayList<>();
    private final List<SkippedRow> skipped = new ArrayList<>();
    private final Set<@Nullable String> layouts = new HashSet<>();

    /** A dry run stores nothing, so it must remember the lines of its earlier files. */
    private final ProviderHistory previewed;

    private int newLines;
    private int knownLines;
    private long newAmount;
    private @Nullable Long closingGap;

    /** @param afterWrite called after each chunk of rows */
    ImportRun(ImportStore store, Source source, boolean dryRun, Runnable afterWrite) {
        this.store = store;
        this.source = source;
        this.dryRun = dryRun;
        this.afterWrite = afterWrite;
        this.previewed = new ProviderHistory(source);
    }

    void addBank(List<SourceStatement> file, boolean knownFile) {
        BankHistory history = store.bankHistory(
                source, file.stream().flatMap(SourceStatement::dates).collect(Collectors.toSet()));
        for (BankHistory.Addition addition : history.addAll(file, knownFile)) {
            insert(addition.entries());
            state(addition.balance());
            count(addition.statement(), addition.entries().size());
            if (!addition.entries().isEmpty()) {
                layouts.add(addition.statement().layout());
            }
        }
    }

    void addProvider(SourceStatement statement) {
        ProviderHistory history = dryRun ? previewed : new ProviderHistory(source);
        List<Line> lines = statement.lines();
        int before = newLines;
        for (int from = 0; from < lines.size(); from += ImportStore.CHUNK) {
            List<Line> chunk = lines.subList(from, Math.min(lines.size(), from + ImportStore.CHUNK));
            Map<String, ProviderHistory.Amounts> stored = store.known(source, chunk);
            Refusal.naming(statement.file(), () -> insert(history.add(chunk, stored)));
            if (!dryRun && !stored.isEmpty()) {
                store.addReferences(source, chunk);
            }
        }
        if (statement.closing() instanceof StatedBalance closing) {
            long lineSum = store.sumThrough(source, closing.date()) + (dryRun ? newAmount : 0);
            closingGap = closing.amount() - source.openingBalance() - lineSum;
        }
        state(statement.closing());
        count(statement, newLines - before);
    }

    void stateLive(StatedBalance balance, long uptoLine) {
        store.stateLive(source, id, balance, uptoLine);
    }

    ImportResult finishFile(
            StatementFiles.Result files,
            boolean knownFile,
            List<String> otherAccounts,
            boolean allSkipped,
            String actor) {
        if (!dryRun) {
            String layout = layouts.size() == 1 ? layouts.iterator().next() : null;
            store.recordImport(source, id, files.sha256(), layout, newLines, actor);
        }
        return result(knownFile, statements, otherAccounts, files.skipped(), allSkipped ? skipped.size() : MAX_SKIPPED);
    }

    /** Reports all pages of the provider's API as one statement. */
    ImportResult finishFetch(@Nullable StatedBalance balance, String actor) {
        store.recordImport(source, id, null, null, newLines, actor);
        return result(
                false,
                List.of(summary(null, balance, newLines, knownLines, skipped.size())),
                List.of(),
                List.of(),
                MAX_SKIPPED);
    }

    private void insert(List<NewEntry> entries) {
        if (!dryRun && !entries.isEmpty()) {
            int reversals = store.reversals(source);
            store.insert(
                    source,
                    id,
                    entries.stream().map(entry -> entry.after(reversals)).toList(),
                    afterWrite);
        }
        for (NewEntry entry : entries) {
            Line line = entry.line();
            newLines++;
            newAmount += line.amount();
            if (preview.size() < MAX_PREVIEW) {
                preview.add(new PreviewLine(
                        Objects.requireNonNull(line.bookingDate()),
                        line.amount(),
                        line.fee(),
                        line.kind().name(),
                        line.category(),
                        line.details().reference(),
                        line.details().text(),
                        line.details().counterparty()));
            }
        }
    }

    private void state(@Nullable StatedBalance balance) {
        if (balance != null && !dryRun) {
            store.state(source, id, balance);
        }
    }

    private void count(SourceStatement statement, int added) {
        int known = statement.lines().size() - added;
        knownLines += known;
        skipped.addAll(statement.skipped());
        if (statements.size() < MAX_STATEMENTS) {
            statements.add(summary(
                    statement.opening(),
                    statement.closing(),
                    added,
                    known,
                    statement.skipped().size()));
        }
    }

    private static ImportedStatement summary(
            @Nullable Long opening, @Nullable StatedBalance closing, int added, int known, int skipped) {
        return new ImportedStatement(
                opening,
                closing == null ? null : closing.amount(),
                closing == null ? null : closing.date(),
                added,
                known,
                skipped);
    }

    private ImportResult result(
            boolean knownFile,
            List<ImportedStatement> summaries,
            List<String> otherAccounts,
            List<String> skippedFiles,
            int maxSkipped) {
        return new ImportResult(
                dryRun ? null : id,
                source.name(),
                source.currency(),
                dryRun,
                knownFile,
                newLines,
                knownLines,
                skipped.size(),
                newAmount,
                closingGap,
                summaries,
                otherAccounts,
                skippedFiles,
                skipped.stream()
                        .sorted(Comparator.comparing(SkippedRow::reason))
                        .limit(maxSkipped)
                        .toList(),
                preview);
    }
}
