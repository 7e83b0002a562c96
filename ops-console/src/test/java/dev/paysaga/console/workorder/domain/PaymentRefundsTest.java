package dev.paysaga.console.workorder.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.fixture.StubRefunds;
import dev.paysaga.console.order.domain.CardRefund;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PaymentRefundsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A 30 FAILED provider=merchant_request owed=30                        | true
            A 30 FAILED owed=30; B 30 FAILED provider=merchant_request A:30      | true
            A 30 FAILED provider=declined owed=30                                | false
            A 30 FAILED provider=merchant_request waived=30; B 5 FAILED owed=5   | false
            A 30 FAILED; B 30 FAILED provider=merchant_request A:30; C 5 FAILED owed=5 | false
            """)
    void a_cancellation_counts_only_for_a_refund_that_is_still_owed(String refunds, boolean canceled) {
        assertThat(of(refunds).isDebtCanceled()).isEqualTo(canceled);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A 5 COMPLETED; B 30 FAILED; Q 30 PENDING unclear=30 asked=1                          | B A
            A 30 FAILED; Q 30 FAILED unclear=30 asked=1; B 30 PENDING unclear=30                 | A
            A 30 FAILED; Q 30 FAILED unclear=30 asked=1; B 30 FAILED Q:30                        | A
            A 30 FAILED; B 99 FAILED reason=REFUND_EXCEEDS_CAPTURED; Q 9 PENDING unclear=9 asked=1 | A
            A 30 FAILED; B 30 FAILED reason=REFUNDED_ELSEWHERE; Q 9 PENDING unclear=9 asked=1    | A
            A 30 FAILED reason=REFUNDED_ELSEWHERE owed=30; Q 9 PENDING unclear=9 asked=1         | A
            A 30 FAILED reason=REFUNDED_ELSEWHERE waived=30; Q 9 PENDING unclear=9 asked=1       | A
            A 30 FAILED reason=REFUNDED_ELSEWHERE; Q 30 PENDING A:30 unclear=30 asked=1          | A
            A 30 FAILED owed=30                                                                  | ''
            """)
    void an_unclear_refund_can_repeat_those_that_were_paid_or_left_a_debt(String refunds, String offered) {
        assertThat(String.join(
                        " ",
                        of(refunds).repeatable().stream()
                                .map(CardRefund::refundNo)
                                .toList()))
                .isEqualTo(offered);
    }

    /** account-service wrote these ids, in the data of release 0.5.0. */
    @ParameterizedTest
    @CsvSource({
        "01a2c93b-2c66-8da4-ad96-170ca2389901, 20",
        "01a2c93b-2c66-8ad5-83f3-345a58deda60, 10",
        "01a2c93b-2c66-8000-8000-000000000000,"
    })
    void a_work_order_finds_its_own_payment_among_several_for_one_refund(UUID workOrder, @Nullable Long paid) {
        PaymentRefunds refunds = of("A 30 FAILED; ~paid-1 20 PAID_OUT A:20; ~paid-2 10 PAID_OUT A:10");

        assertThat(refunds.paidBy(workOrder, UUID.fromString("01a2c93b-2c66-7db4-89b6-63fdf8c01239"))
                        .map(CardRefund::amount)
                        .orElse(null))
                .isEqualTo(paid);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A 30 FAILED owed=30                        | ''         | all
            A 30 FAILED owed=20; all 40 FAILED owed=40 | ''         | refused
            A 30 FAILED owed=20; all 40 FAILED owed=40 | all        | all
            A 30 FAILED owed=20; all 40 FAILED owed=40 | refund:all | all 40
            A 30 FAILED owed=20; all 40 FAILED owed=40 | refund:A   | A 20
            A 30 FAILED; B 40 FAILED owed=40           | refund:A   | refused
            """)
    void a_decision_covers_all_debts_or_what_one_refund_still_owes(String refunds, String field, String choice) {
        assertThat(text(RefundChoice.ofDebt(field, of(refunds)))).isEqualTo(choice);
    }

    @ParameterizedTest
    @CsvSource({
        "refund:A,   , A 30",
        "refund:B,   , B 50",
        "refund:A, 30, A 30 typed",
        "refund:A, 31, refused",
        "refund:B, 51, refused",
        "refund:A,  0, refused",
        "refund:Q,   , refused",
        "'',         , refused"
    })
    void a_retry_covers_at_most_what_both_refunds_have(String field, @Nullable Long part, String choice) {
        PaymentRefunds refunds = of("A 30 FAILED; B 60 FAILED; Q 70 COMPLETED unclear=50 asked=1");

        assertThat(text(RefundChoice.ofRetry(field, part, refunds, "EUR"))).isEqualTo(choice);
    }

    private static String text(RefundChoice choice) {
        if (choice instanceof RefundChoice.One one) {
            return one.refund().refundNo() + " " + one.amount() + (one.typed() ? " typed" : "");
        }
        return choice instanceof RefundChoice.Whole ? "all" : "refused";
    }

    private static PaymentRefunds of(String refunds) {
        return new PaymentRefunds(StubRefunds.parse(refunds));
    }
}
