package dev.paysaga.system;

import static dev.paysaga.system.CardShop.SERVICES;
import static dev.paysaga.system.CardShop.STACK;
import static dev.paysaga.system.CardShop.TIME_LIMIT;
import static dev.paysaga.system.CardShop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Orders cross the real processes in every {@code mvn verify}. */
@Tag("smoke")
@OnSharedStack
@Order(SharedStack.FIRST)
final class MainJobIT {

    private static final long DEPOSIT = 1_000;
    private static final long PRICE = 300;

    @AfterAll
    static void the_books_reconcile() {
        assertThat(SharedStack.PAYSAGA.succeed("reconcile"))
                .contains("the books balance: no difference")
                .containsPattern("(?m)^ +PAID +[1-9]")
                .doesNotContain("not judged");
    }

    @Test
    void a_wallet_order_is_paid() {
        Merchant shop = newShop();

        assertPaidOnce(shop, place(shop));
    }

    @Test
    void a_card_order_is_paid() {
        try (var shop = new CardShop()) {
            shop.paidOrder();

            shop.awaitSettled("PAID", 1_000, "CHARGE");
            shop.awaitOneWebhook("order.paid");
        }
    }

    @Test
    void an_order_is_paid_once_although_the_service_that_it_waits_for_is_killed() {
        Merchant shop = newShop();
        String orderId;
        assertThat(STACK.pause("account")).isTrue();
        try {
            orderId = place(shop);
            eventually(() -> assertThat(shop.stock("tea").number("reserved")).isEqualTo(1));
            assertThat(shop.order(orderId).text("status")).isNotIn(Merchant.TERMINAL);
        } finally {
            STACK.kill("account");
            STACK.start("account");
        }

        assertPaidOnce(shop, orderId);
    }

    private static Merchant newShop() {
        Merchant shop = SERVICES.merchant("main-" + UUID.randomUUID());
        shop.openMerchantAccount("shop", "EUR");
        shop.openWallet("ada", "EUR", DEPOSIT);
        shop.receive("tea", "first", 5);
        return shop;
    }

    private static String place(Merchant shop) {
        return CardShop.accepted(shop.place(Merchant.order("A-1", "ada", "EUR", "tea", 1, PRICE)))
                .text("orderId");
    }

    private static void assertPaidOnce(Merchant shop, String orderId) {
        Answer order = shop.await(orderId, Merchant.TERMINAL, TIME_LIMIT);
        assertThat(order.text("status")).as("%s", order).isEqualTo("PAID");
        assertThat(shop.account("ada").number("posted")).isEqualTo(DEPOSIT - PRICE);
        eventually(() -> assertThat(shop.account("shop").number("posted")).isEqualTo(PRICE));
        assertThat(shop.stock("tea").number("onHand")).isEqualTo(4);
    }
}
