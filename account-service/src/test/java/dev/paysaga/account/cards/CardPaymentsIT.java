package dev.paysaga.account.cards;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.ledger.LedgerSums;
import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.sandbox.CallbackMode;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.Permission;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.testkit.TestTokens;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.JsonNode;

/** Card payments through the real adapter: what reaches the ledger, the outbox and the statement. */
class CardPaymentsIT extends CardTestBase {

    @Test
    void refunds_and_disputes_are_posted_once_each(@Autowired LedgerSums sums) {
        List<String> figures = List.of("payments", "revenue", "refunds", "chargebacks", "fees");
        List<Long> before = figures.stream().map(name -> figure("EUR", name)).toList();
        stripe.callbacks(CallbackMode.TRIPLED);
        stripe.failNext(Operation.START, SandboxFault.LOST_RESPONSE);
        stripe.failNext(Operation.CAPTURE, SandboxFault.BROKEN_RESPONSE);
        stripe.failNext(Operation.INQUIRE, SandboxFault.BROKEN_RESPONSE);
        stripe.failNext(Operation.REFUND, SandboxFault.LOST_RESPONSE);
        UUID order = paid();
        poll(refund(order, "R", "EUR", 300));
        awaitBalance(700);
        stripe.failRefund(page(order));
        awaitBalance(1000);
        stripe.refund(page(order), 250);
        awaitBalance(750);
        stripe.dispute(page(order), 100);
        awaitBalance(650);
        stripe.closeDispute(page(order), true);
        awaitBalance(750);
        rollup.run();
        sums.run(Duration.ofDays(1));
        stripe.dispute(page(order), 1000);
        awaitBalance(-250);

        assertThat(transfers(order))
                .containsExactly(
                        "CHARGE",
                        "REFUND",
                        "REFUND_REVERSAL",
                        "REFUND",
                        "CHARGEBACK",
                        "CHARGEBACK_REVERSAL",
                        "CHARGEBACK");
        assertThat(published(order))
                .filteredOn(type -> !type.startsWith("WorkOrder"))
                .containsExactly(
                        "PaymentActionRequired",
                        "PaymentAuthorized",
                        "PaymentCaptured",
                        "RefundCompleted",
                        "PaymentBalanceChanged",
                        "RefundFailed",
                        "PaymentBalanceChanged",
                        "RefundReported",
                        // Each change of a chargeback changes what the failed refund owes.
                        "PaymentBalanceChanged",
                        "PaymentDisputed",
                        "PaymentBalanceChanged",
                        "PaymentDisputed",
                        "PaymentBalanceChanged",
                        "PaymentDisputed");
        assertThat(statement("accounts", "accountKey", Account.clearing(providerAccount, "EUR"), "postedByTransfers"))
                .containsExactly("250");
        assertShortfall(1000);
        assertThat(statement("providerAttention", "orderId", order, "kind")).containsExactly("OPEN_DISPUTE");
        assertThat(statement("providerAttention", "orderId", order, "orderNo")).containsExactly("T-1");
        assertThat(statement("providerAttention", "orderId", order, "status")).containsExactly("needs_response");
        assertThat(figures)
                .map(name -> figure("EUR", name) - before.get(figures.indexOf(name)))
                .containsExactly(1L, 1000L, 250L, 1000L, 0L);
        assertThat(statement("cardPayments", "orderId", order, "snapshot/captured"))
                .containsExactly("1000");
        assertThat(statement("providerCalls", "orderId", order, "open")).containsExactly("false", "false", "false");
        assertThat(statement("providerAccounts", "merchantId", merchant, "status"))
                .containsExactly("ACTIVE");
        JsonNode chargeback = json(get(token, "/v1/accounts/t/transfers")).at("/transfers/0");
        assertThat(chargeback.path("refundNo").isNull()).isTrue();
        String search =
                "/v1/payments?providerRef=" + chargeback.path("providerRef").asString();
        assertThat(json(get(token, search)).path("orderId").asString()).isEqualTo(order.toString());
        assertThat(json(get(token, search)).at("/card/calls").isNull()).isTrue();
        get(TestTokens.token("other", "accounts:read"), search).expectStatus().isNotFound();
        assertLedgerBalances();
    }

