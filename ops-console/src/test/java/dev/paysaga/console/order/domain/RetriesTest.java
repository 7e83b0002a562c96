package dev.paysaga.console.order.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.fixture.StubRefunds;
import dev.paysaga.console.order.domain.FailedRefunds.WalletRefund;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RetriesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A 30 COMPLETED                                   | ''       | 99 | {}
            A 30 FAILED waived=30                            | ''       | 30 | {}
            A 30 FAILED waived=30                            | refund:A | 30 | no choice
            A 30 FAILED owed=20                              | ''       | 20 | no choice
            A 30 FAILED owed=20                              | new      | 99 | {}
            A 30 FAILED owed=20                              | refund:A | 20 | {A=20}
            A 30 FAILED owed=20                              | refund:A | 5  | {A=5}
            A 30 FAILED owed=20                              | refund:A | 21 | refused
            A 30 FAILED owed=20                              | all      | 20 | no choice
            A 30 FAILED owed=20; B 40 FAILED owed=40         | all      | 60 | {A=20, B=40}
            A 30 FAILED owed=20; B 40 FAILED owed=40         | all      | 59 | refused
            A 30 FAILED owed=30; B 9 PENDING unclear=9       | refund:A | 30 | no choice
            A 30 FAILED; B 30 PENDING A:30 unclear=30        | ''       | 30 | no choice
            A 30 FAILED; B 30 PENDING A:30 unclear=30        | new      | 30 | {}
            """)
    void staff_must_say_what_a_refund_replaces_while_one_is_owed_or_unclear(
            String refunds, String value, long amount, String replaces) {
        Retries retries = FailedRefunds.ofCard(StubRefunds.parse(refunds), "EUR");

        assertThat(retries.choice(value)
                        .map(choice -> retries.refusal(choice, amount) == null
                                ? new TreeMap<>(choice.replaces(amount)).toString()
                                : "refused")
                        .orElse("no choice"))
                .isEqualTo(replaces);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A 30 FAILED waived=30                                        | true
            A 30 FAILED; ~paid-1 30 PAID_OUT A:30                        | true
            A 30 FAILED reason=REFUNDED_ELSEWHERE; B 30 COMPLETED A:30   | true
            A 30 FAILED owed=30; B 30 FAILED A:30                        | false
            A 30 FAILED reason=REFUND_EXCEEDS_CAPTURED                   | false
            A 30 FAILED; B 30 PENDING A:30 unclear=30                    | false
            """)
    void staff_are_warned_of_a_failed_refund_that_was_made_good(String refunds, boolean warned) {
        assertThat(FailedRefunds.ofCard(StubRefunds.parse(refunds), "EUR").warning() != null)
                .isEqualTo(warned);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A 30 COMPLETED                                     | ''
            A 30 FAILED                                        | A 30
            A 30 FAILED; B 30 COMPLETED                        | A 30
            A 30 FAILED; B 10 PENDING A:10                     | A 20
            A 30 FAILED; B 30 FAILED A:30                      | A 30
            A 30 FAILED; B 30 FAILED A:30; C 30 COMPLETED B:30 | A 0
            A 30 FAILED; B 70 FAILED A:30                      | A 30, B 40
            """)
    void a_failed_wallet_refund_is_open_until_it_is_replaced(String refunds, String open) {
        List<WalletRefund> all = StubRefunds.parse(refunds).stream()
                .map(one -> new WalletRefund(one.refundNo(), one.amount(), one.hasFailed(), one.replaces()))
                .toList();

        assertThat(FailedRefunds.ofWallet(all, "EUR").failed().stream()
                        .map(failed -> failed.refundNo() + " " + failed.open())
                        .collect(Collectors.joining(", ")))
                .isEqualTo(open);
    }
}
