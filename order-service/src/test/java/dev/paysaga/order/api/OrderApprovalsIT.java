package dev.paysaga.order.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentVoided;
import dev.paysaga.events.StockReleased;
import dev.paysaga.order.OrderTestBase;
import dev.paysaga.testkit.TestTokens;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import tools.jackson.databind.JsonNode;

/** Operators' refunds, captures and cancellations with a limit of 10.00 EUR. Each order is for 6.00 EUR. */
@TestPropertySource(properties = {"saga.ops.money-scope=ops:money", "saga.ops.approval-limits.EUR=10.00"})
class OrderApprovalsIT extends OrderTestBase {

    private static final StubAllowances ACCOUNT = new StubAllowances();

    private final String alice = operator("alice-" + merchant, null, "ops ops:money");
    private final String bob = operator("bob-" + merchant, null, "ops ops:money");

    @DynamicPropertySource
    static void account(DynamicPropertyRegistry registry) {
        registry.add("order.gateway.account-url", ACCOUNT::url);
    }

    @Test
    void what_an_operator_has_moved_in_account_service_counts_for_every_change() throws Exception {
        ACCOUNT.deposit(alice, 401);

        proposed(refund(alice, paidOrder("T-1"), "R1", 600));
        proposed(change(alice, place("T-2"), "cancel", "{}"));
        proposed(change(alice, authorizedCard("T-3"), "captures", "{\"captureNo\": \"C1\"}"));
        assertThat(refund(alice, paidOrder("T-4"), "R1", 599).statusCode()).isEqualTo(202);
    }

    @Test
    void nothing_changes_while_the_sum_is_unknown_and_the_retry_counts_once() throws Exception {
        UUID order = paidOrder("T-1");
        ACCOUNT.losesResponse.set(true);

        assertThat(problem(refund(alice, order, "R1", 600))).isEqualTo("503 unavailable");

        assertThat(refunds(order)).isEmpty();
        assertThat(refund(alice, order, "R1", 600).statusCode()).isEqualTo(202);
    }

