package dev.paysaga.saga.inbox.kafka;

import static dev.paysaga.saga.inbox.Counters.BUMPS;
import static dev.paysaga.saga.inbox.Counters.counter;
import static dev.paysaga.saga.inbox.kafka.Replica.await;
import static dev.paysaga.saga.inbox.kafka.ThreeBrokers.FAULTY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.Bumped;
import dev.paysaga.saga.recovery.TopicReader;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.wire.internal.TopicState;
import dev.paysaga.wire.internal.TopicStates;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A replicated cluster loses nothing when one broker fails, so no repair may begin. */
@Timeout(900)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP")
final class ThreeBrokersIT extends PublisherAndConsumer {

    /** Enough for each partition to get events. */
    private static final int KEYS = 12;

    private static final int EVENTS_PER_SECOND = 4;

    /** Services compare their positions with Kafka every five seconds. */
    private static final int EVENTS_OF_TWO_CHECKS = 11 * EVENTS_PER_SECOND;

    private final AtomicInteger sent = new AtomicInteger();
    private ThreeBrokers cluster;
    private List<Replica> consumers;

    @Test
    void a_restarted_paused_or_deposed_broker_causes_no_repair(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path data)
            throws Exception {
        try (var brokers = new ThreeBrokers(data)) {
            cluster = brokers;
            cluster.startAll();
            createTopics();
            var ofOpen = properties(PostgresServer.shared().createDatabase("open"), name + "-open");
            ofOpen.put(Replica.OPEN_TOPIC, BUMPS);
            try (var publisher = publisher();
                    var ordinary = consumer(Map.of());
                    var open = consumer(ofOpen)) {
                consumers = List.of(ordinary, open);
                try (var load = Executors.newSingleThreadScheduledExecutor()) {
                    var sending = load.scheduleWithFixedDelay(
                            () -> sendNext(publisher), 0, 1000 / EVENTS_PER_SECOND, TimeUnit.MILLISECONDS);
                    awaitEventsWithoutRepair("all brokers run", KEYS);
                    restartEachBroker();
                    pauseBroker();
                    deposeBroker();
                    assertThat(sending.isDone()).as("the load has failed").isFalse();
                }
                assertEachEventOnceAndNoCopy();
            }
        }
    }

    private void sendNext(Replica publisher) {
        int number = sent.getAndIncrement();
        announce(publisher, new Bumped(counter(number % KEYS), 1, String.valueOf(number)));
    }

    private void restartEachBroker() throws Exception {
        for (int id : ThreeBrokers.IDS) {
            cluster.stop(id);
            awaitEventsWithoutRepair("broker " + id + " is stopped", KEYS);
            cluster.start(id);
            awaitPreferredLeaders();
        }
    }

    private void pauseBroker() throws Exception {
        cluster.signalFaulty("STOP");
        awaitEventsWithoutRepair("a broker is paused", EVENTS_OF_TWO_CHECKS);
        cluster.signalFaulty("CONT");
        awaitPreferredLeaders();
    }

    private void deposeBroker() throws Exception {
        awaitEventsWithoutRepair("all brokers run", KEYS);
        for (Replica consumer : consumers) {
            // A new admin client caches the present leaders, and keeps its list of brokers for five minutes.
            consumer.context.getBean(TopicStates.class).close();
            eventually("the cached leaders", () -> topicAsSeenBy(consumer).hasAllOffsets());
        }
        cluster.disconnectFaultyFromController();
        for (Replica consumer : consumers) {
            eventually("an end below the position", () -> {
                long end = topicAsSeenBy(consumer).ends().getOrDefault(0, Long.MAX_VALUE);
                String beyond = "lane_positions where topic = '%s' and partition = 0 and next_offset > %s";
                // Read the end again: a current one would have reached the position.
                return consumer.count(beyond.formatted(BUMPS, end)) == 1
                        && topicAsSeenBy(consumer).ends().getOrDefault(0, Long.MAX_VALUE) == end;
            });
        }
        awaitEventsWithoutRepair("a deposed leader responds", EVENTS_OF_TWO_CHECKS);
        cluster.signalFaulty("KILL");
    }

    private void awaitEventsWithoutRepair(String situation, int further) {
        int events = sent.get() + further;
        for (Replica consumer : consumers) {
            await("events while " + situation, () -> consumer.count("bumps where note::int < " + events) >= events);
            assertThat(consumer.jdbc.queryForList("table lane_gaps"))
                    .as(situation)
                    .isEmpty();
            assertThat(consumer.jdbc.queryForList("table work_orders"))
                    .as(situation)
                    .isEmpty();
        }
    }

    private void assertEachEventOnceAndNoCopy() {
        awaitEventsWithoutRepair("the load has ended", 0);
        for (int key = 0; key < KEYS; key++) {
            List<String> notes = IntStream.iterate(key, number -> number < sent.get(), number -> number + KEYS)
                    .mapToObj(String::valueOf)
                    .toList();
            for (Replica consumer : consumers) {
                assertThat(consumer.notes(key)).isEqualTo(notes);
            }
        }
        try (var reader = new TopicReader(client())) {
            reader.read(
                    List.of(BUMPS),
                    Instant.EPOCH,
                    records -> assertThat(records)
                            .noneMatch(record -> record.headers().lastHeader("paysaga_resent") != null));
        }
    }

    /** The faulty broker leads partition 0. It does not coordinate the groups, which would only delay the consumers. */
    private void createTopics() throws Exception {
        var replicas = Map.of(0, List.of(FAULTY, 1, 2), 1, List.of(1, 2, FAULTY), 2, List.of(2, FAULTY, 1));
        var offsets = new NewTopic("__consumer_offsets", Map.of(0, ThreeBrokers.IDS));
        try (Admin admin = Admin.create(client())) {
            eventually(
                    "three brokers", () -> admin.describeCluster().nodes().get().size() == 3);
            admin.createTopics(List.of(new NewTopic(BUMPS, replicas), offsets))
                    .all()
                    .get();
        }
    }

    private void awaitPreferredLeaders() {
        try (Admin admin = Admin.create(client())) {
            eventually("all replicas in sync, with their preferred leaders", () -> {
                admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
                var topics = admin.describeTopics(List.of(BUMPS, "__consumer_offsets"));
                return topics.allTopicNames().get().values().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(one -> one.isr().size() == 3
                                && one.replicas().getFirst().equals(one.leader()));
            });
        }
    }

    private Map<String, Object> client() {
        return Map.of("bootstrap.servers", cluster.address(1));
    }

    @Override
    Map<String, Object> properties(PostgresDatabase database, String service) {
        var properties = super.properties(database, service);
        properties.put("spring.kafka.bootstrap-servers", cluster.bootstrapServers());
        properties.put("saga.partitions", 3);
        properties.put("saga.takeover.quick", true);
        properties.put("saga.replication-factor", 3);
        // Clients leave a broker that does not respond sooner than after Kafka's 30 seconds.
        properties.put("spring.kafka.properties.request.timeout.ms", 10_000);
        properties.put("spring.kafka.producer.properties.metadata.max.age.ms", 5_000);
        return properties;
    }

    private static TopicState topicAsSeenBy(Replica consumer) {
        return consumer.context.getBean(TopicStates.class).read(List.of(BUMPS)).get(BUMPS);
    }

    /** Requests can fail while leaders change. */
    private static void eventually(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(Replica.TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .dontCatchUncaughtExceptions()
                .ignoreExceptions()
                .until(condition);
    }
}
