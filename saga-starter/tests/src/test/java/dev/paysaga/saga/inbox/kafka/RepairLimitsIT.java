package dev.paysaga.saga.inbox.kafka;

import static dev.paysaga.saga.inbox.Counters.BUMPS;
import static dev.paysaga.saga.inbox.Counters.counter;
import static dev.paysaga.saga.inbox.kafka.Replica.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.Bumped;
import dev.paysaga.saga.inbox.Counters;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresServer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A repair sends only what was lost, holds up nothing else, and ends. */
@Timeout(600)
final class RepairLimitsIT extends PublisherAndConsumer {

    @Test
    void a_request_gets_only_its_partition_from_the_start_of_its_gap() throws Exception {
        broker.createTopics(List.of(BUMPS), 2);
        try (var publisher = publisher()) {
            consume(publisher, "read");
            publisher.jdbc.update("delete from outbox_topics");
            await("a checkpoint", () -> publisher.count("outbox_topics") == 1);
            // As if they were old, so that only the consumer's request has them sent again.
            publisher.jdbc.update("update outbox_topics set kept_from = '{99, 99}'");
            IntStream.range(2, 12).forEach(key -> announce(publisher, new Bumped(counter(key), 1, "of " + key)));
            relay(publisher, "lost");
            int partition = partitionOfFirstKey();
            List<String> unread = ids(record -> record.partition() == partition && record.offset() > 0);
            damage.deleteRecords(new TopicPartition(BUMPS, partition), -1);

            try (var consumer = consumer(Map.of())) {
                await("all events", () -> consumer.count("bumps") == 12);
                assertThat(copies()).isEqualTo(unread).hasSizeBetween(1, 10);
            }
        }
    }

    @Test
    void a_refill_has_only_the_deleted_records() throws Exception {
        try (var publisher = publisher()) {
            for (String note : List.of("deleted", "kept", "latest")) {
                relay(publisher, note);
                publisher.jdbc.update("delete from outbox_topics");
                await("a checkpoint", () -> publisher.count("outbox_topics") == 1);
            }
            List<String> deleted = ids(record -> record.offset() == 0);

            damage.deleteRecords(new TopicPartition(BUMPS, partitionOfFirstKey()), 1);

            await("the refill", () -> publisher.count("outbox_topics where 1 = any(kept_from)") == 1);
            assertThat(copies()).isEqualTo(deleted);
        }
    }

    @Test
    void what_a_size_limit_removes_is_not_refilled() throws Exception {
        try (var strict = KafkaBroker.startEmbedded(
                listeners -> Map.of("log.retention.check.interval.ms", "500", "log.initial.task.delay.ms", "500"))) {
            broker = strict;
            new TopicDamage(broker).create(BUMPS, Map.of("segment.ms", "1"));
            try (var publisher = publisher()) {
                await("the noted topic", () -> publisher.count("outbox_topics") == 1);
                await("the start", publisher.consumers::isListening);
                new TopicDamage(broker).set(BUMPS, "retention.bytes", "1");
                relay(publisher, "removed");
                relay(publisher, "kept");

                await("the noted deletion", () -> publisher.count("outbox_topics where kept_from[1] > 0") == 1);
                assertThat(copies()).isEmpty();
            }
        }
    }

    @Test
    void after_two_resends_one_work_order_names_the_cause_and_events_continue() throws Exception {
        damage.create(BUMPS, Map.of());
        try (var publisher = publisher()) {
            consume(publisher, "read");
            relay(publisher, "lost");
        }
        for (int round : List.of(1, 2)) {
            damage.deleteRecords(BUMPS);
            try (var consumer = consumer(Map.of())) {
                await("the request", () -> repairMessages() == 2L * round - 1);
                assertThat(workOrders(consumer)).isEmpty();
            }
            try (var publisher = publisher()) {
                await("the response", () -> repairMessages() == 2L * round);
                assertThat(publisher.count("relay_state where healed_rows > 0")).isOne();
            }
        }
        damage.deleteRecords(BUMPS);

        try (var publisher = publisher()) {
            await("the start", publisher.consumers::isListening);
            damage.set(BUMPS, "retention.bytes", "1048576");
            try (var consumer = consumer(Map.of())) {
                relay(publisher, "new");

                awaitNotes(consumer, "read", "new");
                assertThat(workOrders(consumer))
                        .singleElement()
                        .asString()
                        .contains("twice", "1048576 bytes", "retention.bytes=-1");
                assertThat(repairMessages()).isEqualTo(4);
            }
        }
    }

