package dev.paysaga.account.settlement.domain;

import dev.paysaga.statements.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sorts the files of one day by their overlaps and balances, since their names need not tell the time. */
final class DayOrder {

    /** With more files, the search for a way back to a balance would take too long. */
    private static final int MOST_SEARCHED = 200;

    /** What one file has about the day. */
    private static final class Run {
        final List<Statement> pages;

        /** The runs that are still to be taken, and have its first line after lines of their own. */
        final Set<Run> earlier = new HashSet<>();

        Run(List<Statement> pages) {
            this.pages = pages;
        }

        Statement first() {
            return pages.getFirst();
        }

        @Nullable
        Long opening() {
            return first().opening();
        }

        @Nullable
        Long closing() {
            return pages.getLast().closing();
        }

        boolean changesBalance() {
            return !Objects.equals(opening(), closing());
        }

        boolean endsStatement() {
            return first().page().follows() && !pages.getLast().page().continues();
        }

        /** 0 for the next page, 1 for the next statement, 2 for a later page that opens with the same balance, otherwise 3. */
        int distance(@Nullable Statement previous) {
            if (previous == null || !Objects.equals(opening(), previous.closing())) {
                return 3;
            }
            return !first().page().follows() ? 1 : first().follows(previous) ? 0 : 2;
        }

        /** Empty without an opening balance. */
        List<Place> places() {
            return opening() instanceof Long opening
                    ? Place.of(
                            opening,
                            pages.stream()
                                    .flatMap(page -> page.lines().stream())
                                    .toList())
                    : List.of();
        }
    }

    private DayOrder() {}

    /**
     * @param files the pages of each
     * @param before the last page of an earlier day
     */
    static List<List<Statement>> of(List<List<Statement>> files, @Nullable Statement before) {
        if (files.size() == 1) {
            return files;
        }
        var runs = new ArrayList<>(files.stream().map(Run::new).toList());
        findOverlaps(runs);
        var ordered = new ArrayList<List<Statement>>();
        while (!runs.isEmpty()) {
            Run next = next(runs, ordered.isEmpty() ? before : ordered.getLast().getLast());
            runs.remove(next);
            runs.forEach(run -> run.earlier.remove(next));
            ordered.add(next.pages);
        }
        return ordered;
    }

    private static void findOverlaps(List<Run> runs) {
        var beginning = new HashMap<Place, List<Run>>();
        for (Run run : runs) {
            run.places().stream()
                    .limit(1)
                    .forEach(first -> beginning
                            .computeIfAbsent(first, any -> new ArrayList<>())
                            .add(run));
        }
        for (Run run : runs) {
            run.places().stream()
                    .skip(1)
                    .distinct()
                    .flatMap(place -> beginning.getOrDefault(place, List.of()).stream())
                    .filter(later -> !later.equals(run))
                    .forEach(later -> later.earlier.add(run));
        }
    }

    private static Run next(List<Run> runs, @Nullable Statement previous) {
        var surplus = new HashMap<@Nullable Long, Integer>(); // how often a balance is left more than it is reached
        var byOpening = new HashMap<@Nullable Long, List<Run>>();
        for (Run run : runs) {
            byOpening.computeIfAbsent(run.opening(), any -> new ArrayList<>()).add(run);
            surplus.merge(run.opening(), 1, Integer::sum);
            surplus.merge(run.closing(), -1, Integer::sum);
        }
        return Collections.min(
                runs,
                Comparator.<Run, Boolean>comparing(run -> !run.earlier.isEmpty())
                        .thenComparingInt(run -> run.distance(previous))
                        .thenComparing(run -> surplus.getOrDefault(run.opening(), 0) <= 0)
                        .thenComparing(run -> run.first().page().follows())
                        .thenComparing(Run::endsStatement)
                        .thenComparing(run -> runs.size() <= MOST_SEARCHED && !leadsBack(run, byOpening))
                        .thenComparing(Run::changesBalance));
    }

    /** Whether the balance can return to its opening one. Such a run goes first, because the others would leave it behind. */
    private static boolean leadsBack(Run run, Map<@Nullable Long, List<Run>> byOpening) {
        var seen = new HashSet<>(Set.of(run));
        for (var open = new ArrayDeque<>(seen); !open.isEmpty(); ) {
            Long closing = open.remove().closing();
            if (Objects.equals(closing, run.opening())) {
                return true;
            }
            byOpening.getOrDefault(closing, List.of()).stream()
                    .filter(seen::add)
                    .forEach(open::add);
        }
        return false;
    }
}
