package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.SandboxConnection;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.hooks.WebhookReceiver;
import dev.paysaga.cli.processes.embedded.Stack;
import dev.paysaga.cli.reconcile.Reconciliation;
import dev.paysaga.sandbox.Books;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.TestCard;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** A new merchant with its own sandbox account, and its current order: 2 tea at 300 and 1 cup at 400, in EUR. */
final class CardShop implements AutoCloseable {
    static final Stack STACK = SharedStack.PAYSAGA.stack();
    static final Services SERVICES = new Services(STACK);
    static final Duration TIME_LIMIT = Duration.ofMinutes(2);
    static final int TEA_IN_STOCK = 10;

    final Merchant merchant =
            SERVICES.merchant("cards-" + UUID.randomUUID().toString().substring(0, 8));
    final SandboxConnection connection = SandboxConnection.connect(STACK, merchant.id());
    final SandboxAccount provider = connection.account();
    String orderId = "";
    String page = "";

    private final Map<String, String> webhooks = new ConcurrentHashMap<>();
    private final WebhookReceiver receiver = new WebhookReceiver(
            SERVICES, merchant.id(), "cards", 0, any -> 204, webhook -> webhooks.put(webhook.id(), webhook.body()));

    CardShop() {
        merchant.openMerchantAccount("shop", "EUR");
        merchant.receive("tea", "tea-1", TEA_IN_STOCK);
        merchant.receive("cup", "cup-1", 1);
    }

    static Map<String, Object> line(String sku, long quantity, long unitPrice) {
        return Map.of("sku", sku, "quantity", quantity, "unitPrice", unitPrice);
    }

    void place(String capture) {
        place("A-1", "EUR", List.of(line("tea", 2, 300), line("cup", 1, 400)), capture);
    }

    void place(String outTradeNo, String currency, List<?> lines, String capture) {
        orderId = accepted(merchant.place(Merchant.cardOrder(
                        outTradeNo, currency, lines, capture, STACK.ports().sandboxUrl())))
                .text("orderId");
    }

    void placeCheckout() {
        List<?> lines = List.of(line("tea", 2, 300), line("cup", 1, 400));
        orderId = accepted(merchant.place(Merchant.providerOrder(
                        "CHECKOUT",
                        "A-1",
                        "EUR",
                        lines,
                        "AUTOMATIC",
                        STACK.ports().sandboxUrl())))
                .text("orderId");
    }

    String awaitPage() {
        page = merchant.awaitPayPage(orderId, TIME_LIMIT);
        return page;
    }

    void pay(TestCard card) {
        assertThat(provider.pay(awaitPage(), card)).isEqualTo(card != TestCard.DECLINED);
    }

    void authorizedOrder() {
        place("MANUAL");
        pay(TestCard.PAYS);
        awaitStatus("AUTHORIZED");
    }

    void paidOrder() {
        place("AUTOMATIC");
        pay(TestCard.PAYS);
        awaitStatus("PAID");
    }

    Answer order() {
        return merchant.order(orderId);
    }

    Answer payment() {
        return SERVICES.get("account", "/v1/payments/" + orderId, merchant.token());
    }

    Answer cancel() {
        return SERVICES.post("order", "/v1/orders/" + orderId + "/cancel", "{}", merchant.token());
    }

    Answer capture(String captureNo, Map<?, ?>... lines) {
        Map<String, ?> body =
                lines.length == 0 ? Map.of("captureNo", captureNo) : Map.of("captureNo", captureNo, "lines", lines);
        return SERVICES.post("order", "/v1/orders/" + orderId + "/captures", Services.json(body), merchant.token());
    }

    Answer refund(long amount) {
        return merchant.refund(orderId, "R-" + amount, amount, Map.of());
    }

    void inquire() {
        accepted(SERVICES.post("account", "/v1/payments/" + orderId + "/inquiries", "{}", merchant.token()));
    }

    /** Ends the 15 minutes between two listings of the provider's changes. */
    void listChangesNow() {
        sql(
                "account",
                "update provider_accounts set changes_due_at = now() where merchant_id = ? returning 1",
                merchant.id());
    }

    long balance() {
        return merchant.account("shop").number("posted");
    }

    long availableTea() {
        return merchant.stock("tea").number("available");
    }

    List<String> transfers() {
        return sql("account", "select kind from transfers where order_id = ?::uuid order by created_at", orderId);
    }

    /** Such as {@code REFUND_UNKNOWN OPEN}. */
    List<String> workOrders() {
        return Stream.of("order", "account")
                .flatMap(
                        service -> sql(
                                service,
                                "select kind || ' ' || status from work_orders where merchant_id = ?",
                                merchant.id())
                                .stream())
                .toList();
    }

