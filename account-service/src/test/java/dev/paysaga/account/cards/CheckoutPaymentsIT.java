package dev.paysaga.account.cards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.payment.PaymentBatches;
import dev.paysaga.account.payment.PaymentPayers;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.saga.EventIds;
import dev.paysaga.sandbox.CallbackMode;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.sandbox.TestMethod;
import dev.paysaga.testkit.TestTokens;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.JsonNode;

/** Payments by methods other than cards, and the payer's details. */
@ExtendWith(OutputCaptureExtension.class)
class CheckoutPaymentsIT extends CardTestBase {

    private static final String SEARCH = "/v1/payer-searches";

    @Autowired
    private ProviderAccountStore accounts;

    private final String email = UUID.randomUUID() + "@example.com";

    @Test
    void a_debit_succeeds_without_callbacks_and_is_returned_after_a_partial_refund() {
        stripe.callbacks(CallbackMode.LOST);
        UUID order = offered();
        stripe.pay(page(order), TestMethod.DEBIT);
        makeChangesDue();
        awaitStatus(order, "PROCESSING");
        assertThat(transfers(order)).isEmpty();

        stripe.succeedDebit(page(order));
        makeChangesDue();
        awaitBalance(1000);
        poll(new OrderConfirmed(order, merchant), refund(order, "R", "EUR", 300));
        awaitBalance(700);
        stripe.returnDebit(page(order));
        makeChangesDue();

        awaitBalance(-300);
        assertThat(published(order))
                .containsExactly(
                        "PaymentActionRequired",
                        "PaymentProcessing",
                        "PaymentCaptured",
                        "RefundCompleted",
                        "PaymentDisputed",
                        "WorkOrderOpened");
        poll(resolve(openWorkOrders(order).getFirst(), order, "WRITE_OFF"));
        assertThat(openWorkOrders(order)).isEmpty();
        assertLedgerBalances();
    }

    @Test
    void a_canceled_debit_waits_for_hours_and_is_refunded_after_an_operator_has_ended_it() {
        UUID order = processing();
        poll(new OrderCanceled(order, merchant, "REQUESTED"));
        eventually(() -> assertThat(restsForHours(order)).isTrue());
        assertThat(published(order)).endsWith("PaymentProcessing");

        jdbc.sql(
                        "update card_payments set card = card || '{\"processingSince\": \"2025-01-01T00:00:00Z\"}' where order_id = ?")
                .param(order)
                .update();
        inquire(order);
        eventually(() -> assertThat(openWorkOrders(order)).hasSize(1));
        poll(resolve(openWorkOrders(order).getFirst(), order, "RETURN"));
        assertThat(published(order)).contains("PaymentVoided");
        eventually(() -> assertThat(restsForHours(order)).isTrue());

        stripe.succeedDebit(page(order));
        awaitBalance(1000);
        eventually(() -> assertThat(restsForHours(order)).isTrue());
        jdbc.sql("update provider_calls set planned_at = now() where order_id = ?")
                .param(order)
                .update();
        inquire(order);
        awaitStatus(order, "REFUNDED");
        awaitBalance(0);
        assertThat(transfers(order)).containsExactly("CHARGE", "REFUND");
    }

    @Test
    void a_canceled_debit_that_bounces_after_its_success_is_not_refunded() {
        UUID order = processing();
        poll(new OrderCanceled(order, merchant, "REQUESTED"));
        stripe.succeedDebit(page(order));
        awaitBalance(1000);
        eventually(() -> assertThat(restsForHours(order)).isTrue());

        stripe.returnDebit(page(order));

        eventually(() -> assertThat(published(order)).contains("PaymentVoided"));
        assertThat(transfers(order)).containsExactly("CHARGE", "CHARGEBACK");
        assertThat(openWorkOrders(order)).isEmpty();
    }

