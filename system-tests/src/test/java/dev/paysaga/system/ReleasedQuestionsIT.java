package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Staff answer the questions about unclear refunds that release 0.7.0 left open: see its README under {@code src/test/resources/data}. */
@Tag("upgrade")
final class ReleasedQuestionsIT extends ContinuedRelease {

    ReleasedQuestionsIT() {
        super("0.7.0");
    }

    /** Runs first, because the other test answers the questions. */
    @Order(1)
    @ParameterizedTest
    @ValueSource(strings = {"withheld-duplicate", "withheld-new"})
    void the_start_does_not_send_a_withheld_refund(String number) throws Exception {
        inquire(number);

        // A send would follow the inquiry, so the payment must also show that none is planned.
        assertThat(get("account", "/v1/payments/" + id(number), operator()).path("refunds"))
                .map(refund -> refund.path("refundNo").asString() + " "
                        + refund.path("status").asString())
                .contains("R-3 FAILED");
        assertThat(paidByProvider(number)).as("R-2 alone").isEqualTo("300");
        assertThat(debt(number)).isEqualTo("REFUND_UNCLEAR 300");
    }

    @Order(1)
    @ParameterizedTest
    @ValueSource(strings = {"unsent-duplicate", "unsent-new"})
    void an_unsent_refund_after_a_settled_debt_waits_despite_its_guess(String number) throws Exception {
        inquire(number);

        eventually(() -> assertThat(refunds(number).getLast().path("waiting").asBoolean())
                .isTrue());
        assertThat(paidByProvider(number)).as("R-2 alone").isEqualTo("300");
    }

    /** In each order, R-1 of 300 has failed. A retry repeats that refund. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # order            | answer | due | the provider's refunds that have not failed
            sent-retry         | RETRY  | 300 | 300
            sent-new           | RETURN | 600 | 300 300
            withheld-duplicate | RETRY  | 300 | 300
            withheld-new       | RETURN | 600 | 300 300
            unsent-retry       | RETRY  | 300 | 300
            unsent-new         | RETURN | 500 | 300 200
            unsent-duplicate   | RETRY  | 300 | 300
            """)
    void after_the_true_answer_the_payer_gets_what_is_due_once(String number, String answer, long due, String paid)
            throws Exception {
        assertThat(debt(number)).startsWith("REFUND_UNCLEAR");

        resolve(
                number,
                answer.equals("RETRY") ? "{\"action\": \"RETRY\", \"refundNo\": \"R-1\"}" : "{\"action\": \"RETURN\"}");
        awaitPaidOrOwed(number, due);
        retryWhatIsOwed(number);

        awaitBalance(number, due, 0, "");
        awaitStatus(number, "PARTIALLY_REFUNDED");
        inquire(number);
        assertThat(balance(number)).isEqualTo(balance(due, 0));
        assertThat(paidByProvider(number)).isEqualTo(paid);
        assertThat(refundedByProvider(number)).isEqualTo(due);
    }

    /** Waits until the order shows the answer and no open refund. What the payer lacks is then the debt of a failed refund. */
    private void awaitPaidOrOwed(String number, long due) {
        eventually(() -> {
            List<JsonNode> refunds = refunds(number);
            assertThat(refunds)
                    .noneMatch(refund -> refund.path("unclear").asLong() > 0)
                    .noneMatch(refund -> refund.path("status").asString().equals("REQUESTED"));
            long owed = refunds.stream()
                    .mapToLong(refund -> refund.path("owed").asLong())
                    .sum();
            assertThat(balance(number)).isEqualTo(balance(due - owed, owed));
        });
    }

    private void retryWhatIsOwed(String number) throws Exception {
        for (JsonNode failed : refunds(number)) {
            long owed = failed.path("owed").asLong();
            if (owed > 0) {
                json(refund(
                        number,
                        "\"amount\": %d, \"replaces\": {%s: %d}".formatted(owed, failed.path("refundNo"), owed)));
            }
        }
    }

    private List<JsonNode> refunds(String number) throws Exception {
        return get("order", "/v1/orders/" + id(number) + "/refunds", merchant())
                .path("refunds")
                .valueStream()
                .toList();
    }

    /** The amounts of the pending and completed refunds, oldest first. */
    private String paidByProvider(String number) {
        String page = page(number);
        return provider.books().refunds().stream()
                .filter(refund -> refund.page().equals(page) && !refund.failed())
                .map(refund -> Long.toString(refund.amount()))
                .collect(Collectors.joining(" "));
    }
}
