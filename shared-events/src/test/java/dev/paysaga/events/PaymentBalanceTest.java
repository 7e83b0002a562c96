package dev.paysaga.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaymentBalanceTest {

    /** 100 were taken. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                            | canceled | refunded | pending | charged back | elsewhere | promised | unintended | returned | owed | unsettled | refundable
            paid                              | false    | 0        | 0       | 0            | 0         | 0        | 0          | 0        | 0    | 0         | 100
            a refund is pending               | false    | 0        | 30      | 0            | 0         | 0        | 0          | 0        | 30   | 0         | 70
            it has failed                     | false    | 0        | 0       | 0            | 0         | 30       | 0          | 0        | 30   | 30        | 100
            a smaller one replaces it         | false    | 0        | 20      | 0            | 0         | 30       | 0          | 0        | 30   | 10        | 80
            it was paid elsewhere             | false    | 0        | 0       | 0            | 30        | 30       | 0          | 30       | 0    | 0         | 70
            and then executes after all       | false    | 30       | 0       | 0            | 30        | 30       | 30         | 60       | -30  | -30       | 40
            a debit is returned               | false    | 0        | 0       | 100          | 0         | 0        | 0          | 100      | -100 | -100      | 0
            after a full refund               | false    | 100      | 0       | 100          | 0         | 0        | 0          | 200      | -100 | -100      | 0
            two refunds overlap               | false    | 100      | 100     | 0            | 0         | 0        | 0          | 100      | 0    | 0         | 0
            canceled                          | true     | 30       | 0       | 0            | 0         | 0        | 0          | 30       | 70   | 70        | 70
            canceled, and the debit returned  | true     | 0        | 0       | 100          | 0         | 0        | 0          | 100      | 0    | 0         | 0
            """)
    void tells_who_owes_what(
            String name,
            boolean canceled,
            long refunded,
            long pending,
            long chargedBack,
            long elsewhere,
            long promised,
            long unintended,
            long returned,
            long owed,
            long unsettled,
            long refundable) {
        var balance =
                new PaymentBalance(canceled, 100, refunded, pending, chargedBack, elsewhere, promised, unintended);

        assertThat(List.of(balance.returned(), balance.owedToPayer(), balance.unsettled(), balance.refundable()))
                .containsExactly(returned, owed, unsettled, refundable);
    }
}
