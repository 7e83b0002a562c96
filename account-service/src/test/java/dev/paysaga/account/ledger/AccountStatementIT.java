package dev.paysaga.account.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.paysaga.account.AccountTestBase;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.saga.EventIds;
import dev.paysaga.testkit.TestTokens;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** This service's statement, which reconciliation compares with those of the other services. */
class AccountStatementIT extends AccountTestBase {

    @Test
    void it_lists_every_row_and_adds_up_every_balance() {
        openAccounts("EUR", 1000);
        UUID order = newOrder();
        UUID held = newOrder();
        poll(reserved(order, "EUR", 300), reserved(held, "EUR", 50));
        poll(new OrderConfirmed(order, merchant));
        poll(refund(order, "F1", "EUR", 100));

        JsonNode statement = statement("");

        assertThat(statement.path("service").asString()).isEqualTo("account");
        assertThat(statement.path("watermark").path("outboxPending").asLong()).isPositive();
        assertThat(mine(statement, "accounts", "merchantId", merchant))
                .extracting(
                        a -> a.path("accountId").asString(),
                        a -> a.path("kind").asString(),
                        a -> a.path("posted").asLong(),
                        a -> a.path("held").asLong(),
                        a -> a.path("postedByTransfers").asLong(),
                        a -> a.path("heldByTransfers").asLong())
                .containsExactlyInAnyOrder(
                        tuple("w", "WALLET", 800L, 50L, 800L, 50L), tuple("t", "MERCHANT", 0L, 0L, 200L, 0L));
        assertThat(mine(statement, "transfers", "orderId", order.toString()))
                .extracting(
                        t -> t.path("kind").asString() + " " + t.path("amount").asLong())
                .containsExactlyInAnyOrder("HOLD 300", "CAPTURE 300", "REFUND 100");
        assertThat(mine(statement, "transfers", "creditAccount", merchant + "/w"))
                .extracting(t -> t.path("kind").asString())
                .contains("DEPOSIT");
        assertThat(mine(statement, "payments", "orderId", order.toString()))
                .extracting(p ->
                        p.path("state").asInt() + " " + p.path("refundedAmount").asLong())
                .containsExactly("5 100");
        assertThat(mine(statement, "refunds", "orderId", order.toString()))
                .singleElement()
                .satisfies(refund -> {
                    assertThat(refund.path("restock").toString()).isEqualTo("[{\"sku\":\"tea\",\"quantity\":1}]");
                    assertThat(refund.path("nextAttemptAt").isNull()).isTrue();
                });
        assertThat(mine(statement, "deposits", "merchantId", merchant)).hasSize(1);
        assertThat(mine(statement, "outbox", "key", order.toString()))
                .hasSize(3)
                .allMatch(row -> !row.path("relayed").asBoolean());
        assertThat(statement.path("complete").asBoolean()).isTrue();
    }

    @Test
    void a_window_contains_the_sagas_that_began_in_it_and_all_balances() {
        openAccounts("EUR", 1000);
        UUID order = newOrder();
        poll(reserved(order, "EUR", 300));
        Instant began = Instant.ofEpochMilli(order.getMostSignificantBits() >>> 16);

        JsonNode inIt = statement("?from=" + began + "&to=" + began.plusMillis(1));
        JsonNode before = statement("?to=" + began);
        JsonNode after = statement("?from=" + began.plusMillis(1));

        assertThat(mine(inIt, "payments", "orderId", order.toString())).hasSize(1);
        assertThat(mine(inIt, "transfers", "orderId", order.toString())).hasSize(1);
        assertThat(mine(before, "payments", "orderId", order.toString())).isEmpty();
        assertThat(mine(after, "payments", "orderId", order.toString())).isEmpty();
        assertThat(mine(after, "accounts", "merchantId", merchant)).hasSize(2);
        assertThat(mine(after, "deposits", "merchantId", merchant)).isEmpty();
        assertThat(mine(before, "deposits", "merchantId", merchant)).hasSize(1);
    }

    @Test
    void an_event_is_in_the_window_of_its_id() {
        openAccounts("EUR", 1000);
        UUID order = newOrder();
        poll(reserved(order, "EUR", 300));
        UUID event = jdbc.sql("select id from outbox where aggregate_id = ?")
                .param(order.toString())
                .query(UUID.class)
                .single();
        Instant began = Instant.ofEpochMilli(event.getMostSignificantBits() >>> 16);

        assertThat(mine(
                        statement("?sections=outbox&from=" + began + "&to=" + began.plusMillis(1)),
                        "outbox",
                        "id",
                        event.toString()))
                .hasSize(1);
        assertThat(mine(statement("?sections=outbox&to=" + began), "outbox", "id", event.toString()))
                .isEmpty();
    }

    @Test
    void an_order_with_a_work_order_has_a_decision() {
        openAccounts("EUR", 30);
        UUID order = newOrder();
        poll(reserved(order, "EUR", 30));
        assertThat(decisions(order)).isEqualTo("false false");

        block("t").expectStatus().isOk();
        poll(new OrderConfirmed(order, merchant));

        assertThat(decisions(order)).isEqualTo("true false");
    }

