package dev.paysaga.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReportTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | 0 | the books balance: no difference
            3 | 2 | the books balance: no difference
            3 | 3 | no difference in balances and stock, but no order was compared: all are in progress, so try again later
            0 | 0 | no difference in balances and stock, but no order was compared: there is none
            """)
    void the_books_balance_only_if_an_order_was_compared(long orders, long inProgress, String conclusion) {
        var report = new Report(
                List.of(), Map.of(), Map.of(Report.ORDERS, orders, Report.NOT_COMPARED, inProgress), Set.of());

        assertThat(report.text().lines()).last().isEqualTo("  " + conclusion);
    }
}
