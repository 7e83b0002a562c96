package dev.paysaga.account.settlement.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.statements.Details;
import dev.paysaga.statements.Line;
import dev.paysaga.statements.Statement;
import dev.paysaga.statements.StatementFiles;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file is written as format, day, opening balance and lines. A dash before or after it marks an intermediate balance. */
class StatementOrderTest {

    private static final LocalDate START = LocalDate.of(2025, 3, 1);
    private static final Source BANK = new Source(
            "main",
            Source.Type.BANK,
            "EUR",
            List.of(),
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            053 1 0 5; 053 2 5 7; 053 3 12 -12; 053 4 0 5                      | 4
            053 1 0 5; 053 1 5 5; 053 1 10 5 -5; 053 1 10 5                    | 5
            053 1 0 25 -25 40-; -053 1 40 25 -25-; -053 1 40 25 -25 70         | 8
            053 1 0 5-; -053 1 5 -5; 053 2 0 5-; -053 2 5 -5                   | 4
            053 1 0 5-; -053 1 5 3-; -053 1 8 -3-; -053 1 5 1 -1               | 5
            053 1 0 25 -25 40-; -053 1 40 25 -25 70; 940 1 0 25 -25 40 25 -25 70 | 6
            053 1 0 5-; -053 1 5 -5; 940 1 0 5-; -940 1 5 -5; 052 1 0 5-       | 2
            052 1 0 5-; 052 1 0 5 7-; 053 1 0 9 7 5; 053 2 21 5                | 4
            052 1 0 5-; -052 1 5 -5-; -052 1 0 5-; -052 1 5 -5                 | 4
            052 1 0 5-; -052 1 5 5-; 053 1 0 5 5 5                             | 3
            """)
    void files_in_any_order_add_each_line_once(String files, int lines) {
        var texts = new ArrayList<>(List.of(files.split("; ")));
        for (int seed = 0; seed < 60; seed++) {
            Collections.shuffle(texts, new Random(seed));

            assertThat(add(new BankHistory(BANK, Map.of(), List.of(), List.of()), texts))
                    .as("%s", texts)
                    .isEqualTo(lines);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            052 1 0 5 -5; 053 1 0 5 -5                | 2 0
            052 1 0 5 -5; 053 1 0 -5 5 9              | 2 1
            052 1 0 5; 052 1 0 5 5; 053 1 0 5 5 5     | 1 1 1
            052 1 0 5-; -052 1 5 5-; 053 1 0 5 5      | 1 1 0
            053 1 0 -5 5; 052 1 0 5; 053 2 0 5        | 2 0 1
            053 1 0 5 3 -3; -052 1 5 3-; 053 2 5 1    | 3 0 1
            """)
    void reports_and_the_statement_of_their_day_add_nothing_twice(String files, String lines) {
        var history = new BankHistory(BANK, Map.of(), List.of(), List.of());

        assertThat(Stream.of(files.split("; ")).map(file -> "" + add(history, List.of(file))))
                .containsExactly(lines.split(" "));
    }

    private static int add(BankHistory history, List<String> texts) {
        List<StatementFiles.File> files = texts.stream()
                .map(text -> new StatementFiles.File("", List.of(statement(text))))
                .toList();
        return history.addAll(SourceStatement.select(BANK, files, null, START).statements(), false).stream()
                .mapToInt(addition -> addition.entries().size())
                .sum();
    }

    /** Each format has its own texts. */
    private static Statement statement(String text) {
        String[] part = text.replaceAll("^-|-$", "").split(" ");
        LocalDate day = START.withDayOfMonth(Integer.parseInt(part[1]));
        var details = new Details(null, part[0], null, null);
        List<Line> lines = Stream.of(part)
                .skip(3)
                .map(amount ->
                        new Line(day, Long.parseLong(amount), 0, null, Line.Kind.OTHER, null, details, List.of()))
                .toList();
        long opening = Long.parseLong(part[2]);
        return new Statement(
                Statement.Format.valueOf((part[0].equals("940") ? "MT" : "CAMT_") + part[0]),
                null,
                "EUR",
                opening,
                opening + lines.stream().mapToLong(Line::amount).sum(),
                day,
                List.of(),
                lines,
                new Statement.Page(text.startsWith("-"), text.endsWith("-")));
    }
}
