package dev.paysaga.statements;

import static dev.paysaga.statements.Fixtures.CAMT;
import static dev.paysaga.statements.Fixtures.MT940;
import static dev.paysaga.statements.Fixtures.assertRefused;
import static dev.paysaga.statements.Fixtures.mapping;
import static dev.paysaga.statements.Fixtures.one;
import static dev.paysaga.statements.Fixtures.pick;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Detection, limits, and seeded properties of all formats. */
class StatementReaderTest {

    private static final CsvMapping MAPPING = mapping(
            "'decimal': ',', 'delimiter': ';', 'columns': {'date': 'd', 'amount': 'a', 'currency': 'c', 'text': 't'}");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Hello, world",
                "%PDF-1.7\na,b\n1,2",
                "PK\003\004a,b\n1,2",
                "{\"a\":1,\"b\":2,\"c\":3}",
                "<!DOCTYPE html><html>"
            })
    void other_formats_are_refused(String file) {
        assertRefused(file, "unknown-format");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"OFXHEADER:100\nDATA:OFXSGML", "<?xml version='1.0'?>\n<?OFX OFXHEADER='200'?><OFX/>", "<OFX>"})
    void ofx_is_refused_by_name(String file) {
        assertRefused(file, "unknown-format: line 1: OFX");
    }

    /** Each entry is invalid, so reading the first would give another refusal. */
    @ParameterizedTest
    @Tag("services")
    @CsvSource(delimiter = '|', textBlock = """
            :60F:C251229EUR0,~                              | :61:x~
            :20:1~                                          | :60F:x~:62F:x~
            <Document><BkToCstmrStmt><Stmt>                 | <Ntry><Sts>BOOK</Sts></Ntry>
            <Document><BkToCstmrStmt><Stmt><Ntry><Amt/><Amt/> | <TxDtls/>
            d;a;c;t~                                        | 1;x;x;x~
            balance_transaction_id,gross~                   | x,x~
            """)
    void too_many_entries_are_refused_before_any_is_read(String start, String entry) {
        String file = (start + entry.repeat(Quota.MAX_ITEMS + 1)).replace('~', '\n');

        assertRefused(file, start.startsWith("d;") ? MAPPING : null, "more than 100000 entries");
    }

    @Test
    @Tag("services")
    void the_largest_number_of_entries_is_read() {
        String entries = ":61:251229C0,NTRF\n".repeat(Quota.MAX_ITEMS - 1);

        assertThat(one(":60F:C251229EUR0,\n" + entries + ":62F:C251229EUR0,\n").lines())
                .hasSize(Quota.MAX_ITEMS - 1);
    }

    @Test
    @Tag("services")
    void more_empty_rows_than_a_spreadsheet_has_are_refused() {
        assertRefused("d;a;c;t\n" + ";\n".repeat((1 << 20) + 1), MAPPING, "empty rows");
    }

    @Test
    void each_run_of_unprintable_characters_becomes_one_space() {
        var unprintable = Pattern.compile("[\\p{Cc}\\xA0\\x{2028}-\\x{202F}\\x{2066}-\\x{2069}\\x{FEFF}]+");
        for (int character = 0; character <= Character.MAX_VALUE; character++) {
            String text = "a" + Character.toString(character).repeat(2) + " b";

            assertThat(BankText.clean(text))
                    .isEqualTo(Normalizer.normalize(unprintable.matcher(text).replaceAll(" "), Normalizer.Form.NFC));
        }
    }

    @ParameterizedTest
    @CsvSource({"30, é", "31, e"})
    void an_overlong_run_of_combining_marks_is_not_normalized(int marks, String start) {
        assertThat(one(mt940("e" + "\u0301".repeat(marks)))
                        .lines()
                        .getFirst()
                        .details()
                        .text())
                .startsWith(start);
    }

    @Test
    @Tag("services")
    void too_much_text_is_refused() {
        String entry = ":61:251229C0,NTRFNONREF\n:86:" + "x".repeat(50_000) + "\n";

        assertRefused(
                ":60F:C251229EUR0,\n" + entry.repeat(Quota.MAX_CHARACTERS / 50_000 + 1) + ":62F:C251229EUR0,\n",
                "more than 16000000 characters");
    }

    @Test
    void random_lines_are_read_back_from_every_format_and_encoding() {
        for (int seed = 0; seed < 100; seed++) {
            var random = new Random(seed);
            Currency currency = Currency.getInstance(pick(random, "EUR", "JPY", "KWD"));
            var expected = new ArrayList<Line>();
            var camt = new StringBuilder("<?xml version='1.0' encoding='UTF-8'?><Document><BkToCstmrStmt><Stmt>");
            var mt940 = new StringBuilder(":20:1\n:60F:C250101" + currency + "0,\n");
            var csv = new StringBuilder("d;a;c;t\n");
            for (int i = random.nextInt(1, 8); i > 0; i--) {
                long amount = random.nextLong() >> random.nextInt(8, 64);
                LocalDate date = LocalDate.of(2000, 1, 1).plusDays(random.nextInt(20_000));
                String text = pick(random, "Café €", "=1+1", "a;\"b\"", "<b>&amp;", ":62F:");
                expected.add(Line.ofBank(date, amount, false, new Details(null, text, null, null), List.of()));
                BigDecimal major = BigDecimal.valueOf(amount, currency.getDefaultFractionDigits());
                camt.append("<Ntry><Amt Ccy='%s'>%s</Amt><CdtDbtInd>%s</CdtDbtInd><Sts>BOOK</Sts>"
                        .formatted(currency, major.abs(), amount < 0 ? "DBIT" : "CRDT"));
                camt.append("<BookgDt><Dt>%s</Dt></BookgDt><AddtlNtryInf><![CDATA[%s]]></AddtlNtryInf></Ntry>\n"
                        .formatted(date, text));
                mt940.append(String.format(
                        Locale.GERMANY,
                        ":61:%ty%<tm%<td%tm%<td%s%.3fNTRF\n:86:%s\n",
                        date.plusDays(random.nextInt(-150, 150)),
                        date,
                        amount < 0 ? pick(random, "D", "RC") : pick(random, "C", "RD"),
                        major.abs(),
                        text));
                csv.append(String.format(
                        Locale.GERMANY, "%s;%,.3f;%s;\"%s\"\n", date, major, currency, text.replace("\"", "\"\"")));
            }
            for (String file : List.of(
                    camt + "</Stmt></BkToCstmrStmt></Document>",
                    mt940 + ":62F:C250101" + currency + "0,\n",
                    csv.toString())) {
                assertThat(saveAndRead(file, random))
                        .as("seed %d: %s", seed, file)
                        .flatExtracting(Statement::lines)
                        .isEqualTo(expected);
            }
        }
    }

    @Test
    void a_truncated_statement_is_refused_unless_it_lost_nothing() {
        for (String file : List.of(CAMT, MT940)) {
            int needed = file.equals(CAMT) ? file.strip().length() : file.indexOf("10,10") + "10,1".length();
            for (int length = 0; length < needed; length++) {
                assertRefused(file.substring(0, length), length < 30 ? "line" : "malformed");
            }
            assertThat(one(file.substring(0, needed))).isEqualTo(one(file));
        }
    }

    @Test
    void damaged_files_never_crash_a_reader() throws IOException {
        var random = new Random(1);
        for (int i = 0; i < 500; i++) {
            CamtFuzzer.fuzzerTestOneInput(damage(CAMT, random));
            Mt940Fuzzer.fuzzerTestOneInput(damage(MT940, random));
            CsvFuzzer.fuzzerTestOneInput(damage(i % 4 == 0 ? Fixtures.STRIPE : Fixtures.CSV, random));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Müller | windows-1252 |              | line 4: the text is not UTF-8
            Müller | IBM850       | windows-1252 | line 4: the text is not windows-1252
            Müller | UTF-8        | windows-1252 | line 4: the text is valid UTF-8, but the stated charset is windows-1252
            RÓŻA   | UTF-8        | windows-1250 | line 4: the text is valid UTF-8, but the stated charset is windows-1250
            AKTAŞ  | UTF-8        | windows-1252 | line 4: the text is valid UTF-8, but the stated charset is windows-1252
            ОЛЕГ   | UTF-8        | windows-1252 | line 4: the text is valid UTF-8, but the stated charset is windows-1252
            Müller | UTF-16LE     |              | line 1: the text looks like UTF-16 without a byte order mark
            Miller | UTF-16BE     | windows-1252 | line 1: the text looks like UTF-16 without a byte order mark
            """)
    void text_in_another_charset_is_refused_with_its_line(
            String text, Charset written, @Nullable Charset stated, String message) {
        assertThatThrownBy(() -> StatementReader.read(mt940(text).getBytes(written), null, stated, ZoneOffset.UTC))
                .hasMessageStartingWith("wrong-charset: " + message);
    }

    @ParameterizedTest
    @CsvSource({
        "Müller, IBM850, IBM850",
        "Łódź, windows-1250, windows-1250",
        "ABC SPÓŁKA Z O.O., windows-1250, windows-1250",
        "VÝŠE, windows-1250, windows-1250",
        "Miller, UTF-8, windows-1252",
        "\uD83D\uDC00 \uFFFD, UTF-8,"
    })
    void valid_text_is_read_unchanged(String text, Charset written, @Nullable Charset stated) {
        assertThat(StatementReader.read(mt940(text).getBytes(written), null, stated, ZoneOffset.UTC))
                .containsExactly(one(mt940(text)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # declared | written      | marked | stated
            UTF-8      | UTF-8        | false  | ISO-8859-1
            UTF-8      | UTF-8        | false  | UTF-16LE
            UTF-8      | windows-1252 | false  | windows-1252
            UTF-8      | UTF-16LE     | false  | UTF-16LE
            UTF-16     | UTF-16BE     | false  |
            UTF-16     | UTF-8        | false  |
            UTF-16     | windows-1252 | false  | windows-1252
            IBM850     | IBM850       | false  | windows-1252
            IBM850     | UTF-8        | true   | windows-1252
            """)
    void a_byte_order_mark_precedes_the_declaration_and_that_precedes_the_stated_charset(
            String declared, Charset written, boolean marked, @Nullable Charset stated) {
        String file = (marked ? "\uFEFF" : "") + CAMT.replace("UTF-8", declared);

        assertThat(StatementReader.read(file.getBytes(written), null, stated, ZoneOffset.UTC))
                .containsExactly(one(CAMT));
    }

    @Test
    void a_binary_file_is_refused_for_its_format() {
        assertThatThrownBy(() -> StatementReader.read("%PDF-1.7\n%âãÏÓ".getBytes(StandardCharsets.ISO_8859_1), null))
                .hasMessageStartingWith("unknown-format");
    }

    private static String mt940(String text) {
        return ":20:1\r\n:60F:C250101EUR0,\r:61:250101C1,NTRF\n:86:" + text + "\n:62F:C250101EUR1,\n";
    }

    private static List<Statement> saveAndRead(String file, Random random) {
        Charset charset = Charset.forName(pick(random, "UTF-8", "UTF-16LE", "UTF-16BE", "windows-1252"));
        String bom = charset.name().startsWith("UTF") ? pick(random, "", "\uFEFF") : "";
        byte[] bytes = (bom + file.replace("\n", pick(random, "\n", "\r\n", "\r"))).getBytes(charset);
        return StatementReader.read(bytes, MAPPING, bom.isEmpty() ? charset : null, ZoneOffset.UTC);
    }

    private static byte[] damage(String file, Random random) {
        byte[] bytes = file.getBytes(StandardCharsets.UTF_8);
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            bytes[random.nextInt(bytes.length)] =
                    random.nextBoolean() ? (byte) random.nextInt() : bytes[random.nextInt(bytes.length)];
        }
        return bytes;
    }
}
