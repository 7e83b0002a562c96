package dev.paysaga.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderPlaced;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.order.domain.Outcome;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.store.OrderFeed;
import dev.paysaga.order.store.StoredOrder;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.recovery.PublishedEvent;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.wire.CloudEventHeaders;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** The database is restored from a backup that is older than some orders, which the other services know. */
class OrderRecoveryIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Actor MERCHANT = Actor.merchant("test");

    private final String merchant = "m-" + UUID.randomUUID();
    private final String registry = "mock://" + UUID.randomUUID();

    @Test
    void an_order_sent_again_after_a_restore_is_the_same_order() {
        PostgresDatabase database = PostgresServer.shared().createDatabase("order");
        UUID before;
        try (var service = start(database)) {
            before = place("T-1", service);
            relay(service);
        }
        PostgresDatabase backup = PostgresServer.shared().copy(database);
        UUID open;
        UUID canceled;
        OrderFeed.Position cursor;
        try (var service = start(database)) {
            open = place("T-2", service);
            canceled = place("T-3", service);
            service.getBean(OrderService.class).cancel(canceled, merchant, MERCHANT);
            service.getBean(OrderService.class).cancel(before, merchant, MERCHANT);
            // As after a failover, the lost server had used transaction numbers that the new one has not reached.
            cursor = new OrderFeed.Position(Integer.MAX_VALUE, canceled);
            relay(service);
        }

        try (var restored = start(backup)) {
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> place("T-1", restored).equals(before));
            assertThat(place("T-2", restored)).isEqualTo(open);
            assertThat(place("T-3", restored)).isEqualTo(canceled);
            var jdbc = restored.getBean(JdbcTemplate.class);
            assertThat(jdbc.queryForList(
                            "select out_trade_no || ' ' || state from orders where merchant_id = ? order by 1",
                            String.class,
                            merchant))
                    .containsExactly("T-1 50", "T-2 10", "T-3 50");
            assertThat(jdbc.queryForList(
                            "select event_type from outbox where aggregate_id = ? order by seq",
                            String.class,
                            canceled.toString()))
                    .as("its outbox has the published events again, once")
                    .containsExactly("OrderPlaced", "OrderCanceled");
            assertThat(jdbc.queryForList("select notify_url from orders where order_id = ?", String.class, open))
                    .containsExactly("https://shop.example/T-2");
            assertThat(jdbc.queryForList("select kind from work_orders", String.class))
                    .containsExactly("REQUESTS_LOST");

            UUID next = place("T-4", restored);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(restored.getBean(OrderFeed.class)
                                    .read(merchant, cursor, 10)
                                    .orders())
                            .extracting(StoredOrder::orderId)
                            .contains(next));

            assertThatALateTwinIsCanceled(next, restored);
            assertThatAnOvertakenOrderPaidIsPublished(open, restored);

            var confirmed = new PublishedEvent(
                    EventIds.next(System.currentTimeMillis()),
                    canceled,
                    Instant.now(),
                    new OrderConfirmed(canceled, merchant));
            restored.getBean(OrderRecovery.class).recover(Map.of(canceled.toString(), List.of(confirmed)));
            assertThat(jdbc.queryForObject("select detail from work_orders where kind = 'NOT_RECOVERED'", String.class))
                    .contains("OrderConfirmed for 6.00 EUR", canceled.toString());
        }
    }

    /** A frozen relay publishes an order of the lost server after the retry of its client has taken the number. */
    private void assertThatALateTwinIsCanceled(UUID retried, ConfigurableApplicationContext service) {
        UUID late = EventIds.next(System.currentTimeMillis());
        var placed = new OrderPlaced(late, merchant, "T-4", "w", "EUR", 600L, List.of(new OrderLine("tea", 2L, 300L)));

        service.getBean(OrderRecovery.class)
                .recover(Map.of(late.toString(), List.of(new PublishedEvent(late, late, Instant.now(), placed))));

        var jdbc = service.getBean(JdbcTemplate.class);
        assertThat(jdbc.queryForList(
                        "select event_type from outbox where aggregate_id = ? order by seq",
                        String.class,
                        late.toString()))
                .containsExactly("OrderCanceled", "WorkOrderOpened");
        assertThat(jdbc.queryForObject("select detail from work_orders where kind = 'DUPLICATE_ORDER'", String.class))
                .contains("T-4", late.toString(), retried.toString(), "6.00 EUR");
    }

    private void assertThatAnOvertakenOrderPaidIsPublished(UUID unpaid, ConfigurableApplicationContext service) {
        UUID id = EventIds.next(System.currentTimeMillis());
        var refund = new RefundRequested(unpaid, merchant, "R-1", "EUR", 300L, null, List.of());

        service.getBean(OrderRecovery.class)
                .recover(Map.of(unpaid.toString(), List.of(new PublishedEvent(id, id, Instant.now(), refund))));

        assertThat(service.getBean(JdbcTemplate.class)
                        .queryForList(
                                "select event_type from outbox where aggregate_id = ? order by seq",
                                String.class,
                                unpaid.toString()))
                .containsExactly("OrderPlaced", "OrderPaid");
    }

    private UUID place(String number, ConfigurableApplicationContext service) {
        var terms = new Terms(
                merchant,
                number,
                "w",
                "EUR",
                600,
                List.of(new OrderLine("tea", 2L, 300L)),
                "https://shop.example/" + number);
        OrderPlacer placer = service.getBean(OrderPlacer.class);
        return switch (placer.placeAlone(placer.request(terms, MERCHANT))) {
            case Outcome.Accepted(var decision) -> decision.order().orderId();
            case Outcome.Repeated(var order) -> order.orderId();
            case Outcome.Refused refused -> throw new AssertionError(refused.detail());
        };
    }

    /** Does the work of the relay, which cannot run twice in one JVM. */
    private static void relay(ConfigurableApplicationContext service) {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", KafkaBroker.shared().bootstrapServers()),
                new StringSerializer(),
                new ByteArraySerializer())) {
            service.getBean(JdbcTemplate.class).query("""
                            select topic, aggregate_id, payload, id::text, event_type, headers ->> 'paysaga_causation_id',
                                   to_json(created_at at time zone 'UTC') #>> '{}' || 'Z'
                              from outbox order by seq
                            """, row -> {
                var sent = new ProducerRecord<>(row.getString(1), row.getString(2), row.getBytes(3));
                Map.of(
                                CloudEventHeaders.ID, row.getString(4),
                                CloudEventHeaders.TYPE, row.getString(5),
                                CloudEventHeaders.CAUSATION_ID, row.getString(6),
                                CloudEventHeaders.TIME, row.getString(7),
                                CloudEventHeaders.SOURCE, "/paysaga/order")
                        .forEach((name, value) -> sent.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
                producer.send(sent);
            });
        }
    }

    private ConfigurableApplicationContext start(PostgresDatabase database) {
        Map<String, Object> properties = new HashMap<>(TestServers.properties(database, KafkaBroker.shared()));
        properties.put("saga.schema-registry-url", registry);
        properties.put("saga.relay.enabled", false);
        properties.put("saga.consumer.enabled", false);
        properties.put("order.deadlines.poll", "1d");
        // Arguments override application.yml.
        return SpringApplication.run(
                OrderApplication.class,
                properties.entrySet().stream()
                        .map(property -> "--" + property.getKey() + "=" + property.getValue())
                        .toArray(String[]::new));
    }
}
