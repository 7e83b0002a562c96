package dev.paysaga.statements;

import static dev.paysaga.statements.Fixtures.MT940;
import static dev.paysaga.statements.Fixtures.assertRefused;
import static dev.paysaga.statements.Fixtures.one;
import static dev.paysaga.statements.Fixtures.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Mt940ReaderTest {

    @Test
    void balances_and_structured_details_are_read() {
        Statement statement = one(MT940);

        assertThat(statement)
                .extracting("account", "currency", "opening", "closing", "closingDate")
                .containsExactly("DE01", "EUR", -1000L, 1010L, LocalDate.of(2025, 12, 31));
        assertThat(statement.lines())
                .extracting(Line::details)
                .containsExactly(
                        new Details("E-1", "CREDIT EREF+E-1 SVWZ+Top-up of wallet DEP-1001", "Café Ltd", "DE02"),
                        new Details("E-2", "/EREF/E-2//CNTP/NL03/BANKNL2A/Supplier//", "Supplier", "NL03"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            251230C0,7NTRF             |    70 | 2025-12-30
            251230DR001,NTRF           |  -100 | 2025-12-30
            251230RCR1,00NTRF          |  -100 | 2025-12-30
            251230RD1,00 NTRF          |   100 | 2025-12-30
            251230    CD500NTRF        | 50000 | 2025-12-30
            2601011231C1,NTRF          |   100 | 2025-12-31
            2512310102C1,NTRF          |   100 | 2026-01-02
            240230C1,NTRF              |   100 | 2024-02-29
            251230C25.50NTRF           |  2550 | 2025-12-30
            251230C25,00//B-1          |  2500 | 2025-12-30
            991231CR~1,NTRF            |   100 | 1999-12-31
            """)
    void an_entry_has_a_signed_amount_and_a_booking_date(String entry, long amount, LocalDate date) {
        assertThat(withEntries(entry.replace('~', '\n')))
                .extracting(Line::amount, Line::bookingDate)
                .containsExactly(tuple(amount, date));
    }

    @Test
    void two_at_signs_end_lines_only_in_a_file_that_begins_so() {
        String lines = MT940.substring(MT940.indexOf(":20:"));

        assertThat(List.of(
                        lines.replace("\n", "@@"),
                        "@@" + lines.replace("\n", "@@") + "\r\n",
                        lines.replace("Ltd", "Ltd@").replace("\n", "@@")))
                .allSatisfy(file -> assertThat(one(file)).isEqualTo(one(MT940)));
        assertThat(one(MT940.replace("Ltd", "a@@:60F:"))
                        .lines()
                        .getFirst()
                        .details()
                        .counterparty())
                .isEqualTo("Café a@@:60F:");
        assertRefused("d,t\n1,@@:20:@@:60F:\n", "mapping-needed");
    }

    @Test
    void balances_can_have_a_decimal_point() {
        assertThat(one(MT940.replace(',', '.'))).isEqualTo(one(MT940));
    }

    @ParameterizedTest
    @CsvSource({">", "<", "~", "^"})
    void subfields_can_have_another_separator(String separator) {
        String text = "000>100123>20Top-up of the wallet DEP-10>2\n101>22Thanks".replace(">", separator);

        assertThat(withEntries("251230C1,NTRF\n:86:" + text).getFirst().details())
                .isEqualTo(new Details(null, "0123 Top-up of the wallet DEP-1001 Thanks", null, null));
    }

    @Test
    void equal_entries_with_one_reference_are_both_kept() {
        assertThat(withEntries("251230C1,NTRFR-1//B\n:61:251230C1,NTRFR-1//B"))
                .extracting(line -> line.details().reference())
                .containsExactly("R-1", "R-1");
    }

    @Test
    void wrapped_text_can_look_like_a_tag_or_a_trailer() {
        String full = "x".repeat(62) + " 16";

        assertThat(withEntries("251230C1,NTRF\n:86:" + full + "\n:20:05\n-\n:86:end")
                        .getFirst()
                        .details()
                        .text())
                .isEqualTo(full + ":20:05 - end");
    }

    @ParameterizedTest
    @CsvSource({"F, F, false, false", "F, M, false, true", "M, M, true, true", "M, F, true, false"})
    void intermediate_balances_mark_pages(String opening, String closing, boolean follows, boolean continues) {
        Statement page = one(MT940.replace(":60F", ":60" + opening).replace(":62F", ":62" + closing));

        assertThat(page.page()).isEqualTo(new Statement.Page(follows, continues));
        assertThat(page.lines()).isEqualTo(one(MT940).lines());
    }

    @Test
    void statements_follow_each_other_in_any_envelope() {
        String bare = MT940.substring(MT940.indexOf(":20:"), MT940.indexOf("-}"));
        String file = "\001" + bare + ":86:summary\n\003"
                + MT940.replace("{4:\n", "{4:")
                + bare.replace(":20:1\n", "").replace("251231EUR", "251231");

        assertThat(read(file, null)).hasSize(3).containsOnly(one(MT940));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            D4,9      | D4,901    | has a fraction
            D4,9      | D1.004,90 | malformed: line 9
            D4,9      | D1.000    | is ambiguous
            D4,9      | D1 004,90 | malformed: line 9
            D4,9      | D1,004,90 | malformed: line 9
            251231D   | 251331D   | is not a date
            251231D   | 251232D   | is not a date
            EUR10,10  | USD10,10  | mixed-currencies: line 11
            :60F:     | :NS:      | no opening balance
            :62F:     | :60F:     | no closing balance
            :60F:     | :34F:     | unknown-format: line 5: MT942
            """)
    void a_refusal_names_the_cause(String from, String to, String message) {
        assertRefused(MT940.replace(from, to), message);
    }

    @Test
    void excessive_fields_and_sums_are_refused() {
        assertRefused(":20:" + "x".repeat(70_000), "longer than");
        assertRefused(MT940.replace("Supplier", "text\n".repeat(20_000)), "longer than");
        assertRefused(
                MT940.replace(":62F:", ":61:251230C999999999999999,NTRF\n".repeat(100) + ":62F:"),
                "sum of the amounts");
    }

    private static List<Line> withEntries(String entries) {
        return one(":20:1\n:60F:C251229EUR0,\n:61:" + entries + "\n:62F:C251231EUR0,\n")
                .lines();
    }
}
