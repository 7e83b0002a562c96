package dev.paysaga.account.cards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.cards.CardQueue.Inquired;
import dev.paysaga.account.payment.domain.CardWait;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.sandbox.CallbackMode;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.sandbox.TestMethod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;

/** Work orders about debts, and decisions that rely on a payment's balance. */
class DebtsIT extends CardTestBase {

    @Autowired
    CardCommits commits;

    @Test
    void an_operators_refund_is_not_sent_after_a_dashboard_refund_whose_callback_is_lost() {
        stripe.slowRefunds(true);
        UUID order = paidBy(TestMethod.IDEAL);
        stripe.callbacks(CallbackMode.LOST);
        stripe.refund(page(order), 400);

        poll(new RefundRequested(order, merchant, "console-1", "EUR", 400L, null, List.of(), 400L));

        eventually(() ->
                assertThat(payment(order).at("/refunds/0/reason").asString("")).isEqualTo("REFUNDED_ELSEWHERE"));
        assertThat(stripe.traffic().of(Operation.REFUND)).isEmpty();
        assertThat(debts(order)).isEmpty();
    }

    @Test
    void a_refund_is_not_sent_on_an_inquiry_that_began_before_its_request() {
        UUID order = paidBy(TestMethod.IDEAL);
        eventually(() -> assertThat(stripe.traffic().callbacksPending()).isZero());
        stripe.callbacks(CallbackMode.LOST);
        stripe.failNext(Operation.INQUIRE, SandboxFault.HELD_RESPONSE);
        inquire(order);
        eventually(() -> assertThat(stripe.traffic().held()).isOne());
        stripe.refund(page(order), 400);
        poll(new RefundRequested(order, merchant, "R1", "EUR", 400L, null, List.of(), 400L));

        stripe.release();

        eventually(() ->
                assertThat(payment(order).at("/refunds/0/status").asString()).isIn("FAILED", "COMPLETED"));
        assertThat(stripe.traffic().of(Operation.REFUND)).isEmpty();
    }

    @Test
    void an_abandoned_request_that_repeats_a_dashboard_refund_is_asked_about_and_leaves_no_debt() {
        UUID order = paidBy(TestMethod.IDEAL);
        stripe.refund(page(order), 400);
        awaitBalance(600);
        String inDashboard = payment(order).at("/refunds/0/refundNo").asString();
        workers.stop();
        poll(new RefundRequested(order, merchant, "R1", "EUR", 400L, null, List.of(), 400L, Map.of(), null));
        // A call from before the server's start may have been sent.
        jdbc.sql("""
                update provider_calls set planned_at = pg_postmaster_start_time() - interval '1 second'
                where order_id = ? and open
                """).param(order).update();
        workers.start();
        eventually(() -> assertThat(jdbc.sql("""
                update provider_calls set first_sent_at = now() - interval '25 hours', planned_at = now()
                where order_id = ? and open and key_spent
                """).param(order).update()).isOne());
        awaitDebts(order, "REFUND_UNKNOWN T-1 400");

        resolve(order, "RETURN").expectStatus().isOk();

        awaitDebts(order, "REFUND_UNCLEAR T-1 400");
        post(
                        OPS,
                        "/v1/work-orders/" + openWorkOrders(order).getFirst() + "/resolution",
                        "{'action': 'RETRY', 'refundNo': '" + inDashboard + "'}")
                .expectStatus()
                .isOk();
        assertThat(debts(order)).isEmpty();
        assertThat(stripe.traffic().of(Operation.REFUND)).isEmpty();
        assertThat(merchantBalance()).isEqualTo(600);
    }

    @Test
    void a_failed_refund_is_owed_until_it_is_paid_elsewhere() {
        UUID order = paidBy(TestMethod.IDEAL_NO_REFUND);
        poll(refund(order, "R1", "EUR", 300));
        awaitDebts(order, "REFUND_OWED T-1 300");

        resolve(order, "PAY_OUT").expectStatus().isOk();

        assertThat(debts(order)).isEmpty();
        assertThat(merchantBalance()).isEqualTo(700);
        assertLedgerBalances();

        poll(refund(order, "R2", "EUR", 300));
        awaitDebts(order, "REFUND_UNCLEAR T-1 300");
        resolve(order, "RETRY").expectStatus().isOk();
        eventually(() -> assertThat(payment(order).path("refunds").findValuesAsString("reason"))
                .contains("REFUNDED_ELSEWHERE"));
        assertThat(stripe.traffic().of(Operation.REFUND)).hasSize(1);
        assertThat(debts(order)).isEmpty();
    }

