package dev.paysaga.account.settlement.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.statements.Details;
import dev.paysaga.statements.Line;
import dev.paysaga.statements.SkippedRow;
import dev.paysaga.statements.Statement;
import dev.paysaga.statements.StatementFiles;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BankHistoryTest {

    private static final LocalDate START = LocalDate.of(2025, 3, 3);
    private static final Source BANK = new Source(
            "main",
            Source.Type.BANK,
            "EUR",
            List.of("XX01"),
            START,
            ZoneOffset.UTC,
            0,
            null,
            null,
            null,
            null,
            null,
            null,
            List.of(),
            false);

    private final BankHistory history = new BankHistory(BANK, Map.of(), List.of(), List.of());

    @RepeatedTest(50)
    void overlapping_statements_in_any_order_store_each_line_once(RepetitionInfo seed) {
        var random = new Random(seed.getCurrentRepetition());
        // Few amounts, so that equal lines are common. They are positive, because a gap that adds up to 0 cannot be
        // seen.
        List<Line> all = IntStream.range(0, 40)
                .mapToObj(n -> line(n / 4, 100 + random.nextInt(2), "Payer " + n))
                .toList();
        var files = new ArrayList<SourceStatement>();
        for (int day = 0; day < 10; day++) {
            files.add(statement(all, 4 * Math.max(0, day - random.nextInt(3)), 4 * day + 4));
        }
        var stored = new ArrayList<NewEntry>();
        for (int round = 0; round < files.size(); round++) {
            Collections.shuffle(files, random);
            for (SourceStatement file : files) {
                try {
                    stored.addAll(history.add(file).entries());
                } catch (Refusal gap) {
                    assertThat(gap.gap()).isPositive();
                }
            }
        }

        assertThat(stored).extracting(NewEntry::line).containsExactlyElementsOf(all);
        assertThat(stored).extracting(NewEntry::id).doesNotHaveDuplicates();
    }

    @Test
    void equal_texts_pair_first() {
        history.add(statement(List.of(line(0, 100, "A-1")), 0, 1));

        assertThat(history.add(statement(List.of(line(0, 100, "A-2"), line(0, 100, "a 1")), 0, 2))
                        .entries())
                .extracting(entry -> entry.line().details().text())
                .containsExactly("A-2");
    }

    /** Statements of one day, separated by semicolons: format, opening balance, and lines with amount and text. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            another format of a day that nets to zero | MT940 0 5:a -5:b; CAMT_053 0 -5:y 5:x              | a b
            the same format with other texts          | MT940 0 5:a -5:b; MT940 0 5:c -5:d                 | a b c d
            an overlap in another format              | MT940 0 4:a 5:b -5:c; CAMT_053 4 5:x -5:y 7:d      | a b c ambiguous
            an overlap in the same format             | MT940 0 4:a 5:b -5:c; MT940 4 5:b -5:c 7:d         | a b c d
            a sequel in another format                | MT940 0 5:a -5:b 4:c; CAMT_053 4 5:d -5:e 7:f      | a b c d e f
            a sequel with the same texts              | MT940 0 5:a -5:b 4:c; MT940 4 5:a -5:b 7:d         | a b c ambiguous
            a sequel that repeats the first statement | MT940 0 5:a; MT940 5 -5:b; MT940 0 5:c             | a b c
            a late statement from the middle          | MT940 0 5:a -5:b 4:c; MT940 4 7:f; MT940 4 5:d -5:e | a b c f d e
            a text that the bank has changed          | MT940 0 5:a; MT940 0 5:x 7:b                       | a b
            one changed text on a day that is swept   | MT940 0 5:a 4:b -9:c; MT940 0 5:a 4:x -9:c         | a b c
            a second report with an equal line        | CAMT_052 0 25:a; CAMT_052 25 25:b                  | a b
            the same with an equal text               | CAMT_052 0 25:a; CAMT_052 25 25:a                  | a a
            an overlap that ends with an equal line   | CAMT_052 0 25:a 25:b; CAMT_052 25 25:b 25:c        | a b c
            a report after a gap                      | CAMT_052 0 5:a 5:b -9:c; CAMT_052 5 5:d            | a b c ambiguous
            a changed text on lines that cancel out   | MT940 0 4:a 5:b -5:c; MT940 0 4:a 5:x -5:c         | a b c
            an equal payment on a day with debits     | CAMT_052 0 5:a 9:b 5:c -5:d; CAMT_052 14 5:a       | a b c d a
            a second sweep with the same text         | MT940 0 5:a -5:b; MT940 0 5:c -5:b                 | a b c b
            """)
    void lines_that_cancel_out_are_known_only_if_they_are_the_same(String name, String files, String stored) {
        var texts = new ArrayList<String>();
        for (String file : files.split("; ", -1)) {
            String[] parts = file.split(" ", -1);
            List<Line> lines = Stream.of(parts)
                    .skip(2)
                    .map(part -> part.split(":", 2))
                    .map(part -> line(0, Long.parseLong(part[0]), part[1]))
                    .toList();
            long opening = Long.parseLong(parts[1]);
            long closing = opening + lines.stream().mapToLong(Line::amount).sum();
            var read = new Statement(Statement.Format.valueOf(parts[0]), "XX01", "EUR", opening, closing, START, lines);
            SourceStatement statement = SourceStatement.select(
                            BANK, List.of(new StatementFiles.File("", List.of(read))), null, START)
                    .statements()
                    .getFirst();

            try {
                history.add(statement)
                        .entries()
                        .forEach(entry -> texts.add(entry.line().details().text()));
            } catch (Refusal refusal) {
                texts.add(refusal.reason() == Refusal.Reason.STATEMENT_AMBIGUOUS ? "ambiguous" : "gap");
                continue;
            }

            assertThat(history.add(statement).entries()).as("repeated").isEmpty();
        }
        assertThat(texts).as(name).containsExactly(stored.split(" ", -1));
    }

    @Test
    void a_report_continues_a_day_whose_lines_have_no_known_format() {
        List<BankHistory.Entry> morning = Stream.of(25L, 40L, -25L)
                .map(amount -> new BankHistory.Entry(START, amount, 0, null))
                .toList();
        var stored = new BankHistory(BANK, Map.of(START, 40L), morning, List.of(new StatedBalance(START, 40, null)));
        var evening =
                new Statement(Statement.Format.CAMT_052, "XX01", "EUR", 40L, 65L, START, List.of(line(0, 25, "DEP-2")));

        SourceStatement read = SourceStatement.select(
                        BANK, List.of(new StatementFiles.File("", List.of(evening))), null, START.plusDays(1))
                .statements()
                .getFirst();

        assertThat(stored.add(read).entries()).hasSize(1);
    }

    @Test
    void a_known_period_with_a_line_removed_doubled_or_changed_is_refused() {
        Line one = line(0, 100, "One");
        Line two = line(0, 200, "Two");
        history.add(statement(List.of(one, two), 0, 2));
        history.add(statement(List.of(one, two, line(1, 5, "Next")), 2, 3));

        for (List<Line> damaged : List.of(List.of(one), List.of(one, line(0, 201, "Two")))) {
            assertThatThrownBy(() -> history.add(statement(damaged, 0, damaged.size())))
                    .hasMessageContaining("a gap of");
        }
        var doubled = new Statement(Statement.Format.MT940, "XX01", "EUR", 0L, 300L, START, List.of(one, two, two));
        assertThatThrownBy(() -> SourceStatement.select(
                        BANK, List.of(new StatementFiles.File("", List.of(doubled))), null, START))
                .hasMessageContaining("Export it again");
    }

    @Test
    void lines_before_a_confirmed_balance_must_cancel_out() {
        List<Line> all = List.of(line(0, 100, "In"), line(1, -100, "Out"), line(2, 5, "Next"));
        history.add(statement(all, 2, 3));

        history.add(statement(all, 0, 1));
        assertThatThrownBy(history::requireLatestBalance).hasMessageContaining("adds 1.00 EUR");

        assertThat(history.add(statement(all, 1, 2)).entries()).hasSize(1);
        history.requireLatestBalance();
    }

    /** The lines cancel out, so only their layout shows that their other texts do not make them new. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # mapping                   | charset before | charset after | new lines
            {}                          |                | IBM850        | 0
            {}                          | IBM850         | windows-1252  | 0
            {"charset": "windows-1252"} |                | UTF-8         | 0
            {"charset": "ISO-8859-2"}   |                | windows-1252  | 0
            {}                          |                | windows-1252  | 2
            """)
    void other_texts_make_lines_new_only_if_no_corrected_charset_explains_them(
            String mapping, String before, String after, int added) {
        history.add(inCharset(mapping, before, "KÃ¶ln"));

        assertThat(history.add(inCharset(mapping, after, "Köln")).entries()).hasSize(added);
    }

    private static SourceStatement inCharset(String mapping, String charset, String text) {
        var source = new Source(
                "main",
                Source.Type.BANK,
                "EUR",
                List.of(),
                START,
                ZoneOffset.UTC,
                0,
                mapping,
                charset,
                null,
                null,
                null,
                null,
                List.of(),
                false);
        var file = new Statement(
                Statement.Format.MAPPED_CSV, null, "EUR", 0L, 0L, START, List.of(line(0, 5, text), line(0, -5, text)));
        return SourceStatement.select(source, List.of(new StatementFiles.File("", List.of(file))), null, START)
                .statements()
                .getFirst();
    }

    @Test
    void a_file_yields_the_lines_of_the_source_between_its_start_and_the_closing_date() {
        var undated = new Line(null, 1, 0, null, Line.Kind.OTHER, null, new Details(null, null, null, null), List.of());
        var own = new Statement(
                Statement.Format.MT940,
                "BANK/XX01EUR",
                "EUR",
                null,
                2L,
                START.plusDays(1),
                List.of(line(-1, 7, "Old"), line(5, 1, "Value date"), undated));
        var other = new Statement(Statement.Format.MT940, "XX02", "EUR", 0L, 0L, START, List.of());

        SourceStatement.Selection selected =
                SourceStatement.select(BANK, List.of(new StatementFiles.File("", List.of(other, own))), null, START);

        assertThat(selected.otherAccounts()).containsExactly("XX02 EUR");
        assertThat(selected.statements().getFirst().skipped())
                .containsExactly(new SkippedRow(
                        START.minusDays(1).toString(), SkippedRow.Reason.BEFORE_START, "0.07 EUR | Old"));
        assertThat(selected.statements().getFirst().lines())
                .extracting(Line::bookingDate)
                .containsExactly(START.plusDays(1), START.plusDays(1));
    }

    @Test
    void a_value_date_before_the_start_counts_once_the_opening_balance_is_confirmed() {
        SourceStatement interest = selected(0, 3, line(-1, 7, "Interest"), line(3, 100, "One"));
        assertThatThrownBy(() -> history.add(history.withBackdatedLines(interest)))
                .hasMessageContaining("Change the opening balance to 0.07 EUR");
        history.add(selected(0, 1));

        assertThat(history.add(history.withBackdatedLines(interest)).entries())
                .extracting(
                        entry -> entry.line().bookingDate() + " " + entry.line().amount())
                .containsExactly("2025-03-06 100", "2025-03-06 7");
        assertThat(history.add(history.withBackdatedLines(interest)).entries()).isEmpty();
    }

    @Test
    void a_statement_from_before_the_start_that_opens_with_the_latest_balance_doubles_nothing() {
        history.add(selected(0, 1, line(1, 100, "One")));

        SourceStatement longer = selected(100, 1, line(-1, -100, "Old"), line(1, 100, "One"));

        assertThat(history.add(history.withBackdatedLines(longer)).entries()).isEmpty();
    }

    private static SourceStatement selected(long opening, int closingDay, Line... lines) {
        long closing = opening + Stream.of(lines).mapToLong(Line::amount).sum();
        var file = new Statement(
                Statement.Format.MT940, "XX01", "EUR", opening, closing, START.plusDays(closingDay), List.of(lines));
        return SourceStatement.select(BANK, List.of(new StatementFiles.File("", List.of(file))), null, START)
                .statements()
                .getFirst();
    }

    @Test
    void the_parts_of_a_batch_are_stored_one_by_one_and_count_as_one_entry() {
        var first = new Details("A-1", null, null, null);
        var batch = new Line(
                START,
                300,
                0,
                null,
                Line.Kind.OTHER,
                null,
                first,
                List.of(new Line.Part(100, first), new Line.Part(200, first)));

        List<NewEntry.Row> rows = history.add(statement(List.of(batch), 0, 1))
                .entries()
                .getFirst()
                .rows(BANK);

        assertThat(rows)
                .extracting(row -> row.gross() + " " + row.entryAmount())
                .containsExactly("100 300", "200 null");
        assertThat(rows).extracting(NewEntry.Row::id).doesNotHaveDuplicates();
    }

    private static SourceStatement statement(List<Line> all, int from, int to) {
        long opening = all.subList(0, from).stream().mapToLong(Line::amount).sum();
        long closing = all.subList(0, to).stream().mapToLong(Line::amount).sum();
        return new SourceStatement(
                opening,
                new StatedBalance(SourceStatement.date(all.get(to - 1)), closing, null),
                all.subList(from, to));
    }

    private static Line line(int day, long amount, String text) {
        return new Line(
                START.plusDays(day),
                amount,
                0,
                null,
                Line.Kind.OTHER,
                null,
                new Details(null, text, null, null),
                List.of());
    }
}
