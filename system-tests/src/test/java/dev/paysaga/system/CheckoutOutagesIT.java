package dev.paysaga.system;

import static dev.paysaga.system.CardShop.STACK;
import static dev.paysaga.system.CardShop.accepted;
import static dev.paysaga.system.CardShop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.sandbox.CallbackMode;
import dev.paysaga.sandbox.TestMethod;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Payments that the provider decides while account-service is dead, and that no callback reports. They share one restart. */
@OnSharedStack
class CheckoutOutagesIT {
    private final LedgerClient ledger = LedgerClient.of(STACK);

    @AutoClose
    private final CardShop late = new CardShop();

    @AutoClose
    private final CardShop slow = new CardShop();

    @AutoClose
    private final CardShop returned = new CardShop();

    private final List<CardShop> shops = List.of(late, slow, returned);

    @Test
    void a_payment_after_the_timeout_a_debit_after_days_and_a_returned_debit_end_with_proven_books() {
        for (CardShop shop : shops) {
            shop.provider.callbacks(CallbackMode.LOST);
            shop.placeCheckout();
            createSource(shop);
        }
        late.awaitPage();
        submitDebit(slow);
        submitDebit(returned);
        returned.provider.succeedDebit(returned.page);
        returned.inquire();
        returned.awaitStatus("PAID");
        accepted(returned.refund(300));
        returned.awaitStatus("PARTIALLY_REFUNDED");
        fetch(slow);
        awaitProof(slow, 1000);
        CardShop.assertReconciled(); // nobody waits for a debit, which takes days

        STACK.kill("account");
        late.reachDeadline();
        CardShop.eventually(() ->
                assertThat(late.order().body().path("nextAction").isNull()).isTrue());
        late.reachDeadline(); // that of the grace period
        late.awaitStatus("CANCELING");
        assertThat(late.provider.pay(late.page, TestMethod.IDEAL)).isTrue();
        assertThat(slow.order().text("status")).isEqualTo("PROCESSING");
        assertThat(slow.merchant.stock("tea").number("reserved")).isEqualTo(2);
        slow.provider.advance(Duration.ofDays(6));
        returned.provider.returnDebit(returned.page);
        shops.forEach(CardShop::listChangesNow);
        STACK.start("account");

        late.awaitSettled("CANCELED", 0, "CHARGE", "REFUND");
        assertThat(late.order().text("reason")).isEqualTo("PAYMENT_TIMED_OUT");
        slow.awaitSettled("PAID", 1000, "CHARGE");
        slow.awaitOneWebhook("order.processing");
        slow.awaitOneWebhook("order.paid");
        returned.awaitOneWebhook("payment.disputed");
        assertThat(returned.workOrders()).containsExactly("REPAID_TWICE OPEN");
        writeOff(returned);
        returned.awaitSettled("PARTIALLY_REFUNDED", -300, "CHARGE", "REFUND", "CHARGEBACK");
        shops.forEach(this::fetch);
        for (CardShop shop : shops) {
            awaitProof(shop, 0);
            accepted(ledger.post(LedgerClient.source(shop.merchant.id()) + "/changes", Map.of("retired", true)));
        }
        CardShop.assertReconciled();
    }

    private static void submitDebit(CardShop shop) {
        assertThat(shop.provider.pay(shop.awaitPage(), TestMethod.DEBIT)).isTrue();
        shop.inquire();
        shop.awaitStatus("PROCESSING");
    }

    private void writeOff(CardShop shop) {
        String id = CardShop.sql("account", "select id from work_orders where merchant_id = ?", shop.merchant.id())
                .getFirst();
        accepted(ledger.post(
                "v1/work-orders/" + id + "/resolution", Map.of("action", "WRITE_OFF", "note", "reclaimed by invoice")));
    }

    private void createSource(CardShop shop) {
        accepted(ledger.post(
                LedgerClient.SOURCES,
                Map.of(
                        "name",
                        shop.merchant.id(),
                        "type",
                        "PROVIDER",
                        "currency",
                        "EUR",
                        "startDate",
                        LocalDate.now(ZoneOffset.UTC).minusDays(1).toString(),
                        "providerAccountId",
                        shop.connection.providerAccountId())));
    }

    private void fetch(CardShop shop) {
        ledger.fetch(shop.merchant.id());
    }

    /** @param pending what the provider's balance contains and the ledger does not */
    private void awaitProof(CardShop shop, long pending) {
        long stated = shop.provider.books().balance("EUR");
        eventually(() -> {
            JsonNode proof = ledger.proofOfCash(null)
                    .path("sources")
                    .valueStream()
                    .filter(row -> row.path("source").asText().equals(shop.merchant.id()))
                    .findAny()
                    .orElseThrow();
            assertThat(proof.path("status").asText()).as("%s", proof).isEqualTo("PROVEN");
            assertThat(List.of("stated", "ledger", "linesNotPosted", "transfersNotStated", "pendingLines"))
                    .map(member -> proof.path(member).asLong())
                    .containsExactly(stated, stated - pending, pending, 0L, 0L);
        });
    }
}
