package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.settlement.domain.StoredEntries.Compared;
import dev.paysaga.account.settlement.domain.StoredEntries.Likeness;
import dev.paysaga.statements.Line;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds which lines of one statement are new. Banks reuse their references, equal lines on one day are common, and texts differ between
 * formats. So it takes each reading that the balances allow. There are several only if lines cancel out; the texts then decide, and after
 * them the place in the day.
 *
 * <p>An example: a day opened with 100, and has the stored lines +25 "Ada" and -25 "Rent". A report opens and closes with 100, and has the
 * lines +25 and -25. One reading takes both lines as repeated, and another takes both as new. With the texts "Ada" and "Rent", two texts
 * contradict the second reading, so the first wins. With "Bob" and "Tax", the second wins. A report in another format has no comparable texts.
 */
final class Overlap {

    /** More equally good readings than this are not examined. */
    private static final int MOST_TIES = 100;

    /**
     * What is stored, as far as it concerns the statement.
     *
     * @param atEnd the balance at the end of its closing date
     * @param beforeLastDay the balance at the beginning of that date
     * @param beforeFirstDay the balance at the beginning of the date of its earliest line
     * @param latest the date of the latest stated balance
     * @param stated whether a statement has closed with its date and balance
     * @param dayClosed whether no later lines of its closing date are to come
     */
    record Known(
            StoredEntries entries,
            long atEnd,
            long beforeLastDay,
            long beforeFirstDay,
            LocalDate latest,
            boolean stated,
            boolean dayClosed) {}

    sealed interface Result {
        /** @param closes whether the stored lines then end with its closing balance; otherwise it lies within its day */
        record Lines(List<Line> added, boolean closes) implements Result {}

        /** @param amount its closing balance, less the stored lines and those that it has beyond them */
        record Gap(long amount) implements Result {}

        /** The rules that refuse a statement although its balances fit. */
        enum Ambiguous implements Result {
            SEVERAL_READINGS(
                    "its lines cancel out, so the balances fit whether they are new or not, and their texts and order do not decide"),
            TEXTS_CONTRADICT("the balances and the texts disagree about which of its lines are new"),
            NOT_RECOGNIZED("all its amounts are stored, but too few of its texts are"),
            OUT_OF_ORDER("the stored lines with its amounts have another order or place in the day");

            private final String cause;

            Ambiguous(String cause) {
                this.cause = cause;
            }

            String explain() {
                return cause + " (rule " + name() + ")";
            }
        }
    }

    /**
     * @param added the number of new lines
     * @param doubts the lines whose text contradicts it
     */
    private record Reading(
            int added, int doubts, boolean closes, Supplier<List<Line>> repeated, Supplier<List<Line>> fresh) {}

    private final SourceStatement statement;
    private final StatedBalance closing;
    private final Known known;
    private final List<Compared> lines;
    private final long opening;

    Overlap(SourceStatement statement, StatedBalance closing, Known known) {
        this.statement = statement;
        this.closing = closing;
        this.known = known;
        this.lines = known.entries().compare(statement.lines(), statement.layout());
        this.opening = closing.amount() - sum(statement.lines());
    }

    /** Whether each line has a stored entry with its date and amount. */
    boolean isCovered() {
        return lines.stream().allMatch(Compared::paired);
    }

    long gap() {
        return closing.amount() - Math.addExact(known.atEnd(), sum(where(line -> !line.paired())));
    }

    Result resolve() {
        var readings = new ArrayList<Reading>();
        Optional<Reading> paired = byPairs();
        paired.ifPresent(readings::add);
        List<Reading> continuing = continuing(paired.filter(this::isInPlace).isPresent());
        for (Reading other : continuing) {
            if (paired.isEmpty()
                    || (other.added() != paired.get().added() && repeatsLastOrNone(other, continuing.size()))) {
                readings.add(other);
            }
        }
        inserted().ifPresent(readings::add);
        if (readings.isEmpty()) {
            return new Result.Gap(gap());
        }
        Reading chosen = choose(readings).orElse(null);
        if (chosen == null) {
            return Result.Ambiguous.SEVERAL_READINGS;
        }
        return guess(chosen) instanceof Result.Ambiguous rule
                ? rule
                : new Result.Lines(chosen.fresh().get(), chosen.closes());
    }

    /** A statement repeats the last stored lines or none, so its repeated lines cannot end in the middle of the stored ones. */
    private boolean repeatsLastOrNone(Reading reading, int readings) {
        return reading.added() == lines.size()
                || (readings <= MOST_TIES
                        && !beginsDay()
                        && known.entries().endWith(reading.repeated().get()));
    }