    @Test
    void a_waiting_refund_is_sent_once_after_its_answer_also_if_the_database_was_restored() {
        UUID order = owedWithoutCallbacks();
        resolve(order, "WRITE_OFF").expectStatus().isOk();
        poll(refund(order, "R2", "EUR", 299));
        eventually(() -> assertThat(jdbc.sql(
                                "select count(*) from provider_calls where order_id = ? and open and planned_at > now()")
                        .param(order)
                        .query(Long.class)
                        .single())
                .isOne());
        assertThat(payment(order).at("/refunds/1/waiting").asBoolean()).isTrue();
        assertThat(stripe.traffic().of(Operation.REFUND)).hasSize(1);
        jdbc.sql("insert into database_restores values (now())").update();
        try {
            resolve(order, "RETURN").expectStatus().isOk();

            awaitBalance(701);
        } finally {
            jdbc.sql("delete from database_restores").update();
        }
        assertThat(stripe.traffic().of(Operation.REFUND)).hasSize(2);
        assertThat(debts(order)).isEmpty();
    }

    @Test
    void a_decision_about_one_debt_does_not_pass_as_that_about_another() {
        UUID order = paidBy(TestMethod.IDEAL_NO_REFUND);
        poll(refund(order, "R1", "EUR", 300));
        awaitDebts(order, "REFUND_OWED T-1 300");
        poll(new RefundRequested(order, merchant, "R2", "EUR", 400L, null, List.of(), null, Map.of(), null));
        awaitDebts(order, "REFUND_OWED T-1 700");
        String resolution = "/v1/work-orders/" + openWorkOrders(order).getFirst() + "/resolution";

        post(OPS, resolution, "{'action': 'PAY_OUT', 'amount': 400}")
                .expectStatus()
                .isEqualTo(422);
        post(OPS, resolution, "{'action': 'PAY_OUT', 'refundNo': 'R3'}")
                .expectStatus()
                .isEqualTo(422);
        post(OPS, resolution, "{'action': 'PAY_OUT', 'refundNo': 'R2'}")
                .expectStatus()
                .isOk();
        post(OPS, resolution, "{'action': 'PAY_OUT', 'refundNo': 'R2'}")
                .expectStatus()
                .isOk();
        post(OPS, resolution, "{'action': 'PAY_OUT', 'refundNo': 'R1'}")
                .expectStatus()
                .isEqualTo(422);
        post(OPS, resolution, "{'action': 'PAY_OUT'}").expectStatus().isEqualTo(422);

        assertThat(debts(order)).containsExactly("REFUND_OWED T-1 300");
        assertThat(json(get(OPS, resolution.replace("/resolution", "")))
                        .at("/subject/amount")
                        .asLong())
                .isEqualTo(400);
        assertThat(merchantBalance()).isEqualTo(600);
        assertThat(payment(order).path("refunds").findValuesAsString("owed")).containsExactly("300", "0", "0");
    }

    @Test
    void a_debt_is_not_decided_while_the_provider_is_silent() {
        UUID order = owedWithoutCallbacks();
        stripe.failAlways(Operation.INQUIRE, SandboxFault.HELD_REQUEST);

        assertThat(json(resolve(order, "PAY_OUT").expectStatus().isEqualTo(409)).toString())
                .contains("resolution-refused", "is still refused. Send no money yet");
        poll(resolve(openWorkOrders(order).getFirst(), order, "WRITE_OFF"));

        assertThat(debts(order)).containsExactly("REFUND_OWED T-1 300");
        assertThat(merchantBalance()).isEqualTo(1000);
        stripe.release();
        resolve(order, "PAY_OUT").expectStatus().isOk();
        assertThat(merchantBalance()).isEqualTo(700);
    }

