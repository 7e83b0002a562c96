package ${package};

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.paysaga.events.*;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.testkit.Crashes;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testkit.Records;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.wire.ConfluentWire;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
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
        var starts = new AtomicInteger();
        Crashes.atEachStep(
                () -> starts.getAndIncrement() == 0 ? start() : startAsIfCaughtUp(),
                service -> publish(paid(order).build()),
                service -> !keys(Dispatch.TOPIC, "OrderShipped").isEmpty() || !shipped().isEmpty(),
                service -> {
                    assertThat(carrier.parcels.values()).as("the carrier's parcels").hasSize(1);
                    assertThat(keys(Dispatch.TOPIC, "OrderShipped")).as("OrderShipped events").containsExactly(order.toString());
                    assertThat(workOrders()).as("work orders").isEmpty();
                });
    }

    @Test
    void of_a_backlog_it_ships_only_what_was_paid_since_its_first_start_and_is_neither_refunded_nor_at_risk() {
        UUID good = id(), unshippable = id(), refunded = id(), refunding = id(), inDashboard = id(), risky = id(), approved = id();
        UUID partlyRefunded = id(), refundFailed = id(), rejected = id(), earlier = id();
        publish(paid(earlier).build());
        start().close();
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

        try (var service = start()) {
            publish(paid(first).build(), paid(refused).build(), paid(unanswered).build(), paid(last).build());
            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(shipped()).containsExactlyInAnyOrder(first, last);
                assertThat(reported("Unknown address")).containsExactly(refused);
                assertThat(reported("did not respond")).containsExactly(unanswered);
            });
            assertThat(carrier.parcels).hasSize(2);
            assertThat(carrier.requests.subList(5, carrier.requests.size())).as("after the outage: 1 + 3 + 3 + 1").hasSize(8);

            carrier.refused.clear();
            carrier.unanswered.clear();
            service.getBean(ParkedEvents.class).redriveAll("operator");
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(shipped()).hasSize(4));
        }
    }

    @Test
    void a_refund_holds_back_the_orders_behind_a_slow_booking_and_recalls_its_parcel() {
        List<UUID> orders = Stream.generate(ShippingIT::id).limit(30).toList();
        carrier.seconds = 3;

        try (var service = start()) {
            publish(orders.stream().map(order -> paid(order).build()).toArray(SpecificRecord[]::new));
            await().atMost(PATIENCE).until(() -> !carrier.requests.isEmpty());
            publish(orders.stream().map(order -> refunded(order, 600)).toArray(SpecificRecord[]::new));
            List<UUID> tooLate = carrier.requests.stream().map(UUID::fromString).toList();

            await().atMost(PATIENCE)
                    .failFast(() -> assertThat(carrier.requests).as("bookings after the refund").hasSameSizeAs(tooLate))
                    .untilAsserted(() -> {
                        assertThat(jdbc.queryForList("select from shipments where waiting or not held_back")).isEmpty();
                        assertThat(reported("Stop the parcel")).containsExactlyInAnyOrderElementsOf(tooLate);
                    });
            assertThat(shipped()).containsExactlyInAnyOrderElementsOf(tooLate).hasSizeLessThan(orders.size());
        }
    }

    @Test
    void a_refund_or_review_just_after_the_booking_is_reported_once_and_a_later_return_is_not() {
        UUID returned = id(), refunded = id(), reviewed = id();

        try (var service = start()) {
            publish(paid(returned).build(), paid(refunded).build(), paid(reviewed).build());
            await().atMost(PATIENCE).until(() -> shipped().size() == 3);
            publish(Instant.now().plus(Duration.ofHours(1)), refunded(returned, 600));
            publish(refunded(refunded, 300), refunded(refunded, 600),
                    new OrderReviewed(reviewed, "acme", "T-1", "prv_1", "OPEN", null, 1, true, null, null));

            await().atMost(PATIENCE).untilAsserted(() ->
                    assertThat(reported("Stop the parcel")).containsExactlyInAnyOrder(refunded, reviewed));
            assertThat(keys(Dispatch.TOPIC, "RecallDue")).containsExactlyInAnyOrder(refunded.toString(), reviewed.toString());
        }
    }

    @Test
    void an_order_that_is_refunded_during_an_outage_is_not_shipped_after_a_restart() {
        UUID order = id();
        carrier.unavailableFor.set(Integer.MAX_VALUE);
        try (var service = start()) {
            publish(paid(order).build());
            await().atMost(PATIENCE).until(() -> !carrier.requests.isEmpty());
        }
        // Each fetch gets one batch, so the refund is read after the ShipmentDue that was left.
        properties.put("spring.kafka.consumer.properties.max.partition.fetch.bytes", 1);
        Stream.of(id(), id(), id(), order).forEach(each -> publish(refunded(each, 600)));
        carrier.unavailableFor.set(0);

        try (var service = start()) {
            await().atMost(PATIENCE)
                    .failFast(() -> assertThat(carrier.parcels).isEmpty())
                    .untilAsserted(() -> assertThat(reported("Held back")).containsExactly(order));
        }
    }

    @Test
    void an_order_whose_refund_is_parked_is_not_shipped() {
        UUID order = id(), other = id();

        try (var service = start()) {
            jdbc.execute("alter table shipments add constraint fault check (returned = 0)");
            publish(paid(order).build(), refunded(order, 600));
            await().atMost(PATIENCE).until(() -> reported("fault").contains(order));
            publish(paid(other).build());

            await().atMost(PATIENCE).until(() -> shipped().contains(other));
            assertThat(keys(Dispatch.TOPIC, "ShipmentDue")).doesNotContain(order.toString());
            jdbc.update("update shipments set changed_at = now() - interval '6 min'");
            assertThat(service.getBean("overdueOrders", HealthIndicator.class).health().getStatus()).isEqualTo(Status.UP);
        }
    }

    @Test
    void a_long_outage_parks_nothing_and_shows_in_health() {
        UUID order = id();
        carrier.unavailableFor.set(Integer.MAX_VALUE);

        try (var service = start()) {
            var health = service.getBean("overdueOrders", HealthIndicator.class);
            publish(paid(order).build());
            await().atMost(PATIENCE).until(() -> carrier.requests.size() > 3);
            assertThat(health.health().getStatus()).isEqualTo(Status.UP);

            jdbc.update("update shipments set changed_at = now() - interval '6 min'");
            await().atMost(PATIENCE).untilAsserted(() ->
                    assertThat(health.health()).isEqualTo(Health.down().withDetail("orders", List.of(order)).build()));
            assertThat(workOrders()).isEmpty();
        }
    }

    @Test
    void a_call_that_always_outlasts_its_transaction_is_parked() {
        UUID order = id();
        carrier.seconds = 4;
        // The lease also limits an idle transaction. The pauses stand in for calls of half a minute, which would age the event as much.
        properties.putAll(Map.of("saga.idempotency.lease", "2s", "saga.handlers.back-off", "30s"));

        try (var service = start()) {
            publish(paid(order).build());
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(reported("outlasted")).containsExactly(order));
        }
    }

    @Test
    void it_does_not_start_without_a_carrier() {
        assertThatThrownBy(() -> application().run().close()).rootCause().hasMessageContaining("Set CARRIER_URL");
    }

    private SpringApplicationBuilder application() {
        return new SpringApplicationBuilder(ShippingApplication.class).properties(properties);
    }

    private ConfigurableApplicationContext start() {
        return application().run("--carrier.url=" + carrier.url());
    }

    /** With the real Delivery, each restart postpones the booking. Its new event would be one more step to crash at, without end. */
    private ConfigurableApplicationContext startAsIfCaughtUp() {
        Delivery caughtUp = () -> Delivery.State.NOT_WATCHED;
        return application().initializers(context -> context.getBeanFactory().registerSingleton("delivery", caughtUp))
                .run("--carrier.url=" + carrier.url());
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

    private void publish(SpecificRecord... events) {
        publish(Instant.now(), events);
    }

    /** As order-service does. */
    private void publish(Instant time, SpecificRecord... events) {
        kafka.createTopics(List.of(Topics.ORDER_EVENTS, Topics.ORDER_COMPENSATIONS, Topics.ORDER_REQUESTS, Dispatch.TOPIC), 1);
        var records = new Records(ConfluentWire.of((String) properties.get("saga.schema-registry-url")), new PaymentSaga());
        Map<String, Object> settings = Map.of("bootstrap.servers", kafka.bootstrapServers());
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (SpecificRecord event : events) {
                var record = records.of(id(), event);
                record.headers().add("ce_type", event.getSchema().getName().getBytes(UTF_8));
                record.headers().add("ce_time", time.toString().getBytes(UTF_8));
                producer.send(new ProducerRecord<>(record.topic(), null, record.key(), record.value(), record.headers()));
            }
        }
    }
}
