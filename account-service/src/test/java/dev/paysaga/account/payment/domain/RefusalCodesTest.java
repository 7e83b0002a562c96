package dev.paysaga.account.payment.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.WorkOrderOpened;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalCodesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PROVIDER_UNAVAILABLE | Any wording                                                    | true
            PROVIDER_MISMATCH    | Any wording                                                    | true
                                 | Send no money yet: the payer may already have been repaid. The | true
            ACCOUNT_BLOCKED      | Send no money yet: the payer may already have been repaid. The | false
                                 | Any wording                                                    | false
            """)
    void a_recovery_does_not_repeat_a_command_that_was_refused_as_unverified(
            @Nullable String code, String detail, boolean complete) {
        var event = new WorkOrderOpened(
                new UUID(0, 1), new UUID(0, 2), "m", "REFUND_OWED", null, null, detail, null, code, null);

        assertThat(new PublishedDecisions(null, List.of(event), List.of()).completesCause(event))
                .isEqualTo(complete);
    }
}
