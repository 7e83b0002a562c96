package dev.paysaga.reconciliation;

import static dev.paysaga.reconciliation.World.PAID;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One order of 3 tea for 300, of which 150 were refunded, is paid; a restored database has forgotten it. */
class RestoreCheckTest {

    private final World world = new World();

    RestoreCheckTest() throws IOException {}

    @AfterEach
    void close() {
        world.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"order", "inventory", "account", "notification"})
    void a_service_that_knows_its_orders_lacks_nothing(String service) {
        assertThat(world.missing(service)).isEmpty();
    }

    @Test
    void a_wallet_that_has_less_than_its_orders_took_lacks_a_deposit() {
        world.remove("account/payments", PAID);
        assertThat(world.missing("account")).isEmpty();

        world.change("account/accounts", account -> account.put("posted", 100), "m/alice");

        assertThat(world.missing("account"))
                .containsExactly("m/alice POST /v1/accounts/alice/deposits {\"depositNo\": \"<as it was>\","
                        + " \"amount\": <as it was; at least 50 minor units (0.50 EUR) in all>}");
    }

    @Test
    void a_wallet_that_does_not_exist_is_opened_first() {
        world.remove("account/payments", PAID);
        world.remove("account/accounts", "m/alice");

        assertThat(world.missing("account"))
                .hasSize(2)
                .first()
                .isEqualTo("m/alice POST /v1/accounts {\"accountId\": \"alice\", \"kind\": \"WALLET\","
                        + " \"currency\": \"EUR\"}");
    }

    @Test
    void a_shelf_that_has_less_than_was_sold_lacks_a_receipt() {
        world.remove("inventory/reservations", PAID);
        assertThat(world.missing("inventory")).isEmpty();

        world.change("inventory/shelves", shelf -> shelf.put("onHand", 1), "tea");

        assertThat(world.missing("inventory"))
                .containsExactly("m/tea POST /v1/stock/tea/receipts {\"receiptNo\": \"<as it was>\","
                        + " \"quantity\": <as it was; at least 2 in all>}");
    }

    @Test
    void wallets_and_shelves_that_a_recovery_left_negative_are_named() {
        world.change("account/accounts", account -> account.put("posted", -70).put("held", 0), "m/alice");
        world.change("inventory/shelves", shelf -> shelf.put("onHand", -2).put("reserved", 0), "tea");

        assertThat(world.missing("account")).singleElement().asString().contains("m/alice", "at least 70 ");
        assertThat(world.missing("inventory")).singleElement().asString().contains("m/tea", "at least 2 ");
    }

    @Test
    void an_order_that_only_others_know_is_named() {
        world.remove("order/orders", PAID);

        assertThat(world.missing("order")).containsExactly("m/" + PAID);
    }
}
