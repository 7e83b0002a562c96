package dev.paysaga.wire.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

class MergedRecordsTest {

    private static final TopicPartition CAUSES = new TopicPartition("causes", 0);
    private static final TopicPartition EFFECTS = new TopicPartition("effects", 0);

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");

    @Test
    void causes_come_before_their_effects_and_what_is_past_the_ends_does_not_come() {
        var merged = new MergedRecords(consumer, Map.of(CAUSES, 1L, EFFECTS, 0L), Map.of(CAUSES, 4L, EFFECTS, 2L));
        for (int offset = 0; offset < 5; offset++) {
            consumer.addRecord(record(CAUSES, offset, 10L * offset));
            consumer.addRecord(record(EFFECTS, offset, 10 * offset + 15));
        }

        assertThat(places(merged.next(3))).containsExactly("causes@1", "effects@0", "causes@2");
        assertThat(places(merged.next(3))).containsExactly("effects@1", "causes@3");
        assertThat(merged.next(3)).isEmpty();
    }

    @Test
    void the_records_of_a_partition_keep_their_order_whatever_their_times_say() {
        var merged = new MergedRecords(consumer, Map.of(CAUSES, 0L), Map.of(CAUSES, 3L));
        consumer.addRecord(record(CAUSES, 0, 30));
        consumer.addRecord(record(CAUSES, 1, 10));
        consumer.addRecord(record(CAUSES, 2, 20));

        assertThat(places(merged.next(10))).containsExactly("causes@0", "causes@1", "causes@2");
    }

    private static List<String> places(List<ConsumerRecord<byte[], byte[]>> records) {
        var places = new ArrayList<String>();
        records.forEach(record -> places.add(record.topic() + "@" + record.offset()));
        return places;
    }

    private static ConsumerRecord<byte[], byte[]> record(TopicPartition partition, long offset, long time) {
        return new ConsumerRecord<>(
                partition.topic(),
                partition.partition(),
                offset,
                time,
                TimestampType.CREATE_TIME,
                0,
                0,
                new byte[0],
                new byte[0],
                new RecordHeaders(),
                Optional.empty());
    }
}
