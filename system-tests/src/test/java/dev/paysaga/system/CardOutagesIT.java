package dev.paysaga.system;

import static dev.paysaga.system.CardShop.SERVICES;
import static dev.paysaga.system.CardShop.STACK;
import static dev.paysaga.system.CardShop.accepted;
import static dev.paysaga.system.CardShop.eventually;
import static dev.paysaga.system.CardShop.sql;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.processes.Probe;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.sandbox.TestCard;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Card payments while processes are killed, paused and restored. Deadlines count only after order-service has run for a minute, so it
 * restarts first, and the tests that need a deadline come last.
 */
@OnSharedStack
@Order(SharedStack.FIRST + 50)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CardOutagesIT {
    private static final String REFUSED =
            "select count(lost_until) from recovery_progress, recovery_fence where compared_for = database_run()";

    @AutoClose
    private static CardShop authorizedBeforeRestart;

    @AutoClose
    private final CardShop shop = new CardShop();

    private final SandboxAccount provider = shop.provider;

    @BeforeAll
    static void restart_with_an_authorized_order() {
        authorizedBeforeRestart = new CardShop();
        authorizedBeforeRestart.authorizedOrder();
        STACK.kill("order");
        STACK.kill("sandbox");
        STACK.up(Map.of());
    }

    @AfterAll
    static void reconciliation_finds_no_difference() {
        CardShop.assertReconciled();
    }

    @Test
    @Order(1)
    void a_copy_from_before_a_refunded_order_creates_no_new_page_or_refund_and_the_complete_one_opens() {
        STACK.kill("account-db");
        SharedStack.PAYSAGA.copyData("account-db", "account-backup");
        STACK.start("account-db");
        shop.paidOrder();
        accepted(shop.refund(300));
        shop.awaitSettled("PARTIALLY_REFUNDED", 700, "CHARGE", "REFUND");

        STACK.kill("account");
        STACK.kill("account-db");
        SharedStack.PAYSAGA.copyData("account-db", "account-complete");
        SharedStack.PAYSAGA.copyData("account-backup", "account-db");
        STACK.start("account-db");
        assertThat(shop.transfers()).isEmpty();
        // The provider forgets its idempotency keys, so a repeated call would take effect again.
        provider.advance(Duration.ofDays(2));
        try {
            STACK.launch("account");

            eventually(() -> assertThat(sql("account", REFUSED)).containsExactly("1"));
            // The comparison comes early in the service's start, so the rest would not have run yet.
            eventually(this::assertPaymentIsRefused);
            assertThat(shop.transfers()).isEmpty();
            assertThat(provider.books().payments()).hasSize(1);
        } finally {
            STACK.kill("account-db");
            SharedStack.PAYSAGA.copyData("account-complete", "account-db");
            STACK.start("account-db");
        }

        eventually(() -> assertThat(STACK.isHealthy("account")).isTrue());
        shop.awaitSettled("PARTIALLY_REFUNDED", 700, "CHARGE", "REFUND");
    }

    @Test
    @Order(2)
    void a_paused_worker_that_returns_with_an_old_snapshot_changes_nothing() {
        shop.paidOrder();
        shop.awaitIdle();
        provider.failNext(Operation.INQUIRE, SandboxFault.HELD_RESPONSE);
        shop.inquire();
        shop.awaitHeldRequest();
        provider.refund(shop.page, 250);
        try {
            STACK.start("account#2");
            STACK.pause("account");
            eventually(() -> assertThat(shop.transfers()).contains("REFUND"));
        } finally {
            provider.release();
            STACK.resume("account");
            STACK.stop("account#2");
        }

        shop.inquire();
        shop.awaitSettled("PARTIALLY_REFUNDED", 750, "CHARGE", "REFUND");
        assertThat(shop.workOrders()).isEmpty();
    }

    @Test
    @Order(3)
    void a_capture_stays_open_through_a_kill_and_two_days_of_silence() {
        provider.failNext(Operation.CAPTURE, SandboxFault.HELD_RESPONSE);
        shop.place("AUTOMATIC");
        shop.pay(TestCard.PAYS);
        shop.awaitHeldRequest();
        STACK.kill("account");
        provider.release();
        provider.failAlways(null, SandboxFault.LOST_REQUEST);
        shop.letPass(Duration.ofDays(2));
        shop.reachDeadline();
        STACK.start("account");
        eventually(() -> assertThat(provider.traffic().faultCount()).isGreaterThan(2));
        eventually(() -> assertThat(shop.workOrders()).containsExactly("SAGA_STUCK OPEN"));

        assertThat(shop.order().text("status")).isEqualTo("CAPTURING");
        assertThat(shop.cancel().status()).isEqualTo(409);
        assertThat(shop.balance()).isZero();
        provider.release();
        shop.awaitSettled("PAID", 1000, "CHARGE");
    }

    @Test
    @Order(4)
    void restarts_do_not_postpone_the_expiry_of_an_authorization() {
        authorizedBeforeRestart.reachDeadline();

        authorizedBeforeRestart.awaitSettled("CANCELED", 0);
        assertThat(authorizedBeforeRestart.order().text("reason")).isEqualTo("AUTHORIZATION_EXPIRED");
        assertThat(authorizedBeforeRestart.capture("C-1").status()).isEqualTo(409);
    }

    private void assertPaymentIsRefused() throws IOException {
        int port = STACK.ports().of("account").number();
        assertThat(Probe.listens(port)).isTrue();
        String path = "/v1/payments/" + shop.orderId;
        Answer refused = SERVICES.attempt("account", "GET", path, null, shop.merchant.token(), null);
        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.text("detail")).contains("went back in time");
    }
}
