package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.SandboxConnection;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.embedded.Stack;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.TestCard;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Promotes asynchronous standbys that lack commits whose events are already published. Each test has its own merchant. */
@Tag("failover")
class FailoverIT {

    private static final Duration SETTLING = Duration.ofMinutes(2);
    private static final long PRICE = 600;

    /** Orders wait for a failover or for the broker, and must not time out. */
    private static final CommandLine PAYSAGA =
            new CommandLine("failover").sharingClasses().with("ORDER_DEADLINES_UNCONFIRMED", "10m");

    private final Stack stack = PAYSAGA.stack();
    private final Services services = new Services(stack);
    private final Merchant shop = services.merchant("m-" + UUID.randomUUID());

    @BeforeAll
    static void up() {
        succeeds("up", "--fresh", "--standbys", "async");
    }

    @AfterAll
    static void down() {
        try {
            assertThat(PAYSAGA.run("reconcile").output()).contains("the books balance");
        } finally {
            PAYSAGA.discard();
        }
    }

    @BeforeEach
    void open_a_shop() {
        shop.openMerchantAccount("shop", "EUR");
        shop.openWallet("alice", "EUR", 100 * PRICE);
        shop.receive("tea", "first", 100);
    }

    @Test
    void orders_that_are_retried_during_a_failover_keep_their_ids_and_are_charged_once() {
        List<String> numbers = List.of("A", "B", "C");
        succeeds("lag", "order-db");
        List<String> ids =
                numbers.stream().map(number -> pay(number, "alice", "tea")).toList();
        stack.kill("order-db");

        CompletableFuture<Void> failover = CompletableFuture.runAsync(() -> succeeds("failover", "order-db"));
        // A merchant that gets 404 for a paid order may place it again under another number.
        CompletableFuture<Answer> read = CompletableFuture.supplyAsync(() -> shop.order(ids.getFirst()));
        List<String> retried =
                numbers.stream().map(number -> place(number, "alice", "tea")).toList();
        failover.join();

        assertThat(retried).isEqualTo(ids);
        assertThat(read.join()).matches(Answer::ok);
        ids.forEach(id -> awaitStatus(id, "PAID"));
        awaitPosted("shop", 3 * PRICE);
    }

    @Test
    void a_refund_that_is_retried_after_a_failover_is_paid_once() {
        String id = pay("A", "alice", "tea");
        stack.lag("order-db");
        shop.refund(id, "R", 200, Map.of());
        awaitStatus(id, "PARTIALLY_REFUNDED");

        stack.failOver("order-db");

        assertThat(shop.refund(id, "S", PRICE, Map.of()).problem()).isEqualTo("refund-exceeds-captured");
        assertThat(shop.refund(id, "R", 200, Map.of())).matches(Answer::ok);
        awaitStatus(id, "PARTIALLY_REFUNDED");
        awaitPosted("shop", PRICE - 200);
    }

