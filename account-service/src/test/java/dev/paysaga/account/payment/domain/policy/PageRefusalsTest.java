package dev.paysaga.account.payment.domain.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.provider.domain.Outcome;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageRefusalsTest {

    @ParameterizedTest
    @CsvSource({
        "invalid_request_error, true",
        Outcome.Refused.KEY_REJECTED + ", true",
        Outcome.Refused.AMOUNT_NOT_SUPPORTED + ", false"
    })
    void every_refusal_counts_that_can_concern_the_whole_account(String code, boolean counts) {
        assertThat(PageRefusals.counts(new Outcome.Refused(code, false, Outcome.Trace.NONE)))
                .isEqualTo(counts);
    }
}
