package dev.paysaga.statements;

import static dev.paysaga.statements.Fixtures.assertRefused;
import static dev.paysaga.statements.Fixtures.mapping;
import static dev.paysaga.statements.Fixtures.one;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What banks write into CSV files besides plain rows. */
class BankExportsTest {

    /**
     * Rows are separated by slashes, and have the columns d (date), t (text), a, b and c. @1 is a date. The result has each line's amount
     * and text, then each skipped row's number and reason, then the balances; or it is a part of a refusal.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            # rows without money
            'amount': 'a', 'balance': 'b' |  | @1,Start,,100,/@2,Tea,25,125,          | 25 Tea; 2 NO_AMOUNT; 100..125
            'amount': 'a', 'balance': 'b' |  | @2,Tea,25,,/@2,Day,,125,               | 25 Tea; 3 NO_AMOUNT; 100..125
            'amount': 'a', 'balance': 'b' |  | @2,Tea,25,125,/@2,Available,,99,       | 25 Tea; 3 NO_AMOUNT; 100..125
            'amount': 'a', 'balance': 'b' |  | @2,Tea,25,,/@1,Start,,100,             | 25 Tea; 3 NO_AMOUNT; 75..null
            'amount': 'a', 'balance': 'b' |  | @2,Tea,25,,/,Total,,125,/Page 1,,,,    | 25 Tea; 3 NO_AMOUNT; 4 NO_AMOUNT
            'amount': 'a'                 |  | @2,Tea,25,,/@3,Cake,,30,               | 25 Tea; 3 NO_AMOUNT
            'gross': 'a', 'fee': 'b'      |  | @2,Tea,,3,                             | !row 2, column 3 (a): the value is missing
            'debit': 'a', 'credit': 'b'   |  | @1,Start,,,/Page 1,,,,                 | 0 Start; 3 NO_AMOUNT
            # pending rows
            'amount': 'a'                 |  | Pending,Van,-7,,/@2,Tea,25,,/offen,Bus,-3,, | 25 Tea; 2 NOT_BOOKED; 4 NOT_BOOKED
            'amount': 'a'                 |  | ,Van,-7,,/-,Bus,-3,,/@2,Tea,25,,       | 25 Tea; 2 NOT_BOOKED; 3 NOT_BOOKED
            'amount': 'a'                 |  | @2,Tea,25,,/,Cake,30,,                 | !row 3, column 1 (d): the value is missing
            'amount': 'a'                 |  | Pending 2,Van,-7,,                     | !is not a date
            # continued text
            'amount': 'a'                 |  | @2,Tea,25,,/,green/,hot,,,/@3,Fee,-4,,/,May | 25 Tea green hot; -4 Fee May
            'amount': 'a'                 | 'newestFirst': true | @3,Fee,-4,,/,May/@2,Tea,25,, | 25 Tea; -4 Fee May
            'amount': 'a'                 |  | ,Note/@2,Tea,25,,/Pending,Van,-7,,/,fast | 25 Tea; 2 NO_AMOUNT; 4 NOT_BOOKED; 5 NO_AMOUNT
            'amount': 'a'                 |  | @2,Tea,25,,/,Cake,,30,                 | 25 Tea; 3 NO_AMOUNT
            'amount': 'a'                 | 'only': {'c': ['ok']} | @2,Tea,25,,ok/,green,,,/,hot | 25 Tea; 3 FILTERED_OUT; 4 FILTERED_OUT
            # cut rows
            'amount': 'a'                 |  | @2,Tea,25,,/@3,Fee                     | !row 3: found 2 cells
            'amount': 'a'                 |  | @2,Tea,25,,/,Fee,-4                    | !row 3: found 3 cells
            'amount': 'a'                 |  | @2,Tea,25,,/Pending,Va                 | !row 3: found 2 cells
            # rows that the mapping leaves out
            'amount': 'a'                 | 'skipLast': 2 | @2,Tea,25,,/Pending,Van,-7,,/Thanks | 25 Tea; 3 OUTSIDE_TABLE
            'amount': 3                   | 'header': false, 'skip': 2 | @1,Van,-7,,/@2,Tea,25,, | 25 Tea; 2 OUTSIDE_TABLE
            # dashes
            'debit': 'a', 'credit': 'b', 'balance': 'c' |  | @2,Tea,-,25,–/@3,-,4,$ -,121 | 25 Tea; -4 -; 100..121
            'amount': 'a', 'fee': 'b'     |  | @2,Tea,25,--,/@3,Note,-,-,             | 25 Tea; 3 NO_AMOUNT
            # direction words
            'amount': 'a'                 |  | @2,a,25 CR,,/@2,b,4Dr.,,/@2,c,3(Db),,/@2,d,CR 2,,/@2,e,1 JPY S,, | 25 a; -4 b; -3 c; 2 d; -1 e
            'amount': 'a'                 |  | @2,Tea,25,,/@3,Fee,4 DR,,              | 25 Tea; -4 Fee
            'amount': 'a'                 |  | @2,Tea,25 CR,,/@3,Fee,4,,              | !set signs.amount
            'amount': 'a'                 | 'signs': {'amount': 'negative'} | @2,Tea,25 CR,,/@3,Fee,4,, | 25 Tea; -4 Fee
            'amount': 'a'                 | 'directions': {'Out': 'debit'} | @3,Fee,4 out,, | -4 Fee
            'amount': 'a'                 |  | @3,Fee,4 out,,                         | !is not an amount
            'amount': 'a'                 |  | @3,Fee,4 DR,,/@3,Undo,-4 DR,,          | !set signs.debit
            'amount': 'a'                 |  | @2,Tea,S$ 25,,/@2,Cake,3 Fr.,,         | 25 Tea; 3 Cake
            'amount': 'a', 'balance': 'b' |  | @2,Tea,25,2 CR,/@3,Fee,-4,2 DR,        | 25 Tea; -4 Fee; -23..-2
            'amount': 'a', 'balance': 'b' |  | @2,Tea,25,2 CR,/@3,Fee,-4,2,           | !set signs.balance
            'amount': 'a', 'balance': 'b' |  | @2,Tea,25,-2 CR,                       | !is negative, but marked as a credit
            'amount': 'a', 'direction': 'b' | | @2,Tea,25,Crédit,/@3,Fee,4 DR,Withdrawal, | 25 Tea; -4 Fee
            'amount': 'a', 'direction': 'b' | | @2,Tea,25 DR,C,                       | !both a credit and a debit
            'debit': 'a', 'credit': 'b'   |  | @3,Fee,4 DR,,                          | -4 Fee
            'debit': 'a', 'credit': 'b'   |  | @3,Fee,4 CR,,                          | !both a credit and a debit
            """)
    void a_row_is_a_line_or_continues_one_or_is_listed_as_skipped(
            String columns, String members, String rows, String result) {
        String names = columns.contains(": 3") ? "'date': 1, 'text': 2, " : "'date': 'd', 'text': 't', ";
        CsvMapping mapping = mapping(
                "'currency': 'JPY', 'columns': {" + names + columns + "}" + (members == null ? "" : ", " + members));
        String file = "d,t,a,b,c\n" + rows.replace('/', '\n').replace("@", "2025-12-0");

        if (result.startsWith("!")) {
            assertRefused(file, mapping, result.substring(1));
        } else {
            assertThat(describe(one(file, mapping))).isEqualTo(result);
        }
    }

    private static String describe(Statement statement) {
        return Stream.of(
                        statement.lines().stream()
                                .map(line ->
                                        line.amount() + " " + line.details().text()),
                        statement.skipped().stream().map(row -> row.position().substring(4) + " " + row.reason()),
                        Stream.ofNullable(statement.opening()).map(opening -> opening + ".." + statement.closing()))
                .flatMap(parts -> parts)
                .collect(Collectors.joining("; "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dd MMM yy    | 01 Sept 25      | 9
            dd MMM yy    | 01 SEP. 25      | 9
            dd-MMM-yyyy  | 01-June-2025    | 6
            d MMMM yyyy  | 1 Sep 2025      | 9
            MMM. d, yyyy | Sept. 1, 2025   | 9
            MMM. d, yyyy | May 1, 2025     | 5
            dd.MMM.yy    | 01.Mrz.25       | 3
            d. MMMM yyyy | 1. Dezember 2025 | 12
            d MMM yyyy   | 1 juil. 2025    | 7
            d MMM yyyy   | 1 août 2025     | 8
            d MMM yyyy   | 1 mrt 2025      | 3
            d MMM yyyy   | 1 ene 2025      | 1
            d MMM yyyy   | 1 ott 2025      | 10
            d MMM yyyy   | 1 out. 2025     | 10
            d MMM yyyy   | 1 Ju 2025       |
            d MMM yyyy   | 31 Sept 2025    |
            """)
    void a_month_is_read_in_its_usual_spellings(String format, String cell, Integer month) {
        CsvMapping mapping =
                mapping("'currency': 'JPY', 'dateFormat': '" + format + "', 'columns': {'date': 'd', 'amount': 'a'}");
        String file = "d,a\n\"" + cell + "\",1\n";

        if (month == null) {
            assertRefused(file, mapping, '"' + cell + "\" is not a date");
        } else {
            assertThat(one(file, mapping).lines().getFirst().bookingDate()).isEqualTo(LocalDate.of(2025, month, 1));
        }
    }

    @Test
    void a_long_text_does_not_hide_the_amount_of_a_skipped_row() {
        CsvMapping mapping = mapping("'currency': 'EUR', 'columns': {'date': 'd', 'amount': 'a'}");

        assertThat(one("d,t,a\nPending," + "x".repeat(5000) + ",-7.00\n", mapping)
                        .skipped())
                .map(SkippedRow::text)
                .containsExactly("Pending | " + "x".repeat(40) + "... | -7.00");
    }

    @Test
    void in_any_mix_of_rows_each_amount_is_in_a_line_or_a_skipped_row_unless_the_file_is_refused() {
        CsvMapping mapping = mapping("'currency': 'JPY', 'columns': {'date': 'd', 'text': 't', 'amount': 'a'}");
        int read = 0;
        for (int seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            var file = new StringBuilder("d,t,a,other\n");
            var amounts = new ArrayList<String>();
            for (int row = 0; row < 3; row++) {
                String amount = "777" + row;
                String rest = Fixtures.pick(random, ",%s,", ",%s DR,", ",,%s", ",-,%s", ",,", ",%s", "");
                file.append(Fixtures.pick(random, "2025-12-01", "2025-12-02", "Pending", "", "-"))
                        .append(Fixtures.pick(random, ",", ",Tea"))
                        .append(rest.replace("%s", amount))
                        .append('\n');
                if (rest.contains("%s")) {
                    amounts.add(amount);
                }
            }
            try {
                String result = one(file.toString(), mapping).toString();
                assertThat(amounts).as("seed %d: %s", seed, file).allMatch(result::contains);
                read++;
            } catch (StatementException refused) {
                assertThat(refused).hasMessageContaining("row ");
            }
        }
        assertThat(read).isGreaterThan(100);
    }
}
