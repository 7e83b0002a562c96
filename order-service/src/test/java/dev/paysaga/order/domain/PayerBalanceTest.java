package dev.paysaga.order.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.PayerBalance;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an order of 1000 shows and allows once money goes back without its request. The steps are those of {@link CardOrders}. */
class PayerBalanceTest {

    private static Order after(String steps) {
        return CardOrders.checkout(steps.replaceFirst("^paid", "PaymentCaptured 1000, StockCommitted")
                .replaceFirst("^canceled", "cancel, StockReleased, PaymentVoided"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # steps                                                                  | status             | taken | returned | owed
            paid                                                                     | PAID               | 1000  | 0        | 0
            paid, PaymentBalanceChanged ~a 300                                       | REFUNDING          | 1000  | 0        | 300
            paid, PaymentBalanceChanged ~a 300, RefundReported ~a 300                | PARTIALLY_REFUNDED | 1000  | 300      | 0
            paid, PaymentBalanceChanged ~a 300, promised 300, RefundFailed ~a 300    | PAID               | 1000  | 0        | 300
            paid, promised 300, refund R 300                                         | REFUNDING          | 1000  | 0        | 300
            paid, promised 300, paidElsewhere 300, promised 300                      | PAID               | 1000  | 300      | 0
            paid, dispute lost 1000 1                                                | PAID               | 1000  | 1000     | -1000
            paid, refund R 500, RefundReported R 300                                 | PARTIALLY_REFUNDED | 1000  | 300      | 0
            paid, RefundReported R 1000, PaymentBalanceChanged ~a 300                | REFUNDING          | 1000  | 1000     | 0
            canceled, taken 1000                                                     | CANCELED           | 1000  | 0        | 1000
            """)
    void shows(String steps, OrderStatus status, long taken, long returned, long owed) {
        Order order = after(steps);

        assertThat(order.status()).isEqualTo(status);
        assertThat(order.balance().ofPayer()).isEqualTo(new PayerBalance(taken, returned, owed));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            paid, PaymentBalanceChanged ~a 300 | refund R 701                 | REFUND_EXCEEDS_CAPTURED
            paid, paidElsewhere 300            | refund R 701                 | REFUND_EXCEEDS_CAPTURED
            paid, paidElsewhere 300            | refund R 300                 | ORDER_CHANGED
            paid, paidElsewhere 300            | conditional 300 300          | RefundRequested
            paid, dispute lost 1000 1          | refund R 1                   | REFUND_EXCEEDS_CAPTURED
            paid, PaymentBalanceChanged ~a 300 | conditional 300 0            | ORDER_CHANGED
            paid, PaymentBalanceChanged ~a 300 | conditional 300 300          | RefundRequested
            paid, RefundReported R 300         | refund R 300 1               | repeated
            paid, RefundReported R 300         | refund R 301                 | REFUND_NO_CONFLICT
            paid, PaymentBalanceChanged ~a 300 | resend                       |
            paid                               | PaymentBalanceChanged ~a 300 | OrderBalanceChanged
            canceled                           | taken 1000                   | OrderBalanceChanged
            cancel                             | taken 1000                   |
            """)
    void decides(String steps, String step, @Nullable String expected) {
        String outcome = switch (CardOrders.apply(step, after(steps))) {
            case Outcome.Refused refused -> refused.refusal().name();
            case Outcome.Repeated repeated -> "repeated";
            case Outcome.Accepted(Decision decision) ->
                decision.events().stream()
                        .map(event -> event.getSchema().getName())
                        .collect(Collectors.joining(" "));
        };

        assertThat(outcome).isEqualTo(expected == null ? "" : expected);
    }
}
