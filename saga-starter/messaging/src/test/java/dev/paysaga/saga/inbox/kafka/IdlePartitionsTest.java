package dev.paysaga.saga.inbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.event.ListenerContainerPartitionIdleEvent;

final class IdlePartitionsTest {

    private static final TopicPartition PARTITION = new TopicPartition("topic", 0);

    @Test
    void an_offset_that_was_lowered_behind_its_back_is_committed_again() {
        var clock = new AtomicLong();
        var idle = new IdlePartitions(clock::get);
        try (var consumer = new MockConsumer<byte[], byte[]>("earliest")) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 7);
            var event = new ListenerContainerPartitionIdleEvent(this, this, 0, "lane", PARTITION, consumer, false);
            idle.commit(event);
            assertThat(committed(consumer)).isEqualTo(7);

            consumer.commitSync(Map.of(PARTITION, new OffsetAndMetadata(3)));
            idle.commit(event);
            assertThat(committed(consumer)).as("not with each event").isEqualTo(3);

            clock.addAndGet(Duration.ofMinutes(1).toNanos());
            idle.commit(event);
            assertThat(committed(consumer)).isEqualTo(7);
        }
    }

    @Test
    void one_request_commits_all_positions_that_have_not_moved() {
        var other = new TopicPartition("topic", 1);
        var clock = new AtomicLong();
        var idle = new IdlePartitions(clock::get);
        try (var consumer = new MockConsumer<byte[], byte[]>("earliest")) {
            consumer.assign(List.of(PARTITION, other));
            consumer.seek(PARTITION, 7);
            consumer.seek(other, 9);
            idle.commit(event(consumer, PARTITION));
            idle.commit(event(consumer, other));
            consumer.commitSync(Map.of(other, new OffsetAndMetadata(3)));

            clock.addAndGet(Duration.ofMinutes(1).toNanos());
            idle.commit(event(consumer, PARTITION));

            assertThat(consumer.committed(Set.of(other)).get(other).offset()).isEqualTo(9);
        }
    }

    @Test
    void records_of_a_busy_partition_are_not_committed_with_an_idle_one() {
        var busy = new TopicPartition("topic", 1);
        try (var consumer = new MockConsumer<byte[], byte[]>("earliest")) {
            consumer.assign(List.of(PARTITION, busy));
            consumer.seek(PARTITION, 7);
            consumer.seek(busy, 9);

            new IdlePartitions().commit(event(consumer, PARTITION));

            assertThat(committed(consumer)).isEqualTo(7);
            assertThat(consumer.committed(Set.of(busy)).get(busy)).isNull();
        }
    }

    @Test
    void positions_that_the_container_commits_are_not_committed_twice() {
        var idle = new IdlePartitions();
        try (var consumer = new MockConsumer<byte[], byte[]>("earliest")) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 7);

            idle.processed(List.of(new ConsumerRecord<>(PARTITION.topic(), 0, 6, new byte[0], new byte[0])));
            idle.commit(event(consumer, PARTITION));
            assertThat(consumer.committed(Set.of(PARTITION)).get(PARTITION)).isNull();

            consumer.seek(PARTITION, 8); // behind the marker of a transaction
            idle.commit(event(consumer, PARTITION));
            assertThat(committed(consumer)).isEqualTo(8);
        }
    }

    private ListenerContainerPartitionIdleEvent event(MockConsumer<byte[], byte[]> consumer, TopicPartition partition) {
        return new ListenerContainerPartitionIdleEvent(this, this, 0, "lane", partition, consumer, false);
    }

    private static long committed(MockConsumer<byte[], byte[]> consumer) {
        return consumer.committed(Set.of(PARTITION)).get(PARTITION).offset();
    }
}
