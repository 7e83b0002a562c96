package dev.paysaga.console.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class WordingTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Assign the money: LINE_SUSPENDED      | Assign the money: “Line suspended”
            shop is ACCOUNT_BLOCKED.              | shop is blocked.
            GREEN_TEA, MY_PAY_OUT and PAY_OUT-1   | GREEN_TEA, MY_PAY_OUT and PAY_OUT-1
            Refund ~paid-2 (5.00 EUR) or ~re_1A.  | Manual refund 2 (5.00 EUR) or dashboard refund re_1A.
            ~cancel failed, so refund ~kept-1     | refund of the cancellation failed, so unrefunded amount 1
            ~/SUSPENSE-EUR, ~ops and ~canceled    | ~/SUSPENSE-EUR, ~ops and ~canceled
            RETURN of $5, says the bank           | RETURN of $5, says the bank
            """)
    void known_codes_become_words_and_the_text_of_users_stays(String text, String plain) {
        assertThat(Wording.plain(text)).isEqualTo(plain);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"errors": [{"field": "paysTo", "message": "must name a bank source"}]}             | “Pays to” must name a bank source.
            {"errors": [{"field": "payoutText", "message": "is required with paysTo"}]}         | “Payout text” is required with “Pays to”.
            {"errors": [{"field": "zone", "message": "must be a time zone"}]}                   | “Time zone” must be a time zone.
            {"workOrderId": "7", "detail": "RETRY is no way to resolve work order 7."}          | A retry is no way to resolve this work order.
            {"type": "urn:paysaga:problem:forbidden", "detail": "This needs the scope ops:x."}  | Your role does not allow this.
            {"detail": "Choose WRITE_OFF.", "refusalDetail": "Send no money yet."}              | Send no money yet.
            {"detail": "Nothing was changed; retry with the same Idempotency-Key."}             | Nothing was changed.
            {"detail": "The service is unavailable. Retry with the same Idempotency-Key."}      | The service is unavailable.
            {"detail": "Once it is paid, retry with a new Idempotency-Key."}                    | Once it is paid, retry.
            {}                                                                                  | HTTP status 400
            """)
    void a_refusal_is_worded_for_staff(String problem, String text) {
        assertThat(Wording.of(JsonMapper.shared().readTree(problem), "HTTP status 400"))
                .isEqualTo(text);
    }
}
