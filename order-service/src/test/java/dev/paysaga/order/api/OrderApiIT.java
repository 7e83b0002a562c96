package dev.paysaga.order.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentCaptured;
import dev.paysaga.events.PaymentVoided;
import dev.paysaga.events.StockCommitted;
import dev.paysaga.events.StockReleased;
import dev.paysaga.order.OrderTestBase;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.testkit.TestTokens;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Orders over HTTP. */
class OrderApiIT extends OrderTestBase {

    @Test
    void a_new_order_is_accepted_stored_and_published_once() throws Exception {
        var answer = post("/v1/orders", TWO_TEAS);

        JsonNode order = json(answer);
        UUID id = UUID.fromString(order.get("orderId").asString());
        assertThat(answer.statusCode()).isEqualTo(202);
        assertThat(answer.headers().firstValue("Location")).contains("/v1/orders/" + id);
        assertThat(id.version()).isEqualTo(7);
        assertThat(order.propertyNames())
                .containsExactly(
                        "orderId",
                        "merchantId",
                        "outTradeNo",
                        "status",
                        "reason",
                        "detail",
                        "currency",
                        "amount",
                        "refundedAmount",
                        "lines",
                        "createdAt",
                        "updatedAt",
                        "version",
                        "metadata",
                        "payment",
                        "nextAction",
                        "capturedAmount",
                        "captureBefore",
                        "captures",
                        "atRisk",
                        "review",
                        "disputes",
                        "payerBalance");
        assertThat(order.get("status").asString()).isEqualTo("CREATED");
        assertThat(order.get("amount").asLong()).isEqualTo(600);
        assertThat(order.get("reason").isNull()).isTrue();
        assertThat(published(id)).containsExactly("OrderPlaced");
        assertThat(outboxIds(id)).containsExactly(EventIds.derive(id, "order", "OrderPlaced", 0));
        assertThat(history(id)).containsExactly("UNSEEN>CREATED v1");
        assertThat(json(get("/v1/orders/" + id))).isEqualTo(order);
    }

    @Test
    void the_statement_lists_orders_and_refunds_as_they_are_stored() throws Exception {
        UUID id = paid();
        post("/v1/orders/" + id + "/refunds", "{\"refundNo\": \"R1\", \"amount\": 300}");

        JsonNode statement = json(send("GET", "/v1/statement", null, TestTokens.operatorToken("ops"), Map.of()));

        assertThat(statement.path("orders").valueStream())
                .filteredOn(order -> order.path("orderId").asString().equals(id.toString()))
                .singleElement()
                .satisfies(order -> {
                    assertThat(order.path("state").asInt()).isEqualTo(60);
                    assertThat(order.path("paymentCaptured").asBoolean()).isTrue();
                    assertThat(order.path("lines").path(0).path("quantity").asLong())
                            .isEqualTo(2);
                });
        assertThat(statement.path("orderIds").findValuesAsString("orderId"))
                .isEqualTo(statement.path("orders").findValuesAsString("orderId"));
        assertThat(statement.path("refunds").valueStream())
                .filteredOn(refund -> refund.path("orderId").asString().equals(id.toString()))
                .singleElement()
                .satisfies(refund -> assertThat(refund.path("amount").asLong() + " " + refund.path("state"))
                        .isEqualTo("300 1"));
        assertThat(statement.path("complete").asBoolean()).isTrue();
    }

    @Test
    void five_equal_requests_at_once_place_one_order() throws Exception {
        var answers = atOnce(5, () -> post("/v1/orders", TWO_TEAS));

        assertThat(answers).allSatisfy(answer -> assertThat(answer.statusCode()).isEqualTo(202));
        var ids = new HashSet<String>();
        answers.forEach(answer -> ids.add(json(answer).get("orderId").asString()));
        assertThat(ids).hasSize(1);
        assertThat(published(UUID.fromString(ids.iterator().next()))).containsExactly("OrderPlaced");
    }

