package dev.paysaga.system;

import static dev.paysaga.system.CardShop.accepted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.SandboxConnection;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.hooks.WebhookReceiver;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.embedded.Stack;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.testtools.browser.Browser;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loses each kind of safety decision, first in a failover and then with a file copy. Nothing that they had ended works again without a
 * confirmation. Each test continues the one before.
 */
@Tag("failover")
@EnabledIf(value = "dev.paysaga.testtools.browser.Browser#isInstalled", disabledReason = Browser.MISSING)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SuspensionsIT {

    private static final Duration SETTLING = Duration.ofMinutes(2);
    private static final List<String> FAILED_OVER = List.of("order", "account", "notification", "console");
    private static final String PAYER = "{'email': 'payer@example.com'}";

    private final CommandLine paysaga = new CommandLine("suspensions").sharingClasses();
    private final Stack stack = paysaga.stack();
    private final Services services = new Services(stack);
    private final String console =
            "http://localhost:" + stack.ports().of(Databases.CONSOLE).number() + "/";
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<WebhookReceiver.Received> atOldAddress = new CopyOnWriteArrayList<>();
    private final List<WebhookReceiver.Received> atNewAddress = new CopyOnWriteArrayList<>();

    private Merchant shop;
    private String admin;
    private SandboxConnection stripe;
    private ConsoleUser alice;
    private WebhookReceiver oldAddress;
    private WebhookReceiver newAddress;
    private String cardOrder;
    private Answer leaked;
    private Answer kept;

    @BeforeAll
    void make_each_decision_and_lose_it_in_a_failover(@TempDir Path folder) throws Exception {
        paysaga.succeed("up", "--fresh", "--no-shop", "--standbys", "async");
        admin = services.token(null, List.of("ops", "ops:money", "ops:admin"));
        shop = services.merchant("acme");
        shop.openMerchantAccount("shop", "EUR");
        List.of("emptied", "blocked", "good").forEach(wallet -> shop.openWallet(wallet, "EUR", 100_00));
        shop.receive("tea", "first", 100);
        stripe = SandboxConnection.connect(stack, "acme");
        oldAddress = new WebhookReceiver(services, "acme", "shop", 0, any -> 204, atOldAddress::add);
        cardOrder = accepted(shop.place(cardOrder("paid"))).text("orderId");
        stripe.account().pay(shop.awaitPayPage(cardOrder, SETTLING), TestCard.PAYS, "payer@example.com");
        eventually(() ->
                assertThat(atOldAddress).anyMatch(webhook -> webhook.body().contains("order.paid")));
        leaked = key("leaked");
        kept = key("kept");
        alice = new ConsoleUser(folder);
        alice.acceptInvitation(
                accepted(post("console", "/v1/operators/invitations", "{'name': 'alice', 'role': 'approver'}", admin))
                        .text("link"));
        alice.visit("about:blank");
        stack.inFlight().await(SETTLING);

        FAILED_OVER.forEach(service -> stack.lag(Databases.primary(service)));
        accepted(revoke(leaked));
        accepted(post("console", "/v1/operators/removals", "{'name': 'alice'}", admin));
        accepted(withdraw("emptied"));
        accepted(block());
        assertThat(erase()).isOne();
        newAddress = new WebhookReceiver(services, "acme", "shop", 0, any -> 204, atNewAddress::add);
        accepted(rotate());
        accepted(disable());
        awaitProgress(FAILED_OVER);
        FAILED_OVER.forEach(service -> stack.failOver(Databases.primary(service)));
        FAILED_OVER.forEach(this::awaitRefusal);
    }

    @AfterAll
    void down() {
        try (http) {
            Stream.ofNullable(alice).forEach(ConsoleUser::close);
            Stream.of(oldAddress, newAddress).filter(Objects::nonNull).forEach(WebhookReceiver::close);
        } finally {
            paysaga.discard();
        }
    }

    @Test
    @Order(1)
    void closed_databases_cause_no_webhook_provider_call_sign_in_or_write_and_say_what_to_do() throws Exception {
        atOldAddress.clear();
        int calls = stripe.account().traffic().requests().size();
        stack.databases()
                .execute(
                        "notification",
                        "update webhook_deliveries set status = 'PENDING', due_at = now(), finished_at = null");
        stack.databases()
                .execute("account", "update provider_accounts set changes_due_at = now(), key_check_due_at = now()");

        assertThat(refund(leaked).status()).isEqualTo(503);
        assertThat(send("inventory", "GET", "/v1/stock/tea", null, leaked.text("secret"))
                        .status())
                .isEqualTo(503);
        assertThat(List.of(key("another"), withdraw("emptied"), disable(), moveEndpoint()))
                .allMatch(refused -> refused.status() == 503);
        assertThat(page("/sign-in").body())
                .contains("The database of console went back in time", "./paysaga accept-loss");
        assertThat(page("/").statusCode()).isEqualTo(503);
        eventually(() -> assertThat(page("/status").body())
                .contains("The database of order went back", "The database of console went back"));
        assertThat(paysaga.run("doctor").output())
                .contains("account is closed: The database of account went back in time");
        assertThat(paysaga.run("confirm", "--all").code()).isOne();

        assertThat(atOldAddress).isEmpty();
        assertThat(stripe.account().traffic().requests()).hasSize(calls);
    }

    @Test
    @Order(2)
    void an_accepted_loss_suspends_everything_and_the_notice_names_erased_data() throws Exception {
        paysaga.succeed("accept-loss", "--yes");

        assertThat(paysaga.succeed("confirm"))
                .contains(
                        "alice",
                        "acme/leaked",
                        "acme/kept",
                        "acme/shop",
                        ":" + oldAddress.port(),
                        stripe.providerAccountId(),
                        "wallets: 3, blocked: 0")
                .as("the ledger's own accounts are no merchant")
                .doesNotContain("  ~ ");
        assertThat(paysaga.run("doctor").output()).contains("order: Suspended after a loss of data: api-key (2)");
        eventually(() -> assertThat(page("/status").body())
                .contains("api-key (2)", "operator (1)")
                .doesNotContain("acme"));
        assertThat(services.get("account", "/v1/work-orders?kind=REQUESTS_LOST", admin)
                        .body()
                        .toString())
                .contains("erased in that time is back. Erase it again");
        assertThat(erase()).isOne();
    }

    @Test
    @Order(3)
    void a_revoked_key_refunds_nothing_in_any_service() throws Exception {
        assertSuspended(refund(leaked));
        assertSuspended(send("inventory", "GET", "/v1/stock/tea", null, leaked.text("secret")));

        paysaga.succeed("keys", "revoke", "--merchant", "acme", "--name", "leaked");
        paysaga.succeed("confirm", "api-key", "acme/kept");

        assertThat(refund(leaked).status()).isEqualTo(401);
        accepted(send("inventory", "GET", "/v1/stock/tea", null, kept.text("secret")));
    }

    @Test
    @Order(4)
    void a_removed_operator_has_no_session_and_cannot_sign_in() {
        alice.visit(console);
        alice.submit("Sign in with a passkey");
        alice.sees("suspended your access");

        paysaga.succeed("confirm", "operator", "alice");

        alice.visit(console);
        alice.submit("Sign in with a passkey");
        alice.sees("Suspended after a loss of data: webhook-endpoint");
        alice.visit("about:blank");
    }

    @Test
    @Order(5)
    void a_disabled_stripe_account_takes_no_payment() throws Exception {
        assertSuspended(post("order", "/v1/orders", cardOrder("next"), shop.token()));

        accepted(disable());

        String next = accepted(shop.place(cardOrder("next"))).text("orderId");
        assertThat(outcome(next).text("reason")).isEqualTo("NO_PROVIDER_ACCOUNT");
        assertThat(stripe.account().books().payments()).hasSize(1);
    }

    @Test
    @Order(6)
    void withdrawn_money_is_not_spent_again_and_a_blocked_wallet_pays_nothing(@TempDir Path folder) throws Exception {
        for (String wallet : List.of("emptied", "blocked", "good")) {
            assertSuspended(post("order", "/v1/orders", walletOrder(wallet, wallet), shop.token()));
        }
        assertSuspended(withdraw("emptied"));
        // An order from Kafka cannot be refused, so it waits as one that was in flight does.
        String request = walletOrder("waiting", "good").replaceFirst("\\{", "{\"merchantId\": \"acme\", ");
        paysaga.succeed(
                "publish",
                "--no-wait",
                "order.requests",
                Files.writeString(folder.resolve("order.json"), request).toString());
        awaitOne("account", "select count(*) from parked_events where status = 'PARKED'");
        awaitOne(
                "order",
                "select count(*) from orders where out_trade_no = 'waiting' and deadline_at > created_at + interval '2 minutes'");

        accepted(block());
        paysaga.succeed("confirm", "withdrawals", "acme");
        accepted(withdraw("emptied"));
        paysaga.succeed("confirm", "wallet-payments", "acme");

        assertThat(pay("emptied").text("reason")).isEqualTo("INSUFFICIENT_FUNDS");
        assertThat(pay("blocked").text("reason")).isEqualTo("ACCOUNT_BLOCKED");
        assertThat(pay("good").text("status")).isEqualTo("PAID");
        eventually(() -> assertThat(shop.account("good").number("posted"))
                .as("both of its orders are paid")
                .isZero());
    }

    @Test
    @Order(7)
    void webhooks_wait_and_then_go_to_the_new_address_with_a_new_secret() throws Exception {
        accepted(moveEndpoint());
        accepted(rotate());
        assertThat(atNewAddress).isEmpty();

        paysaga.succeed("confirm", "--all");

        eventually(() ->
                assertThat(atNewAddress).anyMatch(webhook -> webhook.body().contains("INSUFFICIENT_FUNDS")));
        assertThat(atNewAddress).allMatch(webhook -> webhook.problem() == null);
        assertThat(atOldAddress).isEmpty();
        assertThat(paysaga.succeed("reconcile")).contains("the books balance");
        eventually(() -> assertThat(page("/status").body()).doesNotContain("Suspended"));
    }

    @Test
    @Order(8)
    void a_file_copy_of_a_quiet_period_brings_back_neither_a_key_nor_withdrawn_money() throws Exception {
        List<String> copied = List.of("order", "account");
        shop.openWallet("full", "EUR", 100_00);
        Answer key = key("second");
        for (String service : copied) {
            stack.stop(Databases.primary(service));
            paysaga.copyData(Databases.primary(service), service + "-copy");
            stack.start(Databases.primary(service));
        }
        shop.openWallet("deposited", "EUR", 50_00);
        eventually(() -> accepted(withdraw("full")));
        eventually(() -> accepted(revoke(key)));
        awaitProgress(copied);
        for (String service : copied) {
            stack.stop(Databases.standby(service));
            stack.stop(Databases.primary(service));
            Layout.delete(paysaga.data(Databases.standby(service)));
            paysaga.copyData(service + "-copy", Databases.primary(service));
            stack.start(Databases.primary(service));
        }
        copied.forEach(this::awaitRefusal);

        assertThat(refund(key).status()).isEqualTo(503);
        alice.visit(console + "system");
        alice.sees("The database of account went back in time.*accept-loss");

        paysaga.succeed("accept-loss", "--yes");

        eventually(() -> assertSuspended(refund(key)));
        eventually(() -> assertSuspended(withdraw("full")));
        assertThat(paysaga.succeed("confirm")).contains("acme/second", "wallet-payments:");
        assertSuspended(post("order", "/v1/orders", walletOrder("again", "full"), shop.token()));
        assertThat(stack.databases().number("account", "select count(*) from work_orders where kind = 'REQUESTS_LOST'"))
                .isEqualTo(2);
        shop.openWallet("deposited", "EUR", 50_00);
        assertThat(shop.account("deposited").number("posted")).isEqualTo(50_00);
    }

    private Answer key(String name) throws IOException {
        return post(
                "order",
                "/v1/api-keys",
                "{'merchantId': 'acme', 'name': '" + name + "', 'scopes': ['orders:write', 'stock:write']}",
                admin);
    }

    private Answer revoke(Answer key) throws IOException {
        return post("order", "/v1/api-keys/" + key.body().at("/key/id").asText() + "/revocation", "{}", admin);
    }

    private Answer refund(Answer key) throws IOException {
        return post(
                "order",
                "/v1/orders/" + cardOrder + "/refunds",
                "{'refundNo': 'R', 'amount': 3000}",
                key.text("secret"));
    }

    private Answer withdraw(String wallet) throws IOException {
        return post(
                "account",
                "/v1/accounts/" + wallet + "/withdrawals",
                "{'withdrawalNo': '" + wallet + "', 'amount': 10000}",
                shop.token());
    }

    private Answer block() throws IOException {
        return post("account", "/v1/accounts/blocked/block", "{'merchantId': 'acme'}", admin);
    }

    private long erase() throws IOException {
        return accepted(post("account", "/v1/payer-erasures", PAYER, admin)).number("payments");
    }

    private Answer disable() throws IOException {
        return post("account", "/v1/provider-accounts/" + stripe.providerAccountId() + "/disable", "{}", shop.token());
    }

    private Answer moveEndpoint() throws IOException {
        String url = "http://" + services.webhookHost() + ":" + newAddress.port() + "/hooks";
        return send(
                "notification", "PUT", "/v1/webhook-endpoints/shop", Services.json(Map.of("url", url)), shop.token());
    }

    private Answer rotate() throws IOException {
        return post(
                "notification", "/v1/webhook-endpoints/shop/secret-rotations", "{'oldValidFor': 'PT0S'}", shop.token());
    }

    private String cardOrder(String number) {
        return Merchant.cardOrder(
                number,
                "EUR",
                List.of(CardShop.line("tea", 1, 50_00)),
                "AUTOMATIC",
                stack.ports().sandboxUrl());
    }

    private static String walletOrder(String number, String wallet) {
        return Merchant.order(number, wallet, "EUR", "tea", 1, 50_00);
    }

    /** With the number and the Idempotency-Key that were refused. */
    private Answer pay(String wallet) {
        String order = walletOrder(wallet, wallet);
        return outcome(
                accepted(shop.place(order, idempotencyKey("/v1/orders", order))).text("orderId"));
    }

    private Answer outcome(String order) {
        return shop.await(order, Merchant.TERMINAL, SETTLING);
    }

    private Answer post(String service, String path, String body, String token) throws IOException {
        return send(service, "POST", path, body.replace('\'', '"'), token);
    }

    /** Once. A repeated request has the same Idempotency-Key. */
    private Answer send(String service, String method, String path, @Nullable String body, String token)
            throws IOException {
        return services.attempt(service, method, path, body, token, idempotencyKey(path, body));
    }

    private static String idempotencyKey(String path, @Nullable String body) {
        return "key" + (path + body).hashCode();
    }

    private HttpResponse<String> page(String path) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(services.address("console").resolve(path))
                        .build(),
                BodyHandlers.ofString());
    }

    private static void assertSuspended(Answer response) {
        assertThat(response.status() + " " + response.problem())
                .as("%s", response)
                .isEqualTo("503 suspended");
        assertThat(response.text("detail")).contains("./paysaga confirm");
    }

    /** Until each service has noted that its database has changed. */
    private void awaitProgress(List<String> names) throws SQLException {
        String now = Instant.now().toString();
        for (String service : names) {
            stack.databases().execute(service, "select pg_current_xact_id()");
            awaitOne(service, "select count(*) from recovery_progress where at > '" + now + "'");
        }
    }

    private void awaitRefusal(String service) {
        awaitOne(
                service,
                "select count(lost_until) from recovery_progress, recovery_fence where compared_for = database_run()");
    }

    private void awaitOne(String service, String query) {
        eventually(() ->
                assertThat(stack.databases().number(service, query)).as(service).isOne());
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(SETTLING).pollInterval(Duration.ofMillis(500)).untilAsserted(assertion);
    }
}
