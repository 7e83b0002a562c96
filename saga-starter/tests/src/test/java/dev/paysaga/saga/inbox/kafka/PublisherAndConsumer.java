package dev.paysaga.saga.inbox.kafka;

import static dev.paysaga.saga.inbox.Counters.BUMPS;
import static dev.paysaga.saga.inbox.Counters.counter;
import static dev.paysaga.saga.inbox.kafka.Replica.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.Bumped;
import dev.paysaga.saga.outbox.Announcement;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testkit.TestServers;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.transaction.support.TransactionTemplate;

/** A service that publishes bumps and one that counts them, each with a database of its own. */
abstract class PublisherAndConsumer {

    private static final AtomicInteger TESTS = new AtomicInteger();

    final String name = "lost-" + TESTS.incrementAndGet();
    KafkaBroker broker = KafkaBroker.shared();
    final TopicDamage damage = new TopicDamage(broker);
    PostgresDatabase published;
    PostgresDatabase consumed;

    @BeforeEach
    void create_databases_and_empty_topics() throws Exception {
        Replica.emptyTopics(broker);
        published = PostgresServer.shared().createDatabase("publisher");
        consumed = PostgresServer.shared().createDatabase("consumer");
    }

    Replica publisher() {
        var properties = properties(published, name + "-publisher");
        properties.put("saga.produces", BUMPS);
        properties.put("saga.consumer.enabled", false);
        return Replica.start(properties);
    }

    Replica consumer(Map<String, Object> more) {
        var properties = properties(consumed, name);
        properties.put("saga.relay.enabled", false);
        properties.putAll(more);
        return Replica.start(properties);
    }

    Map<String, Object> properties(PostgresDatabase database, String service) {
        var properties = new HashMap<>(TestServers.properties(database, broker));
        properties.put("saga.schema-registry-url", "mock://" + name);
        properties.put("saga.partitions", 2);
        properties.put("spring.application.name", service);
        return properties;
    }

    /** The consumer starts, processes this event and stops. */
    void consume(Replica publisher, String note) {
        try (var consumer = consumer(Map.of())) {
            await("listening", consumer.consumers::isListening);
            relay(publisher, note);
            awaitNotes(consumer, note);
        }
    }

    /** Returns when the relay knows that Kafka has these events. */
    static void relay(Replica publisher, String... notes) {
        announce(publisher, notes);
        await("the relay", () -> publisher.count("outbox where tx >= (select watermark from relay_state)") == 0);
    }

    static void announce(Replica publisher, String... notes) {
        for (String note : notes) {
            announce(publisher, new Bumped(counter(1), 1, note));
        }
    }

    /** The id is one of an old saga. */
    static void announce(Replica publisher, Bumped bump) {
        var cause = EventIds.named(1_700_000_000_000L, bump.note());
        publisher
                .context
                .getBean(TransactionTemplate.class)
                .executeWithoutResult(status ->
                        publisher.context.getBean(Outbox.class).append(Announcement.of(cause, List.of(bump))));
    }

    static void awaitNotes(Replica consumer, String... notes) {
        await("the events " + List.of(notes), () -> consumer.notes(1).containsAll(List.of(notes)));
        assertThat(consumer.notes(1)).containsExactly(notes);
    }

    static List<String> workOrders(Replica consumer) {
        return consumer.jdbc.queryForList(
                "select detail from work_orders where kind = 'EVENTS_LOST' and status = 'OPEN'", String.class);
    }

    static double reported(Replica consumer) {
        return consumer.context
                .getBean(MeterRegistry.class)
                .get("paysaga.gaps.reported")
                .gauge()
                .value();
    }
}
