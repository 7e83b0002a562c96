package dev.paysaga.account.settlement.domain;

import dev.paysaga.saga.EventIds;
import dev.paysaga.statements.Line;
import dev.paysaga.statements.Statement;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A bank's stored lines and balances, to which statements add their new lines. {@link Overlap} decides which those are. */
public final class BankHistory {

    /**
     * A stored entry.
     *
     * @param layout see {@link SourceStatement}; null if it is not known
     */
    public record Entry(
            LocalDate date,
            long amount,
            int textHash,
            @Nullable String layout) {}

    /** @param balance null if the statement adds no balance */
    public record Addition(
            SourceStatement statement,
            List<NewEntry> entries,
            @Nullable StatedBalance balance) {}

    private record Closing(LocalDate date, long amount) {}

    private final Source source;
    private final NavigableMap<LocalDate, Long> dailySums;
    private final StoredEntries stored = new StoredEntries();
    private final Set<StatedBalance> balances = new HashSet<>();
    private final Set<Closing> closings = new HashSet<>();
    private final Set<LocalDate> closedDays = new HashSet<>();
    private LocalDate latest = LocalDate.MIN;
    private long total;
    private long backdated;

    /**
     * @param dailySums of all stored lines
     * @param entries at least those on the dates of the statements to add, in the order in which they were stored
     * @param balances in that order, too
     */
    public BankHistory(
            Source source, Map<LocalDate, Long> dailySums, List<Entry> entries, List<StatedBalance> balances) {
        this.source = source;
        this.dailySums = new TreeMap<>(dailySums);
        this.total = dailySums.values().stream().reduce(source.openingBalance(), Math::addExact);
        entries.forEach(stored::add);
        balances.forEach(this::remember);
    }

    /**
     * Adds the statements of one import, oldest first. One that does not fit is tried again after the others, because the balances of a
     * day do not always tell the order of its files.
     *
     * @param knownFile whether the same bytes were imported before. They can then add only lines that an earlier release has dropped
     * @throws Refusal if one leaves a gap or is ambiguous
     */
    public List<Addition> addAll(List<SourceStatement> statements, boolean knownFile) {
        var added = new ArrayList<Addition>();
        for (List<SourceStatement> day : byClosingDate(statements)) {
            var waiting = new ArrayDeque<>(day);
            for (int failures = 0; !waiting.isEmpty(); ) {
                SourceStatement next = waiting.remove();
                try {
                    added.add(add(withBackdatedLines(next), knownFile));
                    failures = 0;
                } catch (Refusal refusal) {
                    waiting.add(next);
                    if (++failures > waiting.size()) {
                        throw refusal.in(next.file());
                    }
                }
            }
        }
        requireLatestBalance();
        return added;
    }

