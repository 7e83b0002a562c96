package dev.paysaga.saga.inbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.Delivery.State;
import dev.paysaga.testkit.KafkaBroker;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

final class DeliveryWatchIT {

    private static final TopicPartition FIRST = new TopicPartition("delivered", 0);
    private static final TopicPartition SECOND = new TopicPartition("delivered", 1);
    private static final GroupProgress PROGRESS = new GroupProgress(Map.of("delivery.forward", Set.of("delivered")));

    private double relayLag;

    @Test
    void events_that_no_replica_has_handled_yet_count_until_they_are_handled_or_deleted() throws Exception {
        try (var broker = KafkaBroker.start();
                var admin = Admin.create(kafka(broker));
                var watch = new DeliveryWatch(() -> true, () -> relayLag, PROGRESS, kafka(broker))) {
            broker.createTopics(List.of("delivered"), 2);
            send(broker, FIRST, 3);
            send(broker, SECOND, 5);

            assertThat(stateAfterTwoLooks(watch)).as("after a start").isEqualTo(State.BROKEN);
            commit(admin, FIRST, 3);
            assertThat(stateAfterTwoLooks(watch)).as("one partition is left").isEqualTo(State.BROKEN);
            admin.deleteRecords(Map.of(SECOND, RecordsToDelete.beforeOffset(5)))
                    .all()
                    .get();
            State caughtUp = stateAfterTwoLooks(watch);
            assertThat(caughtUp.worked()).isPositive();

            send(broker, FIRST, 1);
            State behind = stateAfterTwoLooks(watch);
            assertThat(behind.worked()).as("up to the last proof").isEqualTo(caughtUp.worked());
            assertThat(behind.behind()).isGreaterThan(caughtUp.behind());
            commit(admin, FIRST, 4);
            assertThat(stateAfterTwoLooks(watch).worked()).isGreaterThan(behind.worked());
        }
    }

    @Test
    void time_starts_anew_when_the_broker_or_the_relay_was_away() {
        try (var broker = KafkaBroker.start();
                var watch = new DeliveryWatch(() -> true, () -> relayLag, PROGRESS, kafka(broker))) {
            broker.createTopics(List.of("delivered"), 2);
            assertThat(stateAfterTwoLooks(watch).worked()).isPositive();

            broker.stop();
            awaitBroken(watch);
            broker.restart();
            Replica.await("the broker", () -> !stateAfterTwoLooks(watch).equals(State.BROKEN));
            assertThat(watch.state().worked()).isLessThan(DeliveryRecord.TOLERATED);

            relayLag = 60;
            awaitBroken(watch);
            relayLag = 0;
            assertThat(stateAfterTwoLooks(watch).worked()).isBetween(java.time.Duration.ZERO, DeliveryRecord.TOLERATED);
        }
    }

    @Test
    void nothing_is_delivered_before_the_lanes_have_begun_though_their_groups_have_passed_everything() {
        var begun = new AtomicBoolean();
        try (var broker = KafkaBroker.start();
                var watch = new DeliveryWatch(begun::get, () -> relayLag, PROGRESS, kafka(broker))) {
            broker.createTopics(List.of("delivered"), 2);

            assertThat(stateAfterTwoLooks(watch)).isEqualTo(State.BROKEN);
            begun.set(true);
            assertThat(stateAfterTwoLooks(watch).worked()).isPositive();
        }
    }

    private static void awaitBroken(DeliveryWatch watch) {
        Replica.await("a break", () -> stateAfterTwoLooks(watch).equals(State.BROKEN));
    }

    /** The time between two is what delivery is known to have worked. */
    private static State stateAfterTwoLooks(DeliveryWatch watch) {
        watch.look();
        watch.look();
        return watch.state();
    }

    private static Map<String, Object> kafka(KafkaBroker broker) {
        return Map.of("bootstrap.servers", broker.bootstrapServers());
    }

    private static void commit(Admin admin, TopicPartition partition, long next)
            throws ExecutionException, InterruptedException {
        admin.alterConsumerGroupOffsets("delivery.forward", Map.of(partition, new OffsetAndMetadata(next)))
                .all()
                .get();
    }

    private static void send(KafkaBroker broker, TopicPartition to, int records) {
        try (var producer = new KafkaProducer<>(kafka(broker), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(to.topic(), to.partition(), "key", "value"));
            }
        }
    }
}