    @Test
    void an_inquiry_that_began_before_a_decision_does_not_allow_it() {
        UUID order = owedWithoutCallbacks();
        workers.stop();
        inquire(order);
        long hintsOfTheInquiry = hints(order);
        stripe.refund(page(order), 300);

        var decision = CompletableFuture.supplyAsync(() -> resolve(order, "PAY_OUT"));
        eventually(() -> assertThat(hints(order)).isGreaterThan(hintsOfTheInquiry));
        finishTurn(order, hintsOfTheInquiry, Inquired.RECORDED);
        finishTurn(order, hints(order), Inquired.NO);

        decision.join().expectStatus().isEqualTo(409);
        assertThat(transfers(order)).doesNotContain("PAY_OUT");
    }

    @Test
    void the_debts_of_an_account_that_is_declared_closed_need_no_inquiry(@Autowired CardProperties properties) {
        UUID order = owedWithoutCallbacks();
        stripe.rollApiKey();
        resolve(order, "PAY_OUT").expectStatus().isEqualTo(409);

        properties.closedAccounts().add(providerAccount);

        resolve(order, "PAY_OUT").expectStatus().isOk();
    }

    @Test
    void a_refund_at_a_former_account_is_reported_and_fails_once_that_is_declared_closed(
            @Autowired CardProperties properties) {
        UUID order = paidBy(TestMethod.IDEAL);
        stripe.rollApiKey();
        jdbc.sql("update provider_accounts set active = false where provider_account_id = ?")
                .param(providerAccount)
                .update();
        poll(refund(order, "R1", "EUR", 300));
        eventually(() -> assertThat(json(get(OPS, "/v1/statement?sections=providerAccounts&orderId=" + order))
                        .path("providerAccounts"))
                .anyMatch(row -> row.path("merchantId").asString().equals(merchant)
                        && row.path("refundsWait").asBoolean()));

        properties.closedAccounts().add(providerAccount);

        awaitDebts(order, "REFUND_OWED T-1 300");
        resolve(order, "PAY_OUT").expectStatus().isOk();
        assertThat(merchantBalance()).isEqualTo(700);
        assertThat(stripe.books().net("EUR")).isEqualTo(1000);
    }

    @Test
    void a_refund_in_the_dashboard_counts_before_a_decision_even_without_its_callback() {
        UUID order = owedWithoutCallbacks();
        stripe.refund(page(order), 100);

        resolve(order, "PAY_OUT").expectStatus().isEqualTo(409);

        assertThat(debts(order)).containsExactly("REFUND_UNCLEAR T-1 100");
        resolve(order, "RETRY").expectStatus().isOk();
        assertThat(debts(order)).containsExactly("REFUND_OWED T-1 200");
        awaitBalance(900);
    }

    @Test
    void the_work_order_about_a_card_that_was_repaid_twice_closes_if_the_dispute_is_won() {
        UUID order = paid();
        poll(refund(order, "R1", "EUR", 1000));
        awaitBalance(0);

        stripe.dispute(page(order), 1000);
        awaitDebts(order, "REPAID_TWICE T-1 1000");
        stripe.closeDispute(page(order), true);

        awaitDebts(order);
    }

    @Test
    void a_canceled_orders_money_returns_to_the_merchant_only_as_the_payer_gets_it_back() {
        UUID order = offered();
        stripe.pay(page(order), TestMethod.IDEAL_NO_REFUND);
        poll(new OrderCanceled(order, merchant, "REQUESTED"));
        awaitDebts(order, "REFUND_SUSPENDED T-1 1000");

        resolve(order, "RETURN").expectStatus().isEqualTo(422);
        stripe.dispute(page(order), 300);

        awaitDebts(order, "REFUND_SUSPENDED T-1 700");
        assertThat(merchantBalance()).isZero();

        eventually(() -> assertThat(stripe.traffic().callbacksPending()).isZero());
        stripe.callbacks(CallbackMode.LOST);
        stripe.dispute(page(order), 200);
        resolve(order, "RETURN").expectStatus().isEqualTo(409);
        assertThat(debts(order)).containsExactly("REFUND_SUSPENDED T-1 500");
    }