    /** The page, an inquiry, the capture, and another inquiry. Three callbacks add none. */
    @Test
    void an_order_takes_four_requests_and_then_none() {
        long keyCheck = stripe.traffic().requestCount();
        UUID order = paid();

        eventually(() -> {
            assertThat(stripe.traffic().callbacksPending()).isZero();
            assertThat(jdbc.sql("select due_at is null from card_payments where order_id = ?")
                            .param(order)
                            .query(Boolean.class)
                            .single())
                    .isTrue();
        });
        assertThat(stripe.traffic().requests().stream().skip(keyCheck))
                .filteredOn(request -> request.operation() != Operation.LIST_EVENTS)
                .hasSize(4);
    }

    @Test
    void a_partial_capture_follows_a_refused_one_and_waits_in_suspense_for_a_blocked_account() {
        UUID order = authorized();
        overdueHolds.openWorkOrders(1000);
        assertThat(openWorkOrders(order)).isEmpty();
        stripe.failNext(Operation.CAPTURE, SandboxFault.REFUSAL);
        poll(capture(order, "C1", 1000));
        eventually(() -> assertThat(published(order)).endsWith("CaptureFailed"));
        block("t");

        poll(capture(order, "C2", 700));

        awaitStatus(order, "CAPTURED");
        assertShortfall(700);
        assertThat(statement("payments", "orderId", order, "capturedAmount")).containsExactly("700");
        unblock("t");
        poll(resolve(openWorkOrders(order).getFirst(), order, "RETRY"));
        awaitBalance(700);
        assertShortfall(0);
    }

    @Test
    void canceled_orders_keep_nothing_at_the_provider_or_with_the_merchant() {
        UUID open = started();
        UUID held = authorized();
        UUID captured = authorized();
        stripe.capture(page(captured), 1000);

        Stream.of(open, held, captured).forEach(order -> poll(new OrderCanceled(order, merchant, "REQUESTED")));

        awaitStatus(open, "CANCELED");
        awaitStatus(held, "REVERSED");
        awaitStatus(captured, "REFUNDED");
        assertThat(List.of(open, held, captured))
                .allSatisfy(order -> assertThat(published(order)).endsWith("PaymentVoided"));
        assertThat(stripe.pay(page(open), TestCard.PAYS)).isFalse();

        stripe.failRefund(page(captured));
        eventually(() -> assertThat(openWorkOrders(captured)).hasSize(1));
        assertLedgerBalances();
        poll(resolve(openWorkOrders(captured).getFirst(), captured, "PAY_OUT"));
        assertThat(transfers(captured)).containsExactly("CHARGE", "REFUND", "REFUND_REVERSAL", "SUSPEND", "PAY_OUT");
        assertThat(merchantBalance()).isZero();
    }

    @Test
    void a_refund_without_an_outcome_has_a_work_order_until_it_appears(
            @Autowired ProviderUpkeep upkeep, @Autowired MeterRegistry meters) {
        UUID order = paid();
        stripe.failNext(Operation.REFUND, SandboxFault.STORED_500_EXECUTED, Duration.ofHours(25));
        poll(refund(order, "R", "EUR", 300));
        eventually(() -> assertThat(jdbc.sql("""
                update provider_calls set first_sent_at = now() - interval '24 hours'
                where order_id = ? and key_spent
                """).param(order).update()).isOne());

        eventually(() -> assertThat(openWorkOrders(order)).hasSize(1));
        // Not earlier: a call that was planned before the server's start waits another hour for its work order.
        jdbc.sql("update provider_calls set planned_at = first_sent_at where order_id = ? and key_spent")
                .param(order)
                .update();
        upkeep.run();
        assertThat(meters.get("paysaga.provider.oldest.call.seconds").gauge().value())
                .isGreaterThanOrEqualTo(86_400);
        assertThat(statement("providerAttention", "orderId", order, "kind")).containsExactly("UNKNOWN_CALL");

        stripe.advance(Duration.ofHours(26));
        awaitBalance(700);
        assertThat(openWorkOrders(order)).isEmpty();
        assertThat(stripe.traffic().of(Operation.REFUND).stream()
                        .map(request -> request.idempotencyKey())
                        .distinct())
                .hasSize(1);
    }

