package dev.paysaga.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link PayerStory} explains the notation. */
class PayerAuditTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # steps                                                                | work orders                                | broken rules
            # One refund
            shop a 300 paid                                                        |                                            |
            shop a 300 failed                                                      | REFUND_OWED 300                            |
            shop a 300 failed                                                      |                                            | payer-balance-not-shown
            shop a 300 failed                                                      | REFUND_OWED 299                            | payer-balance-not-shown
            shop a 300 failed                                                      | REFUND_OWED 300, REFUND_OWED 300           | payer-balance-not-shown
            shop a 300 failed, PAY_OUT a 300                                       |                                            |
            shop a 300 failed, WRITE_OFF a 300                                     |                                            |
            shop a 300 failed, PAY_OUT a 300 rejected                              |                                            | payer-balance-not-shown
            shop a 300 lost                                                        |                                            |
            shop a 300 doubled                                                     |                                            | refunded-twice payer-repaid-twice payer-balance-not-shown
            shop a 300 unnoticed                                                   | REFUND_OWED 300                            | refund-differs-from-provider
            # A retried refund is paid once
            shop a 300 failed, operator a 300 paid, old a 300 stopped              | REFUND_UNCLEAR 300 RETRY                   |
            shop a 300 failed, shop a 300 paid, shop a 300 stopped                 |                                            |
            shop a 300 failed, operator a 300 paid, old a 300 paid                 |                                            | payer-repaid-twice payer-balance-not-shown
            shop a 300 failed, operator a 300 paid, old a 300 paid                 | REPAID_TWICE 300                           | payer-repaid-twice
            shop a 300 failed, shop a 300 paid, shop a 300 paid                    | REPAID_TWICE 300                           | payer-repaid-twice
            old a 1000 failed, WRITE_OFF a 1000, old a 1000 paid                   |                                            | payer-repaid-twice payer-balance-not-shown
            shop a 300 failed, shop a 300 paid, PAY_OUT a 300                      | REPAID_TWICE 300                           | payer-repaid-twice
            dashboard a 300 paid, operator a 300 refused                           |                                            |
            # A second item does not erase a debt
            old a 300 failed, old b 400 paid                                       | REFUND_OWED 300                            |
            old a 300 failed, old b 400 paid                                       |                                            | payer-balance-not-shown
            old a 300 failed, old b 300 paid                                       |                                            | payer-balance-not-shown
            old a 300 failed, old b 400 failed                                     | REFUND_OWED 400                            | payer-balance-not-shown
            old a 300 failed, old b 400 failed, PAY_OUT b 400                      | REFUND_OWED 300                            |
            shop a 300 failed, shop b 300 failed, shop a 300 paid, shop a 300 paid |                                            | payer-repaid-twice
            old a 300 failed, old b 400 paid                                       | REFUND_UNCLEAR 400                         | question-not-answered
            # A due refund is refused only for a cause, and then stays owed
            old a 300 failed, WRITE_OFF a 300, old b 300 stopped                   | REFUND_UNCLEAR 300 RETURN, REFUND_OWED 300 | due-refund-refused
            old a 300 failed, WRITE_OFF a 300, old b 300 stopped                   | REFUND_UNCLEAR 300 RETURN                  | due-refund-refused payer-balance-not-shown
            old a 300 failed, WRITE_OFF a 300, old b 300 paid                      | REFUND_UNCLEAR 300 RETURN                  |
            old a 300 failed, PAY_OUT a 300, old b 400 refused                     |                                            |
            old a 300 failed, old b 400 refused                                    | REFUND_OWED 300                            | due-refund-refused
            shop a 300 failed, PAY_OUT a 300, shop b 400 refused                   |                                            | due-refund-refused
            shop a 300 failed, shop a 300 stopped, shop a 300 refused              | REFUND_OWED 300                            | due-refund-refused
            # Only a duplicate in the dashboard is allowed, and it needs REPAID_TWICE
            shop a 300 failed, shop a 300 paid, dashboard a 300 paid               | REPAID_TWICE 300                           |
            shop a 300 failed, shop a 300 paid, dashboard a 300 paid               | REPAID_TWICE 300 WRITE_OFF                 |
            shop a 300 failed, shop a 300 paid, dashboard a 300 paid               |                                            | payer-balance-not-shown
            shop a 300 failed, shop a 300 paid, dashboard a 300 paid               | CHARGED_BACK 300                           | payer-balance-not-shown
            shop a 300 failed, dashboard a 300 paid, shop a 300 paid               | REPAID_TWICE 300                           | payer-repaid-twice
            old a 300 failed, old b 300 failed, PAY_OUT a 300, old a 300 paid      | REFUND_UNCLEAR 300 RETRY                   | payer-repaid-twice
            shop a 300 failed, shop a 300 paid, dashboard a 300 paid, shop b 300 failed | REPAID_TWICE 300 WRITE_OFF            | payer-balance-not-shown
            shop a 300 failed, shop a 300 paid, dashboard a 300 paid, shop b 300 failed | REPAID_TWICE 300 WRITE_OFF, REFUND_OWED 300 |
            shop a 300 failed, shop a 300 paid, dashboard a 300 failed             | REPAID_TWICE 300 WRITE_OFF                 |
            old a 300 failed, old b 400 failed, PAY_OUT a 300, old a 300 paid      | REFUND_UNCLEAR 300 RETRY, REFUND_OWED 100  | payer-repaid-twice
            # Chargebacks and canceled orders
            shop a 300 paid, chargeback 1000                                       |                                            | payer-balance-not-shown
            shop a 300 paid, chargeback 1000                                       | REPAID_TWICE 1000                          |
            shop a 300 failed, chargeback 1000                                     | CHARGED_BACK 700 WRITE_OFF                 |
            shop a 300 paid                                                        | CHARGED_BACK 1000                          | payer-balance-not-shown
            canceled 300                                                           | REFUND_SUSPENDED 1000 RETURN, REFUND_SUSPENDED 700 |
            canceled 0                                                             | REFUND_SUSPENDED 1000 RETURN               | payer-balance-not-shown
            canceled 0, PAY_OUT order 1000                                         |                                            |
            canceled 300, PAY_OUT order 1000                                       | REPAID_TWICE 300                           | payer-repaid-twice
            """)
    void each_return_is_made_good_once_or_one_work_order_shows_the_difference(
            String steps, @Nullable String workOrders, @Nullable String rules) {
        assertThat(String.join(" ", PayerStory.of(steps, workOrders).brokenRules()))
                .isEqualTo(Objects.requireNonNullElse(rules, ""));
    }

    @Test
    void the_report_counts_each_case() {
        var counts = new HashMap<String, Long>();

        new RefundCounts(List.of(
                        PayerStory.of("shop a 300 failed, shop a 300 paid, shop a 300 refused, shop b 400 paid", null),
                        PayerStory.of(
                                "old a 300 failed, WRITE_OFF a 300, old a 300 stopped, dashboard a 300 paid",
                                "REFUND_UNCLEAR 300 RETRY, REPAID_TWICE 300")))
                .addTo(counts);

        counts.values().removeIf(count -> count == 0);
        assertThat(counts)
                .isEqualTo(Map.ofEntries(
                        Map.entry("card refunds that failed at the provider", 2L),
                        Map.entry("  retries by the shop with replaces", 2L),
                        Map.entry("    paid, by the shop with replaces", 1L),
                        Map.entry("    stopped, by the shop with replaces", 1L),
                        Map.entry("  retries by the shop without replaces", 1L),
                        Map.entry("    stopped, by the shop without replaces", 1L),
                        Map.entry("  retries in the dashboard", 1L),
                        Map.entry("  second items of another price", 1L),
                        Map.entry("  questions answered with RETRY", 1L),
                        Map.entry("  debts written off", 1L),
                        Map.entry("  payers with an excess", 1L)));
    }
}
