package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** What the running services have stored and published is what their decisions, which the simulation explores, would have produced. */
@Order(1) // its graceful stop leaves the class archives that speed up all later stacks
final class HistoryIT {

    private static final Duration SETTLING = Duration.ofMinutes(4);

    private static final CommandLine PAYSAGA =
            new CommandLine("history").sharingClasses().with("ORDER_DEADLINES_UNCONFIRMED", "5m");

    private final Merchant shop = new Services(PAYSAGA.stack()).merchant("history");

    @BeforeAll
    static void up() {
        PAYSAGA.succeed("up", "--fresh");
    }

    @AfterAll
    static void down() {
        PAYSAGA.succeed("down");
    }

    @Test
    void orders_follow_the_decisions_of_the_services_although_one_is_killed() {
        shop.openMerchantAccount("shop", "EUR");
        shop.openWallet("alice", "EUR", 1_000_000);
        shop.receive("tea", "first", 10);
        place("no-stock", 11, 100, "CANCELED");
        place("no-money", 1, 2_000_000, "CANCELED");
        String refunded = place("refunded", 1, 100, "PAID");
        shop.refund(refunded, "R-1", 100, Map.of("tea", 1L));
        awaitStatus(refunded, "REFUNDED");

        OrderBurst.assertSettledDespite(PAYSAGA, shop, 200, () -> {
            PAYSAGA.stack().kill("account");
            // Only a process that "up" has started archives its classes.
            PAYSAGA.succeed("up");
        });
    }

    private String place(String number, int quantity, long price, String outcome) {
        String orderId = shop.place(Merchant.order(number, "alice", "EUR", "tea", quantity, price))
                .text("orderId");
        awaitStatus(orderId, outcome);
        return orderId;
    }

    private void awaitStatus(String orderId, String status) {
        assertThat(shop.await(orderId, Set.of(status), SETTLING).text("status")).isEqualTo(status);
    }
}