    @Test
    void a_waiting_refund_survives_a_failover_and_is_paid_once_although_a_second_one_loses_its_answer() {
        SandboxAccount provider = SandboxConnection.connect(stack, shop.id()).account();
        String id = shop.place(Merchant.cardOrder(
                        "A",
                        "EUR",
                        List.of(CardShop.line("tea", 1, PRICE)),
                        "AUTOMATIC",
                        stack.ports().sandboxUrl()))
                .text("orderId");
        String page = shop.awaitPayPage(id, SETTLING);
        provider.pay(page, TestCard.PAYS);
        awaitStatus(id, "PAID");
        shop.refund(id, "R-1", 200, Map.of());
        awaitRefund(id, "R-1", "status", "COMPLETED");
        provider.failRefund(page);
        awaitRefund(id, "R-1", "owed", "200");
        shop.refund(id, "R-2", 200, Map.of(), Map.of("replaces", Map.of("R-1", 200)));
        awaitRefund(id, "R-2", "status", "COMPLETED");
        stack.lag("account-db");
        shop.refund(id, "R-3", 200, Map.of());
        awaitRefund(id, "R-3", "waiting", "true");

        stack.failOver("account-db");

        awaitWorkOrders("account", "REFUND_UNCLEAR " + id);
        assertThat(provider.books().net("EUR")).isEqualTo(PRICE - 200);

        stack.lag("account-db");
        String question = workOrders("account").path(0).path("id").asText();
        assertThat(services.post(
                        "account",
                        "/v1/work-orders/" + question + "/resolution",
                        Services.json(Map.of("action", "RETURN")),
                        services.token(null, List.of("ops"))))
                .matches(Answer::ok);
        awaitRefund(id, "R-3", "status", "COMPLETED");
        stack.failOver("account-db");

        awaitPosted("shop", PRICE - 400);
        awaitWorkOrders("account");
        assertThat(provider.books().net("EUR")).isEqualTo(PRICE - 400);
        assertThat(provider.books().refunds()).hasSize(3);
    }

    @Test
    void a_failover_that_loses_only_a_new_order_restores_it() {
        stack.inFlight().await(SETTLING);
        stack.lag("order-db");
        stack.pause("inventory");
        String id;
        try {
            id = place("A", "alice", "tea");
            await(
                    "unpublished events",
                    () -> stack.inFlight().pending().notRelayed().getOrDefault("order", -1L),
                    0L);
            stack.failOver("order-db");
        } finally {
            stack.resume("inventory");
        }

        awaitStatus(id, "PAID");
        awaitPosted("shop", PRICE);
        assertThat(shop.account("alice").number("held")).isZero();
    }

    @Test
    void a_wallet_is_not_spent_twice_and_a_lost_deposit_gets_a_work_order() {
        shop.openWallet("bob", "EUR", PRICE);
        stack.lag("account-db");
        shop.openWallet("lost", "EUR", PRICE);
        String unfunded = pay("A", "lost", "tea");
        Stream.of("B", "C", "D").forEach(number -> pay(number, "alice", "tea"));
        pay("E", "bob", "tea");
        stack.kill("account-db");
        String second = place("F", "bob", "tea");

        stack.failOver("account-db");

        awaitStatus(second, "CANCELED");
        awaitPosted("shop", 5 * PRICE);
        awaitPosted("bob", 0);
        awaitPosted("lost", -PRICE);
        awaitWorkOrders("account", "MISSING_AFTER_RECOVERY " + unfunded);
        assertThat(workOrders("account").path(0).path("detail").asText()).contains("6.00 EUR");
        awaitStatus(place("G", "lost", "tea"), "CANCELED");

        shop.openWallet("lost", "EUR", PRICE);

        awaitPosted("lost", 0);
        awaitWorkOrders("account");
    }

    @Test
    void stock_is_not_sold_twice_and_a_lost_receipt_gets_a_work_order() {
        shop.receive("rare", "rare", 1);
        stack.lag("inventory-db");
        shop.receive("lost", "lost", 1);
        String unstocked = pay("A", "alice", "lost");
        Stream.of("B", "C", "D").forEach(number -> pay(number, "alice", "tea"));
        pay("E", "alice", "rare");
        stack.kill("inventory-db");
        String second = place("F", "alice", "rare");

        stack.failOver("inventory-db");

        awaitStatus(second, "CANCELED");
        awaitOnHand("tea", 97);
        awaitOnHand("rare", 0);
        awaitOnHand("lost", -1);
        awaitWorkOrders("inventory", "MISSING_AFTER_RECOVERY " + unstocked);
        awaitStatus(place("G", "alice", "lost"), "CANCELED");

        shop.receive("lost", "lost", 1);

        awaitOnHand("lost", 0);
        awaitWorkOrders("inventory");
    }