    @Test
    void the_parked_events_of_an_order_are_found_by_an_index(@Autowired TransactionOperations transaction) {
        transaction.executeWithoutResult(status -> {
            jdbc.sql("set local enable_seqscan = off").update();

            assertThat(jdbc.sql("explain select from parked_events where key = 'an order'")
                            .query(String.class)
                            .list())
                    .anyMatch(step -> step != null && step.contains("parked_events_by_key"));
        });
    }

    @Test
    void a_window_has_its_own_parked_events_and_work_orders_and_a_sample_of_its_events() {
        String day = "&from=1971-01-01T00:00:00Z&to=1971-01-02T00:00:00Z";
        long inDay = Instant.parse("1971-01-01T12:00:00Z").toEpochMilli();
        String park = """
                insert into parked_events (id, consumer, topic, partition, "offset", key, event_id, reason, status)
                values (gen_random_uuid(), 'account', 'window', 0, (random() * 1e15)::bigint, ?, ?, 'made up', 'PARKED')
                """;
        UUID own = EventIds.next(inDay);
        try {
            jdbc.sql(park).params("", own).update();
            jdbc.sql(park)
                    .params(own.toString().toUpperCase(Locale.ROOT), newOrder())
                    .update();
            jdbc.sql(park).params(newOrder().toString(), newOrder()).update();
            jdbc.sql("""
                    insert into work_orders (id, kind, aggregate_id, detail)
                    select gen_random_uuid(), 'EVENT_PARKED', id, 'window' from unnest(array[?, ?]) id
                    """).params(own, newOrder()).update();
            jdbc.sql("""
                    insert into inbox (consumer, event_id, topic)
                    select 'account', (left(?, 13) || '-8000-8000-' || lpad(n::text, 12, '0'))::uuid, 'window'
                      from generate_series(1, 20000) n
                    """).param(own.toString()).update();

            JsonNode window =
                    statement("?sections=parkedEventsInWindow,workOrdersInWindow,eventSample,orderSample" + day);

            assertThat(window.path("parkedEventsInWindow")).hasSize(2);
            assertThat(window.path("workOrdersInWindow")).hasSize(1);
            assertThat(window.path("eventSample").size()).isBetween(10, 30);
            assertThat(window.path("orderSample")).isEmpty();
        } finally {
            jdbc.sql("""
                    delete from parked_events where topic = 'window';
                    delete from work_orders where detail = 'window';
                    delete from inbox where topic = 'window'
                    """).update();
        }
    }

    /** Whether there are work orders and parked events. */
    private String decisions(UUID order) {
        JsonNode found = statement("?sections=decisions&orderId=" + order).at("/decisions/0");
        return found.path("workOrders").asBoolean() + " "
                + found.path("parkedEvents").asBoolean();
    }

    @Test
    void only_the_requested_sections_are_read() {
        JsonNode statement = statement("?sections=accounts,workOrders");

        assertThat(statement.has("accounts") && statement.has("workOrders")).isTrue();
        assertThat(statement.has("transfers") || statement.has("outbox")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "?from=yesterday, from",
        "?to=2026-01-01, to",
        "?from=2026-01-01T00:00:00%2B01:00, from",
        "?from=1969-12-31T23:59:59Z, from",
        "?from=2026-01-02T00:00:00Z&to=2026-01-01T00:00:00Z, to",
        "?sections=accounts%2Csecrets, sections"
    })
    void an_invalid_parameter_is_refused_with_its_name(String query, String field) {
        // a URI, because a string would be encoded again
        http.get()
                .uri(java.net.URI.create("http://127.0.0.1:" + port + "/v1/statement" + query))
                .header("Authorization", "Bearer " + OPS)
                .exchange()
                .expectStatus()
                .isBadRequest()
                .expectBody()
                .jsonPath("$.errors[0].field")
                .isEqualTo(field);
    }

    @Test
    void it_is_for_operators_only() {
        get(token, "/v1/statement").expectStatus().isForbidden();
        get(TestTokens.token(merchant, "orders:read"), "/v1/statement")
                .expectStatus()
                .isForbidden();
        http.get().uri("/v1/statement").exchange().expectStatus().isUnauthorized();
    }

    private JsonNode statement(String query) {
        return JsonMapper.shared()
                .readTree(Objects.requireNonNull(get(OPS, "/v1/statement" + query)
                        .expectStatus()
                        .isOk()
                        .returnResult(byte[].class)
                        .getResponseBody()));
    }

    private static List<JsonNode> mine(JsonNode statement, String section, String member, String value) {
        assertThat(statement.path(section).isArray()).as(section).isTrue();
        return statement
                .path(section)
                .valueStream()
                .filter(row -> row.path(member).asString("").equals(value))
                .toList();
    }
}