    private static Collection<List<SourceStatement>> byClosingDate(List<SourceStatement> statements) {
        return statements.stream()
                .collect(Collectors.groupingBy(
                        statement -> Optional.ofNullable(statement.closing()).map(StatedBalance::date),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
    }

    /**
     * An MT940 line may have only a value date, which can precede the source's start although the line was booked later. That is
     * certain if the statement opens with the latest confirmed balance, and exactly these lines are missing.
     *
     * @return the statement to {@link #add}
     */
    SourceStatement withBackdatedLines(SourceStatement statement) {
        StatedBalance closing = statement.closing();
        long earlier = Overlap.sum(statement.earlier());
        return closing != null
                        && earlier != 0
                        && !balances.isEmpty()
                        && Objects.equals(statement.opening(), total)
                        && !closing.date().isBefore(latest)
                        && overlap(statement, closing).gap() == earlier
                ? statement.withEarlierLines()
                : statement;
    }

    Addition add(SourceStatement statement) {
        return add(statement, false);
    }

    private Addition add(SourceStatement statement, boolean knownFile) {
        var nothing = new Addition(statement, List.of(), null);
        StatedBalance closing = statement.closing();
        if (closing == null) {
            return nothing;
        }
        var balance =
                new StatedBalance(closing.date(), closing.amount(), fingerprint(statement, closing), closing.interim());
        Overlap overlap = overlap(statement, closing);
        boolean seen = knownFile && overlap.isCovered();
        if (seen && balances.stream().anyMatch(known -> Objects.equals(known.fingerprint(), balance.fingerprint()))) {
            return nothing;
        }
        Overlap.Result result = overlap.resolve();
        if (result instanceof Overlap.Result.Lines(List<Line> lines, boolean closes)) {
            if (lines.isEmpty()
                    && (seen
                            || balances.contains(balance)
                            || balance.interim() && closedDays.contains(closing.date())
                            || repeatsPage(statement, closing))) {
                return nothing;
            }
            backdated += closing.date().isBefore(latest) ? Overlap.sum(lines) : 0;
            return append(statement, lines, closes ? balance : null);
        }
        if (result instanceof Overlap.Result.Gap(long gap)) {
            throw new Refusal(
                    Refusal.Reason.STATEMENT_GAP,
                    "The statement of " + closing.date() + " closes with " + source.format(closing.amount())
                            + ", but the opening balance of "
                            + source.name() + " and all lines through that date add up to "
                            + source.format(closing.amount() - gap)
                            + ": a gap of " + source.format(gap) + ". " + remedy(statement, gap),
                    gap);
        }
        throw new Refusal(
                Refusal.Reason.STATEMENT_AMBIGUOUS,
                "The statement of " + closing.date()
                        + " may repeat stored lines: " + ((Overlap.Result.Ambiguous) result).explain()
                        + ". Import a statement of the whole day instead.");
    }

    /** A report that ends where another format's page did must not close the day: more reports can follow. */
    private boolean repeatsPage(SourceStatement statement, StatedBalance closing) {
        return statement.isReport()
                && !statement.lines().isEmpty()
                && closings.contains(new Closing(closing.date(), closing.amount()))
                && !stored.mayEndIn(closing.date(), Statement.Format.CAMT_052.name());
    }

    private Overlap overlap(SourceStatement statement, StatedBalance closing) {
        LocalDate day = closing.date();
        LocalDate first = statement.lines().stream()
                .map(SourceStatement::date)
                .min(Comparator.naturalOrder())
                .orElse(day);
        // Some banks end each report of a day with a closing balance.
        boolean closed = latest.isAfter(day)
                || closedDays.contains(day) && !stored.mayEndIn(day, Statement.Format.CAMT_052.name());
        return new Overlap(
                statement,
                closing,
                new Overlap.Known(
                        stored,
                        through(day),
                        through(day.minusDays(1)),
                        through(first.minusDays(1)),
                        latest,
                        closings.contains(new Closing(day, closing.amount())),
                        closed));
    }

    private String remedy(SourceStatement statement, long gap) {
        if (balances.isEmpty() && gap == Overlap.sum(statement.earlier())) {
            return "Its lines dated before the start, " + source.startDate()
                    + ", add up to that. Change the opening balance to " + source.format(source.openingBalance() + gap)
                    + ", so that it includes them.";
        }
        return statement.opening() == null
                ? "Check the closing balance, and in a CSV file the signs of the amounts: its mapping may need signs or a direction"
                        + " column. Otherwise a statement is missing, or the opening balance is wrong."
                : "Import the missing statements first, or correct the opening balance.";
    }

    /**
     * Call it after the last statement of a file. A later balance was reached without the lines that older statements have added, so
     * they must cancel out. Otherwise they are known lines with another date, and no further statement would fit.
     *
     * @throws Refusal if they do not
     */
    void requireLatestBalance() {
        if (backdated != 0) {
            throw new Refusal(
                    Refusal.Reason.STATEMENT_GAP,
                    "The file adds " + source.format(backdated) + " to days that the balance of " + latest
                            + " already covers. Check that its dates are booking dates, or import one file that reaches "
                            + latest + ".",
                    -backdated);
        }
    }

    private Addition append(SourceStatement statement, List<Line> lines, @Nullable StatedBalance balance) {
        var entries = new ArrayList<NewEntry>();
        for (Line line : lines) {
            LocalDate date = SourceStatement.date(line);
            int count = stored.add(new Entry(date, line.amount(), NewEntry.textHash(line), statement.layout()));
            entries.add(NewEntry.of(source, line, date + "/" + line.amount() + "/" + count));
            dailySums.merge(date, line.amount(), Math::addExact);
            total = Math.addExact(total, line.amount());
        }
        if (balance != null) {
            remember(balance);
        }
        return new Addition(statement, entries, balance);
    }

    private void remember(StatedBalance balance) {
        balances.add(balance);
        closings.add(new Closing(balance.date(), balance.amount()));
        if (balance.interim()) {
            closedDays.remove(balance.date());
        } else {
            closedDays.add(balance.date());
        }
        latest = balance.date().isAfter(latest) ? balance.date() : latest;
    }

    private long through(LocalDate date) {
        return dailySums.tailMap(date, false).values().stream().reduce(total, Math::subtractExact);
    }

    private static UUID fingerprint(SourceStatement statement, StatedBalance closing) {
        var text = new StringBuilder(statement.opening() + "/" + closing.amount());
        statement
                .lines()
                .forEach(line ->
                        text.append('/').append(line.bookingDate()).append(':').append(line.amount()));
        return EventIds.named(0, text.toString());
    }
}