    @Test
    void a_used_number_with_other_content_is_refused_and_the_first_order_stays() throws Exception {
        UUID first = place();

        var other = post("/v1/orders", TWO_TEAS.replace("300", "301"));
        var same = post("/v1/orders", TWO_TEAS);

        assertThat(other.statusCode()).isEqualTo(409);
        assertThat(json(other).get("type").asString()).isEqualTo("urn:paysaga:problem:out-trade-no-conflict");
        assertThat(json(same).get("orderId").asString()).isEqualTo(first.toString());
        assertThat(json(same).get("amount").asLong()).isEqualTo(600);
    }

    @Test
    void a_product_at_two_prices_keeps_both_lines() throws Exception {
        String basket = """
                {"outTradeNo": "T-1", "payerAccountId": "wallet-1", "currency": "EUR",
                 "lines": [{"sku": "tea", "quantity": 1, "unitPrice": %d}, {"sku": "tea", "quantity": 1, "unitPrice": %d}]}
                """;
        JsonNode order = json(post("/v1/orders", basket.formatted(300, 150)));
        UUID id = UUID.fromString(order.get("orderId").asString());

        assertThat(order.get("amount").asLong()).isEqualTo(450);
        assertThat(order.get("lines")).hasSize(2);
        assertThat(json(post("/v1/orders", basket.formatted(150, 300)))).isEqualTo(order);
        assertThat(problem(post("/v1/orders", basket.formatted(225, 225)))).isEqualTo("409 out-trade-no-conflict");
        assertThat(poll(
                        new PaymentAuthorized(id, merchant, "EUR", 450L),
                        new StockCommitted(id, merchant),
                        new PaymentCaptured(id, merchant, "EUR", 450L)))
                .containsExactly("OrderConfirmed", "OrderPaid");
        assertThat(json(get("/v1/orders/" + id)).get("lines")).isEqualTo(order.get("lines"));
    }

    @Test
    void a_free_order_is_paid() throws Exception {
        UUID id = UUID.fromString(json(post("/v1/orders", TWO_TEAS.replace("300", "0")))
                .get("orderId")
                .asString());

        assertThat(poll(
                        new PaymentAuthorized(id, merchant, "EUR", 0L),
                        new StockCommitted(id, merchant),
                        new PaymentCaptured(id, merchant, "EUR", 0L)))
                .containsExactly("OrderConfirmed", "OrderPaid");
        assertThat(problem(post("/v1/orders/" + id + "/refunds", "{\"refundNo\": \"R1\", \"amount\": 1}")))
                .isEqualTo("422 refund-exceeds-captured");
    }

    @Test
    void invalid_fields_are_named_and_nothing_is_stored() throws Exception {
        assertThat(errors(post(
                        "/v1/orders", TWO_TEAS.replace("EUR", "EURO").replace("\"quantity\": 2", "\"quantity\": 0"))))
                .containsExactly("currency", "lines[0].quantity");
        assertThat(errors(post("/v1/orders", TWO_TEAS.replace("300", "3.5")))).containsExactly("lines[0].unitPrice");
        assertThat(errors(post("/v1/orders", TWO_TEAS.replace("300", "\"300\""))))
                .containsExactly("lines[0].unitPrice");
        assertThat(errors(post("/v1/orders", TWO_TEAS.replace("300", "9223372036854775807"))))
                .containsExactly("lines");
        assertThat(errors(post("/v1/orders", "{}")))
                .containsExactly("outTradeNo", "payerAccountId", "currency", "lines");
        assertThat(jdbc.sql("select count(*) from orders where merchant_id = ?")
                        .param(merchant)
                        .query(Long.class)
                        .single())
                .isZero();
    }

