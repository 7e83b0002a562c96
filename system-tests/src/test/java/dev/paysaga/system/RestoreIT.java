package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.embedded.Stack;
import dev.paysaga.cli.reconcile.Reconciliation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Restores databases from copies of their folders while the other services keep running with later data. */
@OnSharedStack
@Tag("failover")
@Order(SharedStack.FIRST + 2)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestoreIT {

    private static final Duration SETTLING = Duration.ofMinutes(4);

    private static final CommandLine PAYSAGA = SharedStack.PAYSAGA;

    private static final List<String> RESTORED = List.of("order", "account", "inventory");

    private final Stack stack = PAYSAGA.stack();
    private final Map<String, String> orders = new LinkedHashMap<>();
    private final Map<String, String> settled = new LinkedHashMap<>();

    private Merchant shop;

    /** One order waits for its stock while the copies are made. The others are placed, paid, refunded and canceled later. */
    @BeforeAll
    void place_orders_after_a_backup() {
        shop = new Services(stack).merchant("m-" + UUID.randomUUID());
        shop.openMerchantAccount("shop", "EUR");
        shop.openWallet("alice", "EUR", 1_000);
        shop.receive("tea", "first", 10);
        place("before", "alice", 3);
        settle("before", "PAID");
        stack.kill("inventory");
        place("waiting", "alice", 1);
        assertThat(stack.inFlight().awaitDrained(Duration.ofSeconds(2)).notRelayed())
                .containsEntry("order", 0L);
        for (String service : RESTORED) {
            stack.kill(service + "-db");
            PAYSAGA.copyData(service + "-db", service + "-backup");
            stack.start(service + "-db");
        }
        stack.start("inventory");

        settle("waiting", "PAID");
        shop.openWallet("bob", "EUR", 1_000);
        shop.receive("tea", "second", 5);
        place("after", "bob", 8);
        settle("after", "PAID");
        place("too-much", "alice", 1_000);
        settle("too-much", "CANCELED");
        shop.refund(orders.getOrDefault("before", ""), "R1", 200, Map.of("tea", 1L));
        settle("before", "PARTIALLY_REFUNDED");
        assertThat(stack.inFlight().await(SETTLING)).matches(pending -> pending.none(), "no event is in flight");
        assertThat(Reconciliation.of(stack).differences()).isEmpty();
    }

    @Test
    void an_order_that_the_backup_lacks_is_charged_once_if_it_is_sent_again() {
        long alice = posted("alice");
        long bob = posted("bob");

        restore("order");
        stack.start("order");

        // With the same keys, like a merchant that has received no answer.
        for (String number : List.copyOf(orders.keySet())) {
            Answer again = place(number, wallet(number), quantity(number));
            assertThat(again.text("orderId")).as(number).isEqualTo(orders.get(number));
        }
        awaitStateBeforeRestore();
        assertThat(posted("alice")).isEqualTo(alice);
        assertThat(posted("bob")).isEqualTo(bob);
    }

    @Test
    void restore_check_names_missing_deposits_and_finds_nothing_after_they_were_posted() {
        long alice = posted("alice");
        long bob = posted("bob");

        restore("account");
        startWithoutConsumers("account");
        CommandLine.Result check = PAYSAGA.run("restore-check", "account");
        assertThat(check.output()).contains(shop.id() + "/bob", "POST /v1/accounts/bob/deposits", "at least 800");
        assertThat(check.code()).isEqualTo(1);
        shop.openWallet("bob", "EUR", 1_000);
        startWithConsumers("account");

        awaitStateBeforeRestore();
        assertThat(posted("alice")).isEqualTo(alice);
        assertThat(posted("bob")).isEqualTo(bob);
        assertThat(PAYSAGA.run("restore-check", "account").code()).isZero();
    }

    @Test
    void restore_check_names_missing_receipts_and_finds_nothing_after_they_were_posted() {
        long onHand = onHand();

        restore("inventory");
        startWithoutConsumers("inventory");
        CommandLine.Result check = PAYSAGA.run("restore-check", "inventory");
        assertThat(check.output()).contains(shop.id() + "/tea", "POST /v1/stock/tea/receipts", "at least 1 ");
        shop.receive("tea", "second", 5);
        startWithConsumers("inventory");

        awaitStateBeforeRestore();
        assertThat(onHand()).isEqualTo(onHand);
    }

    private void awaitStateBeforeRestore() {
        orders.forEach((number, id) -> assertThat(Await.holds(
                        SETTLING, () -> shop.order(id).text("status").equals(settled.getOrDefault(number, ""))))
                .as("%s is %s again: %s", number, settled.getOrDefault(number, ""), shop.order(id))
                .isTrue());
        // A service reports that it is ready before it has recovered the missing events.
        assertThat(Await.holds(
                        SETTLING,
                        () -> stack.inFlight().await(SETTLING).none()
                                && Reconciliation.of(stack).differences().isEmpty()))
                .as("%s", Reconciliation.of(stack).text())
                .isTrue();
    }

    private void restore(String service) {
        stack.kill(service);
        stack.kill(service + "-db");
        PAYSAGA.copyData(service + "-backup", service + "-db");
        stack.start(service + "-db");
    }

    private static void startWithoutConsumers(String service) {
        PAYSAGA.with("SAGA_CONSUMER_ENABLED", "false");
        try {
            PAYSAGA.succeed("start", service);
        } finally {
            PAYSAGA.with("SAGA_CONSUMER_ENABLED", "true");
        }
    }

    private void startWithConsumers(String service) {
        stack.kill(service);
        assertThat(PAYSAGA.run("start", service).code()).isZero();
    }

    private Answer place(String number, String payer, long quantity) {
        Answer placed = shop.place(Merchant.order(number, payer, "EUR", "tea", quantity, 100), "key-of-" + number);
        assertThat(placed.ok()).as("%s", placed).isTrue();
        orders.putIfAbsent(number, placed.text("orderId"));
        return placed;
    }

    private static String wallet(String number) {
        return number.equals("after") ? "bob" : "alice";
    }

    private static long quantity(String number) {
        return switch (number) {
            case "before" -> 3;
            case "waiting" -> 1;
            case "after" -> 8;
            default -> 1_000;
        };
    }

    private void settle(String number, String status) {
        String id = orders.getOrDefault(number, "");
        assertThat(Await.holds(SETTLING, () -> shop.order(id).text("status").equals(status)))
                .as("%s becomes %s: %s", number, status, shop.order(id))
                .isTrue();
        settled.put(number, status);
    }

    private long onHand() {
        return shop.stock("tea").body().path("onHand").asLong();
    }

    private long posted(String account) {
        return shop.account(account).body().path("posted").asLong();
    }
}
