package dev.paysaga.notification;

import dev.paysaga.events.OrderClosed;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderRefunded;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.testtools.OperationsContract;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** What operators use. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class OperationsIT extends OperationsContract {

    OperationsIT() {
        super(
                List.of("notifications", "work_orders"),
                Set.of("StockRejected", "PaymentDeclined", "RefundCompleted"),
                // Its impossible event is unreadable, so the work order is about a cause, which other services do not
                // know.
                List.of("ops.events EventParked"));
    }

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) {
        // A broker of its own: other tests write to ops.events, with schemas that only their registry knows.
        TestServers.properties(PostgresServer.shared().createDatabase("notification"), KafkaBroker.start(Map.of()))
                .forEach((name, value) -> registry.add(name, () -> value));
    }

    @Override
    protected void history() {
        UUID paid = newId();
        process(
                new OrderPaid(paid, merchant, "T-1", "EUR", 600L, null),
                new OrderRefunded(paid, merchant, "T-1", "R1", "EUR", 100L, 100L, null),
                new OrderClosed(newId(), merchant, "T-2", "OUT_OF_STOCK", null));
    }

    @Override
    protected ConsumerRecord<byte[], byte[]> impossible(UUID key) {
        var broken = new ConsumerRecord<>(
                "order.events", 0, 4711, key.toString().getBytes(StandardCharsets.UTF_8), new byte[] {9});
        broken.headers().add("ce_source", "/paysaga/order".getBytes(StandardCharsets.UTF_8));
        return broken;
    }
}
