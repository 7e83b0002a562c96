package dev.paysaga.stack.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.sandbox.Books;
import dev.paysaga.stack.chaos.clients.CardClients;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PayerAuditTest {

    /** The payer paid 1000, and a paid order has one refund of 300. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # canceled | refunded | charged back | work orders        | broken rule
            false      | 300      | 0            |                    |
            false      | 600      | 0            |                    | payer-repaid-twice
            false      | 300      | 0            | 300:PAY_OUT        | payer-repaid-twice
            false      | 0        | 0            |                    | payer-balance-not-shown
            false      | 0        | 0            | 300                |
            false      | 0        | 0            | 299                | payer-balance-not-shown
            false      | 0        | 0            | 300 300            | payer-balance-not-shown
            false      | 0        | 0            | 300:PAY_OUT        |
            false      | 0        | 0            | 300:WRITE_OFF      |
            false      | 300      | 1000         |                    | payer-balance-not-shown
            false      | 300      | 1000         | -1000              |
            false      | 300      | 1000         | -1000:WRITE_OFF    |
            false      | 300      | 0            | -1000              | payer-balance-not-shown
            true       | 300      | 0            | 1000:RETURN 700    |
            true       | 0        | 0            | 1000:RETURN        | payer-balance-not-shown
            """)
    void one_work_order_must_show_each_debt(
            boolean canceled, long refunded, long chargedBack, @Nullable String workOrders, @Nullable String rule) {
        List<PayerAudit.Debt> debts = Stream.ofNullable(workOrders)
                .flatMap(all -> Stream.of(all.split(" ")))
                .map(one -> one.split(":"))
                .map(parts -> new PayerAudit.Debt(Long.parseLong(parts[0]), parts.length > 1 ? parts[1] : null))
                .toList();
        var page = new Books.Entry("p", "o", Books.Status.CAPTURED, "EUR", 1000, 1000, 1, refunded, 0, chargedBack);

        assertThat(new PayerAudit(List.of(page), canceled, new CardClients.Intent("p", 1000, 1, 300), 300, debts)
                        .brokenRule())
                .isEqualTo(rule);
    }
}