    @Test
    void the_details_of_a_payer_are_in_one_table_until_they_are_erased(CapturedOutput log) {
        UUID order = processing();
        String erasures = "/v1/payments/" + order + "/erasures";
        assertThat(payment(order).path("payer").valueStream().map(JsonNode::toString))
                .containsExactly("\"sepa_debit\"", "null", "\"3204\"", '"' + email + '"');
        inquire(order);
        post(TestTokens.token("other", "accounts:write"), erasures, "")
                .expectStatus()
                .isNotFound();
        post(TestTokens.token(merchant, "accounts:read"), erasures, "")
                .expectStatus()
                .isForbidden();
        assertThat(ordersOf(" " + email.toUpperCase(Locale.ROOT) + "\u00a0")).containsExactly(order.toString());
        assertThat(tablesWith(email)).containsExactly("payment_payers");

        JsonNode erased = json(post(token, erasures, "").expectStatus().isOk());
        stripe.succeedDebit(page(order));
        awaitBalance(1000);

        assertThat(json(post(OPS, erasures, "").expectStatus().isOk())).isEqualTo(erased);
        assertThat(payment(order).path("payer").isNull()).isTrue();
        assertThat(ordersOf(email)).isEmpty();
        assertThat(tablesWith(email)).isEmpty();
        assertThat(log.getAll()).doesNotContain(email);
    }

    @Test
    void a_card_payment_shows_its_payer_unless_the_erasure_came_first() {
        UUID shown = started();
        UUID erased = started();
        post(token, "/v1/payments/" + erased + "/erasures", "").expectStatus().isOk();

        for (UUID order : List.of(shown, erased)) {
            stripe.pay(page(order), TestCard.PAYS, email);
            awaitStatus(order, "AUTHORIZED");
        }

        assertThat(payment(shown).path("payer").valueStream().map(JsonNode::asString))
                .containsExactly("card", "visa", "4242", email);
        assertThat(jdbc.sql("select num_nonnulls(method, brand, last4, email) from payment_payers where order_id = ?")
                        .param(erased)
                        .query(Integer.class)
                        .single())
                .isZero();
    }

    @Test
    void only_an_operator_of_all_merchants_searches_for_a_payer() {
        String body = "{\"email\": \"" + email + "\"}";
        post(token, SEARCH, body).expectStatus().isForbidden();
        post(TestTokens.token(merchant, "ops"), SEARCH, body).expectStatus().isForbidden();
        for (String empty : List.of("{}", "{\"email\": \" \"}")) {
            post(OPS, SEARCH, empty).expectStatus().isBadRequest();
        }
        assertThat(ordersOf("a\\u0001@example.com")).isEmpty();
    }

