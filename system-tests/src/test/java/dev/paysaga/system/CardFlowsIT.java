package dev.paysaga.system;

import static dev.paysaga.system.CardShop.accepted;
import static dev.paysaga.system.CardShop.eventually;
import static dev.paysaga.system.CardShop.line;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.sandbox.CallbackMode;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.sandbox.TestMethod;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Card payments through all services and the real adapter, against a provider that responds late, twice or never. */
@OnSharedStack
class CardFlowsIT {
    @AutoClose
    private final CardShop shop = new CardShop();

    private final SandboxAccount provider = shop.provider;

    @AfterAll
    static void reconciliation_finds_no_difference() {
        CardShop.assertReconciled();
    }

    @Test
    @Execution(CONCURRENT)
    void a_second_card_pays_although_the_callback_of_the_decline_comes_last() {
        provider.callbacks(CallbackMode.HELD);
        shop.place("AUTOMATIC");
        shop.pay(TestCard.DECLINED);
        shop.inquire();
        eventually(() -> assertThat(
                        shop.payment().body().at("/card/lastDeclineCode").asText())
                .isEqualTo("insufficient_funds"));
        shop.pay(TestCard.THREE_D_SECURE);
        provider.callbacks(CallbackMode.NORMAL);

        shop.awaitSettled("PAID", 1000, "CHARGE");
    }

    @ParameterizedTest
    @EnumSource(names = {"TRIPLED", "LOST", "OLD_VERSION"})
    @Execution(CONCURRENT)
    void an_order_is_paid_once_with_callbacks_that_are(CallbackMode mode) {
        provider.callbacks(mode);
        shop.place("AUTOMATIC");
        shop.pay(TestCard.PAYS);
        if (mode == CallbackMode.LOST) {
            shop.listChangesNow();
        }

        shop.awaitSettled("PAID", 1000, "CHARGE");
        shop.awaitOneWebhook("order.paid");
    }

