package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.example.bookshop.Submission.Result;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With one transaction per request, isolation is never weakened, and a refused form keeps what its controller has saved. */
final class RequestTransactionIT {
    private static TestShop shop;
    private static Customer customer;

    @BeforeAll
    static void start() throws Exception {
        shop = new TestShop();
        shop.properties.put("saga.idempotency.transactions", "request");
        customer = OpenInView.OFF.start(shop, TransactionStyles.class).visitor().signIn("user");
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # route,                   title, status, purchases, stored title, body
            isolation,                 New,   200,    1,         Untitled,     serializable
            isolation-after-query,     New,   500,    0,         Untitled,     ''
            inner-isolation,           New,   200,    1,         Untitled,     read committed
            draft,                     New,   200,    1,         Untitled,     is only a draft
            draft-without-transaction, '',    200,    1,         Untitled,     is only a draft
            form-as-draft,             New,   200,    0,         New,          is only a draft
            """)
    void a_request_and_its_retry_have_one_result(
            String route, String title, int status, int purchases, String storedTitle, String body) throws Exception {
        var request = new Submission(shop, route, title);

        Result result = request.result(request.sendWithKey(customer));

        assertThat(result.status()).isEqualTo(status);
        assertThat(result.body()).contains(body);
        assertThat(result.row()).containsEntry("purchases", purchases).containsEntry("title", storedTitle);
        assertThat(request.result(request.sendWithKey(customer))).isEqualTo(result);
    }

    @Test
    void of_two_serializable_payouts_with_different_keys_one_fails() throws Exception {
        var payout = new Submission(shop, "pay-out", "");

        var both = List.of(payout.sendWithKey(customer), payout.sendWithAnotherKey(customer));

        assertThat(both).extracting(sent -> sent.get().statusCode()).containsExactlyInAnyOrder(200, 500);
        assertThat(payout.row()).containsEntry("purchases", 1);
    }
}