    @Test
    void the_work_order_of_a_canceled_order_says_that_staff_canceled_its_refund() {
        UUID order = offered();
        stripe.pay(page(order), TestMethod.IDEAL);
        poll(new OrderCanceled(order, merchant, "REQUESTED"));
        awaitStatus(order, "REFUNDED");

        stripe.cancelRefund(page(order));

        awaitDebts(order, "REFUND_SUSPENDED T-1 1000");
        assertThat(json(get(OPS, "/v1/work-orders/" + openWorkOrders(order).getFirst()))
                        .at("/subject/cause")
                        .asString(""))
                .isEqualTo("CANCELED_BY_STAFF");
    }

    @Test
    void a_debt_survives_a_replica_of_the_last_release_that_rewrites_the_card(@Autowired ProviderUpkeep upkeep) {
        UUID order = owedWithoutCallbacks();
        workers.stop();
        stripe.refund(page(order), 100);

        jdbc.sql(
                        "update card_payments set card = card - 'promises' - 'published' - 'debt', due_at = null where order_id = ?")
                .param(order)
                .update();
        upkeep.run();
        workers.start();

        awaitDebts(order, "REFUND_UNCLEAR T-1 100");
        resolve(order, "RETRY").expectStatus().isOk();
        awaitDebts(order, "REFUND_OWED T-1 200");
        assertThat(jdbc.sql("select balance_stale from card_payments where order_id = ?")
                        .param(order)
                        .query(Boolean.class)
                        .single())
                .isFalse();
    }

    @Test
    void a_debit_has_a_date_until_which_its_refund_is_unsafe() {
        UUID debit = paidBy(TestMethod.DEBIT);
        UUID immediate = paidBy(TestMethod.IDEAL);

        assertThat(refundSafeAt(debit)).startsWith("20");
        assertThat(refundSafeAt(immediate)).isEmpty();
    }

    private String refundSafeAt(UUID order) {
        return json(get(OPS, "/v1/statement?sections=cardPayments&orderId=" + order))
                .at("/cardPayments/0/refundSafeAt")
                .asString("");
    }

    private UUID owedWithoutCallbacks() {
        UUID order = paidBy(TestMethod.IDEAL);
        poll(refund(order, "R1", "EUR", 300));
        awaitBalance(700);
        stripe.failRefund(page(order));
        awaitDebts(order, "REFUND_OWED T-1 300");
        eventually(() -> assertThat(stripe.traffic().callbacksPending()).isZero());
        stripe.callbacks(CallbackMode.LOST);
        return order;
    }

    private long hints(UUID order) {
        return jdbc.sql("select hints from card_payments where order_id = ?")
                .param(order)
                .query(Long.class)
                .single();
    }

    /** Ends a worker's turn that began when the payment had this many hints. */
    private void finishTurn(UUID order, long hints, Inquired inquired) {
        UUID turn = UUID.randomUUID();
        jdbc.sql("update card_payments set turn = ? where order_id = ?")
                .params(turn, order)
                .update();
        var claim = new CardQueue.Claim(order, turn, hints, 0, null, null);
        commits.finish(new CardQueue.End(claim, hints, CardWait.PROVIDER, Duration.ofMinutes(1), inquired));
    }

    private UUID paidBy(TestMethod method) {
        UUID order = offered();
        stripe.pay(page(order), method);
        if (method == TestMethod.DEBIT) {
            stripe.succeedDebit(page(order));
        }
        awaitStatus(order, "CAPTURED");
        poll(new OrderConfirmed(order, merchant));
        return order;
    }

    private ResponseSpec resolve(UUID order, String action) {
        return post(
                OPS,
                "/v1/work-orders/" + openWorkOrders(order).getFirst() + "/resolution",
                "{'action': '" + action + "'}");
    }

    private void awaitDebts(UUID order, String... expected) {
        eventually(() -> assertThat(debts(order)).containsExactly(expected));
    }

    private List<String> debts(UUID order) {
        return json(get(OPS, "/v1/work-orders?status=OPEN&aggregateId=" + order))
                .path("workOrders")
                .valueStream()
                .map(open -> open.path("kind").asString() + " "
                        + open.at("/subject/outTradeNo").asString() + " " + open.at("/subject/amount"))
                .toList();
    }
}
