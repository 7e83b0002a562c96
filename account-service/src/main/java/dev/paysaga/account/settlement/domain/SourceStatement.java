package dev.paysaga.account.settlement.domain;

import dev.paysaga.statements.Details;
import dev.paysaga.statements.Line;
import dev.paysaga.statements.SkippedRow;
import dev.paysaga.statements.Statement;
import dev.paysaga.statements.StatementFiles;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A statement that belongs to a source, with only the lines since its start. Each line has a date.
 *
 * @param skipped its other rows and lines
 * @param earlier the skipped lines from before the start, dated at the statement's end
 * @param layout its format and charset, and for other CSV its mapping. Only within one layout does a line always have the same text
 * @param follows whether it begins with an intermediate balance, and its previous page is not in the file
 * @param continued whether it ends with an intermediate balance, and its next page is not in the file
 * @param file the name of the file with its last page; empty if that has none
 */
public record SourceStatement(
        @Nullable Long opening,
        @Nullable StatedBalance closing,
        List<Line> lines,
        List<SkippedRow> skipped,
        List<Line> earlier,
        @Nullable String layout,
        boolean follows,
        boolean continued,
        String file) {

    /** A later date is a mistake, and its balance would count as the latest one. */
    private static final int MAX_DAYS_AHEAD = 366;

    private static final int MAX_OTHER_ACCOUNTS = 100;

    public SourceStatement(@Nullable Long opening, @Nullable StatedBalance closing, List<Line> lines) {
        this(opening, closing, lines, List.of(), List.of(), null, false, false, "");
    }

    /** @param otherAccounts the first accounts and currencies whose statements were skipped */
    public record Selection(List<SourceStatement> statements, List<String> otherAccounts) {}

    /**
     * Selects the statements of a source from some files, oldest first, and joins their pages.
     *
     * @param given the operator's closing balance for the last statement
     * @throws Refusal if there is none, or one of them cannot be imported
     */
    public static Selection select(
            Source source, List<StatementFiles.File> files, @Nullable StatedBalance given, LocalDate today) {
        var names = new IdentityHashMap<Statement, String>();
        files.forEach(file -> file.statements().forEach(page -> names.put(page, file.name())));
        List<String> others = files.stream()
                .flatMap(file -> file.statements().stream())
                .filter(statement -> !belongs(source, statement))
                .map(statement -> Objects.requireNonNullElse(statement.account(), "CSV") + " " + statement.currency())
                .distinct()
                .limit(MAX_OTHER_ACCOUNTS)
                .toList();
        List<List<Statement>> own = StatementOrder.of(
                source,
                files.stream()
                        .sorted(Comparator.comparing(StatementFiles.File::name))
                        .map(file -> file.statements().stream()
                                .filter(page -> belongs(source, page))
                                .toList())
                        .toList());
        if (names.isEmpty() && given != null) {
            own = List.of(List.of(
                    new Statement(Statement.Format.MAPPED_CSV, null, source.currency(), null, null, null, List.of())));
        }
        if (own.isEmpty()) {
            throw new Refusal(
                    Refusal.Reason.NO_STATEMENT,
                    "The file has no statement of the " + source.type().name().toLowerCase(Locale.ROOT) + " source "
                            + source.name() + " in " + source.currency()
                            + (others.isEmpty() ? "." : ", only of: " + String.join(", ", others) + "."));
        }
        var selected = new ArrayList<SourceStatement>();
        for (List<Statement> pages : own) {
            var read = new ArrayList<SourceStatement>();
            for (Statement page : pages) {
                boolean last = selected.size() == own.size() - 1 && read.size() == pages.size() - 1;
                String file = names.getOrDefault(page, "");
                Refusal.naming(file, () -> read.add(of(source, page, file, last ? given : null, today)));
            }
            selected.add(read.size() == 1 ? read.getFirst() : join(read));
        }
        return new Selection(selected, others);
    }

    private static SourceStatement join(List<SourceStatement> pages) {
        SourceStatement last = pages.getLast();
        return new SourceStatement(
                pages.getFirst().opening,
                last.closing,
                pages.stream().flatMap(page -> page.lines.stream()).toList(),
                pages.stream().flatMap(page -> page.skipped.stream()).toList(),
                pages.stream().flatMap(page -> page.earlier.stream()).toList(),
                last.layout,
                pages.getFirst().follows,
                last.continued,
                last.file);
    }

    static LocalDate date(Line line) {
        return Objects.requireNonNull(line.bookingDate());
    }

    private static boolean belongs(Source source, Statement statement) {
        boolean bank = source.type() == Source.Type.BANK;
        String account = statement.account();
        return statement.currency().equals(source.currency())
                && switch (statement.format()) {
                    case CAMT_053, CAMT_052, MT940 -> bank && (account == null || source.hasNumber(account));
                    case STRIPE_CSV -> !bank;
                    case MAPPED_CSV -> true;
                };
    }

    private static SourceStatement of(
            Source source, Statement statement, String file, @Nullable StatedBalance given, LocalDate today) {
        Optional<LocalDate> last = statement.lines().stream()
                .map(Line::bookingDate)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder());
        StatedBalance closing = closing(source, statement, given, last);
        LocalDate end = closing == null ? last.orElse(today) : closing.date();
        if (end.isAfter(today.plusDays(MAX_DAYS_AHEAD))) {
            throw new Refusal(
                    Refusal.Reason.MALFORMED, "The statement ends on " + end + ", more than a year from now.");
        }
        if (closing != null
                && (statement.page().continues()
                        || statement.format() == Statement.Format.CAMT_052 && !end.isBefore(today))) {
            closing = new StatedBalance(end, closing.amount(), null, true);
        }
        Long opening = statement.opening();
        if (opening != null && closing != null && opening + statement.sum() != closing.amount()) {
            throw new Refusal(
                    Refusal.Reason.STATEMENT_UNBALANCED,
                    "The statement of " + end + " opens with " + source.format(opening) + " and has lines of "
                            + source.format(statement.sum()) + ", but closes with " + source.format(closing.amount())
                            + ". Export it again.");
        }
        List<Line> lines = statement.lines().stream()
                .map(line -> notAfter(end, line))
                .filter(line -> !date(line).isBefore(source.startDate()))
                .toList();
        return new SourceStatement(
                opening,
                end.isBefore(source.startDate()) ? null : closing,
                lines,
                skipped(source, statement, file, end),
                statement.lines().stream()
                        .filter(line ->
                                line.bookingDate() instanceof LocalDate date && date.isBefore(source.startDate()))
                        .map(line -> dated(end, line))
                        .toList(),
                layout(source, statement.format()),
                statement.page().follows(),
                statement.page().continues() || statement.format() == Statement.Format.CAMT_052,
                file);
    }

    private static List<SkippedRow> skipped(Source source, Statement statement, String file, LocalDate end) {
        var skipped = new ArrayList<SkippedRow>();
        String prefix = file.isEmpty() ? "" : file + ", ";
        statement
                .skipped()
                .forEach(row -> skipped.add(new SkippedRow(prefix + row.position(), row.reason(), row.text())));
        for (Line line : statement.lines()) {
            LocalDate date = date(notAfter(end, line));
            if (date.isBefore(source.startDate())) {
                Details details = line.details();
                skipped.add(SkippedRow.of(
                        prefix + date,
                        SkippedRow.Reason.BEFORE_START,
                        Stream.of(
                                        source.format(line.amount()),
                                        details.counterparty(),
                                        details.reference(),
                                        details.text())
                                .filter(Objects::nonNull)));
            }
        }
        return skipped;
    }

    /**
     * Stored imports were read in the mapping's charset, or else as UTF-8 or windows-1252. Another charset can give their lines other texts.
     */
    private static String layout(Source source, Statement.Format format) {
        String charset = source.charset();
        boolean inMapping = String.valueOf(source.mapping()).contains("\"charset\"");
        boolean sameTexts = charset == null
                || (!inMapping && (charset.startsWith("UTF-") || charset.equals("windows-1252")))
                || format == Statement.Format.CAMT_052;
        return format
                + (format == Statement.Format.MAPPED_CSV ? "/" + Objects.hashCode(source.mapping()) : "")
                + (sameTexts ? "" : "/" + charset);
    }

    /** The days whose stored lines it must be compared with. */
    public Stream<LocalDate> dates() {
        return Stream.concat(
                Stream.concat(lines.stream(), earlier.stream()).map(SourceStatement::date),
                closing == null ? Stream.empty() : Stream.of(closing.date()));
    }

    /** Whether it is an intraday report, which can end after any line of its day. */
    boolean isReport() {
        return Statement.Format.CAMT_052.name().equals(layout);
    }

    /** Whether it can begin after any line of its day. */
    boolean isPart() {
        return follows || isReport();
    }

    SourceStatement withEarlierLines() {
        return new SourceStatement(
                opening,
                closing,
                Stream.concat(lines.stream(), earlier.stream()).toList(),
                skipped.stream()
                        .filter(row -> row.reason() != SkippedRow.Reason.BEFORE_START)
                        .toList(),
                List.of(),
                layout,
                follows,
                continued,
                file);
    }

    private static @Nullable StatedBalance closing(
            Source source, Statement statement, @Nullable StatedBalance given, Optional<LocalDate> lastLine) {
        Long stated = statement.closing();
        LocalDate date = statement.closingDate() == null ? lastLine.orElse(null) : statement.closingDate();
        if (given == null) {
            if (stated != null && date != null) {
                return new StatedBalance(date, stated, null);
            }
            if (source.type() == Source.Type.BANK) {
                throw new Refusal(
                        Refusal.Reason.CLOSING_BALANCE_NEEDED,
                        "The file has no closing balance. State the balance and its date.");
            }
            return null;
        }
        if (stated != null && stated != given.amount()) {
            throw new Refusal(
                    Refusal.Reason.STATEMENT_UNBALANCED,
                    "The file closes with " + source.format(stated) + ", not with " + source.format(given.amount())
                            + ".");
        }
        if (date != null && date.isAfter(given.date())) {
            throw new Refusal(
                    Refusal.Reason.STATEMENT_UNBALANCED,
                    "The file reaches " + date + ", so a balance of " + given.date() + " does not close it.");
        }
        return given;
    }

    /** A closing balance includes all lines of its statement, also those without a date or with a later value date. */
    private static Line notAfter(LocalDate end, Line line) {
        LocalDate date = line.bookingDate();
        return date != null && !date.isAfter(end) ? line : dated(end, line);
    }

    private static Line dated(LocalDate date, Line line) {
        return new Line(
                date, line.amount(), line.fee(), line.id(), line.kind(), line.category(), line.details(), line.parts());
    }
}
