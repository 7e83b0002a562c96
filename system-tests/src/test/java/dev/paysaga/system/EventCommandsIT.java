package dev.paysaga.system;

import static dev.paysaga.system.CardShop.STACK;
import static dev.paysaga.system.CardShop.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.reconciliation.ConsumerLag;
import dev.paysaga.sandbox.TestCard;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** {@code tail} and {@code publish}, with the examples of docs/integrate/events.md. */
@OnSharedStack
class EventCommandsIT {

    @AutoClose
    private final CardShop shop = new CardShop();

    @Test
    void the_documented_requests_change_their_orders_once() throws IOException {
        List<?> lines = List.of(CardShop.line("tea", 2, 300));
        shop.place("K-7", "EUR", lines, "MANUAL");
        shop.place("K-8", "EUR", lines, "MANUAL");
        shop.pay(TestCard.PAYS);
        shop.awaitStatus("AUTHORIZED");
        List<String> requests = Files.readAllLines(Repository.ROOT.resolve("docs/integrate/events.md")).stream()
                .filter(line -> line.startsWith("{\"type\""))
                .map(line -> line.replace("acme", shop.merchant.id()))
                .toList();

        assertThat(publish("order.requests", requests.subList(0, 3), 1))
                .contains("was rejected: ORDER_NOT_REFUNDABLE", "2 of 3 requests accepted: 1 CANCELED, 1 PAID.");
        assertThat(publish("order.requests", requests, 0))
                .contains(
                        "CaptureOrder 2 (\"K-8\") is a repetition", "4 of 4 requests accepted: 1 CANCELED, 3 REFUNDED.")
                .doesNotContain("RefundOrder");

        CardShop.assertReconciled();
        assertThat(shop.balance()).isZero();
        assertThat(shop.availableTea()).isEqualTo(CardShop.TEA_IN_STOCK);
    }

    @Test
    void a_copy_is_dropped_and_a_made_up_event_is_not_published() {
        shop.paidOrder();
        accepted(shop.refund(300));
        shop.awaitStatus("PARTIALLY_REFUNDED");
        String line = SharedStack.PAYSAGA
                .succeed("tail", "--no-follow", "order.compensations")
                .lines()
                .filter(event -> event.contains(shop.orderId))
                .findFirst()
                .orElseThrow();
        String edited = line.replace("R-300", "R-2").replaceFirst("\"id\":\"[^\"]*\",", "");

        assertThat(publish("order.compensations", List.of(line), 0)).contains("account-service dropped 1 duplicate");
        String ofOtherEvent = CardShop.sql(
                        "order",
                        "select id from outbox where aggregate_id = ? and event_type = 'OrderPaid'",
                        shop.orderId)
                .getFirst();
        for (String madeUp : List.of(
                edited,
                "{\"id\":\"" + ofOtherEvent + "\"," + edited.substring(1),
                edited.replace("/paysaga/order", "/shop"))) {
            assertThat(publish("order.compensations", List.of(madeUp), 1))
                    .contains("send RefundOrder to order.requests", "--as order", "Nothing was published");
        }
        assertThat(publish("order.compensations --as order", List.of(line.replace("/paysaga/order", "/shop")), 0))
                .contains("1 event published");

        CardShop.assertReconciled();
        assertThat(shop.balance()).isEqualTo(700);
        assertThat(shop.workOrders()).isEmpty();
    }

    @Test
    void the_timeline_of_an_order_has_causes_before_effects() {
        shop.paidOrder();

        Await.until("the timeline has ended", 60, () -> timeline().contains("OrderPaid"));
        assertThat(timeline())
                .containsSubsequence(
                        "OrderPlaced",
                        "StockReserved",
                        "PaymentAuthorized",
                        "CaptureRequested",
                        "PaymentCaptured",
                        "OrderConfirmed",
                        "OrderPaid")
                .containsOnlyOnce("OrderPlaced")
                .contains("amount 10.00 EUR");
        assertThat(SharedStack.PAYSAGA.succeed(
                        "tail", "--key", shop.orderId, "--bootstrap-server", STACK.bootstrapServers(), "order.events"))
                .contains("OrderPlaced", "Avro needs --registry-url")
                .doesNotContain("StockReserved");
    }

    private String timeline() {
        return SharedStack.PAYSAGA.succeed("tail", "--key", shop.orderId);
    }

    @Test
    void an_abandoned_consumer_group_is_not_work_in_flight() throws Exception {
        shop.paidOrder();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", STACK.bootstrapServers()))) {
            var start = new HashMap<TopicPartition, OffsetAndMetadata>();
            ConsumerLag.ends(admin).keySet().forEach(partition -> start.put(partition, new OffsetAndMetadata(0)));
            Map<String, Object> settings = Map.of(
                    "bootstrap.servers",
                    STACK.bootstrapServers(),
                    "group.id",
                    "shipping.forward",
                    "enable.auto.commit",
                    false);
            try (var consumer =
                    new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                consumer.subscribe(List.of("order.events"));
                Await.until(
                        "the group has a member",
                        60,
                        () -> !consumer.poll(Duration.ofMillis(100)).isEmpty()
                                || !consumer.assignment().isEmpty());
                consumer.commitSync(start);
            }
            assertThat(ConsumerLag.of(admin, ConsumerLag.ends(admin), "shipping.forward"::equals)
                            .get("shipping.forward"))
                    .isPositive();
        }

        CardShop.assertReconciled();
    }

    private static String publish(String arguments, List<String> lines, int code) {
        CommandLine.Result result = SharedStack.PAYSAGA.program(
                "bash", "-c", "./paysaga publish " + arguments + " - <<< \"$0\"", String.join("\n", lines));
        assertThat(result.code()).as(result.output()).isEqualTo(code);
        return result.output();
    }
}
