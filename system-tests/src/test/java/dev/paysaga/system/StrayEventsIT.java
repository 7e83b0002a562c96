package dev.paysaga.system;

import static dev.paysaga.system.CardShop.SERVICES;
import static dev.paysaga.system.CardShop.STACK;
import static dev.paysaga.system.CardShop.accepted;
import static dev.paysaga.system.CardShop.eventually;
import static dev.paysaga.system.CardShop.sql;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.saga.EventIds;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.sandbox.TestMethod;
import dev.paysaga.wire.ConfluentWire;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Two shops take the same orders through every state. At each one, the orders of one shop get every saga event from other senders. */
@OnSharedStack
class StrayEventsIT {

    @AutoClose
    private final CardShop disturbed = new CardShop();

    @AutoClose
    private final CardShop control = new CardShop();

    @AutoClose
    private final KafkaProducer<String, byte[]> producer = new KafkaProducer<>(
            Map.<String, Object>of("bootstrap.servers", STACK.bootstrapServers()),
            new StringSerializer(),
            new ByteArraySerializer());

    private final StrayEvents strays = new StrayEvents(ConfluentWire.of(STACK.registryUrl()));
    private final Set<OrderStatus> covered = EnumSet.of(OrderStatus.UNSEEN);
    private long sentToOrderService;

    @AfterEach
    void resume() {
        STACK.resume("inventory");
        STACK.resume("account");
    }

    @Test
    void every_order_ends_as_if_nothing_was_sent() {
        send(EventIds.next(System.currentTimeMillis()).toString());
        placeAndCancel();
        pay();
        refund("R-1", OrderStatus.PARTIALLY_REFUNDED);
        refund("R-2", OrderStatus.REFUNDED);

        assertThat(covered).containsExactlyInAnyOrder(OrderStatus.values());
        CardShop.assertReconciled();
        eventually(() -> assertThat(effects(disturbed)).isEqualTo(effects(control)));
        assertThat(parked("account", "reason"))
                .anyMatch(reason -> reason.contains("send RefundOrder to order.requests"));
        skipAll();
        CardShop.assertReconciled();
    }

    private void placeAndCancel() {
        List<?> lines = List.of(CardShop.line("tea", 2, 300));
        STACK.pause("inventory");
        for (CardShop shop : List.of(disturbed, control)) {
            shop.merchant.openWallet("alice", "EUR", 10_000);
            for (String suffix : List.of("", "-canceled")) {
                accepted(shop.merchant.place(Merchant.order("wallet" + suffix, "alice", "EUR", "tea", 2, 300)));
                shop.place("card" + suffix, "EUR", lines, "MANUAL");
            }
            accepted(shop.merchant.place(Merchant.providerOrder(
                    "CHECKOUT",
                    "debit",
                    "EUR",
                    lines,
                    "AUTOMATIC",
                    STACK.ports().sandboxUrl())));
        }
        disturb(OrderStatus.CREATED, "wallet", "card");
        each(shop -> accepted(shop.cancel()), "wallet-canceled", "card-canceled");
        disturb(OrderStatus.CANCELING, "wallet-canceled", "card-canceled");
    }

    private void pay() {
        STACK.pause("account");
        STACK.resume("inventory");
        disturb(OrderStatus.STOCK_RESERVED, "wallet", "card");
        each(shop -> shop.awaitStatus("STOCK_RESERVED"), "debit");
        STACK.pause("inventory");
        STACK.resume("account");
        each(shop -> shop.provider.pay(shop.awaitPage(), TestMethod.DEBIT), "debit");
        disturb(OrderStatus.PROCESSING, "debit");
        each(shop -> shop.provider.succeedDebit(shop.page), "debit");
        each(shop -> shop.pay(TestCard.PAYS), "card");
        disturb(OrderStatus.AUTHORIZED, "card");
        STACK.pause("account");
        each(shop -> accepted(shop.capture("C-1")), "card");
        disturb(OrderStatus.CAPTURING, "card");
        STACK.resume("account");
        disturb(OrderStatus.CONFIRMED, "wallet", "card");
        STACK.resume("inventory");
        disturb(OrderStatus.PAID, "wallet", "card");
        each(shop -> shop.awaitStatus("PAID"), "debit");
        disturb(OrderStatus.CANCELED, "wallet-canceled", "card-canceled");
    }

    private void refund(String number, OrderStatus result) {
        STACK.pause("account");
        each(shop -> accepted(shop.merchant.refund(shop.orderId, number, 300, Map.of("tea", 1L))), "wallet", "card");
        if (!covered.contains(OrderStatus.REFUNDING)) {
            disturb(OrderStatus.REFUNDING, "wallet", "card");
        }
        STACK.resume("account");
        disturb(result, "wallet", "card");
    }

    private void disturb(OrderStatus status, String... numbers) {
        for (String number : numbers) {
            each(shop -> shop.awaitStatus(status.name()), number);
            send(disturbed.orderId);
            assertThat(disturbed.order().text("status")).isEqualTo(status.name());
        }
        covered.add(status);
    }

    private void send(String orderId) {
        var records = strays.about(disturbed.merchant.id(), orderId);
        records.forEach(producer::send);
        producer.flush();
        sentToOrderService += records.stream()
                .filter(record -> !record.topic().startsWith("order."))
                .count();
        eventually(() -> assertThat(parked("order", "count(*)")).containsExactly(Long.toString(sentToOrderService)));
    }

    private void each(Consumer<CardShop> action, String... numbers) {
        for (String number : numbers) {
            for (CardShop shop : List.of(disturbed, control)) {
                shop.orderId = sql(
                                "order",
                                "select order_id from orders where merchant_id = ? and out_trade_no = ?",
                                shop.merchant.id(),
                                number)
                        .getFirst();
                action.accept(shop);
            }
        }
    }

    private static List<Object> effects(CardShop shop) {
        String merchant = shop.merchant.id();
        return List.of(
                shop.balance(),
                shop.merchant.account("alice").number("available"),
                shop.provider.books().net("EUR"),
                shop.availableTea(),
                sql(
                        "order",
                        "select event_type from outbox where topic like 'order.%' and headers ->> 'paysaga_merchant_id' = ? order by 1",
                        merchant),
                sql("notification", "select count(*) from notifications where merchant_id = ?", merchant),
                sql(
                        "console",
                        "select out_trade_no || ' ' || last_event from orders_seen where merchant_id = ? order by 1",
                        merchant));
    }

    private List<String> parked(String service, String column) {
        return sql(
                service,
                "select " + column
                        + " from parked_events where status = 'PARKED' and headers ->> 'paysaga_merchant_id' = ?",
                disturbed.merchant.id());
    }

    /** The work orders are closed in the database, only so that they do not fill the lists of other tests. */
    private void skipAll() {
        String token = SERVICES.token(null, List.of("ops"));
        Databases.SERVICES.parallelStream().forEach(service -> {
            parked(service, "id")
                    .forEach(id -> accepted(SERVICES.post(service, "/v1/parked-events/" + id + "/skip", "{}", token)));
            sql(
                    service,
                    "update work_orders set status = 'RESOLVED', resolved_at = now(), action = 'WRITE_OFF', actor = 'test' where merchant_id = ? returning id",
                    disturbed.merchant.id());
        });
    }
}
