package dev.paysaga.statements;

import static dev.paysaga.statements.Fixtures.CAMT;
import static dev.paysaga.statements.Fixtures.assertRefused;
import static dev.paysaga.statements.Fixtures.one;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CamtReaderTest {

    @Test
    void booked_entries_keep_their_own_amount_sign_and_date() {
        Statement statement = one(CAMT);

        assertThat(statement)
                .extracting("account", "currency", "opening", "closing", "skipped")
                .containsExactly(
                        "DE01",
                        "EUR",
                        -1000L,
                        1010L,
                        List.of(new SkippedRow("line 13", SkippedRow.Reason.NOT_BOOKED, "PDNG | CRDT | 77 EUR")));
        assertThat(statement.lines())
                .extracting(Line::amount, line -> line.bookingDate().toString())
                .containsExactly(tuple(2500L, "2025-12-30"), tuple(-490L, "2025-12-31"));
        assertThat(statement.lines().getFirst().details())
                .isEqualTo(new Details("E-1", "Tea & <b>", "Café Ltd", "DE02"));
    }

    @Test
    void transactions_become_parts_only_if_they_add_up() {
        assertThat(one(CAMT).lines().getLast().parts())
                .extracting(Line.Part::amount, part -> part.details().reference())
                .containsExactly(tuple(-590L, null), tuple(100L, "RF18"));
        for (String amount : List.of("5.91", "5.90001")) {
            assertThat(one(CAMT.replace("5.90", amount)).lines().getLast())
                    .extracting(Line::amount, Line::parts)
                    .containsExactly(-490L, List.of());
        }
    }

    @Test
    void the_account_holder_is_not_the_counterparty_of_a_returned_payment() {
        assertThat(one(CAMT.replace("DE02", "DE01"))
                        .lines()
                        .getFirst()
                        .details()
                        .counterparty())
                .isEqualTo("Shop");
    }

    @ParameterizedTest
    @CsvSource({"OPBD, PRCD, true", "OPBD, OPAV,", "CLBD, CLAV,", "10.10, 10.11, false"})
    void the_balance_check_needs_both_booked_balances(String from, String to, Boolean balanced) {
        assertThat(one(CAMT.replace(from, to)).balanced()).isEqualTo(balanced);
    }

    @ParameterizedTest
    @CsvSource({"OPBD, ITBD, false, true", "ITBD, ITBD, true, true", "ITBD, CLBD, true, false"})
    void interim_balances_open_and_close_pages(String opening, String closing, boolean follows, boolean continues) {
        assertThat(one(CAMT.replace("OPBD", opening).replace("CLBD", closing)))
                .extracting("opening", "closing", "page")
                .containsExactly(-1000L, 1010L, new Statement.Page(follows, continues));
    }

    @Test
    void a_balance_of_the_subtype_intermediate_marks_a_page() {
        String subtype = "CLBD</Cd></CdOrPrtry><SubTp><Cd>INTM</Cd></SubTp>";

        assertThat(one(CAMT.replace("CLBD</Cd></CdOrPrtry>", subtype)).page())
                .isEqualTo(new Statement.Page(false, true));
    }

    @Test
    void an_interim_balance_from_the_middle_of_a_statement_does_not_open_it() {
        assertThat(one(CAMT.replace("OPBD", "ITBD").replace("10.10", "10.11")).opening())
                .isNull();
    }

    @Test
    void of_several_balances_the_earliest_opens_and_the_latest_closes() {
        assertThat(one(CAMT.replace("CLBD", "OPBD")).opening()).isEqualTo(-1000);
        assertThat(one(CAMT.replace("OPBD", "CLBD")).closing()).isEqualTo(1010);
        assertRefused(CAMT.replace("OPBD", "CLBD").replace("12-29", "12-31"), "contradict");
    }

    @Test
    void prefixes_envelopes_and_leading_blank_lines_change_nothing() {
        String prefixed = CAMT.replaceAll("<(/?)(?=[A-Z])", "<$1c:").replace("xmlns=", "xmlns:c=");

        assertThat(one("\n" + prefixed.replace("?>", "?><Envelope><AppHdr/>") + "</Envelope>"))
                .isEqualTo(one(CAMT));
    }

    @Test
    void the_declared_encoding_counts() {
        String file = CAMT.replace("Café", "Łódź");

        assertThat(StatementReader.read(
                        file.replace("UTF-8", "ISO-8859-2").getBytes(Charset.forName("ISO-8859-2")), null))
                .containsExactly(one(file));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            >25<          | >25.001<               | malformed: line 6, Amt: "25.001" has a fraction
            >25<          | >-25<                  | is not an amount
            >25<          | >25,00<                | is not an amount
            >25<          | >2<a/>5<               | expected a value
            >25<          | >1000000000000000<     | too large
            >25<          | >25</Amt><Amt>26<      | occurs twice
            DBIT          | D                      | neither CRDT nor DBIT
            2025-12-30    | 2025-02-30             | is not a date
            EUR">25       | USD">25                | mixed-currencies: line 6
            EUR">10.10    | USD">10.10             | mixed-currencies: line 5
            <Ccy>EUR      | <Ccy>USD               | mixed-currencies: line 4
            BkToCstmrStmt | BkToCstmrDbtCdtNtfctn  | unknown-format: line 2: camt.054
            BkToCstmrStmt | Invoice                | unknown-format
            </Document>   | </Document><Document/> | malformed: line 14
            <Stmt>        | <Stmt><!DOCTYPE a>     | malformed
            <Sts>PDNG     | <Sts><!DOCTYPE a>      | malformed
            ?>            | ?><!DOCTYPE a [<!ENTITY b "c">]> | DTD
            """)
    void a_refusal_names_the_cause(String from, String to, String message) {
        assertRefused(CAMT.replace(from, to), message);
    }

    @Test
    void excessive_xml_is_refused() {
        assertRefused("<a>".repeat(100_000), "nested more than 64");
        assertRefused("<a><!--" + "x".repeat(1_100_000), "longer than");
        assertRefused(
                IntStream.range(0, 6000).mapToObj(i -> "<a" + i + "/>").collect(Collectors.joining("", "<a>", "</a>")),
                "different XML names");
    }

    @Test
    void escaped_characters_are_not_limited() {
        assertThat(one(CAMT.replace("<Stmt>", "<Stmt><Id>" + "&amp;".repeat(110_000) + "</Id>")))
                .isEqualTo(one(CAMT));
    }

    @ParameterizedTest
    @CsvSource({"OPBD, CLBD, true", "PRCD, ITBD, true", "ITBD, ITBD, true", "OPBD, ITAV, false", "OPAV, CLBD, false"})
    void a_report_is_read_only_with_booked_balances(String opening, String closing, boolean read) {
        String report = CAMT.replace("BkToCstmrStmt", "BkToCstmrAcctRpt")
                .replace("Stmt>", "Rpt>")
                .replace("OPBD", opening)
                .replace("CLBD", closing);

        if (read) {
            assertThat(one(report))
                    .extracting(Statement::format, Statement::lines, Statement::skipped, Statement::balanced)
                    .containsExactly(
                            Statement.Format.CAMT_052,
                            one(CAMT).lines(),
                            one(CAMT).skipped(),
                            true);
        } else {
            assertRefused(report, "unknown-format: line 2: this camt.052 report lacks a booked");
        }
    }
}
