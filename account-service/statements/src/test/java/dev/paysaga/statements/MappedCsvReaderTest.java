package dev.paysaga.statements;

import static dev.paysaga.statements.Fixtures.assertRefused;
import static dev.paysaga.statements.Fixtures.mapping;
import static dev.paysaga.statements.Fixtures.one;
import static dev.paysaga.statements.Fixtures.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.charset.Charset;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MappedCsvReaderTest {

    private static final String SIMPLE =
            "'currency': 'EUR', 'columns': {'date': 'Date', 'amount': 'Amount', 'text': 'Text'}";
    private static final String FILE = "Date,Amount,Text\n2025-12-30,12.50,Tea\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            -100         | , | -10000
            1.234,5 €    | , | 123450
            1 234,50-    | , | -123450
            1.234        | , | 123400
            (€1,234.50)  | . | -123450
            EUR −1'234.5 | . | -123450
            +1,23,456.00 | . | 12345600
            .500         | . | 50
            12,50        | . |
            0,125        | . |
            12.505       | . |
            12.50        | , |
            1.2E+3       | . |
            -5-          | . |
            (5           | . |
            5 DR         | . | -500
            5 USD        | . |
            5€50         | . |
            +            | . |
            """)
    void an_amount_is_exact_or_refused(String cell, String decimal, Long amount) {
        String file = FILE.replace("12.50", '"' + cell + '"');
        CsvMapping mapping = mapping(SIMPLE + ", 'decimal': '" + decimal + "'");

        if (amount == null) {
            assertRefused(file, mapping, "malformed: row 2, column 2 (Amount)");
        } else {
            assertThat(one(file, mapping).sum()).isEqualTo(amount);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # above | last     | line break | sum, or none if the file is refused
            12.50   | 125.55   | false      | 13805
            12.50   | 125.5    | false      |
            12.50   | 125      | false      |
            12.50   | -1       | false      |
            12.50   | 1,250    | false      |
            12.50   | 1,250.5  | false      |
            12.50   | 125      | true       | 13750
            12.50   | "125"    | false      | 13750
            12.5    | 125      | false      | 13750
            """)
    void a_file_that_ends_inside_an_amount_is_refused(String above, String last, boolean lineBreak, Long sum) {
        String file =
                "Date;Text;Amount\n2025-12-30;Tea;" + above + "\n2025-12-31;Pot;" + last + (lineBreak ? "\n" : "");
        CsvMapping mapping = mapping(SIMPLE + ", 'delimiter': ';'");

        if (sum == null) {
            assertRefused(file, mapping, "malformed: row 3, column 3 (Amount)");
            assertRefused(file, mapping, "truncated");
        } else {
            assertThat(one(file, mapping).sum()).isEqualTo(sum);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sep=;\nExport\n\nDATE ;amount;Text\n;;\n2025-12-30;12.50;Tea\n  \n",
                "Text\tOther\tAmount\tDate\rTea\t\t\"12.50\"\t2025-12-30",
                "\"Date\", \"Amount\", \"Text\"\n2025-12-30, \"12.50\", =\"Tea\",\n",
                "Date,Amount,Text,Other\n2025-12-30,12.50,Tea,\"a\n:20:b\"\n"
            })
    void the_layout_does_not_change_the_lines(String file) {
        assertThat(one(file, mapping(SIMPLE))).isEqualTo(one(FILE, mapping(SIMPLE)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2025-04-31,1,a    | row 3, column 1 (Date): "2025-04-31" is not a date
            01/02/2025,1,a    | in the format yyyy-MM-dd
            2025-12-31,1      | row 3: found 2 cells
            2025-12-31,1,50,  | row 3: found 4 cells
            2025-12-31,1,"a   | row 3: invalid or truncated CSV
            """)
    void a_bad_row_refuses_the_file(String row, String message) {
        assertRefused(FILE + row, mapping(SIMPLE), message);
    }

    @Test
    void a_file_that_does_not_fit_its_mapping_is_refused() {
        assertRefused(FILE.replace("Amount", "Sum"), mapping(SIMPLE), "\"Amount\" is missing");
        assertRefused(FILE.replace("Text", "Text,Amount"), mapping(SIMPLE), "\"Amount\" occurs twice");
        assertRefused(FILE.replace(',', ';').replace("12.50", "1,250"), mapping(SIMPLE), "ambiguous");
        assertRefused(FILE, mapping(SIMPLE + ", 'minorUnits': true"), "has decimals");
        assertRefused(FILE.replace("Tea", "x".repeat(200_000)), mapping(SIMPLE), "malformed: row 2");
    }

    @Test
    void a_missing_footer_does_not_drop_a_line() {
        String footer = SIMPLE + ", 'skipLast': 1";

        assertThat(one(FILE + "\nDisclaimer\n\n", mapping(footer)).sum()).isEqualTo(1250);
        assertRefused(FILE, mapping(footer), "may be truncated");
        assertThat(one(FILE + "2025-12-31,99,Balance", mapping(footer + ", 'datedFooter': true"))
                        .sum())
                .isEqualTo(1250);
    }

    @Test
    void balances_follow_from_the_accepted_rows_in_booking_order() {
        CsvMapping mapping = mapping("""
                'currency': 'JPY', 'charset': 'Shift_JIS', 'header': false, 'skip': 1, 'newestFirst': true, 'dateFormat': 'd MMM yy',
                'only': {'5': ['Posted']}, 'columns': {'date': 1, 'credit': 2, 'debit': 3, 'balance': 4}""");
        String file = "Title\n4 Jan 26,9,,,Pending\n3 JAN 26,,-20,130,Ｐｏｓｔｅｄ\n2 Jan 26,50円,,,posted.\n";

        Statement statement = StatementReader.read(file.getBytes(Charset.forName("Shift_JIS")), mapping)
                .getFirst();

        assertThat(statement)
                .extracting("opening", "closing", "closingDate")
                .containsExactly(100L, 130L, LocalDate.of(2026, 1, 3));
        assertThat(statement.skipped()).map(SkippedRow::reason).containsExactly(SkippedRow.Reason.FILTERED_OUT);
        assertThat(statement.lines()).extracting(Line::amount).containsExactly(50L, -20L);
    }

    /** Rows have the columns a, b and c. The result is each line's net amount and fee, or a refusal. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'gross': 'a', 'fee': 'b'                |                                | 100,-3, -50,1,        | 97/3 -49/-1
            'gross': 'a', 'fee': 'b'                |                                | 100,3, -50,-1,        | 97/3 -49/-1
            'amount': 'a', 'fee': 'b'               |                                | 97,-3,                | 97/3
            'gross': 'a', 'fee': 'b', 'amount': 'c' |                                | 100,-3,97 -50,1,-49   | 97/3 -49/-1
            'gross': 'a', 'fee': 'b', 'amount': 'c' |                                | 100,-3,103            | 103/-3
            'gross': 'a', 'fee': 'b', 'amount': 'c' | 'signs': {'fee': 'positive'}   | 100,-3,97             | is not gross less fee
            'gross': 'a', 'fee': 'b'                |                                | 100,-3, 100,3,        | set signs.fee
            'gross': 'a', 'fee': 'b'                |                                | -50,-1,               | set signs.fee
            'gross': 'a', 'fee': 'b'                |                                | -50,1,                | set signs.fee
            'gross': 'a', 'fee': 'b', 'kind': 'c'   |                                | 50,15,Won             | set signs.fee
            'gross': 'a', 'fee': 'b'                |                                | -50,0,                | -50/0
            'gross': 'a', 'fee': 'b', 'kind': 'c'   |                                | 50,-15,Won            | set signs.fee
            'gross': 'a', 'fee': 'b', 'kind': 'c'   | 'kinds': {'Sale': 'CHARGE'}    | 100,3,Sale 50,-15,Won | 97/3 65/-15
            'gross': 'a', 'fee': 'b'                | 'signs': {'fee': 'negative'}   | -50,1,                | -49/-1
            'gross': 'a', 'fee': 'b'                | 'signs': {'fee': 'positive'}   | 100,-3,               | 103/-3
            'amount': 'a'                           | 'signs': {'amount': 'negative'} | 40,, -25,,           | -40/0 25/0
            'amount': 'a', 'direction': 'b'         |                                | 25,Bij, 400,af,       | 25/0 -400/0
            'amount': 'a'                           |                                | 25,Bij, 400,Af,       | set columns.direction
            'amount': 'a'                           |                                | 25,Bij, -400,Af,      | 25/0 -400/0
            'amount': 'a'                           | 'signs': {'amount': 'positive'} | 25,C, 400,D,         | 25/0 400/0
            'amount': 'a', 'direction': 'b'         |                                | 25,H, 4,S, 3,C, 2,D,  | 25/0 -4/0 3/0 -2/0
            'amount': 'a', 'direction': 'b'         |                                | 25,CR, -4,DR,         | 25/0 -4/0
            'amount': 'a', 'direction': 'b'         |                                | 4,D, -4,D,            | set signs.debit
            'amount': 'a', 'direction': 'b'         |                                | 4,X,                  | is not a known direction
            'amount': 'a', 'direction': 'b'         | 'directions': {'X': 'debit'}   | 4,X,                  | -4/0
            'gross': 'a', 'fee': 'b', 'direction': 'c' |                             | 100,3,C 50,1,D        | 97/3 -51/1
            'debit': 'a', 'credit': 'b'             |                                | 50,, -50,,            | row 3, column 2 (a)
            'debit': 'a', 'credit': 'b'             |                                | ,50, ,-50,            | set signs.credit
            'debit': 'a', 'credit': 'b'             | 'signs': {'debit': 'positive'} | 50,, -50,, 0,7,       | -50/0 50/0 7/0
            'debit': 'a', 'credit': 'b'             | 'signs': {'debit': 'negative'} | -50,, 50,,            | -50/0 50/0
            'debit': 'a', 'credit': 'b'             |                                | -50,0, 0,-7,          | -50/0 7/0
            """)
    void a_sign_follows_from_the_mapping_or_the_file_or_is_refused(
            String columns, String members, String rows, String result) {
        CsvMapping mapping = mapping("'currency': 'JPY', 'columns': {'date': 'd', " + columns + "}"
                + (members == null ? "" : ", " + members));
        String file = "d,a,b,c" + (" " + rows).replace(" ", "\n2025-12-30,");

        if (result.contains("/")) {
            assertThat(one(file, mapping).lines())
                    .map(line -> line.amount() + "/" + line.fee())
                    .containsExactly(result.split(" ", -1));
        } else {
            assertRefused(file, mapping, result);
        }
    }

    @Test
    void a_card_export_can_state_its_balance_as_a_debt() {
        CsvMapping mapping = mapping("""
                'currency': 'JPY', 'signs': {'amount': 'negative', 'balance': 'negative'},
                'columns': {'date': 'd', 'amount': 'a', 'balance': 'b'}""");

        assertThat(one("d,a,b\n2025-12-30,40,140\n2025-12-31,-25,115", mapping))
                .extracting("opening", "closing")
                .containsExactly(-100L, -115L);
    }

    @Test
    void a_provider_has_one_statement_per_currency_with_fees_and_kinds() {
        String members = """
                'minorUnits': true, 'kinds': {'Sale': 'CHARGE'},
                'columns': {'date': 'd', 'currency': 'c', 'gross': 'g', 'fee': 'f', 'amount': 'n', 'id': 'i', 'reference': 'i', 'kind': 'k'}""";
        String file = "d,c,g,f,n,i,k\n2025-12-30,usd,100,3,97,t1,sale\n2025-12-30,EUR,-5,,-5,t2,Other\n";

        List<Statement> statements = read(file, mapping(members));

        assertThat(statements).extracting(Statement::currency).containsExactly("USD", "EUR");
        assertThat(statements)
                .flatExtracting(Statement::lines)
                .extracting(Line::id, Line::gross, Line::amount, Line::kind)
                .containsExactly(tuple("t1", 100L, 97L, Line.Kind.CHARGE), tuple("t2", -5L, -5L, Line.Kind.OTHER));
        assertThat(List.of(mapping(members), mapping(SIMPLE)))
                .extracting(CsvMapping::describesProvider)
                .containsExactly(true, false);
        assertRefused(file.replace("97", "98"), mapping(members), "not gross less fee");
        assertRefused(file, mapping(members + ", 'currency': 'USD'"), "mixed-currencies: row 3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'delimeter': ';'",
                "'delimiter': ';;'",
                "'decimal': ' '",
                "'skip': -1",
                "'minorUnits': 'yes'",
                "'header': false",
                "'charset': '?'",
                "'dateFormat': 'dd.mm.yyyy'",
                "'dateFormat': 'YYYY-MM-dd'",
                "'kinds': {'a': 'SALE'}",
                "'only': {'a': 'b'}",
                "'signs': {'date': 'negative'}",
                "'signs': {'fee': 'minus'}",
                "'directions': {'a': 'out'}",
                "'currency': 'USD'"
            })
    void an_invalid_member_is_refused_by_name(String member) {
        assertThatThrownBy(() -> mapping(SIMPLE + ", " + member))
                .hasMessageContainingAll("malformed: mapping", member.split("'", 3)[1]);
    }
}
