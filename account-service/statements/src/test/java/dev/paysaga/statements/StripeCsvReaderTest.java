package dev.paysaga.statements;

import static dev.paysaga.statements.Fixtures.assertRefused;
import static dev.paysaga.statements.Fixtures.one;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StripeCsvReaderTest {

    private static final String PREFIX = """
            balance_transaction_id;created;created_utc;source_id;description;currency;gross;fee;net;reporting_category
            txn_1;2025-12-31 00:30:00;2025-12-30 23:30:00;src_1;private;""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            eur;100.00;1.75;98.25;charge        |  9825 |  175 | CHARGE
            eur;1.000,00;1,75;998,25;charge     | 99825 |  175 | CHARGE
            jpy;1000;36;964;charge              |   964 |   36 | CHARGE
            kwd;-1.250;0;-1.250;refund          | -1250 |    0 | REFUND
            eur;-50;20;-70;dispute              | -7000 | 2000 | DISPUTE
            eur;-1;0;-1;tax                     |  -100 |    0 | FEE
            eur;-1;0;-1;risk_reserved_funds     |  -100 |    0 | RESERVE
            eur;-0.12;0;-0.12;network_cost      |   -12 |    0 | FEE
            eur;5;0;5;advance                   |   500 |    0 | RESERVE
            eur;-5;0;-5;advance_funding         |  -500 |    0 | RESERVE
            eur;1;0;1;new_category              |   100 |    0 | OTHER
            eur;50;0;50;payout                  | -5000 |    0 | PAYOUT
            eur;-50;1;-51;payout                | -5100 |  100 | PAYOUT
            eur;50;-1;51;payout                 | -5100 |  100 | PAYOUT
            eur;-50;0;-50;payout_reversal       |  5000 |    0 | PAYOUT_REVERSAL
            eur;50;0;50;payout_reversal         |  5000 |    0 | PAYOUT_REVERSAL
            """)
    void each_row_is_a_line_without_customer_data(String row, long amount, long fee, Line.Kind kind) {
        var expected = new Line(
                LocalDate.of(2025, 12, 30),
                amount,
                fee,
                "txn_1",
                kind,
                row.substring(row.lastIndexOf(';') + 1),
                new Details("src_1", null, null, null),
                List.of());

        assertThat(one(PREFIX + row).lines()).containsExactly(expected);
        assertThat(one(PREFIX.replace("created", "Effective at").replace("source", "payout") + row)
                        .lines())
                .containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            eur;100;1;98;charge        | column 9 (net): "98" is not gross less fee
            jpy;1.000;0;1.000;charge   | ambiguous
            eur;1,000;0;1,000;charge   | ambiguous
            eur;50;1;49;payout         | unclear
            eur;1;0;1;                 | the value is missing
            """)
    void an_unclear_row_is_refused(String row, String message) {
        assertRefused(PREFIX + row, message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            created_utc      | 2025-12-01 02:00:00       | America/New_York | 2025-11-30
            effective_at_utc | 2025-12-01 2:00           | America/New_York | 2025-11-30
            created_utc      | 2025-11-30T23:30:00Z      | Europe/Berlin    | 2025-12-01
            created_utc      | 2025-11-30 21:00:00-05:00 | UTC              | 2025-12-01
            created_utc      | 2025-12-01                | America/New_York | 2025-12-01
            created          | 2025-12-01 02:00:00       | America/New_York | 2025-12-01
            """)
    void a_time_in_utc_is_dated_in_the_given_zone(
            String column, String time, ZoneId zone, LocalDate date, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("report.csv"),
                "balance_transaction_id,%s,currency,gross,fee,net,reporting_category\nt,%s,usd,1,0,1,charge"
                        .formatted(column, time));

        assertThat(StatementReader.read(Files.readAllBytes(file), null, null, zone)
                        .getFirst()
                        .lines())
                .extracting(Line::bookingDate)
                .containsExactly(date);
    }
}
