package ${package};

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.events.*;
import dev.paysaga.saga.EventIds;
import dev.paysaga.testkit.Crashes;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testkit.Records;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.wire.ConfluentWire;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.JdbcTemplate;

/** The whole service on a real PostgreSQL and a real Kafka: containers if Docker is there, or as PAYSAGA_TEST_SERVERS says. */
class ShippingIT {

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @AutoClose
    private final KafkaBroker kafka = KafkaBroker.start();

    @AutoClose
    private final FakeCarrier carrier = new FakeCarrier();

    private final PostgresDatabase database = PostgresServer.shared().createDatabase("shipping");
    private final JdbcOperations jdbc = new JdbcTemplate(database.dataSource());
    private final Map<String, Object> properties = TestServers.properties(database, kafka);

    @Test
    void a_crash_at_any_step_leaves_one_parcel() {
        UUID order = id();
        Crashes.atEachStep(
                this::start,
                service -> publish(paid(order).build()),
                service -> !keys(Dispatch.TOPIC, "OrderShipped").isEmpty() || !shipped().isEmpty(),
                service -> {
                    assertThat(carrier.parcels.values()).as("the carrier's parcels").hasSize(1);
                    assertThat(keys(Dispatch.TOPIC, "OrderShipped")).as("OrderShipped events").containsExactly(order.toString());
                    assertThat(workOrders()).as("work orders").isEmpty();
                });
    }

    @Test
    void of_the_history_it_ships_only_what_is_paid_and_neither_refunded_nor_at_risk() {
        UUID good = id(), unshippable = id(), refunded = id(), refunding = id(), inDashboard = id(), risky = id(), approved = id();
        UUID partlyRefunded = id(), refundFailed = id(), rejected = id();
        publish(
                paid(refunded).build(),
                paid(refunding).build(),
                paid(inDashboard).build(),
                paid(partlyRefunded).build(),
                paid(refundFailed).build(),
                paid(risky).setAtRisk(true).build(),
                paid(approved).setAtRisk(true).build(),
                paid(good).build(),
                paid(unshippable).setMetadata(Map.of("country", "AQ")).build(),
                refunded(refunded, 600),
                refunded(partlyRefunded, 300),
                new RefundRequested(refunding, "acme", "R-1", "EUR", 600L, null, List.of()),
                new RefundRequested(refundFailed, "acme", "R-1", "EUR", 600L, null, List.of()),
                OrderRefundFailed.newBuilder().setOrderId(refundFailed).setMerchantId("acme").setOutTradeNo("T-1").setRefundNo("R-1")
                        .setCurrency("EUR").setAmount(600).setReason("RETURNED_TO_MERCHANT").build(),
                OrderBalanceChanged.newBuilder().setOrderId(inDashboard).setMerchantId("acme").setOutTradeNo("T-1").setCurrency("EUR")
                        .setPayerBalance(new PayerBalance(600L, 0L, 600L)).setVersion(1).build(),
                new OrderRejected("acme", "", "CHANGES_DISABLED", "", new RefusedChange("RefundOrder", null, "T-0", Dispatch.REFUND_NO)),
                new OrderReviewed(approved, "acme", "T-1", "prv_1", "APPROVED", null, 2, false, null, null),
                new OrderReviewed(rejected, "acme", "T-1", "prv_2", "REJECTED", null, 2, true, null, null),
                paid(rejected).setAtRisk(true).build());

        try (var service = start()) {
            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(jdbc.queryForList("select from shipments where waiting")).isEmpty();
                assertThat(keys(Dispatch.TOPIC, "OrderShipped")).containsExactlyInAnyOrder(good.toString(), approved.toString());
                assertThat(keys(Topics.ORDER_REQUESTS, "RefundOrder")).containsExactly("acme/" + unshippable);
                assertThat(reported("Held back")).containsExactlyInAnyOrder(partlyRefunded, refundFailed, rejected);
                assertThat(reported("CHANGES_DISABLED")).hasSize(1);
            });
            assertThat(workOrders()).hasSize(4);
            assertThat(carrier.parcels).hasSize(2);
        }
    }

    @Test
    void an_outage_delays_all_orders_and_a_refused_or_unanswered_order_stops_no_other() {
        UUID first = id(), refused = id(), unanswered = id(), last = id();
        carrier.unavailableFor.set(5);
        carrier.refused.add(refused.toString());
        carrier.unanswered.add(unanswered.toString());
        publish(paid(first).build(), paid(refused).build(), paid(unanswered).build(), paid(last).build());

        try (var service = start()) {
            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(shipped()).containsExactlyInAnyOrder(first, last);
                assertThat(reported("Unknown address")).containsExactly(refused);
                assertThat(reported("did not respond")).containsExactly(unanswered);
            });
            assertThat(carrier.parcels).hasSize(2);
        }
    }

    private ConfigurableApplicationContext start() {
        return new SpringApplicationBuilder(ShippingApplication.class).properties(properties).run("--carrier.url=" + carrier.url());
    }

    private List<UUID> shipped() {
        return jdbc.queryForList("select order_id from shipments where parcel is not null", UUID.class);
    }

    private List<String> workOrders() {
        return jdbc.queryForList("select detail from work_orders", String.class);
    }

    private List<UUID> reported(String reason) {
        return jdbc.queryForList("select aggregate_id from work_orders where strpos(detail, ?) > 0", UUID.class, reason);
    }

    /** The key of each event of this type. Kafka may have an event twice, with the same ce_id. */
    private List<String> keys(String topic, String type) {
        var byId = new HashMap<String, String>();
        for (var record : kafka.read(List.of(topic))) {
            if (header(record, "ce_type", type).equals(type)) {
                byId.put(header(record, "ce_id", record.partition() + "@" + record.offset()), record.key());
            }
        }
        return List.copyOf(byId.values());
    }

    private static String header(ConsumerRecord<?, ?> record, String name, String ifMissing) {
        var header = record.headers().lastHeader(name);
        return header == null ? ifMissing : new String(header.value(), UTF_8);
    }

    private static UUID id() {
        return EventIds.next(System.currentTimeMillis());
    }

    private static OrderPaid.Builder paid(UUID order) {
        return OrderPaid.newBuilder(new OrderPaid(order, "acme", "T-1", "EUR", 600L, null));
    }

    private static OrderRefunded refunded(UUID order, long amount) {
        return OrderRefunded.newBuilder(new OrderRefunded(order, "acme", "T-1", "R-1", "EUR", amount, amount, null))
                .setPayerBalance(new PayerBalance(600L, amount, 0L)).build();
    }

    /** As order-service does. */
    private void publish(SpecificRecord... events) {
        kafka.createTopics(List.of(Topics.ORDER_EVENTS, Topics.ORDER_COMPENSATIONS, Topics.ORDER_REQUESTS, Dispatch.TOPIC), 1);
        var records = new Records(ConfluentWire.of((String) properties.get("saga.schema-registry-url")), new PaymentSaga());
        Map<String, Object> settings = Map.of("bootstrap.servers", kafka.bootstrapServers());
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (SpecificRecord event : events) {
                var record = records.of(id(), event);
                record.headers().add("ce_type", event.getSchema().getName().getBytes(UTF_8));
                producer.send(new ProducerRecord<>(record.topic(), null, record.key(), record.value(), record.headers()));
            }
        }
    }
}
