package dev.paysaga.statements;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Groups the rows of a mapped CSV file into one statement per currency, with the balances that they state. */
final class CsvStatements {

    /** @param isLine false for a row that has only a date and a balance */
    record Entry(Currency currency, Line line, @Nullable Long balance, boolean isLine) {

        Entry with(long amount, long fee, Details details) {
            return new Entry(
                    currency,
                    new Line(
                            line.bookingDate(),
                            amount,
                            fee,
                            line.id(),
                            line.kind(),
                            line.category(),
                            details,
                            line.parts()),
                    balance,
                    isLine);
        }
    }

    /** @param currency as its cell begins */
    record Skipped(String currency, SkippedRow row) {}

    private CsvStatements() {}

    /**
     * @param entries oldest first
     * @param certain a currency that has a statement even without entries
     */
    static List<Statement> of(List<Entry> entries, List<Skipped> skipped, @Nullable Currency certain) {
        var byCurrency = new LinkedHashMap<String, List<Entry>>();
        entries.forEach(entry -> byCurrency
                .computeIfAbsent(entry.currency.getCurrencyCode(), code -> new ArrayList<>())
                .add(entry));
        if (certain != null) {
            byCurrency.putIfAbsent(certain.getCurrencyCode(), List.of());
        }
        if (byCurrency.isEmpty()) {
            return List.of();
        }
        Map<String, List<SkippedRow>> rows = skipped.stream()
                .collect(Collectors.groupingBy(
                        each -> {
                            String code = each.currency.toUpperCase(Locale.ROOT);
                            return byCurrency.containsKey(code)
                                    ? code
                                    : byCurrency.sequencedKeySet().getFirst();
                        },
                        Collectors.mapping(Skipped::row, Collectors.toList())));
        return byCurrency.entrySet().stream()
                .map(group -> statement(group.getKey(), group.getValue(), rows.getOrDefault(group.getKey(), List.of())))
                .toList();
    }

    /**
     * Some banks state a balance only in the last row of each day, and others only in rows of their own. Such a row can be out of order
     * or include pending amounts, so it counts only if no line has a balance.
     */
    private static Statement statement(String currency, List<Entry> all, List<SkippedRow> skipped) {
        List<Entry> lines = all.stream().filter(Entry::isLine).toList();
        List<Entry> entries = lines.stream().anyMatch(line -> line.balance != null) ? lines : all;
        Long opening = null;
        long sum = 0;
        for (Entry entry : entries) {
            sum += entry.line.amount();
            if (entry.balance != null) {
                opening = entry.balance - sum;
                break;
            }
        }
        Entry last = entries.isEmpty() ? null : entries.getLast();
        if (last != null && !last.isLine && isBeforeALine(date(last), lines)) {
            last = null;
        }
        return new Statement(
                Statement.Format.MAPPED_CSV,
                null,
                currency,
                opening,
                last == null ? null : last.balance,
                last == null || last.balance == null ? null : date(last),
                skipped,
                lines.stream().map(Entry::line).toList(),
                Statement.Page.ONLY);
    }

    private static boolean isBeforeALine(LocalDate date, List<Entry> lines) {
        return lines.stream().anyMatch(line -> date(line).isAfter(date));
    }

    private static LocalDate date(Entry entry) {
        return Objects.requireNonNull(entry.line.bookingDate());
    }
}
