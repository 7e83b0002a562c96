package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.settlement.domain.BankHistory.Entry;
import dev.paysaga.statements.Line;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A bank's stored entries, and which of them the lines of a statement can be. */
final class StoredEntries {

    /** Beyond this, the search for an order of a day's entries assumes that there is one. */
    private static final int MOST_SUMS = 2_000;

    /** What a line's text says about it. */
    enum Likeness {
        /** A stored entry has its date, amount and text. */
        SAME,
        /** Entries have its date and amount, but come from another layout, whose texts differ anyway. */
        POSSIBLE,
        /** Entries of its layout have its date and amount, and other texts. */
        OTHER_TEXT,
        /** No entry has its date and amount. */
        NONE
    }

    /**
     * A line of a statement.
     *
     * @param paired whether it gets a stored entry if as many lines as possible do: those with a stored text first, the others in file order
     * @param fits whether an entry is left for it if all lines before it get one
     */
    record Compared(Line line, Likeness likeness, boolean paired, boolean fits) {}

    private record Key(LocalDate date, long amount) {
        static Key of(Line line) {
            return new Key(SourceStatement.date(line), line.amount());
        }
    }

    private record Text(Key key, int hash) {}

    private final Map<Key, Integer> counts = new HashMap<>();
    private final Map<Text, Integer> texts = new HashMap<>();

    /** Empty if a key's entries have different layouts, or an unknown one. */
    private final Map<Key, Optional<String>> layouts = new HashMap<>();

    private final Map<LocalDate, List<Entry>> inOrder = new HashMap<>();

    /** @return the number of entries with its date and amount */
    int add(Entry entry) {
        var key = new Key(entry.date(), entry.amount());
        texts.merge(new Text(key, entry.textHash()), 1, Integer::sum);
        layouts.merge(
                key, Optional.ofNullable(entry.layout()), (one, other) -> one.equals(other) ? one : Optional.empty());
        inOrder.computeIfAbsent(entry.date(), any -> new ArrayList<>()).add(entry);
        return counts.merge(key, 1, Integer::sum);
    }

    List<Compared> compare(List<Line> lines, @Nullable String layout) {
        var takenTexts = new HashMap<Text, Integer>();
        var taken = new HashMap<Key, Integer>();
        boolean[] same = new boolean[lines.size()];
        for (int i = 0; i < same.length; i++) {
            var text = new Text(Key.of(lines.get(i)), NewEntry.textHash(lines.get(i)));
            same[i] = take(text, takenTexts, texts) && take(text.key(), taken, counts);
        }
        var inFileOrder = new HashMap<Key, Integer>();
        var compared = new ArrayList<Compared>();
        for (int i = 0; i < same.length; i++) {
            Key key = Key.of(lines.get(i));
            compared.add(new Compared(
                    lines.get(i),
                    same[i] ? Likeness.SAME : likeness(key, layout),
                    same[i] || take(key, taken, counts),
                    take(key, inFileOrder, counts)));
        }
        return compared;
    }

    private static <T> boolean take(T wanted, Map<T, Integer> taken, Map<T, Integer> stored) {
        return stored.containsKey(wanted) && taken.merge(wanted, 1, Integer::sum) <= stored.getOrDefault(wanted, 0);
    }

    private Likeness likeness(Key key, @Nullable String layout) {
        if (!counts.containsKey(key)) {
            return Likeness.NONE;
        }
        return layout != null && Optional.of(layout).equals(layouts.get(key)) ? Likeness.OTHER_TEXT : Likeness.POSSIBLE;
    }

    /** Whether these lines have the amounts of the last entries of their days, in any order. */
    boolean endWith(List<Line> lines) {
        return endAlike(lines, Line::amount, Entry::amount);
    }

    /** As {@link #endWith}, for their texts. */
    boolean endWithTexts(List<Line> lines) {
        return endAlike(lines, line -> (long) NewEntry.textHash(line), entry -> (long) entry.textHash());
    }

    private boolean endAlike(List<Line> lines, Function<Line, Long> ofLine, Function<Entry, Long> ofEntry) {
        Map<LocalDate, List<Long>> byDay = lines.stream()
                .collect(Collectors.groupingBy(SourceStatement::date, Collectors.mapping(ofLine, Collectors.toList())));
        return byDay.entrySet().stream()
                .allMatch(day -> of(day.getKey()).reversed().stream()
                        .limit(day.getValue().size())
                        .map(ofEntry)
                        .sorted()
                        .toList()
                        .equals(day.getValue().stream().sorted().toList()));
    }

    /** Whether a day's entries have the amounts of these lines in a row, after entries with this sum. */
    boolean containRun(LocalDate date, long before, List<Line> lines) {
        List<Entry> day = of(date);
        long sum = 0;
        for (int start = 0;
                start < day.size() && start + lines.size() <= day.size();
                sum += day.get(start++).amount()) {
            int equal = 0;
            while (sum == before
                    && equal < lines.size()
                    && day.get(start + equal).amount() == lines.get(equal).amount()) {
                equal++;
            }
            if (sum == before && equal == lines.size()) {
                return true;
            }
        }
        return false;
    }

    /** Whether an entry of a day has the amount and text of one of these lines, and follows the same balance. */
    boolean hasAnyInPlace(LocalDate date, long before, List<Line> lines) {
        var places = new HashSet<Place>();
        long sum = 0;
        for (Entry entry : of(date)) {
            places.add(new Place(sum, entry.amount(), entry.textHash()));
            sum += entry.amount();
        }
        return Place.of(before, lines).stream().anyMatch(places::contains);
    }

    /** Whether some of a day's entries, apart from those of these lines, have this sum. Formats list a day in different orders. */
    boolean canAddUpTo(LocalDate date, long wanted, List<Line> apartFrom) {
        var skipped = new HashMap<Key, Integer>();
        apartFrom.forEach(line -> skipped.merge(Key.of(line), 1, Integer::sum));
        var taken = new HashMap<Key, Integer>();
        Set<Long> sums = new HashSet<>(Set.of(0L));
        long least = 0;
        long most = 0;
        for (Entry entry : of(date)) {
            if (!take(new Key(date, entry.amount()), taken, skipped)) {
                least += Math.min(0, entry.amount());
                most += Math.max(0, entry.amount());
                if (sums.size() <= MOST_SUMS) {
                    sums.addAll(sums.stream().map(sum -> sum + entry.amount()).toList());
                }
            }
        }
        return sums.size() <= MOST_SUMS ? sums.contains(wanted) : least <= wanted && wanted <= most;
    }

    /** Whether the last entry of a day is from this layout, or from an unknown one. */
    boolean mayEndIn(LocalDate date, String layout) {
        return !of(date).isEmpty()
                && layout.equals(Objects.requireNonNullElse(of(date).getLast().layout(), layout));
    }

    private List<Entry> of(LocalDate date) {
        return inOrder.getOrDefault(date, List.of());
    }
}