    @Test
    void a_search_reads_only_the_newest_orders_of_its_payer(@Autowired PaymentPayers payers) {
        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            jdbc.sql("""
                    insert into payment_payers (order_id, email)
                    select lpad(n::text, 32, '0')::uuid, case when n <= 2000 then 'Often' else n::text end || '@example.com'
                      from generate_series(1, 20000) n
                    union all select gen_random_uuid(), string_agg(md5(n::text), '') from generate_series(1, 500) n
                    """).update();
            jdbc.sql("analyze payment_payers").update();
            // The driver and the server switch to a generic plan after ten executions.
            for (int i = 0; i < 8; i++) {
                long before = rowsRead("^payment_payers");

                assertThat(payers.ordersOf("often@example.com", 100))
                        .hasSize(100)
                        .first()
                        .asString()
                        .endsWith("2000");
                assertThat(payers.ordersOf(email, 100)).isEmpty();

                assertThat(rowsRead("^payment_payers") - before).isLessThan(200);
            }
        });
    }

    @Test
    void one_request_erases_all_payments_of_a_payer_that_its_caller_can_see() {
        for (UUID order : List.of(started(), started())) {
            stripe.pay(page(order), TestCard.PAYS, email);
            awaitStatus(order, "AUTHORIZED");
        }
        String body = "{'email': ' " + email.toUpperCase(Locale.ROOT) + "'}";

        post(OPS, "/v1/payer-erasures", "{'email': ' '}").expectStatus().isBadRequest();
        assertThat(json(post(TestTokens.token("other", "accounts:write"), "/v1/payer-erasures", body))
                        .path("payments")
                        .asInt())
                .isZero();
        assertThat(json(post(OPS, SEARCH, body)).path("total").asInt()).isEqualTo(2);
        assertThat(json(post(token, "/v1/payer-erasures", body))
                        .path("payments")
                        .asInt())
                .isEqualTo(2);
        assertThat(ordersOf(email)).isEmpty();
    }

    @Test
    void a_retention_period_erases_only_the_payers_of_older_orders(@Autowired PaymentPayers payers) {
        Instant end = Instant.parse("2020-01-01T00:00:00Z");
        UUID kept = EventIds.next(end.toEpochMilli());
        for (UUID order : List.of(EventIds.next(end.toEpochMilli() - 1), kept)) {
            jdbc.sql("insert into payment_payers (order_id, email) values (?, ?)")
                    .params(order, email)
                    .update();
        }

        assertThat(List.of(payers.eraseBefore(end, 10), payers.eraseBefore(end, 10)))
                .containsExactly(1, 0);
        assertThat(ordersOf(email)).containsExactly(kept.toString());
    }

    private List<String> ordersOf(String typed) {
        return json(post(TestTokens.operatorToken("ops:read"), SEARCH, "{\"email\": \"" + typed + "\"}")
                        .expectStatus()
                        .isOk())
                .get("orderIds")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    @Test
    void only_a_payment_at_a_provider_has_a_payer_to_erase() {
        UUID byWallet = newOrder();
        poll(reserved(byWallet, "EUR", 1));

        post(token, "/v1/payments/" + byWallet + "/erasures", "").expectStatus().isEqualTo(409);
        post(token, "/v1/payments/" + newOrder() + "/erasures", "")
                .expectStatus()
                .isNotFound();
        post(token, "/v1/payments/nothing/erasures", "").expectStatus().is4xxClientError();
    }

    @Test
    void idle_jobs_read_none_of_ten_thousand_processing_payments(
            @Autowired CardQueue queue, @Autowired ProviderUpkeep upkeep, @Autowired PaymentBatches batches) {
        UUID order = processing();
        eventually(() -> assertThat(restsForHours(order)).isTrue());
        workers.stop();
        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            for (String table : List.of("payments", "card_payments")) {
                jdbc.sql("""
                        insert into %1$s select copy.* from %1$s original, generate_series(1, 10000) n,
                            jsonb_populate_record(original, jsonb_build_object('order_id', md5(n::text)::uuid)) copy
                        where original.order_id = ?
                        """.formatted(table)).param(order).update();
                jdbc.sql("analyze " + table).update();
            }
            makeChangesDue();
            long before = rowsRead("^(card_)?payments");
            UUID lease = UUID.randomUUID();

            // The driver and the server switch to a generic plan after ten executions.
            for (int i = 0; i < 15; i++) {
                accounts.lease(lease, Duration.ZERO, Set.of("stripe"), 1000);
                batches.roundTrip().read(trip -> queue.claim(providerAccount, lease, List.of(), 16, trip));
                upkeep.run();
                overdueHolds.openWorkOrders(100);
            }

            assertThat(rowsRead("^(card_)?payments") - before).isLessThan(10_000);
        });
    }

    private long rowsRead(String relations) {
        return jdbc.sql("""
                select sum(pg_stat_get_xact_tuples_returned(oid)) from pg_class where relname ~ ?
                """).param(relations).query(Long.class).single();
    }

    private UUID processing() {
        UUID order = offered();
        stripe.pay(page(order), TestMethod.DEBIT, email);
        awaitStatus(order, "PROCESSING");
        return order;
    }

    private boolean restsForHours(UUID order) {
        return stripe.traffic().callbacksPending() == 0
                && jdbc.sql("select due_at > now() + interval '4 hours' from card_payments where order_id = ?")
                        .param(order)
                        .query(Boolean.class)
                        .single();
    }

    /** Also finds the text in binary columns, such as those of events and stored responses. */
    private List<String> tablesWith(String text) {
        String pattern = text + "|" + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
        return jdbc
                .sql("select tablename from pg_tables where schemaname = current_schema()")
                .query(String.class)
                .list()
                .stream()
                .filter(table -> jdbc.sql("select exists (select from " + table + " t where t::text ~ ?)")
                        .param(pattern)
                        .query(Boolean.class)
                        .single())
                .toList();
    }
}