    @Test
    @Execution(CONCURRENT)
    void a_lost_start_response_and_a_repeated_order_give_one_page() {
        provider.failNext(Operation.START, SandboxFault.LOST_RESPONSE);
        shop.place("AUTOMATIC");
        String first = shop.awaitPage();
        shop.place("AUTOMATIC");

        assertThat(shop.awaitPage()).isEqualTo(first);
        assertThat(shop.keys(Operation.START)).hasSizeGreaterThan(1);
        shop.pay(TestCard.PAYS);
        shop.awaitSettled("PAID", 1000, "CHARGE");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Execution(CONCURRENT)
    void an_unpaid_order_times_out_whether_or_not_its_page_has_expired(boolean expired) {
        provider.callbacks(CallbackMode.LOST);
        shop.place("AUTOMATIC");
        shop.awaitPage();
        if (expired) {
            provider.expirePage(shop.page);
        }
        shop.reachDeadline();

        shop.awaitSettled("CANCELED", 0);
        assertThat(shop.order().text("reason")).isEqualTo("PAYMENT_TIMED_OUT");
        assertThat(shop.availableTea()).isEqualTo(CardShop.TEA_IN_STOCK);
        assertThat(shop.workOrders()).isEmpty();
        assertThat(provider.pay(shop.page, TestCard.PAYS)).isFalse();
    }

    @Test
    @Execution(CONCURRENT)
    void a_payment_between_cancel_and_close_is_voided() {
        provider.failAlways(Operation.CLOSE, SandboxFault.HELD_REQUEST);
        shop.place("AUTOMATIC");
        shop.awaitPage();
        accepted(shop.cancel());
        shop.awaitHeldRequest();
        assertThat(provider.pay(shop.page, TestCard.PAYS)).isTrue();
        provider.release();

        shop.awaitSettled("CANCELED", 0);
        assertThat(shop.payment().text("status")).isEqualTo("REVERSED");
    }

    @Test
    @Execution(CONCURRENT)
    void a_capture_refused_as_already_captured_pays_the_order() {
        provider.failAlways(Operation.CAPTURE, SandboxFault.HELD_REQUEST);
        shop.place("AUTOMATIC");
        shop.pay(TestCard.PAYS);
        shop.awaitHeldRequest();
        provider.capture(shop.page, 1000);
        provider.release();

        shop.awaitSettled("PAID", 1000, "CHARGE");
        assertThat(shop.keys(Operation.REFUND)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"NOT_FOUND", "SERVER_ERROR", "BROKEN_RESPONSE"})
    @Execution(CONCURRENT)
    void a_failed_inquiry_changes_nothing(SandboxFault fault) {
        shop.authorizedOrder();
        shop.awaitIdle();
        Answer before = shop.payment();
        provider.failAlways(Operation.INQUIRE, fault);
        shop.inquire();
        eventually(() -> assertThat(provider.traffic().faultCount()).isGreaterThan(1));

        assertThat(shop.payment().body()).isEqualTo(before.body());
        provider.release();
        accepted(shop.capture("C-1"));
        shop.awaitSettled("PAID", 1000, "CHARGE");
    }

    @Test
    @Execution(CONCURRENT)
    void a_refused_capture_can_be_followed_by_a_partial_one() {
        shop.authorizedOrder();
        provider.failNext(Operation.CAPTURE, SandboxFault.REFUSAL);
        accepted(shop.capture("C-1"));
        shop.awaitOneWebhook("order.capture_failed");
        shop.awaitStatus("AUTHORIZED");
        accepted(shop.capture("C-2", line("tea", 1, 300), line("cup", 1, 400)));

        shop.awaitSettled("PAID", 700, "CHARGE");
        assertThat(shop.availableTea()).isEqualTo(CardShop.TEA_IN_STOCK - 1);
        assertThat(shop.refund(701).status()).isEqualTo(422);
    }

    @Test
    @Execution(CONCURRENT)
    void a_capture_refused_after_a_stored_500_is_voided() {
        shop.authorizedOrder();
        provider.failNext(Operation.CAPTURE, SandboxFault.STORED_500);
        provider.failAlways(Operation.CAPTURE, SandboxFault.REFUSAL);
        accepted(shop.capture("C-1"));

        shop.awaitSettled("CANCELED", 0);
        assertThat(Set.copyOf(shop.keys(Operation.CAPTURE))).hasSize(2);
        assertThat(shop.keys(Operation.VOID)).isNotEmpty();
    }

    @Test
    @Execution(CONCURRENT)
    void an_authorization_that_expires_at_the_provider_cancels_the_order() {
        shop.authorizedOrder();
        provider.advance(Duration.ofDays(7));

        shop.awaitSettled("CANCELED", 0);
        assertThat(shop.order().text("reason")).isEqualTo("AUTHORIZATION_EXPIRED");
        assertThat(shop.capture("C-1").status()).isEqualTo(409);
    }

    @Test
    @Execution(CONCURRENT)
    void a_dashboard_capture_between_cancel_and_void_is_refunded() {
        shop.authorizedOrder();
        provider.failAlways(Operation.VOID, SandboxFault.HELD_REQUEST);
        accepted(shop.cancel());
        shop.awaitHeldRequest();
        provider.capture(shop.page, 1000);
        provider.release();

        shop.awaitSettled("CANCELED", 0, "CHARGE", "REFUND");
        assertThat(shop.payment().text("status")).isEqualTo("REFUNDED");
    }

    @ParameterizedTest
    @EnumSource(names = {"LOST_RESPONSE", "HELD_RESPONSE"})
    @Execution(CONCURRENT)
    void a_refund_whose_response_is_lost_or_overtaken_by_its_callback_is_paid_once(SandboxFault fault) {
        shop.paidOrder();
        provider.failNext(Operation.REFUND, fault);
        accepted(shop.refund(300));
        eventually(() -> assertThat(provider.books().net("EUR")).isEqualTo(700));
        shop.awaitCallbacks();
        provider.release();

        shop.awaitSettled("PARTIALLY_REFUNDED", 700, "CHARGE", "REFUND");
        assertThat(shop.payment().body().path("refunds")).hasSize(1);
    }

    @Test
    @Execution(CONCURRENT)
    void a_refund_that_executes_25_hours_after_a_stored_500_is_paid_once() {
        shop.paidOrder();
        provider.failNext(Operation.REFUND, SandboxFault.STORED_500_EXECUTED, Duration.ofHours(25));
        accepted(shop.refund(300));
        eventually(() -> assertThat(CardShop.sql(
                        "account",
                        "select kind from provider_calls where order_id = ?::uuid and key_spent",
                        shop.orderId))
                .containsExactly("REFUND"));
        shop.letPass(Duration.ofHours(24));
        eventually(() -> assertThat(shop.workOrders()).containsExactly("REFUND_UNKNOWN OPEN"));
        assertThat(shop.balance()).isEqualTo(1000);
        shop.letPass(Duration.ofHours(1));

        shop.awaitSettled("PARTIALLY_REFUNDED", 700, "CHARGE", "REFUND");
        assertThat(Set.copyOf(shop.keys(Operation.REFUND))).hasSize(1);
    }

    @Test
    @Execution(CONCURRENT)
    void a_refund_that_fails_after_it_succeeded_is_reversed() {
        shop.paidOrder();
        accepted(shop.refund(1000));
        shop.awaitSettled("REFUNDED", 0, "CHARGE", "REFUND");
        provider.failRefund(shop.page);
        shop.awaitPayerBalance(1000, 0, 1000);
        shop.resolve("REFUND_OWED", "WRITE_OFF");
        shop.awaitPayerBalance(1000, 0, 0);

        shop.awaitSettled("PAID", 1000, "CHARGE", "REFUND", "REFUND_REVERSAL");
        shop.awaitOneWebhook("order.refund_failed");
    }

    @Test
    @Execution(CONCURRENT)
    void a_failed_refund_that_staff_paid_elsewhere_cannot_be_paid_again() {
        shop.placeCheckout();
        provider.pay(shop.awaitPage(), TestMethod.IDEAL_NO_REFUND);
        shop.awaitStatus("PAID");
        accepted(shop.refund(600));

        shop.resolve("REFUND_OWED", "PAY_OUT");

        shop.awaitPayerBalance(1000, 600, 0);
        shop.awaitOneWebhook("order.balance_changed");
        assertThat(shop.refund(401).status()).isEqualTo(422);
        assertThat(shop.balance()).isEqualTo(400);
    }

    @Test
    @Execution(CONCURRENT)
    void a_canceled_order_shows_that_its_payer_was_charged() {
        provider.callbacks(CallbackMode.HELD);
        shop.placeCheckout();
        provider.pay(shop.awaitPage(), TestMethod.IDEAL_NO_REFUND);
        accepted(shop.cancel());

        shop.awaitStatus("CANCELED");
        shop.awaitPayerBalance(1000, 0, 1000);
        shop.resolve("REFUND_SUSPENDED", "PAY_OUT");
        shop.awaitPayerBalance(1000, 1000, 0);
    }

    @Test
    @Execution(CONCURRENT)
    void an_operator_does_not_repeat_a_pending_dashboard_refund_whose_callback_is_late() {
        shop.place("AUTOMATIC");
        shop.pay(TestCard.SLOW_REFUND);
        shop.awaitStatus("PAID");
        shop.awaitIdle();
        provider.callbacks(CallbackMode.HELD);
        provider.refund(shop.page, 400);

        accepted(CardShop.SERVICES.post(
                "order",
                "/v1/orders/" + shop.orderId + "/refunds",
                Services.json(Map.of("refundNo", "console-1", "amount", 400)),
                CardShop.SERVICES.token(null, List.of("ops"))));

        shop.awaitOneWebhook("order.refund_failed");
        shop.awaitPayerBalance(1000, 0, 400);
        provider.callbacks(CallbackMode.NORMAL);
        provider.advance(Duration.ofMinutes(2));
        shop.awaitSettled("PARTIALLY_REFUNDED", 600, "CHARGE", "REFUND");
    }

    @Test
    @Execution(CONCURRENT)
    void a_dashboard_refund_appears_in_the_order() {
        shop.paidOrder();
        provider.refund(shop.page, 250);

        shop.awaitSettled("PARTIALLY_REFUNDED", 750, "CHARGE", "REFUND");
        assertThat(shop.order().number("refundedAmount")).isEqualTo(250);
    }

    @Test
    @Execution(CONCURRENT)
    void a_dispute_overdraws_the_merchant_and_blocks_refunds_until_it_is_won() {
        shop.paidOrder();
        accepted(shop.refund(300));
        shop.awaitSettled("PARTIALLY_REFUNDED", 700, "CHARGE", "REFUND");
        provider.dispute(shop.page, 1000);
        shop.awaitOneWebhook("payment.disputed");
        assertThat(shop.refund(100).status()).isEqualTo(422);
        shop.awaitPayerBalance(1000, 1300, -1000);
        assertThat(shop.workOrders()).containsExactly("REPAID_TWICE OPEN");
        assertThat(shop.balance()).isEqualTo(-300);

        provider.closeDispute(shop.page, true);

        shop.awaitSettled("PARTIALLY_REFUNDED", 700, "CHARGE", "REFUND", "CHARGEBACK", "CHARGEBACK_REVERSAL");
    }

    @ParameterizedTest
    @CsvSource({"JPY,500,500", "ISK,500,50000", "MGA,500000,5000", "KWD,5120,5120"})
    @Execution(CONCURRENT)
    void amounts_are_sent_in_the_units_of_the_provider(String currency, long amount, long sent) {
        shop.merchant.openMerchantAccount("abroad", currency);
        shop.place("A-1", currency, List.of(line("tea", 1, amount)), "AUTOMATIC");
        shop.pay(TestCard.PAYS);

        shop.awaitStatus("PAID");
        assertThat(provider.books().net(currency)).isEqualTo(sent);
        assertThat(shop.merchant.account("abroad").number("posted")).isEqualTo(amount);
    }

    @ParameterizedTest
    @CsvSource({"KWD,5124", "EUR,49"})
    @Execution(CONCURRENT)
    void an_unsupported_amount_cancels_the_order(String currency, long amount) {
        shop.merchant.openMerchantAccount("abroad", "KWD");
        shop.place("A-1", currency, List.of(line("tea", 1, amount)), "AUTOMATIC");

        shop.awaitStatus("CANCELED");
        assertThat(shop.order().text("reason")).isEqualTo("AMOUNT_NOT_SUPPORTED");
        assertThat(provider.books().payments()).isEmpty();
    }

    @Test
    @Execution(CONCURRENT)
    void a_changed_old_or_foreign_callback_causes_no_inquiry() throws Exception {
        shop.paidOrder();
        shop.awaitIdle();
        int inquiries = shop.keys(Operation.INQUIRE).size();
        String event = """
                {"id": "evt_1", "type": "checkout.session.expired", "data": {"object": {"id": "%s"}}}""".formatted(provider.books().payments().getFirst().page());

        try (var other = new CardShop()) {
            assertThat(callback(event.replace("evt_1", "evt_2"), provider.sign(event, Instant.now())))
                    .isEqualTo(400);
            assertThat(callback(event, provider.sign(event, Instant.now().minusSeconds(301))))
                    .isEqualTo(400);
            assertThat(callback(event, other.provider.sign(event, Instant.now())))
                    .isEqualTo(400);
        }
        shop.awaitIdle();
        assertThat(shop.keys(Operation.INQUIRE)).hasSize(inquiries);

        assertThat(callback(event, provider.sign(event, Instant.now()))).isEqualTo(200);
        shop.awaitIdle();
        assertThat(shop.keys(Operation.INQUIRE)).hasSizeGreaterThan(inquiries);
    }

    @Test
    @Execution(CONCURRENT)
    void a_hanging_provider_account_delays_neither_other_merchants_nor_wallet_orders() {
        int connections = 16;
        var waiting = new ArrayList<String>();
        shop.merchant.receive("tea", "tea-2", connections);
        shop.merchant.openWallet("wallet", "EUR", 300);
        provider.failAlways(null, SandboxFault.SILENCE);
        for (int number = 0; number <= connections; number++) {
            shop.place("A-" + number, "EUR", List.of(line("tea", 1, 300)), "AUTOMATIC");
            waiting.add(shop.orderId);
        }
        eventually(() -> assertThat(provider.traffic().held()).isGreaterThanOrEqualTo(connections));

        shop.orderId = accepted(shop.merchant.place(Merchant.order("W-1", "wallet", "EUR", "tea", 1, 300)))
                .text("orderId");
        try (var other = new CardShop()) {
            other.paidOrder();
        }
        shop.awaitStatus("PAID");

        for (String orderId : waiting) {
            shop.orderId = orderId;
            accepted(shop.cancel());
        }
    }

    private int callback(String body, String signature) throws IOException, InterruptedException {
        URI url = CardShop.SERVICES
                .address("account")
                .resolve("/v1/provider-callbacks/" + shop.connection.providerAccountId());
        HttpRequest request = HttpRequest.newBuilder(url)
                .headers("Content-Type", "application/json", "Stripe-Signature", signature)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }
}
