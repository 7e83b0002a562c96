package dev.paysaga.order.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentCaptured;
import dev.paysaga.order.OrderTestBase;
import dev.paysaga.order.store.OrderQueries;
import dev.paysaga.testkit.TestTokens;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

class OrderSearchIT extends OrderTestBase {

    private static final String PATH = "/v1/order-searches";

    @Test
    void numbers_and_ids_find_the_orders_of_all_merchants_newest_first() throws Exception {
        String number = UUID.randomUUID().toString();
        String others = json(send(
                        "POST",
                        "/v1/orders",
                        TWO_TEAS.replace("T-1", number),
                        TestTokens.token("z" + merchant, "orders:write"),
                        Map.of()))
                .get("orderId")
                .asString();
        UUID paid = paid();
        UUID canceled = place(number);
        post("/v1/orders/" + canceled + "/cancel", "{}");

        JsonNode found = json(search("""
                {"outTradeNos": [" %s ", "", null, "\\u0001"], "orderIds": ["%s", null]}""".formatted(number, paid)));

        assertThat(ids(found)).containsExactly(canceled.toString(), paid.toString(), others);
        assertThat(found.at("/orders/0/detail").asString()).contains("canceled the order");
        assertThat(found.at("/orders/1/capturedAmount").asLong()).isEqualTo(600);
        assertThat(found.at("/orders/1/approvalLimit").isNull()).isTrue();
        assertThat(ids(json(search("{}")))).isEmpty();
    }

    @Test
    void a_wallets_capture_counts_before_the_stock_is_committed() throws Exception {
        UUID order = place("T-1");
        String query = "{\"orderIds\": [\"" + order + "\"]}";
        poll(new PaymentAuthorized(order, merchant, "EUR", 600L));
        assertThat(json(search(query)).at("/orders/0/balance/taken").asLong()).isZero();

        poll(new PaymentCaptured(order, merchant, "EUR", 600L));

        JsonNode found = json(search(query)).at("/orders/0");
        assertThat(found.path("status").asString()).isEqualTo("CONFIRMED");
        assertThat(found.at("/balance/taken").asLong()).isEqualTo(600);
        assertThat(found.path("capturedAmount").asLong()).isEqualTo(600);
    }

    @Test
    void a_merchant_and_too_many_numbers_are_refused() throws Exception {
        assertThat(post(PATH, "{}").statusCode()).isEqualTo(403);
        assertThat(send("POST", PATH, "{}", TestTokens.token(merchant, "ops"), Map.of())
                        .statusCode())
                .isEqualTo(403);
        assertThat(errors(search("{\"outTradeNos\": [" + "\"1\", ".repeat(100) + "\"1\"]}")))
                .containsExactly("outTradeNos");
    }

    @Test
    void a_search_reads_a_few_rows_per_merchant(@Autowired OrderQueries queries) throws Exception {
        UUID order = paid();
        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            jdbc.sql("""
                    insert into orders select copy.* from orders original, generate_series(1, 20000) n,
                        jsonb_populate_record(original, jsonb_build_object('order_id', md5(n::text)::uuid, 'out_trade_no', 'N-' || n)) copy
                    where original.order_id = ?
                    """).param(order).update();
            jdbc.sql("analyze orders").update();
            long merchants = jdbc.sql("select count(distinct merchant_id) from orders")
                    .query(Long.class)
                    .single();
            // The driver and the server switch to a generic plan after ten executions.
            for (int i = 0; i < 8; i++) {
                for (String number : List.of("N-7", "nothing")) {
                    long before = rowsRead();

                    assertThat(queries.search(new String[] {number}, new UUID[] {order}, 100))
                            .hasSize(number.equals("N-7") ? 2 : 1);

                    assertThat(rowsRead() - before).isLessThan(20 * merchants + 100);
                }
            }
        });
    }

    private long rowsRead() {
        return jdbc.sql("select sum(pg_stat_get_xact_tuples_returned(oid)) from pg_class where relname ~ '^orders'")
                .query(Long.class)
                .single();
    }

    private HttpResponse<String> search(String body) throws Exception {
        return send("POST", PATH, body, TestTokens.operatorToken("ops:read"), Map.of());
    }
}