    @Test
    void copies_do_not_count_against_the_compensation_limit() {
        List<Bumped> undos = IntStream.range(0, 400)
                .mapToObj(number -> new Bumped(counter(1), 1, "undo " + number))
                .toList();
        try (var consumer = consumer(Map.of("saga.consumer.compensation-rate", 0))) {
            consumer.publish(Counters.UNDOS, undos);
            await("the originals", () -> consumer.count("bumps") == undos.size());
        }

        try (var consumer = consumer(Map.of("saga.consumer.compensation-rate", 1))) {
            consumer.send(broker.read(List.of(Counters.UNDOS)).stream()
                    .map(copy -> new ProducerRecord<>(
                            copy.topic(), null, copy.key().getBytes(UTF_8), copy.value(), copy.headers()))
                    .toList());
            consumer.publish(Counters.UNDOS, List.of(new Bumped(counter(1), 1, "new")));

            await("the new event", () -> consumer.notes(1).contains("new"));
            assertThat(consumer.count("bumps")).isEqualTo(undos.size() + 1);
        }
    }

    @Test
    void the_repair_of_another_service_suspends_time_outs_until_it_is_over() throws Exception {
        try (var publisher = publisher()) {
            consume(publisher, "read");
            relay(publisher, "lost");
        }
        damage.deleteRecords(BUMPS);

        try (var other = Replica.start(properties(PostgresServer.shared().createDatabase("other"), name + "-other"))) {
            Delivery delivery = other.context.getBean(Delivery.class);
            await("time-outs", () -> delivery.state().worked().toSeconds() > 5);
            try (var consumer = consumer(Map.of())) {
                await(
                        "several notices",
                        () -> broker.read(List.of("paysaga.repairs")).size() > 6);
                assertThat(delivery.state()).isEqualTo(Delivery.State.BROKEN);

                try (var publisher = publisher()) {
                    relay(publisher, "new");
                    awaitNotes(consumer, "read", "lost", "new");
                    await("time-outs", () -> delivery.state().worked().isPositive());
                }
            }
        }
    }

    @Test
    void a_compacted_topic_opens_a_work_order_and_no_created_topic_is_compacted() throws Exception {
        try (var compacting = KafkaBroker.startEmbedded(listeners -> Map.of("log.cleanup.policy", "compact"))) {
            broker = compacting;
            broker.createTopics(List.of(BUMPS), 1);

            try (var consumer = consumer(Map.of())) {
                await("the work order", () -> reported(consumer) > 0);
                assertThat(workOrders(consumer))
                        .singleElement()
                        .asString()
                        .endsWith("--topic bumps --add-config cleanup.policy=delete");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_truncated_log_is_repaired(boolean consumerRuns, @TempDir Path data) throws Exception {
        try (var crashing = KafkaBroker.startEmbedded(listeners -> Map.of("log.dirs", data.toString()))) {
            broker = crashing;
            broker.createTopics(List.of(BUMPS), 1);
            Path segment = data.resolve(BUMPS + "-0").resolve("0".repeat(20) + ".log");
            try (var publisher = publisher();
                    var first = consumer(Map.of())) {
                relay(publisher, "flushed");
                long flushed = Files.size(segment);
                relay(publisher, "read");
                awaitNotes(first, "flushed", "read");
                if (!consumerRuns) {
                    first.context.close();
                    relay(publisher, "unread");
                }

                broker.stop();
                try (var file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                    file.truncate(flushed);
                }
                Files.delete(data.resolve(".kafka_cleanshutdown"));
                broker.restart();
                if (consumerRuns) {
                    // It gets an offset that the consumer has passed.
                    announce(publisher, "unread");
                }

                try (var consumer = consumerRuns ? first : consumer(Map.of())) {
                    awaitNotes(consumer, "flushed", "read", "unread");
                    assertThat(consumer.count("lane_gaps where cause = 'TRUNCATED' and state = 'REPAIRED'"))
                            .isOne();
                }
            }
        }
    }

    /** Requests and responses, without notices. */
    private long repairMessages() {
        return broker.read(List.of("paysaga.repairs")).stream()
                .filter(record -> new String(record.value(), UTF_8).contains(BUMPS))
                .count();
    }

    private int partitionOfFirstKey() {
        return broker.read(List.of(BUMPS)).stream()
                .filter(record -> record.key().equals(counter(1).toString()))
                .findAny()
                .orElseThrow()
                .partition();
    }

    private List<String> copies() {
        return ids(record -> record.headers().lastHeader("paysaga_resent") != null);
    }

    private List<String> ids(Predicate<ConsumerRecord<String, byte[]>> which) {
        return broker.read(List.of(BUMPS)).stream()
                .filter(which)
                .map(record -> new String(record.headers().lastHeader("ce_id").value(), UTF_8))
                .toList();
    }
}
