package ${package};

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderRefunded;
import dev.paysaga.events.OrderRejected;
import dev.paysaga.events.OrderReviewed;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.RefusedChange;
import dev.paysaga.events.Topics;
import dev.paysaga.saga.EventIds;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.Records;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.wire.ConfluentWire;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.jdbc.core.JdbcOperations;

/** The whole service on a real PostgreSQL and a real Kafka: containers if Docker is there, otherwise embedded servers. */
class ShippingIT {

    private final KafkaBroker kafka = KafkaBroker.shared();
    private final Map<String, Object> properties = TestServers.properties("shipping");

    @Test
    void of_the_history_it_ships_only_what_is_paid_and_neither_refunded_nor_at_risk() {
        UUID good = id(), unshippable = id(), refunded = id(), refunding = id(), risky = id(), approved = id();
        publish(
                paid(refunded).build(),
                paid(refunding).build(),
                paid(risky).setAtRisk(true).build(),
                paid(approved).setAtRisk(true).build(),
                paid(good).build(),
                paid(unshippable).setMetadata(Map.of("country", "AQ")).build(),
                new OrderRefunded(refunded, "acme", "T-1", "R-1", "EUR", 600L, 600L, null),
                new RefundRequested(refunding, "acme", "R-1", "EUR", 600L, null, List.of()),
                new OrderRejected("acme", "", "CHANGES_DISABLED", "", new RefusedChange("RefundOrder", null, "T-0", Dispatch.REFUND_NO)),
                new OrderReviewed(approved, "acme", "T-1", "prv_1", "APPROVED", null, 2, false, null, null));

        try (var service = new SpringApplicationBuilder(ShippingApplication.class).properties(properties).run()) {
            await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
                assertThat(keys("shipping.events")).containsExactlyInAnyOrder(good.toString(), approved.toString());
                assertThat(keys(Topics.ORDER_REQUESTS)).containsExactly("acme/" + unshippable);
            });
            assertThat(service.getBean(JdbcOperations.class).queryForList("select detail from work_orders", String.class))
                    .singleElement().asString().contains("T-0", "CHANGES_DISABLED");
        }
    }

    private static UUID id() {
        return EventIds.next(System.currentTimeMillis());
    }

    private static OrderPaid.Builder paid(UUID order) {
        return OrderPaid.newBuilder(new OrderPaid(order, "acme", "T-1", "EUR", 600L, null));
    }

    private List<String> keys(String topic) {
        return kafka.read(List.of(topic)).stream().map(record -> record.key()).toList();
    }

    /** As order-service does. */
    private void publish(SpecificRecord... events) {
        kafka.createTopics(List.of(Topics.ORDER_EVENTS, Topics.ORDER_COMPENSATIONS, Topics.ORDER_REQUESTS, "shipping.events"), 1);
        var records = new Records(ConfluentWire.of((String) properties.get("saga.schema-registry-url")), new PaymentSaga());
        Map<String, Object> settings = Map.of("bootstrap.servers", kafka.bootstrapServers());
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (SpecificRecord event : events) {
                var record = records.of(id(), event);
                producer.send(new ProducerRecord<>(record.topic(), null, record.key(), record.value(), record.headers()));
            }
        }
    }
}
