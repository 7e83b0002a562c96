package dev.paysaga.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderPlaced;
import dev.paysaga.events.OrderRefundFailed;
import dev.paysaga.events.OrderRefunded;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.RestockLine;
import dev.paysaga.events.Topics;
import dev.paysaga.saga.EventIds;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The whole service, from Kafka to Kafka: events of other services in, events of inventory out. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class InventoryServiceIT {

    private static final PaymentSaga SAGA = new PaymentSaga();
    private static final List<String> TOPICS =
            List.of(Topics.ORDER_EVENTS, Topics.ORDER_COMPENSATIONS, Topics.ACCOUNT_COMPENSATIONS);

    /** Long enough for a loaded machine; the events usually arrive within milliseconds. */
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    private static final Map<String, Object> SERVERS = TestServers.properties("inventory");
    private static final ConfluentWire WIRE = wire();

    @Autowired
    private InventoryService inventory;

    @Autowired
    private JdbcClient jdbc;

    private final String merchant = "m-" + UUID.randomUUID();
    private final UUID order = EventIds.next(System.currentTimeMillis());

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) {
        SERVERS.forEach((name, value) -> registry.add(name, () -> value));
    }

    /** The next test class of this service uses the same broker with an empty database, and must not receive these events. */
    @AfterAll
    static void consumeAllEvents() {
        await().atMost(DEADLINE)
                .until(() -> KafkaBroker.shared()
                        .isConsumed(List.of("inventory.forward", "inventory.compensation"), TOPICS));
    }

    @Test
    void a_placed_order_is_reserved_then_committed_then_restocked() {
        receive("tea", 5);

        publish(placed(2));
        awaitAnnounced("StockReserved");
        publish(new OrderConfirmed(order, merchant));
        awaitAnnounced("StockReserved", "StockCommitted");
        publish(new OrderPaid(order, merchant, "T-1", "EUR", 200L, null));
        publish(new RefundCompleted(order, merchant, "F1", "EUR", 100L, List.of(new RestockLine("tea", 1L))));
        awaitAnnounced("StockReserved", "StockCommitted", "StockRestocked");

        assertThat(shelf("tea")).isEqualTo("4/0");
    }

    @Test
    void the_units_that_order_service_decides_are_restocked_once_per_refund() {
        List<RestockLine> tea = List.of(new RestockLine("tea", 1L));
        receive("tea", 5);
        publish(placed(3));
        publish(new OrderConfirmed(order, merchant));
        awaitAnnounced("StockReserved", "StockCommitted");
        publish(new RefundCompleted(order, merchant, "late", "EUR", 100L, tea));
        awaitAnnounced("StockReserved", "StockCommitted", "StockRestocked");

        for (String refundNo : List.of("late", "early")) {
            var failed = new OrderRefundFailed(order, merchant, "T-1", refundNo, "EUR", 100L, "PROVIDER_REFUSED", null);
            failed = OrderRefundFailed.newBuilder(failed).setRestocked(tea).build();
            publish(failed);
        }
        publish(new OrderRefunded(order, merchant, "T-1", "ordinary", "EUR", 100L, 100L, null));
        var held = new OrderRefunded(order, merchant, "T-1", "held", "EUR", 100L, 200L, null);
        held = OrderRefunded.newBuilder(held).setRestocked(tea).build();
        publish(held);
        awaitAnnounced("StockReserved", "StockCommitted", "StockRestocked", "StockRestocked", "StockRestocked");

        assertThat(shelf("tea")).isEqualTo("5/0");
    }

    @Test
    void an_order_that_exceeds_the_stock_is_rejected_and_its_cancellation_answered() {
        receive("tea", 1);

        publish(placed(2));
        awaitAnnounced("StockRejected");
        publish(new OrderCanceled(order, merchant, "OUT_OF_STOCK"));
        awaitAnnounced("StockRejected", "StockReleased");

        assertThat(shelf("tea")).isEqualTo("1/0");
    }

    @Test
    void a_declined_payment_releases_the_units() {
        receive("tea", 5);

        publish(placed(2));
        awaitAnnounced("StockReserved");
        publish(new PaymentDeclined(order, merchant, "INSUFFICIENT_FUNDS"));
        awaitAnnounced("StockReserved", "StockReleased");

        assertThat(shelf("tea")).isEqualTo("5/0");
    }

    @Test
    void a_repeated_event_changes_and_announces_nothing() {
        receive("tea", 5);
        UUID id = EventIds.next(System.currentTimeMillis());

        publish(id, placed(2));
        publish(id, placed(2));
        publish(new OrderConfirmed(order, merchant));
        awaitAnnounced("StockReserved", "StockCommitted");

        assertThat(shelf("tea")).isEqualTo("3/0");
    }

    @Test
    void a_request_repeated_with_another_id_is_answered_again() {
        receive("tea", 5);

        publish(placed(2));
        publish(placed(2));
        awaitAnnounced("StockReserved", "StockReserved");

        assertThat(shelf("tea")).isEqualTo("5/2");
    }

    @Test
    void an_impossible_event_is_parked_and_other_orders_proceed() {
        receive("tea", 5);
        UUID unknownOrder = EventIds.next(System.currentTimeMillis());

        publish(new OrderConfirmed(unknownOrder, merchant));
        publish(placed(2));
        awaitAnnounced("StockReserved");

        await().atMost(DEADLINE)
                .untilAsserted(() -> assertThat(
                                jdbc.sql("select event_type from parked_events where key = ? and status = 'PARKED'")
                                        .param(unknownOrder.toString())
                                        .query(String.class)
                                        .list())
                        .singleElement()
                        .asString()
                        .endsWith("OrderConfirmed"));
    }

    private void awaitAnnounced(String... events) {
        await().atMost(DEADLINE).untilAsserted(() -> assertThat(announced()).containsExactly(events));
    }

    /** What inventory has announced about this order, in the order of its commits. */
    private List<String> announced() {
        return jdbc.sql("select event_type from outbox where aggregate_id = ? order by seq")
                .param(order.toString())
                .query((row, number) ->
                        row.getString(1).substring(row.getString(1).lastIndexOf('.') + 1))
                .list();
    }

    private void receive(String sku, long quantity) {
        inventory.receive(merchant, "R1", sku, quantity, "test");
    }

    private String shelf(String sku) {
        return jdbc.sql("select on_hand || '/' || reserved from shelves where merchant_id = ? and sku = ?")
                .params(merchant, sku)
                .query(String.class)
                .single();
    }

    private OrderPlaced placed(long teas) {
        return new OrderPlaced(
                order, merchant, "T-1", "wallet-1", "EUR", teas * 100, List.of(new OrderLine("tea", teas, 100L)));
    }

    private static void publish(SpecificRecord event) {
        publish(EventIds.next(System.currentTimeMillis()), event);
    }

    private static void publish(UUID id, SpecificRecord event) {
        var route = SAGA.route(event);
        var sent = new ProducerRecord<>(route.topic(), route.aggregateId(), WIRE.encode(route.topic(), event));
        Map.of(
                        CloudEventHeaders.ID,
                        id.toString(),
                        CloudEventHeaders.TYPE,
                        event.getSchema().getFullName(),
                        CloudEventHeaders.SOURCE,
                        new PaymentSaga().senderOf(route.topic()).orElse("test"),
                        CloudEventHeaders.SPEC_VERSION,
                        CloudEventHeaders.SPEC_VERSION_1_0)
                .forEach((name, value) -> sent.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", KafkaBroker.shared().bootstrapServers()),
                new StringSerializer(),
                new ByteArraySerializer())) {
            producer.send(sent);
        }
    }

    private static ConfluentWire wire() {
        KafkaBroker.shared().createTopics(TOPICS, 3);
        var wire = ConfluentWire.of(String.valueOf(SERVERS.get("saga.schema-registry-url")));
        wire.register(SAGA, TOPICS);
        return wire;
    }
}
