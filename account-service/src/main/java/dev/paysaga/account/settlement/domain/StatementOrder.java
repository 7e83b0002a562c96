package dev.paysaga.account.settlement.domain;

import dev.paysaga.statements.Line;
import dev.paysaga.statements.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Sorts statements by date, and joins their pages. Within a day, a file keeps its order, and {@link DayOrder} sorts the files. */
final class StatementOrder {

    private StatementOrder() {}

    /** @return the pages of each statement, oldest first */
    static List<List<Statement>> of(Source source, List<List<Statement>> files) {
        var days = new TreeMap<LocalDate, List<List<Statement>>>();
        for (List<Statement> file : files) {
            var own = new TreeMap<LocalDate, List<Statement>>();
            join(file, page -> true)
                    .forEach(pages -> own.computeIfAbsent(end(source, pages.getLast()), any -> new ArrayList<>())
                            .addAll(pages));
            own.forEach((day, pages) ->
                    days.computeIfAbsent(day, any -> new ArrayList<>()).add(pages));
        }
        var ordered = new ArrayList<Statement>();
        // A report that overlaps another is no next page, even if the balances agree.
        Set<Statement> separate = Collections.newSetFromMap(new IdentityHashMap<>());
        for (List<List<Statement>> day : days.values()) {
            separate.addAll(overlapping(day));
            DayOrder.of(day, ordered.isEmpty() ? null : ordered.getLast()).forEach(ordered::addAll);
        }
        return join(ordered, page -> !separate.contains(page));
    }

    /** The first pages of those reports whose first line is also in a report with other content. */
    private static List<Statement> overlapping(List<List<Statement>> files) {
        if (files.size() == 1) {
            return List.of();
        }
        var contents = new HashMap<Place, Set<Integer>>();
        for (Statement page : files.stream().flatMap(List::stream).toList()) {
            List<Place> places = placesOfReport(page);
            int content = places.hashCode();
            places.forEach(place ->
                    contents.computeIfAbsent(place, any -> new HashSet<>()).add(content));
        }
        return files.stream()
                .map(List::getFirst)
                .filter(page -> placesOfReport(page).stream()
                        .limit(1)
                        .anyMatch(
                                first -> contents.getOrDefault(first, Set.of()).size() > 1))
                .toList();
    }

    private static List<Place> placesOfReport(Statement page) {
        return page.format() == Statement.Format.CAMT_052 && page.opening() instanceof Long opening
                ? Place.of(opening, page.lines())
                : List.of();
    }

    /** A bank's file without a date comes last, where the operator's closing balance applies. */
    private static LocalDate end(Source source, Statement statement) {
        if (statement.closingDate() != null || source.type() == Source.Type.BANK) {
            return Objects.requireNonNullElse(statement.closingDate(), LocalDate.MAX);
        }
        return statement.lines().stream()
                .map(Line::bookingDate)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(LocalDate.MIN);
    }

    private static List<List<Statement>> join(List<Statement> pages, Predicate<Statement> mayFollow) {
        var statements = new ArrayList<List<Statement>>();
        for (Statement page : pages) {
            if (statements.isEmpty()
                    || !mayFollow.test(page)
                    || !page.follows(statements.getLast().getLast())) {
                statements.add(new ArrayList<>());
            }
            statements.getLast().add(page);
        }
        return statements;
    }
}
