package dev.paysaga.account.domain.settlement;

import dev.paysaga.saga.EventIds;
import dev.paysaga.statements.Line;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides which lines of a bank's statements are new. Banks reuse their references, and equal lines on one day are common, so lines
 * are counted by date and amount. The closing balance then proves that none is missing or doubled.
 */
public final class BankHistory {

    /** A stored entry. */
    public record Entry(LocalDate date, long amount, int textHash) {}

    /** @param balance null if the statement adds no balance */
    public record Addition(List<NewEntry> entries, @Nullable StatedBalance balance) {
        public static final Addition NONE = new Addition(List.of(), null);
    }

    private record Key(LocalDate date, long amount) {
        static Key of(Line line) {
            return new Key(SourceStatement.date(line), line.amount());
        }
    }

    private record Text(Key key, int hash) {}

    private final Source source;
    private final NavigableMap<LocalDate, Long> dailySums;
    private final Map<Key, Integer> counts = new HashMap<>();
    private final Map<Text, Integer> texts = new HashMap<>();
    private final Set<StatedBalance> balances = new HashSet<>();
    private final Set<Key> closings = new HashSet<>();
    private LocalDate latest = LocalDate.MIN;
    private long total;
    private long backdated;

    /**
     * @param dailySums of all stored lines
     * @param entries at least those on the dates of the statements to add
     */
    public BankHistory(
            Source source, Map<LocalDate, Long> dailySums, List<Entry> entries, List<StatedBalance> balances) {
        this.source = source;
        this.dailySums = new TreeMap<>(dailySums);
        this.total = dailySums.values().stream().reduce(source.openingBalance(), Math::addExact);
        entries.forEach(entry -> count(new Key(entry.date(), entry.amount()), entry.textHash()));
        balances.forEach(this::remember);
    }

    /**
     * An MT940 line may have only a value date, which can precede the source's start although the line was booked later. That is
     * certain if the statement opens with the latest confirmed balance, and exactly these lines are missing.
     *
     * @return the statement to {@link #add}
     */
    public SourceStatement withBackdatedLines(SourceStatement statement) {
        StatedBalance closing = statement.closing();
        long earlier = sum(statement.earlier());
        return closing != null
                        && earlier != 0
                        && !balances.isEmpty()
                        && continues(statement, closing)
                        && gap(closing, unknown(statement.lines())) == earlier
                ? statement.withEarlierLines()
                : statement;
    }

    /**
     * Adds a statement to this history.
     *
     * @throws Refusal if its closing balance shows a gap
     */
    public Addition add(SourceStatement statement) {
        StatedBalance closing = statement.closing();
        if (closing == null) {
            return Addition.NONE;
        }
        var balance = new StatedBalance(closing.date(), closing.amount(), fingerprint(statement, closing));
        if (balances.contains(balance)) {
            return Addition.NONE;
        }
        List<Line> unknown = unknown(statement.lines());
        long gap = gap(closing, unknown);
        if (gap == 0) {
            backdated += closing.date().isBefore(latest) ? sum(unknown) : 0;
            return append(unknown, balance);
        }
        // A further statement of one day can repeat a date and amount of the previous one.
        if (continues(statement, closing) && total + sum(statement.lines()) == closing.amount()) {
            return append(statement.lines(), balance);
        }
        if (unknown.isEmpty() && closings.contains(new Key(closing.date(), closing.amount()))) {
            return Addition.NONE;
        }
        throw new Refusal(
                Refusal.Reason.STATEMENT_GAP,
                "The statement of " + closing.date() + " closes with " + source.format(closing.amount())
                        + ", but the opening balance of "
                        + source.name() + " and all lines through that date add up to "
                        + source.format(closing.amount() - gap)
                        + ": a gap of " + source.format(gap)
                        + (balances.isEmpty() && gap == sum(statement.earlier())
                                ? ". Its lines dated before the start, " + source.startDate()
                                        + ", add up to that. Change the opening balance to "
                                        + source.format(source.openingBalance() + gap) + ", so that it includes them."
                                : ". Import the missing statements first, or correct the opening balance."),
                gap);
    }

    private long gap(StatedBalance closing, List<Line> unknown) {
        return closing.amount() - Math.addExact(through(closing.date()), sum(unknown));
    }

    private boolean continues(SourceStatement statement, StatedBalance closing) {
        return Objects.equals(statement.opening(), total) && !closing.date().isBefore(latest);
    }

    /**
     * Call it after the last statement of a file. A later balance was reached without the lines that older statements have added, so
     * they must cancel out. Otherwise they are known lines with another date, and no further statement would fit.
     *
     * @throws Refusal if they do not
     */
    public void requireLatestBalance() {
        if (backdated != 0) {
            throw new Refusal(
                    Refusal.Reason.STATEMENT_GAP,
                    "The file adds " + source.format(backdated) + " to days that the balance of " + latest
                            + " already covers. Check that its dates are booking dates, or import one file that reaches "
                            + latest + ".",
                    -backdated);
        }
    }

    /** Lines with a stored text pair first, the others in file order. */
    private List<Line> unknown(List<Line> lines) {
        var pairedTexts = new HashMap<Text, Integer>();
        var paired = new HashMap<Key, Integer>();
        var rest = new ArrayList<Line>();
        for (Line line : lines) {
            var text = new Text(Key.of(line), NewEntry.textHash(line));
            if (texts.containsKey(text) && pairedTexts.merge(text, 1, Integer::sum) <= texts.getOrDefault(text, 0)) {
                paired.merge(text.key(), 1, Integer::sum);
            } else {
                rest.add(line);
            }
        }
        var unknown = new ArrayList<Line>();
        for (Line line : rest) {
            Key key = Key.of(line);
            if (!counts.containsKey(key) || paired.merge(key, 1, Integer::sum) > counts.getOrDefault(key, 0)) {
                unknown.add(line);
            }
        }
        return unknown;
    }

    private Addition append(List<Line> lines, StatedBalance balance) {
        var entries = new ArrayList<NewEntry>();
        for (Line line : lines) {
            Key key = Key.of(line);
            entries.add(NewEntry.of(
                    source, line, key.date() + "/" + key.amount() + "/" + count(key, NewEntry.textHash(line))));
            dailySums.merge(key.date(), key.amount(), Math::addExact);
            total = Math.addExact(total, key.amount());
        }
        remember(balance);
        return new Addition(entries, balance);
    }

    private int count(Key key, int textHash) {
        texts.merge(new Text(key, textHash), 1, Integer::sum);
        return counts.merge(key, 1, Integer::sum);
    }

    private void remember(StatedBalance balance) {
        balances.add(balance);
        closings.add(new Key(balance.date(), balance.amount()));
        latest = balance.date().isAfter(latest) ? balance.date() : latest;
    }

    private long through(LocalDate date) {
        return dailySums.tailMap(date, false).values().stream().reduce(total, Math::subtractExact);
    }

    private static long sum(List<Line> lines) {
        return lines.stream().mapToLong(Line::amount).sum();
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
