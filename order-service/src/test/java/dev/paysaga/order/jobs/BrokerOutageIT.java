package dev.paysaga.order.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.events.OrderLine;
import dev.paysaga.order.OrderPlacer;
import dev.paysaga.order.domain.Outcome;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testkit.TestServers;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Deadlines during an outage of the broker, which belongs to this test. No other service answers. */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"order.deadlines.unconfirmed=10s", "order.deadlines.poll=50ms"})
@DirtiesContext
class BrokerOutageIT {

    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final KafkaBroker BROKER = KafkaBroker.start();

    @Autowired
    private OrderPlacer placer;

    @Autowired
    private Delivery delivery;

    @Autowired
    private JdbcClient jdbc;

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) {
        TestServers.properties(PostgresServer.shared().createDatabase("order"), BROKER)
                .forEach((name, value) -> registry.add(name, () -> value));
    }

    @AfterAll
    static void stop(@Autowired ConfigurableApplicationContext context) {
        // Without the broker, its clients would wait for their time-outs.
        context.stop();
        BROKER.close();
    }

    @Test
    void after_an_outage_of_the_broker_an_order_has_its_whole_time_again_and_no_more() {
        await().atMost(DEADLINE).until(() -> delivery.state().worked().isPositive());
        UUID order = place();
        BROKER.stop();

        await().atMost(DEADLINE).until(() -> is(order, "deadline_at < now() - interval '3 seconds'"));
        assertThat(is(order, "state = 10")).as("still waiting").isTrue();

        BROKER.restart();
        await().atMost(DEADLINE).until(() -> delivery.state().worked().isPositive());
        Delivery.State back = delivery.state();
        Instant since = Instant.now().minus(back.behind()).minus(back.worked());
        await().atMost(DEADLINE).until(() -> is(order, "reason = 'TIMED_OUT'"));
        assertThat(canceledAt(order)).as("its time started again").isAfter(since.plusSeconds(9));
    }

    private UUID place() {
        Outcome outcome = placer.placeAlone(placer.request(
                new Terms("m", "T-1", "wallet", "EUR", 300, List.of(new OrderLine("tea", 1L, 300L)), null),
                Actor.merchant("test")));
        return ((Outcome.Accepted) outcome).decision().order().orderId();
    }

    private Instant canceledAt(UUID order) {
        return jdbc.sql("select updated_at from orders where order_id = ?")
                .param(order)
                .query(Timestamp.class)
                .single()
                .toInstant();
    }

    private boolean is(UUID order, String condition) {
        return jdbc.sql("select " + condition + " from orders where order_id = ?")
                .param(order)
                .query(Boolean.class)
                .optional()
                .orElse(false);
    }
}
