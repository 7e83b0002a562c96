package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.embedded.Stack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Fails over to a standby that lacks a paid order, and follows docs/operate/recovery.md from there. Each test continues the one before. */
@Tag("failover")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class RestoreIT {

    private static final Duration SETTLING = Duration.ofMinutes(3);
    private static final long PRICE = 100;

    private final CommandLine paysaga = new CommandLine("restore").sharingClasses();
    private final Stack stack = paysaga.stack();
    private final Services services = new Services(stack);

    private Merchant shop;
    private String kept;
    private Instant backedUp;

    @BeforeAll
    void back_up_all_databases_at_rest_and_then_lose_an_order() {
        paysaga.succeed("up", "--fresh", "--no-shop", "--standbys", "unprotected");
        shop = services.merchant("restored");
        shop.openMerchantAccount("shop", "EUR");
        shop.openWallet("alice", "EUR", 10 * PRICE);
        shop.receive("tea", "first", 10);
        kept = pay("kept", "alice");
        assertThat(stack.inFlight().await(SETTLING)).matches(pending -> pending.none(), "no event is in flight");
        backedUp = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        for (String service : Databases.ALL) {
            stack.stop(Databases.primary(service));
            paysaga.copyData(Databases.primary(service), service + "-backup");
            stack.start(Databases.primary(service));
        }

        shop.openWallet("bob", "EUR", 10 * PRICE);
        pay("later", "bob");
        stack.lag("order-db");
        pay("lost", "alice");
        stack.inFlight().await(SETTLING);
        stack.failOver("order-db");
    }

    @AfterAll
    void down() {
        paysaga.discard();
    }

    @Test
    @Order(1)
    void the_service_refuses_the_standby_and_doctor_names_the_unprotected_ones() throws IOException {
        awaitRefusal("order");

        await().atMost(SETTLING).untilAsserted(() -> {
            Answer refused =
                    services.attempt("order", "POST", "/v1/orders", order("lost", "alice"), shop.token(), "key-lost");
            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.text("detail")).contains("went back in time");
        });
        assertThat(paysaga.run("doctor").output())
                .contains("Events do not wait for the standby of account-db (paysaga_standby)");
    }

    @Test
    @Order(2)
    void the_loss_cannot_be_accepted_while_other_databases_have_acted_on_its_events() {
        CommandLine.Result refused = paysaga.run("accept-loss", "--yes");

        assertThat(refused.code()).isEqualTo(1);
        Matcher time = Pattern.compile("restore all five databases to (\\S+Z)").matcher(refused.output());
        assertThat(time.find()).as(refused.output()).isTrue();
        assertThat(Instant.parse(time.group(1))).isBetween(backedUp, Instant.now());
        awaitRefusal("order");
    }

    @Test
    @Order(3)
    void after_all_databases_are_restored_the_repeated_requests_are_charged_once_and_the_books_balance()
            throws IOException, SQLException {
        for (String service : Databases.ALL) {
            stack.stop(Databases.standby(service));
            stack.stop(Databases.primary(service));
            Layout.delete(paysaga.data(Databases.standby(service)));
            paysaga.copyData(service + "-backup", Databases.primary(service));
            stack.start(Databases.primary(service));
        }
        Databases.ALL.forEach(this::awaitRefusal);
        assertThat(paysaga.run("accept-loss", "--yes").output()).contains("Stop every replica");
        Databases.ALL.forEach(stack::stop);

        Matcher exported = Pattern.compile("lost-events-\\S+\\.jsonl").matcher(paysaga.succeed("accept-loss", "--yes"));

        assertThat(exported.find()).isTrue();
        Path file = Repository.ROOT.resolve(exported.group());
        String events = Files.readString(file);
        Files.delete(file);
        assertThat(events)
                .contains("\"outTradeNo\":\"later\"", "\"outTradeNo\":\"lost\"")
                .doesNotContain(kept);

        Databases.ALL.forEach(stack::launch);
        shop.openWallet("bob", "EUR", 10 * PRICE);
        Databases.ALL.forEach(service -> await().atMost(SETTLING).until(() -> stack.isHealthy(service)));
        assertThat(paysaga.succeed("confirm")).contains("wallet-payments", shop.id());
        paysaga.succeed("confirm", "--all");

        assertThat(pay("kept", "alice")).isEqualTo(kept);
        pay("later", "bob");
        pay("lost", "alice");
        assertThat(shop.account("alice").number("posted")).isEqualTo(8 * PRICE);
        assertThat(shop.account("bob").number("posted")).isEqualTo(9 * PRICE);
        assertThat(shop.stock("tea").number("onHand")).isEqualTo(7);
        assertThat(paysaga.succeed("reconcile")).contains("the books balance");
        assertThat(stack.databases().number("order", "select count(*) from work_orders where kind = 'REQUESTS_LOST'"))
                .isEqualTo(1);
    }

    private void awaitRefusal(String service) {
        String refused =
                "select count(lost_until) from recovery_progress, recovery_fence where compared_for = database_run()";
        await(service + " refuses its database")
                .atMost(SETTLING)
                .until(() -> stack.databases().number(service, refused) == 1);
    }

    private String pay(String number, String payer) {
        Answer placed = shop.place(order(number, payer), "key-" + number);
        assertThat(placed).matches(Answer::ok);
        String id = placed.text("orderId");
        assertThat(shop.await(id, Merchant.TERMINAL, SETTLING).text("status")).isEqualTo("PAID");
        return id;
    }

    private static String order(String number, String payer) {
        return Merchant.order(number, payer, "EUR", "tea", 1, PRICE);
    }
}