    @Test
    void a_merchant_can_neither_read_nor_change_the_orders_of_another() throws Exception {
        UUID id = place();
        String stranger = TestTokens.token("m-" + UUID.randomUUID(), "orders:read", "orders:write");

        assertThat(send("GET", "/v1/orders/" + id, null, stranger, Map.of()).statusCode())
                .isEqualTo(404);
        assertThat(send("GET", "/v1/orders/" + id + "/history", null, stranger, Map.of())
                        .statusCode())
                .isEqualTo(404);
        assertThat(send("POST", "/v1/orders/" + id + "/cancel", "{}", stranger, Map.of())
                        .statusCode())
                .isEqualTo(404);
        assertThat(send(
                                "POST",
                                "/v1/orders/" + id + "/refunds",
                                "{\"refundNo\": \"R1\", \"amount\": 1}",
                                stranger,
                                Map.of())
                        .statusCode())
                .isEqualTo(404);
        assertThat(send("GET", "/v1/orders?outTradeNo=T-1", null, stranger, Map.of())
                        .body())
                .contains("\"orders\":[]");
        assertThat(send("GET", "/v1/orders/" + id, null, TestTokens.token(merchant, "stock:write"), Map.of())
                        .statusCode())
                .isEqualTo(403);
        assertThat(state(id)).isEqualTo(10);
    }

    @Test
    void pages_follow_each_other_while_orders_are_placed() throws Exception {
        var placed = new ArrayList<String>();
        for (int i = 1; i <= 5; i++) {
            placed.addFirst(json(post("/v1/orders", TWO_TEAS.replace("T-1", "P-" + i)))
                    .get("orderId")
                    .asString());
        }

        JsonNode first = json(get("/v1/orders?limit=2"));
        post("/v1/orders", TWO_TEAS.replace("T-1", "P-6"));
        JsonNode second = json(get(
                "/v1/orders?limit=2&status=CREATED&after=" + first.get("next").asString()));
        JsonNode third =
                json(get("/v1/orders?limit=2&after=" + second.get("next").asString()));

        assertThat(ids(first)).isEqualTo(placed.subList(0, 2));
        assertThat(ids(second)).isEqualTo(placed.subList(2, 4));
        assertThat(ids(third)).isEqualTo(placed.subList(4, 5));
        assertThat(third.get("next").isNull()).isTrue();
        assertThat(ids(json(get("/v1/orders?status=PAID")))).isEmpty();
        assertThat(ids(json(get("/v1/orders?outTradeNo=P-1")))).containsExactly(placed.getLast());
        assertThat(errors(get("/v1/orders?limit=101"))).containsExactly("limit");
        assertThat(errors(get("/v1/orders?status=UNSEEN"))).containsExactly("status");
        assertThat(errors(get("/v1/orders?after=1"))).containsExactly("after");
    }

    @Test
    void an_order_can_be_canceled_until_it_is_confirmed() throws Exception {
        UUID id = place("T-1");
        UUID confirmed = place("T-2");
        poll(new PaymentAuthorized(confirmed, merchant, "EUR", 600L));

        var canceled = post("/v1/orders/" + id + "/cancel", "{}");
        var again = post("/v1/orders/" + id + "/cancel", "{}");
        var refused = post("/v1/orders/" + confirmed + "/cancel", "{}");

        assertThat(canceled.statusCode()).isEqualTo(202);
        assertThat(json(canceled).get("status").asString()).isEqualTo("CANCELING");
        assertThat(json(canceled).get("reason").asString()).isEqualTo("CANCELED_BY_MERCHANT");
        assertThat(again.statusCode()).isEqualTo(202);
        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(json(refused).get("type").asString()).isEqualTo("urn:paysaga:problem:order-not-cancelable");
        assertThat(published(id)).containsExactly("OrderPlaced", "OrderCanceled");

        assertThat(poll(
                        new StockReleased(id, merchant, "REFUSED_IN_ADVANCE", "ORDER_CANCELED"),
                        new PaymentVoided(id, merchant, "REFUSED_IN_ADVANCE")))
                .containsExactly("OrderClosed");
        assertThat(state(id)).isEqualTo(51);
    }