    @Test
    void a_retry_counts_once_although_the_order_has_changed_meanwhile() throws Exception {
        ACCOUNT.deposit(alice, 500);
        UUID order = paidOrder("T-1");
        ACCOUNT.losesResponse.set(true);
        assertThat(problem(refund(alice, order, "R1", 300))).isEqualTo("503 unavailable");
        assertThat(refund(bob, order, "R2", 50).statusCode()).isEqualTo(202);

        proposed(refund(alice, order, "R1", 501));
        assertThat(refund(alice, order, "R1", 300).statusCode()).isEqualTo(202);
        proposed(refund(alice, paidOrder("T-2"), "R1", 300));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cancel", "paid-another-way"})
    void a_retried_cancellation_or_mark_counts_once_although_the_order_has_changed(String action) throws Exception {
        UUID order = invoice();
        ACCOUNT.losesResponse.set(true);
        assertThat(problem(change(alice, order, action, "{}"))).isEqualTo("503 unavailable");
        poll(reserved(order));

        assertThat(change(alice, order, action, "{}").statusCode()).isEqualTo(202);
    }

    @Test
    void a_mark_counts_again_after_its_removal() throws Exception {
        UUID order = invoice();
        post("/v1/orders/" + order + "/cancel", "{}");
        poll(
                new StockReleased(order, merchant, "NOTHING_TO_UNDO", "ORDER_CANCELED"),
                new PaymentVoided(order, merchant, "NOTHING_TO_UNDO"));
        assertThat(change(alice, order, "paid-another-way", "{}").statusCode()).isEqualTo(202);
        assertThat(send("DELETE", "/v1/orders/" + order + "/paid-another-way", null, alice, Map.of())
                        .statusCode())
                .isEqualTo(202);

        proposed(change(alice, order, "paid-another-way", "{}"));
    }

    @Test
    void equal_refunds_of_one_order_each_count() throws Exception {
        ACCOUNT.deposit(alice, 500);
        UUID order = paidOrder("T-1");
        assertThat(refund(alice, order, "R1", 300).statusCode()).isEqualTo(202);

        proposed(refund(alice, order, "R2", 300));
    }

    @Test
    void a_refund_above_the_daily_sum_waits_for_another_operator() throws Exception {
        UUID first = paidOrder("T-1");
        UUID second = paidOrder("T-2");
        assertThat(refund(alice, first, "R1", 600).statusCode()).isEqualTo(202);
        assertThat(refund(alice, first, "R1", 600).statusCode())
                .as("a repetition")
                .isEqualTo(202);
        assertThat(problem(refund(alice, first, "R2", 400))).isEqualTo("422 refund-exceeds-captured");
        assertThat(refund(alice, second, "R1", 400).statusCode()).isEqualTo(202);

        String workOrder = proposed(refund(alice, second, "R2", 1));

        assertThat(proposed(refund(alice, second, "R2", 1))).isEqualTo(workOrder);
        assertThat(problem(review(alice, workOrder, "approval"))).isEqualTo("403 own-proposal");
        assertThat(refunds(second)).containsExactly("R1");
        assertThat(review(bob, workOrder, "approval").statusCode()).isEqualTo(200);
        assertThat(review(bob, workOrder, "approval").statusCode()).isEqualTo(200);
        assertThat(refunds(second)).containsExactly("R1", "R2");
        assertThat(published(second)).filteredOn("RefundRequested"::equals).hasSize(2);
    }

    @Test
    void a_search_names_the_limit_and_an_approved_refund_restocks() throws Exception {
        refund(alice, paidOrder("T-1"), "R1", 600);
        UUID order = paidOrder("T-2");
        String search = "{\"orderIds\": [\"" + order + "\"]}";
        assertThat(json(send("POST", "/v1/order-searches", search, alice, Map.of()))
                        .at("/orders/0/approvalLimit")
                        .asLong())
                .isEqualTo(1000);

        review(bob, proposed(change(alice, order, "refunds", """
                {"refundNo": "R1", "amount": 600, "restock": [{"sku": "tea", "quantity": 2}]}""")), "approval");

        assertThat(json(get("/v1/orders/" + order + "/refunds/R1"))
                        .at("/restock/0/quantity")
                        .asLong())
                .isEqualTo(2);
    }

    @Test
    void a_proposed_refund_is_void_once_the_order_has_another_one() throws Exception {
        refund(alice, paidOrder("T-1"), "R1", 600);
        UUID order = paidOrder("T-2");
        refund(alice, order, "R1", 300);
        String workOrder = proposed(refund(alice, order, "R2", 150));
        assertThat(send("GET", workOrder, null, bob, Map.of()).body()).doesNotContain("another refund");

        post("/v1/orders/" + order + "/refunds", "{\"refundNo\": \"own\", \"amount\": 150}");

        assertThat(send("GET", workOrder, null, bob, Map.of()).body()).contains("another refund");
        assertThat(problem(review(bob, workOrder, "approval"))).isEqualTo("409 proposal-void");
        assertThat(refunds(order)).containsExactly("R1", "own");
    }

    @Test
    void the_proposals_of_a_removed_operator_cannot_be_approved() throws Exception {
        refund(alice, paidOrder("T-1"), "R1", 600);
        refund(bob, paidOrder("T-2"), "R1", 600);
        UUID order = paidOrder("T-3");
        List<String> own = List.of(
                proposed(refund(alice, order, "R1", 600)), proposed(change(alice, place("T-4"), "cancel", "{}")));
        String others = proposed(refund(bob, paidOrder("T-5"), "R1", 600));
        String removal = "{\"subjects\": [\"ALICE-" + merchant + "\"]}";
        String admin = operator("cli", null, "ops:admin");

        assertThat(json(send("POST", "/v1/access-revocations", removal, admin, Map.of()))
                        .path("credentials"))
                .hasSize(2);

        for (String workOrder : own) {
            assertThat(problem(review(bob, workOrder, "approval"))).isEqualTo("409 proposal-void");
            assertThat(send("GET", workOrder, null, bob, Map.of()).body())
                    .contains("RESOLVED", "was removed or demoted");
        }
        assertThat(refunds(order)).isEmpty();
        assertThat(json(send("POST", "/v1/access-revocations", removal, admin, Map.of()))
                        .path("credentials"))
                .isEmpty();
        assertThat(review(operator("carol", null, "ops ops:money"), others, "approval")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void concurrent_refunds_do_not_exceed_the_limit_together() throws Exception {
        var orders = new ConcurrentLinkedQueue<UUID>();
        for (int i = 0; i < 6; i++) {
            orders.add(paidOrder("T-" + i));
        }

        assertThat(atOnce(6, () -> refund(alice, orders.remove(), "R1", 500).statusCode()))
                .containsExactlyInAnyOrder(202, 202, 409, 409, 409, 409);
    }

    @ParameterizedTest
    @CsvSource({"cancel, {}, CANCELING", "captures, '{\"captureNo\": \"C1\"}', CAPTURING"})
    void a_cancellation_and_a_capture_count_with_the_amount_of_the_order(String action, String body, String status)
            throws Exception {
        assertThat(change(alice, authorizedCard("T-1"), action, body).statusCode())
                .isEqualTo(202);
        UUID order = authorizedCard("T-2");

        String workOrder = proposed(change(alice, order, action, body));

        assertThat(status(order)).isEqualTo("AUTHORIZED");
        assertThat(review(bob, workOrder, "approval").statusCode()).isEqualTo(200);
        assertThat(status(order)).isEqualTo(status);
    }

    @Test
    void an_approval_that_comes_too_late_is_refused() throws Exception {
        change(alice, place("T-1"), "cancel", "{}");
        UUID order = place("T-2");
        String workOrder = proposed(change(alice, order, "cancel", "{}"));
        pay(order);

        assertThat(problem(review(bob, workOrder, "approval"))).isEqualTo("409 resolution-refused");
        assertThat(review(bob, workOrder, "rejection").statusCode()).isEqualTo(200);
        assertThat(status(order)).isEqualTo("PAID");
    }

    @Test
    void the_scopes_of_a_merchant_do_not_exempt_an_operator() throws Exception {
        String both = operator("carol-" + merchant, merchant, "ops ops:money orders:write");
        UUID order = paidOrder("T-1");

        assertThat(problem(refund(operator("dave", merchant, "ops orders:write"), order, "R1", 1)))
                .isEqualTo("403 forbidden");
        assertThat(problem(refund(operator("dave", null, "ops orders:write"), order, "R1", 1)))
                .isEqualTo("403 forbidden");
        assertThat(refund(both, order, "R1", 600).statusCode()).isEqualTo(202);
        proposed(refund(both, paidOrder("T-2"), "R1", 600));
        assertThat(problem(send("POST", "/v1/orders", TWO_TEAS.replace("T-1", "T-3"), both, Map.of())))
                .isEqualTo("403 forbidden");
    }

    private static String operator(String subject, @Nullable String merchantId, String scope) {
        var claims = new HashMap<String, @Nullable Object>(Map.of("sub", subject, "scope", scope));
        claims.put("merchant_id", merchantId);
        return TestTokens.tokenWith(claims);
    }

    private UUID paidOrder(String number) throws Exception {
        UUID id = place(number);
        pay(id);
        return id;
    }

    private UUID invoice() throws Exception {
        return UUID.fromString(
                json(post("/v1/orders", TWO_TEAS.replace("\"T-1\"", "\"T-1\", \"reference\": \"INV-1\"")))
                        .path("orderId")
                        .asString());
    }

    private UUID authorizedCard(String number) throws Exception {
        UUID id = UUID.fromString(
                json(post("/v1/orders", """
                {"outTradeNo": "%s", "currency": "EUR", "lines": [{"sku": "tea", "quantity": 2, "unitPrice": 300}],
                 "payment": {"method": "CARD", "capture": "MANUAL", "returnUrl": "https://shop.example/done"}}
                """.formatted(number))).path("orderId").asString());
        poll(new PaymentAuthorized(id, merchant, "EUR", 600L, Instant.now().plus(Duration.ofDays(3))));
        return id;
    }

    private HttpResponse<String> refund(String token, UUID order, String number, long amount) throws Exception {
        return change(token, order, "refunds", "{\"refundNo\": \"%s\", \"amount\": %d}".formatted(number, amount));
    }

    private HttpResponse<String> change(String token, UUID order, String action, String body) throws Exception {
        return send("POST", "/v1/orders/" + order + "/" + action, body, token, Map.of());
    }

    /** @return the path of the work order */
    private static String proposed(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(409);
        assertThat(problem(response)).isEqualTo("409 approval-required");
        assertThat(response.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        return "/v1/work-orders/" + json(response).path("workOrderId").asString();
    }

    private HttpResponse<String> review(String token, String workOrder, String how) throws Exception {
        JsonNode id = json(send("GET", workOrder, null, token, Map.of())).at("/proposal/id");
        return send("POST", workOrder + "/" + how, "{\"proposalId\": " + id + "}", token, Map.of());
    }

    private String status(UUID order) throws Exception {
        return json(get("/v1/orders/" + order)).path("status").asString();
    }

    private List<String> refunds(UUID order) throws Exception {
        return json(get("/v1/refunds?orderId=" + order)).findValuesAsString("refundNo");
    }
}
