package dev.paysaga.system;

import static dev.paysaga.system.CardShop.SERVICES;
import static dev.paysaga.system.CardShop.STACK;
import static dev.paysaga.system.CardShop.TIME_LIMIT;
import static dev.paysaga.system.CardShop.accepted;
import static dev.paysaga.system.CardShop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.chaos.clients.Concurrently;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Services;
import dev.paysaga.sandbox.Books;
import dev.paysaga.sandbox.CallbackMode;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.sandbox.TestMethod;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Attempts with one reference, on the running services. Each needs the merchant's only cup. */
@OnSharedStack
class BasketsIT {

    @AutoClose
    private final CardShop shop = new CardShop();

    @AfterAll
    static void the_books_balance() {
        CardShop.assertReconciled();
    }

    @Test
    void twenty_concurrent_attempts_on_two_replicas_end_with_one_payable_page() {
        STACK.start("order#2");
        try {
            var both = new Services(STACK, Map.of("order", 2));
            Concurrently.run(IntStream.range(0, 20)
                    .<Runnable>mapToObj(number ->
                            () -> accepted(both.merchant(shop.merchant.id()).place(byCard("A-" + number))))
                    .toList());
        } finally {
            STACK.stop("order#2");
        }

        shop.orderId = attempts().getFirst().path("orderId").asText();
        String page = shop.awaitPage();
        eventually(() -> assertThat(attempts().subList(1, 20))
                .allSatisfy(order -> assertThat(order.path("status").asText() + " "
                                + order.path("reason").asText())
                        .isEqualTo("CANCELED REPLACED")));
        assertThat(shop.provider.books().payments())
                .filteredOn(payment -> payment.status() != Books.Status.CLOSED)
                .singleElement()
                .matches(payment -> page.endsWith(payment.page()));
        shop.pay(TestCard.PAYS);
        shop.awaitStatus("PAID");
    }

    @Test
    void a_debit_whose_callback_is_held_keeps_its_stock_and_the_card_attempt_gets_no_page() {
        shop.provider.callbacks(CallbackMode.HELD);
        String debit = place(byCard("A-1"));
        assertThat(shop.provider.pay(shop.awaitPage(), TestMethod.DEBIT)).isTrue();

        place(byCard("A-2"));

        shop.awaitStatus("CANCELED");
        assertThat(shop.order().text("reason")).isEqualTo("ALREADY_PAID");
        assertThat(shop.order().text("paidOrderId")).isEqualTo(debit);
        assertThat(shop.awaitOneWebhook("order.closed")).contains("\"paidOrderId\":\"" + debit);
        assertThat(shop.merchant.stock("cup").number("reserved")).isOne();
        shop.orderId = debit;
        shop.provider.succeedDebit(shop.page);
        shop.provider.callbacks(CallbackMode.NORMAL);
        shop.awaitSettled("PAID", 400, "CHARGE");
    }

    @Test
    void a_wallet_order_replaces_a_page_although_the_response_to_its_closure_is_lost() {
        shop.merchant.openWallet("alice", "EUR", 1000);
        place(byCard("A-1"));
        String page = shop.awaitPage();
        shop.provider.failNext(Operation.CLOSE, SandboxFault.BROKEN_RESPONSE);

        String wallet = place(order("A-2", "payerAccountId", "alice"));

        shop.awaitStatus("PAID");
        assertThat(shop.provider.pay(page, TestCard.PAYS)).isFalse();
        place(byCard("A-3"));
        shop.awaitStatus("CANCELED");
        assertThat(shop.order().text("paidOrderId")).isEqualTo(wallet);
        assertThat(shop.balance()).isEqualTo(400);
    }