    @Test
    void the_history_names_the_cause_and_the_actor_of_each_change() throws Exception {
        UUID id = place();
        UUID answered = EventIds.next(System.currentTimeMillis());
        poll(List.of(new ReceivedEvent(
                EventIds.next(System.currentTimeMillis()),
                reserved(id),
                "inventory.events",
                id.toString(),
                null,
                "/paysaga/inventory",
                answered,
                null)));
        post("/v1/orders/" + id + "/cancel", "{}");

        assertThat(causes(get("/v1/orders/" + id + "/history")))
                .containsExactly(
                        "PlaceOrder null MERCHANT merchant:" + merchant,
                        "StockReserved " + answered + " SERVICE /paysaga/inventory",
                        "CancelOrder null MERCHANT merchant:" + merchant);
    }

    @Test
    void a_refund_and_a_deadline_are_recorded_with_their_causes() throws Exception {
        UUID paid = paid();
        post("/v1/orders/" + paid + "/refunds", "{\"refundNo\": \"R1\", \"amount\": 300}");
        UUID late = place("T-2");
        expire(late);
        await(() -> state(late) == 50);

        assertThat(causes(get("/v1/orders/" + paid + "/history")))
                .endsWith(
                        "RefundOrder null MERCHANT merchant:" + merchant,
                        "RefundOrder null MERCHANT merchant:" + merchant);
        assertThat(causes(get("/v1/orders/" + late + "/history"))).endsWith("Overdue null JOB order-deadlines");
    }

    @Test
    void a_merchant_reads_that_an_operator_acted_and_an_operator_reads_which_one() throws Exception {
        UUID id = place();
        String operator = TestTokens.tokenWith(
                Map.of("sub", "ann@operator.example", "merchant_id", merchant, "scope", "orders:write ops"));
        send("POST", "/v1/orders/" + id + "/cancel", "{}", operator, Map.of());

        String history = "/v1/orders/" + id + "/history";
        assertThat(causes(get(history))).endsWith("CancelOrder null OPERATOR null");
        assertThat(causes(send("GET", history, null, TestTokens.operatorToken("ops"), Map.of())))
                .endsWith("CancelOrder null OPERATOR ann@operator.example");
    }

    @Test
    void an_operator_cancels_and_refunds_for_any_merchant_and_is_recorded() throws Exception {
        UUID paid = paid();
        UUID open = place("T-2");
        String operator = TestTokens.operatorToken("ops");
        String refund = "{\"refundNo\": \"R1\", \"amount\": 1}";

        assertThat(send("POST", "/v1/orders/" + open + "/cancel", "{}", TestTokens.operatorToken("ops:read"), Map.of())
                        .statusCode())
                .isEqualTo(403);
        assertThat(send("POST", "/v1/orders/" + open + "/cancel", "{}", operator, Map.of())
                        .statusCode())
                .isEqualTo(202);
        assertThat(send("POST", "/v1/orders/" + paid + "/refunds", refund, operator, Map.of())
                        .statusCode())
                .isEqualTo(202);
        assertThat(problem(send(
                        "POST", "/v1/orders/" + paid + "/captures", "{\"captureNo\": \"C1\"}", operator, Map.of())))
                .isEqualTo("409 order-not-capturable");

        assertThat(causes(send("GET", "/v1/orders/" + open + "/history", null, operator, Map.of())))
                .endsWith("CancelOrder null OPERATOR operator");
        assertThat(causes(send("GET", "/v1/orders/" + paid + "/history", null, operator, Map.of())))
                .endsWith("RefundOrder null OPERATOR operator");
    }

    private static List<String> causes(HttpResponse<String> history) {
        return json(history)
                .path("history")
                .valueStream()
                .map(entry -> entry.path("eventType").asString() + " "
                        + entry.path("causationId").asString("null") + " "
                        + entry.path("actorKind").asString() + " "
                        + entry.path("actor").asString("null"))
                .toList();
    }
}