    @Test
    void the_refund_of_a_blocked_merchant_is_sent_when_it_is_unblocked() {
        UUID order = paid();
        block("t");

        poll(refund(order, "R", "EUR", 300));

        eventually(() -> assertThat(jdbc.sql("select retries from card_payments where order_id = ?")
                        .param(order)
                        .query(Integer.class)
                        .single())
                .isPositive());
        assertThat(stripe.traffic().of(Operation.REFUND)).isEmpty();
        unblock("t");
        awaitBalance(700);
    }

    @Test
    void a_review_is_published_before_the_authorization_and_again_when_it_closes() {
        UUID order = started();
        stripe.pay(page(order), TestCard.REVIEWED);
        awaitStatus(order, "AUTHORIZED");
        poll(capture(order, "~auto", 1000));
        awaitStatus(order, "CAPTURED");
        assertThat(published(order))
                .containsExactly("PaymentActionRequired", "PaymentReviewed", "PaymentAuthorized", "PaymentCaptured");
        assertThat(statement("cardPayments", "orderId", order, "review/status")).containsExactly("OPEN");
        assertThat(statement("providerAttention", "orderId", order, "kind")).containsExactly("OPEN_REVIEW");

        stripe.approveReview(page(order));
        awaitReview(order, "APPROVED");
        assertThat(statement("providerAttention", "orderId", order, "kind")).isEmpty();
        stripe.denyPermissions(Permission.REVIEW_READ);
        stripe.openReview(page(order));
        awaitReview(order, "OPEN");
        stripe.refund(page(order), 1000);
        awaitReview(order, "REJECTED");

        assertThat(published(order)).filteredOn("PaymentReviewed"::equals).hasSize(4);
    }

    @Test
    void the_migration_turns_reviews_on_for_replicas_of_0_8_0() throws IOException {
        String migration = new ClassPathResource("db/migration/V152__reviews_everywhere.sql").getContentAsString(UTF_8);
        jdbc.sql("update card_defaults set reviews = false").update();

        jdbc.sql(migration).update();

        assertThat(jdbc.sql("select reviews from card_defaults")
                        .query(Boolean.class)
                        .single())
                .isTrue();
    }

    @Test
    void a_refund_shows_why_it_is_pending_and_why_it_failed() {
        UUID order = started();
        stripe.pay(page(order), TestCard.SLOW_REFUND);
        stripe.capture(page(order), 1000);
        awaitStatus(order, "CAPTURED");

        poll(refund(order, "R", "EUR", 300));
        eventually(
                () -> assertThat(payment(order).at("/refunds/0/providerReason").asString(""))
                        .isEqualTo("processing"));
        stripe.failRefund(page(order));

        awaitStatus(order, "CAPTURED");
        assertThat(payment(order).at("/refunds/0/providerReason").asString()).isEqualTo("expired_or_canceled_card");
    }

    @Test
    void the_changes_replace_a_lost_callback() {
        UUID order = authorized();
        stripe.callbacks(CallbackMode.LOST);
        stripe.advance(Duration.ofDays(8));

        eventually(() -> {
            jdbc.sql("update provider_accounts set changes_due_at = now() where merchant_id = ?")
                    .param(merchant)
                    .update();
            assertThat(payment(order).path("reason").asString("")).isEqualTo("AUTHORIZATION_EXPIRED");
        });
    }

    @Test
    void an_amount_below_the_minimum_is_declined() {
        UUID order = newOrder();

        poll(byCard(order, merchant, 49));

        awaitStatus(order, "FAILED");
        assertThat(payment(order).path("reason").asString()).isEqualTo("AMOUNT_NOT_SUPPORTED");
    }

    private void awaitReview(UUID order, String status) {
        eventually(() -> assertThat(payment(order).at("/card/review/status").asString(""))
                .isEqualTo(status));
    }

    private void assertShortfall(long amount) {
        for (String section : List.of("accounts", "accountsFromLedger")) {
            assertThat(statement(section, "accountKey", merchant + "/t", "capturedPast"))
                    .containsExactly(String.valueOf(amount));
        }
    }

    private List<String> statement(String section, String key, Object value, String member) {
        return json(get(OPS, "/v1/statement?sections=" + section))
                .path(section)
                .valueStream()
                .filter(row -> row.path(key).asString().equals(value.toString()))
                .map(row -> row.at("/" + member).asString())
                .toList();
    }
}