    /** Every line that can be a stored one is. This reading needs no order. */
    private Optional<Reading> byPairs() {
        List<Line> pairs = where(Compared::paired);
        List<Line> rest = where(line -> !line.paired());
        boolean closes = gap() == 0;
        return closes || sum(rest) == 0 && (rest.isEmpty() || known.dayClosed()) && isReached(pairs)
                ? Optional.of(new Reading(
                        rest.size(),
                        count(line -> line.paired() && line.likeness() == Likeness.OTHER_TEXT),
                        closes,
                        () -> pairs,
                        () -> rest))
                : Optional.empty();
    }

    /**
     * The first lines repeat stored ones, and the others follow the latest balance. Equal lines may come after those that it repeats.
     *
     * @param explained whether it has a plain reading, so that lines of earlier days cannot be new
     */
    private List<Reading> continuing(boolean explained) {
        var readings = new ArrayList<Reading>();
        // An operator's closing balance can be mistyped, so it alone does not make equal lines new.
        if (closing.date().isBefore(known.latest()) || statement.opening() == null && gap() != 0) {
            return readings;
        }
        List<Line> all = statement.lines();
        int earliestSplit = 0;
        for (int i = 0; i < all.size(); i++) {
            earliestSplit = SourceStatement.date(all.get(i)).isBefore(known.latest()) ? i + 1 : earliestSplit;
        }
        long balance = opening;
        int doubts = count(line -> line.likeness() == Likeness.SAME);
        for (int i = 0; i < all.size(); i++) {
            int split = i;
            if (balance == known.atEnd() && (split >= earliestSplit || split == 0 && !explained)) {
                readings.add(new Reading(
                        all.size() - split,
                        doubts,
                        true,
                        () -> all.subList(0, split),
                        () -> all.subList(split, all.size())));
            }
            Compared line = lines.get(i);
            if (!line.fits()) {
                break;
            }
            balance += line.line().amount();
            doubts += line.likeness() == Likeness.SAME ? -1 : line.likeness() == Likeness.OTHER_TEXT ? 1 : 0;
        }
        return readings;
    }

    /** All lines belong before the latest balance. They cancel out, so it did not show that they were missing. */
    private Optional<Reading> inserted() {
        List<Line> all = statement.lines();
        int same = count(line -> line.likeness() == Likeness.SAME);
        boolean last = closing.amount() == known.atEnd();
        boolean cancelOutInOneDay = sum(all) == 0
                && all.stream().map(SourceStatement::date).distinct().count() == 1;
        boolean looksNew = hasOtherTexts() && (same == 0 || !statement.isPart());
        return cancelOutInOneDay && looksNew && precedesLatestBalance(last)
                ? Optional.of(new Reading(all.size(), same, last, List::of, () -> all))
                : Optional.empty();
    }

    /** @param last whether the statement closes with the balance at the end of its day */
    private boolean precedesLatestBalance(boolean last) {
        return last ? closing.date().isBefore(known.latest()) : known.dayClosed() && isReached(List.of());
    }

    private Optional<Reading> choose(List<Reading> readings) {
        int fewest = readings.stream().mapToInt(Reading::doubts).min().orElseThrow();
        List<Reading> best = readings.stream()
                .filter(reading -> reading.doubts() == fewest)
                .sorted(Comparator.comparingInt(Reading::added))
                .toList();
        if (best.size() > 1 && fewest > 0) {
            return Optional.of(best.getLast()).filter(reading -> reading.added() == lines.size());
        }
        if (best.size() == 1) {
            Reading only = best.getFirst();
            boolean unrivaled =
                    readings.size() > MOST_TIES || readings.size() == 1 || (isInPlace(only) && !isMoved(only));
            List<Reading> others = unrivaled
                    ? List.of()
                    : readings.stream()
                            .filter(other -> !other.equals(only) && isInPlace(other))
                            .toList();
            // The order of an unfinished day is the bank's own, so lines that it has elsewhere are other payments.
            return others.isEmpty()
                    ? Optional.of(only)
                    : Optional.of(others.getFirst())
                            .filter(other -> others.size() == 1 && only.added() == 0 && !known.dayClosed());
        }
        if (beginsDay() || known.dayClosed() && statement.isPart()) {
            return Optional.of(best.getFirst());
        }
        List<Reading> inPlace = best.size() > MOST_TIES
                ? best
                : best.stream().filter(this::isInPlace).toList();
        return inPlace.size() == 1 ? Optional.of(inPlace.getFirst()) : Optional.empty();
    }

