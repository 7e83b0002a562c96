package dev.paysaga.saga.inbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.internal.Position;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class CatchUpTest {

    @Test
    void a_partition_without_a_leader_does_not_hold_up_the_others() {
        var led = new TopicPartition("sales", 0);
        var leaderless = new TopicPartition("sales", 1);
        var stored = new Position(5, 0, "id", 0, 0, false, Instant.EPOCH);
        var none = new Node[0];
        try (var consumer = new MockConsumer<byte[], byte[]>("earliest")) {
            consumer.updatePartitions(
                    "sales",
                    List.of(
                            new PartitionInfo("sales", 0, new Node(1, "127.0.0.1", 1), none, none),
                            new PartitionInfo("sales", 1, null, none, none)));
            consumer.assign(List.of(led, leaderless));
            consumer.commitSync(Map.of(led, new OffsetAndMetadata(7), leaderless, new OffsetAndMetadata(7)));
            // Asking for the end of the other partition fails, as with a real broker.
            consumer.updateEndOffsets(Map.of(led, 9L));

            assertThat(CatchUp.groupOffsets(consumer, Map.of(led, stored, leaderless, stored)))
                    .isEqualTo(Map.of(led, 7L));
        }
    }
}
