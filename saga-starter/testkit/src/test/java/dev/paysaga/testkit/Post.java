package dev.paysaga.testkit;

import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.outbox.EventPublisher;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.transaction.support.TransactionOperations;

/** An application with two steps, in which a test can plant a fault. */
@EnableAutoConfiguration
final class Post implements ApplicationRunner {

    enum Fault {
        NONE,
        CALL_WITHOUT_KEY,
        KAFKA_TEMPLATE,
        COUNTER_IN_MEMORY,
        ALWAYS_THROWS
    }

    /** What outlives the application. */
    record World(Fault fault, Set<String> parcelKeys) {
        World(Fault fault) {
            this(fault, ConcurrentHashMap.newKeySet());
        }
    }

    record Opened() {}

    record Ordered(UUID order) {}

    record Shipped(UUID order) {}

    private final World world;
    private final JdbcOperations jdbc;
    private final TransactionOperations transaction;
    private final EventPublisher events;
    private final KafkaTemplate<String, String> kafka;
    private final AtomicInteger counter = new AtomicInteger();

    Post(
            World world,
            JdbcOperations jdbc,
            TransactionOperations transaction,
            EventPublisher events,
            KafkaTemplate<String, String> kafka) {
        this.world = world;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.events = events;
        this.kafka = kafka;
    }

    @Override
    public void run(ApplicationArguments arguments) {
        transaction.executeWithoutResult(status -> events.publish("shipments", "post", new Opened()));
    }

    /** With a new id at each attempt, as most controllers have. */
    void order() {
        UUID order = UUID.randomUUID();
        transaction.executeWithoutResult(status -> events.publish("orders", order, new Ordered(order)));
    }

    @EventHandler(topic = "orders")
    void ship(Ordered ordered) {
        if (world.fault() == Fault.ALWAYS_THROWS) {
            throw new IllegalStateException("no such street");
        }
        world.parcelKeys()
                .add((world.fault() == Fault.CALL_WITHOUT_KEY ? UUID.randomUUID() : ordered.order()).toString());
        jdbc.update("insert into shipment values (?)", ordered.order());
        counter.incrementAndGet();
        if (world.fault() == Fault.KAFKA_TEMPLATE) {
            kafka.send("shipments", ordered.order().toString(), "shipped").join();
        } else {
            events.publish("shipments", ordered.order(), new Shipped(ordered.order()));
        }
    }

    int shipments() {
        return world.fault() == Fault.COUNTER_IN_MEMORY
                ? counter.get()
                : jdbc.queryForList("select from shipment").size();
    }
}