    /**
     * A part of a day may as well follow a gap, unless its texts or its order show which of its lines are repeated.
     *
     * @return why the reading is only a guess; null if it is certain
     */
    private Result.@Nullable Ambiguous guess(Reading reading) {
        if (!statement.isPart() && !statement.continued()) {
            return null;
        }
        List<Line> repeated = reading.repeated().get();
        boolean fromStart = opening == known.beforeFirstDay();
        if (reading.doubts() > 0 && (!fromStart && !repeated.isEmpty() || doublesAnEntry(reading))) {
            return Result.Ambiguous.TEXTS_CONTRADICT;
        }
        if (repeated.isEmpty()) {
            return null;
        }
        if (reading.added() == 0) {
            boolean needsTexts = statement.isPart() && !(fromStart && reading.closes());
            return hasOtherTexts() || (needsTexts && !isRecognized()) ? Result.Ambiguous.NOT_RECOGNIZED : null;
        }
        boolean needsOrder =
                hasOtherTexts() || !beginsDay() && count(line -> line.likeness() == Likeness.SAME) < repeated.size();
        boolean repeatedComeFirst = repeated.equals(statement.lines().subList(0, repeated.size()));
        return isInPlace(reading) && (repeatedComeFirst || !needsOrder) ? null : Result.Ambiguous.OUT_OF_ORDER;
    }

    /** Whether the reading takes all lines as repeated, although the stored lines with the same texts are elsewhere in the day. */
    private boolean isMoved(Reading reading) {
        return reading.added() == 0
                && opening != known.beforeFirstDay()
                && count(line -> line.likeness() == Likeness.SAME) == lines.size()
                && !known.entries().hasAnyInPlace(closing.date(), opening - known.beforeLastDay(), statement.lines());
    }

    private boolean doublesAnEntry(Reading reading) {
        long before = opening + sum(reading.repeated().get()) - known.beforeLastDay();
        return known.entries()
                .hasAnyInPlace(closing.date(), before, reading.fresh().get());
    }

    /** Half of the texts suffice, because banks complete the texts of a few lines in a later report. */
    private boolean isRecognized() {
        return known.dayClosed() || 2 * count(line -> line.likeness() == Likeness.SAME) >= lines.size();
    }

    /** Whether the stored entries have its known lines where its opening balance puts them. */
    private boolean isInPlace(Reading reading) {
        List<Line> repeated = reading.repeated().get();
        if (opening == known.beforeFirstDay()) {
            return true;
        }
        // Equal amounts alone do not show that a new line belongs before a known one.
        if (count(line -> line.likeness() == Likeness.SAME) == repeated.size()
                && !repeated.equals(statement.lines().subList(0, repeated.size()))) {
            return reading.closes() && known.entries().endWithTexts(repeated);
        }
        return reading.closes() && known.entries().endWith(repeated)
                || known.entries().containRun(closing.date(), opening - known.beforeLastDay(), repeated);
    }

    /** Whether the stored lines of its last day can pass through its closing balance. */
    private boolean isReached(List<Line> repeated) {
        long ownOnLastDay = sum(statement.lines().stream()
                .filter(line -> SourceStatement.date(line).equals(closing.date()))
                .toList());
        return known.stated()
                || statement.continued()
                        && known.entries()
                                .canAddUpTo(
                                        closing.date(),
                                        closing.amount() - known.beforeLastDay() - ownOnLastDay,
                                        repeated);
    }

    /** A statement that opens with the balance of a day's beginning has all earlier lines of its last day. A report of one day need not. */
    private boolean beginsDay() {
        return opening == known.beforeFirstDay()
                && (!statement.isPart()
                        || statement.lines().stream()
                                .anyMatch(line -> SourceStatement.date(line).isBefore(closing.date())));
    }

    /** Whether most paired lines have another text than their entry. Fewer are the bank's corrections of known lines. */
    private boolean hasOtherTexts() {
        int other = count(line -> line.paired() && line.likeness() == Likeness.OTHER_TEXT);
        return other > 0 && other >= count(line -> line.likeness() == Likeness.SAME);
    }

    private List<Line> where(Predicate<Compared> condition) {
        return lines.stream().filter(condition).map(Compared::line).toList();
    }

    private int count(Predicate<Compared> condition) {
        return (int) lines.stream().filter(condition).count();
    }

    static long sum(List<Line> lines) {
        return lines.stream().mapToLong(Line::amount).sum();
    }
}
