package dev.paysaga.account.payment.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnverifiedBalancesTest {

    private static final String OWED = "refunding, refused, CAPTURED 1000";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # story                                             | work order        | action    | verified | refusal
            owed                                                | REFUND_OWED       | PAY_OUT   | true     |
            owed                                                | REFUND_OWED       | PAY_OUT   | false    | Try again
            owed                                                | REFUND_OWED       | WRITE_OFF | false    | Try again
            owed, resolve PAY_OUT                               | REFUND_OWED       | PAY_OUT   | false    |
            owed, unreadable                                    | REFUND_OWED       | PAY_OUT   | false    | mismatch first
            owed, CAPTURED 999 out:300:SUCCEEDED                | REFUND_OWED       | PAY_OUT   | true     | mismatch first
            owed, unreadable                                    | PROVIDER_MISMATCH | WRITE_OFF | false    |
            unrefundable                                        | REFUND_SUSPENDED  | PAY_OUT   | true     |
            unrefundable                                        | REFUND_SUSPENDED  | PAY_OUT   | false    | Try again
            unrefundable                                        | REFUND_SUSPENDED  | RETURN    | false    | Try again
            paid, CAPTURED 1000 -1000                           | CHARGED_BACK      | WRITE_OFF | false    |
            held, cancel, CAPTURED 1000, refused, unreadable, resolve RETURN, CAPTURED 999 | REFUND_SUSPENDED | PAY_OUT | false |
            """)
    void a_decision_that_relies_on_the_balance_needs_the_providers_current_state(
            String steps, Kind kind, String action, boolean verified, @Nullable String expected) {
        CardStory story = new CardStory().play(steps.replace("owed", OWED));
        AccountWorkOrder workOrder = story.workOrders.values().stream()
                .filter(one -> one.kind() == kind)
                .findFirst()
                .orElseThrow();

        Optional<Decision> refusal = UnverifiedBalances.refusal(
                PaymentExamples.resolve(workOrder, action, null, null),
                workOrder,
                story.payment,
                story.accounts,
                verified);

        assertThat(refusal.isPresent()).isEqualTo(expected != null);
        refusal.ifPresent(decision -> {
            assertThat(decision.payment()).isSameAs(story.payment);
            assertThat(decision.transfers()).isEmpty();
            assertThat(decision.workOrders()).singleElement().matches(AccountWorkOrder::isOpen);
            assertThat(decision.workOrders().getFirst().detail())
                    .contains(expected)
                    .endsWith(workOrder.detail());

            story.restore(decision.events(), List.of());
            assertThat(story.payment.card())
                    .as("after a recovery")
                    .isEqualTo(decision.payment().card());
        });
    }
}