    @Test
    void a_voucher_is_the_next_action_and_its_failure_frees_the_reference() {
        String key = SERVICES.token(shop.merchant.id(), List.of("orders:read", "orders:write"));
        shop.provider.callbacks(CallbackMode.LOST);
        String voucher = place(byCard("A-1"));
        assertThat(shop.provider.pay(shop.awaitPage(), TestMethod.VOUCHER)).isTrue();
        accepted(SERVICES.post("order", "/v1/payments/" + voucher + "/inquiries", "{}", key));

        Answer processing = shop.merchant.await(voucher, Set.of("PROCESSING"), TIME_LIMIT);

        assertThat(processing.body().at("/nextAction/type").asText()).isEqualTo("INSTRUCTIONS");
        assertThat(SharedStack.PAYSAGA
                        .program(
                                "curl",
                                "-s",
                                processing.body().at("/nextAction/url").asText())
                        .output())
                .contains("Your voucher", "One &lt;cup>");
        assertThat(SERVICES.get("order", "/v1/payments/" + voucher, key)
                        .body()
                        .at("/payer/method")
                        .asText())
                .isEqualTo("multibanco");
        shop.provider.callbacks(CallbackMode.NORMAL);
        shop.provider.failDebit(shop.page);
        shop.awaitStatus("CANCELED");
        assertThat(shop.order().body().path("nextAction").isNull()).isTrue();
        place(byCard("A-2"));
        shop.pay(TestCard.PAYS);
        shop.awaitStatus("PAID");
    }

    @Test
    void an_expired_page_that_was_paid_in_time_keeps_its_order_and_a_returned_debit_can_be_paid_again() {
        shop.provider.callbacks(CallbackMode.LOST);
        String debit = place(byCard("A-1"));
        assertThat(shop.provider.pay(shop.awaitPage(), TestMethod.DEBIT)).isTrue();
        shop.provider.succeedDebit(shop.page);

        shop.reachDeadline();

        shop.awaitStatus("PAID");
        assertThat(shop.awaitOneWebhook("order.paid")).contains("\"reference\":\"B-1\"");
        shop.provider.callbacks(CallbackMode.NORMAL);
        shop.provider.returnDebit(shop.page);
        shop.awaitPayerBalance(400, 400, -400);
        assertThat(paidAnotherWay(debit).text("reason")).isEqualTo("PAID_ANOTHER_WAY");
        shop.awaitPayerBalance(400, 400, 0);
        shop.resolve("CHARGED_BACK", "WRITE_OFF");
    }

    @Test
    void an_invoice_that_was_paid_in_another_way_takes_no_card() {
        String invoice = place(byCard("A-1"));
        String page = shop.awaitPage();

        shop.orderId = paidAnotherWay(invoice).text("orderId");

        shop.awaitStatus("CANCELED");
        assertThat(shop.order().text("reason")).isEqualTo("PAID_ANOTHER_WAY");
        assertThat(shop.provider.pay(page, TestCard.PAYS)).isFalse();
        place(byCard("A-2"));
        shop.awaitStatus("CANCELED");
        assertThat(shop.order().text("reason")).isEqualTo("ALREADY_PAID");
    }

    private Answer paidAnotherWay(String orderId) {
        return accepted(
                SERVICES.post("order", "/v1/orders/" + orderId + "/paid-another-way", "{}", shop.merchant.token()));
    }

    private String place(String body) {
        shop.orderId = accepted(shop.merchant.place(body)).text("orderId");
        return shop.orderId;
    }

    /** Newest first. */
    private List<JsonNode> attempts() {
        return SERVICES.get("order", "/v1/orders?reference=B-1", shop.merchant.token())
                .body()
                .path("orders")
                .valueStream()
                .toList();
    }

    private static String byCard(String number) {
        return order(
                number,
                "payment",
                Map.of("method", "CHECKOUT", "returnUrl", "https://shop.example/done", "description", " One\n<cup> "));
    }

    private static String order(String number, String payerField, Object payer) {
        return Services.json(Map.of(
                "outTradeNo",
                number,
                "reference",
                "B-1",
                "currency",
                "EUR",
                "lines",
                List.of(CardShop.line("cup", 1, 400)),
                payerField,
                payer));
    }
}