    @Test
    void during_a_broker_outage_a_failover_blocks_orders_even_after_a_restart() throws IOException {
        stack.lag("order-db");
        String id = pay("A", "alice", "tea");
        stack.kill("kafka");
        CompletableFuture<Void> restart;
        try {
            stack.failOver("order-db");
            assertRefused(attempt("A"));
            // Otherwise the 503 could come from a connection to the old primary.
            stack.kill("order");
            restart = CompletableFuture.runAsync(() -> succeeds("start", "order"));
            // An open port proves nothing: the command listens on it for a moment, to check that it is free.
            assertRefused(Awaitility.await("the first response after the restart")
                    .atMost(SETTLING)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> attempt("A"), response -> true));
        } finally {
            stack.launch("kafka");
        }
        restart.join();

        assertThat(place("A", "alice", "tea")).isEqualTo(id);
        awaitStatus(id, "PAID");
        awaitPosted("shop", PRICE);
    }

    @Test
    void during_a_broker_outage_an_ordinary_restart_still_accepts_orders() {
        pay("A", "alice", "tea");
        stack.kill("kafka");
        String id;
        try {
            stack.kill("order-db");
            stack.start("order-db");
            succeeds("restart", "order");
            id = place("B", "alice", "tea");
        } finally {
            stack.start("kafka");
        }

        awaitStatus(id, "PAID");
        awaitPosted("shop", 2 * PRICE);
    }

    private Answer attempt(String number) throws IOException {
        return services.attempt(
                "order", "POST", "/v1/orders", body(number, "alice", "tea"), shop.token(), "key-" + number);
    }

    private static void assertRefused(Answer response) {
        assertThat(response.status()).as("%s", response).isEqualTo(503);
        assertThat(response.headers()).containsKey("retry-after");
    }

    private String pay(String number, String payer, String sku) {
        String id = place(number, payer, sku);
        awaitStatus(id, "PAID");
        return id;
    }

    private String place(String number, String payer, String sku) {
        Answer placed = shop.place(body(number, payer, sku), "key-" + number);
        assertThat(placed).matches(Answer::ok);
        return placed.text("orderId");
    }

    private static String body(String number, String payer, String sku) {
        return Merchant.order(number, payer, "EUR", sku, 1, PRICE);
    }

    private void awaitStatus(String id, String status) {
        await("order " + id, () -> shop.order(id).text("status"), status);
    }

    private void awaitRefund(String id, String refundNo, String field, String value) {
        String path = "/v1/orders/" + id + "/refunds/" + refundNo;
        await(
                field + " of " + refundNo,
                () -> services.get("order", path, shop.token())
                        .body()
                        .path(field)
                        .asText(),
                value);
    }

    private void awaitPosted(String account, long amount) {
        await("balance of " + account, () -> shop.account(account).text("posted"), Long.toString(amount));
    }

    private void awaitOnHand(String sku, long quantity) {
        await("stock of " + sku, () -> shop.stock(sku).text("onHand"), Long.toString(quantity));
    }

    private void awaitWorkOrders(String service, String... kindsAndOrders) {
        await(
                "open work orders of " + service,
                () -> workOrders(service)
                        .valueStream()
                        .map(open -> open.path("kind").asText() + " "
                                + open.path("aggregateId").asText())
                        .toList(),
                List.of(kindsAndOrders));
    }

    private JsonNode workOrders(String service) {
        return services.get(
                        service,
                        "/v1/work-orders?status=OPEN&merchantId=" + shop.id(),
                        services.token(null, List.of("ops")))
                .body()
                .required("workOrders");
    }

    private static <T> void await(String what, Supplier<T> actual, T expected) {
        if (!Await.holds(SETTLING, () -> expected.equals(actual.get()))) {
            assertThat(actual.get()).as(what).isEqualTo(expected);
        }
    }

    private static void succeeds(String... command) {
        CommandLine.Result result = PAYSAGA.run(command);
        assertThat(result.code()).as(result.output()).isZero();
    }
}
