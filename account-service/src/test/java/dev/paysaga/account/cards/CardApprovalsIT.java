package dev.paysaga.account.cards;

import static dev.paysaga.account.FinanceTestBase.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.FinanceTestBase;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.testkit.TestTokens;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.TestPropertySource;
import tools.jackson.databind.JsonNode;

/** RETURN on a mismatch while a refund above the approval limit is open. The settings are those of {@link FinanceTestBase}. */
@TestPropertySource(
        properties = {
            "saga.ops.money-scope=ops:money",
            "saga.ops.approval-limits.EUR=50.00",
            "account.wallet-id-pattern=[^@]+"
        })
class CardApprovalsIT extends CardTestBase {

    private final String operator = FinanceTestBase.treasurer(merchant);
    private final UUID order = newOrder();

    @BeforeEach
    void pay() {
        poll(byCard(order, merchant, 20_000));
        awaitStatus(order, "AUTHORIZING");
        stripe.pay(page(order), TestCard.PAYS);
        stripe.capture(page(order), 20_000);
        awaitStatus(order, "CAPTURED");
        poll(new OrderConfirmed(order, merchant));
    }

    @Test
    void a_refund_that_the_provider_has_paid_is_completed_and_not_failed() throws Exception {
        stripe.failNext(Operation.REFUND, SandboxFault.HELD_RESPONSE);
        poll(refund(order, "R", "EUR", 6000));
        eventually(() -> assertThat(stripe.books().net("EUR")).isEqualTo(14_000));
        refundWithUnknownKey();
        stripe.release();

        post(operator, mismatch() + "/resolution", "{'action': 'RETURN'}")
                .expectStatus()
                .isOk();

        awaitBalance(13_950);
        assertThat(published(order)).contains("RefundCompleted").doesNotContain("RefundFailed");
    }

    @Test
    void failing_a_pending_refund_above_the_limit_needs_a_second_person() throws Exception {
        post(operator, "/v1/accounts/t/block", owner()).expectStatus().isOk();
        poll(refund(order, "R", "EUR", 6000));
        refundWithUnknownKey();
        String path = mismatch();

        poll(resolve(openWorkOrders(order).getFirst(), order, "RETURN"));
        assertThat(json(get(OPS, path)).at("/proposal/status").asString("")).isEqualTo("PENDING");
        JsonNode proposed = json(post(operator, path + "/resolution", "{'action': 'RETURN'}")
                .expectStatus()
                .isAccepted());
        assertThat(payment(order).at("/refunds/0/status").asString()).isEqualTo("PENDING");

        post(
                        BOB,
                        path + "/approval",
                        "{'proposalId': '" + proposed.at("/proposal/id").asString() + "'}")
                .expectStatus()
                .isOk();
        eventually(() ->
                assertThat(payment(order).at("/refunds/0/reason").asString("")).isEqualTo("RETURNED_TO_MERCHANT"));
        awaitBalance(19_950);
    }

    @Test
    void one_operator_cannot_choose_the_account_that_receives_card_payments() {
        SandboxAccount own = SANDBOX.account("own-" + merchant);
        String body = "{'merchantId': '%s', 'provider': 'stripe', 'apiKey': '%s'}".formatted(merchant, own.apiKey());
        post(admin, "/v1/provider-accounts/" + providerAccount + "/disable", "")
                .expectStatus()
                .isOk();
        post(OPS, "/v1/provider-accounts", body).expectStatus().isForbidden();
        String withMerchant = TestTokens.token(merchant, "ops", "ops:money", "providers:write");
        assertThat(json(register(withMerchant, own)).path("type").asString()).endsWith("approval-required");

        String path = "/v1/work-orders/"
                + json(post(operator, "/v1/provider-accounts", body))
                        .path("workOrderId")
                        .asString();

        JsonNode proposed = json(get(OPS, path));
        String approval = "{'proposalId': '" + proposed.at("/proposal/id").asString() + "'}";
        assertThat(proposed.path("detail").asString()).contains(merchant, own.id());
        assertThat(proposed.toString()).doesNotContain(own.apiKey());
        post(operator, path + "/approval", approval).expectStatus().isForbidden();
        assertThat(poll(byCard(newOrder(), merchant, 1000))).containsExactly("PaymentDeclined");
        post(BOB, path + "/approval", approval).expectStatus().isOk();
        started();
        assertThat(own.books().payments()).hasSize(1);
        post(operator, "/v1/provider-accounts", body).expectStatus().isCreated();
    }

    private String mismatch() {
        eventually(() -> assertThat(openWorkOrders(order)).hasSize(1));
        return "/v1/work-orders/" + openWorkOrders(order).getFirst();
    }

    private void refundWithUnknownKey() throws Exception {
        String form = "amount=50&metadata[paysaga_call_id]=%s&payment_intent=%s"
                .formatted(
                        UUID.randomUUID(),
                        payment(order).at("/card/references/payment").asString());
        HttpRequest request = HttpRequest.newBuilder(URI.create(SANDBOX.url() + "/v1/refunds"))
                .header("Authorization", "Bearer " + stripe.apiKey())
                .POST(HttpRequest.BodyPublishers.ofString(form))
                .build();
        try (var http = HttpClient.newHttpClient()) {
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        }
    }
}