    /** Waits for the order's {@code payerBalance}. */
    void awaitPayerBalance(long taken, long returned, long owedToPayer) {
        eventually(() -> assertThat(order().body().path("payerBalance").toString())
                .isEqualTo("{\"taken\":%d,\"returned\":%d,\"owedToPayer\":%d}", taken, returned, owedToPayer));
    }

    /** Waits for the only open work order, and resolves it. */
    void resolve(String kind, String action) {
        String open = "select id from work_orders where status = 'OPEN' and kind = ? and merchant_id = ?";
        eventually(() -> assertThat(sql("account", open, kind, merchant.id())).hasSize(1));
        accepted(SERVICES.post(
                "account",
                "/v1/work-orders/" + sql("account", open, kind, merchant.id()).getFirst() + "/resolution",
                Services.json(Map.of("action", action)),
                SERVICES.token(null, List.of("ops"))));
    }

    List<String> keys(Operation operation) {
        return provider.traffic().of(operation).stream()
                .map(request -> request.idempotencyKey())
                .toList();
    }

    /** Moves the provider's clock forward, and the times of the order's calls back. */
    void letPass(Duration time) {
        provider.advance(time);
        sql(
                "account",
                "update provider_calls set first_sent_at = first_sent_at - ?::interval where order_id = ?::uuid returning kind",
                time.toString(),
                orderId);
    }

    void reachDeadline() {
        assertThat(sql(
                        "order",
                        "update orders set deadline_at = now() - interval '90 seconds' where order_id = ?::uuid and deadline_at is not null returning 1",
                        orderId))
                .hasSize(1);
    }

    void awaitStatus(String status) {
        Answer order = merchant.await(orderId, Set.of(status), TIME_LIMIT);
        assertThat(order.text("status")).as(() -> order + "\n" + payment()).isEqualTo(status);
    }

    void awaitHeldRequest() {
        eventually(() -> assertThat(provider.traffic().held()).isPositive());
    }

    void awaitCallbacks() {
        eventually(() -> assertThat(provider.traffic().callbacksPending()).isZero());
    }

    /** Waits until no callback is in flight and no inquiry is due. */
    void awaitIdle() {
        awaitCallbacks();
        eventually(() -> assertThat(sql(
                        "account",
                        "select due_at from card_payments where order_id = ?::uuid and due_at < now() + interval '10 minutes'",
                        orderId))
                .isEmpty());
    }

    /** @return its body */
    String awaitOneWebhook(String type) {
        Predicate<String> ofType = body -> body.contains('"' + type + '"');
        eventually(() -> assertThat(webhooks.values()).filteredOn(ofType).hasSize(1));
        return webhooks.values().stream().filter(ofType).findFirst().orElseThrow();
    }

    /** Ledger and provider agree on the balance, and nothing is payable, held, reserved or left to an operator. */
    void awaitSettled(String status, long balance, String... transfers) {
        awaitStatus(status);
        awaitIdle();
        assertThat(transfers()).containsExactlyInAnyOrder(transfers);
        assertThat(balance()).isEqualTo(balance);
        assertThat(provider.books().net("EUR")).isEqualTo(balance);
        assertThat(sql("account", """
                select coalesce(sum(case ? when credit_account then amount when debit_account then -amount end), 0)
                from transfers where order_id = ?::uuid""", "~/CLEARING-" + connection.providerAccountId() + "-EUR", orderId))
                .containsExactly(Long.toString(-balance));
        assertThat(provider.books().payments())
                .singleElement()
                .extracting(Books.Entry::status)
                .isIn(Books.Status.CAPTURED, Books.Status.CLOSED);
        assertThat(merchant.stock("tea").number("reserved")).isZero();
        eventually(() -> assertThat(workOrders()).noneMatch(workOrder -> workOrder.endsWith(" OPEN")));
    }

    static void assertReconciled() {
        assertThat(STACK.inFlight().await(TIME_LIMIT)).matches(pending -> pending.none(), "nothing is in flight");
        assertThat(Reconciliation.of(STACK).differences()).isEmpty();
    }

    static Answer accepted(Answer answer) {
        assertThat(answer.ok()).as("%s", answer).isTrue();
        return answer;
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(TIME_LIMIT)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(400))
                .untilAsserted(assertion);
    }

    /** The first column of each row. */
    static List<String> sql(String service, String query, String... parameters) {
        try (Connection database = STACK.databases().connect(service);
                PreparedStatement statement = database.prepareStatement(query)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            var values = new ArrayList<String>();
            ResultSet rows = statement.executeQuery();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        } catch (SQLException e) {
            throw new IllegalStateException(query, e);
        }
    }

    @Override
    public void close() {
        provider.release();
        receiver.close();
    }
}
