package dev.paysaga.saga.inbox.kafka;

import static dev.paysaga.saga.inbox.Counters.counter;
import static dev.paysaga.saga.inbox.kafka.Replica.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.Sha256;
import dev.paysaga.saga.inbox.Bumped;
import dev.paysaga.saga.inbox.Counters;
import dev.paysaga.saga.parking.ParkedEvent;
import dev.paysaga.saga.parking.ParkedEvents.Outcome;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.wire.internal.MergedRecords;
import dev.paysaga.wire.internal.RecordSizes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(600)
final class LargeRecordsIT {

    private static final KafkaBroker BROKER = KafkaBroker.shared();
    private static final int MIB = RecordSizes.LARGEST;

    @ParameterizedTest
    @CsvSource({"gzip, classic", "snappy, classic", "lz4, classic", "zstd, classic", "zstd, consumer"})
    void a_poll_of_a_compressed_backlog_has_a_few_megabytes_and_lacks_no_committed_record(
            String codec, String protocol) {
        String topic = "large-" + UUID.randomUUID();
        BROKER.createTopics(List.of(topic), 3);
        try (var producer = producer(codec, Map.of("transactional.id", topic))) {
            producer.initTransactions();
            for (boolean commit : new boolean[] {false, true}) {
                producer.beginTransaction();
                for (int n = 0; n < 30; n++) {
                    producer.send(new ProducerRecord<>(
                            topic, n % 3, new byte[] {(byte) (commit ? n : -1)}, new byte[900_000]));
                }
                producer.flush();
                if (commit) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }

        var keys = new ArrayList<Integer>();
        try (var consumer = MergedRecords.consumer(
                Map.of("bootstrap.servers", BROKER.bootstrapServers(), "group.protocol", protocol), Map.of())) {
            var partitions = IntStream.range(0, 3)
                    .mapToObj(n -> new TopicPartition(topic, n))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            while (keys.size() < 30) {
                var poll = consumer.poll(Duration.ofSeconds(1));
                assertThat(poll.count() * 900_000).isLessThan(5 * MIB);
                for (ConsumerRecord<byte[], byte[]> record : poll) {
                    assertThat(record.value()).hasSize(900_000);
                    keys.add((int) record.key()[0]);
                }
            }
        }

        assertThat(keys)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, 30).boxed().toList());
    }

    @Test
    void a_higher_limit_of_a_fetch_raises_that_of_a_record() {
        String topic = "large-" + UUID.randomUUID();
        BROKER.createTopics(List.of(topic), 1);
        try (var producer = producer("zstd", Map.of())) {
            producer.send(new ProducerRecord<>(topic, new byte[3 * MIB]));
        }
        var partition = new TopicPartition(topic, 0);
        var read = new ArrayList<ConsumerRecord<byte[], byte[]>>();

        MergedRecords.read(
                Map.of("bootstrap.servers", BROKER.bootstrapServers(), "max.partition.fetch.bytes", "4000000"),
                Map.of(partition, 0L),
                Map.of(partition, 1L),
                10,
                read::addAll);

        assertThat(read.getFirst().value().length).isEqualTo(3 * MIB);
    }

    @Test
    void a_lane_parks_the_beginning_of_a_record_that_is_too_large_and_handles_large_events_behind_it()
            throws Exception {
        Replica.emptyTopics(BROKER);
        var properties = new HashMap<>(TestServers.properties("tally"));
        properties.putAll(
                Map.of("saga.partitions", 1, "saga.relay.enabled", false, "spring.application.name", "tally-large"));
        var huge = new byte[10 * MIB];
        List<String> notes =
                IntStream.range(0, 8).mapToObj(n -> n + "x".repeat(400_000)).toList();
        try (var replica = Replica.start(properties)) {
            await("listening", replica.consumers::isListening);
            try (var producer = producer("gzip", Map.of())) {
                producer.send(new ProducerRecord<>(Counters.BUMPS, huge));
                notes.forEach(note -> producer.send(replica.record(Counters.BUMPS, new Bumped(counter(1), 1, note))));
            }

            await("the events", () -> replica.count("bumps") == notes.size());

            assertThat(replica.notes(1).equals(notes)).isTrue();
            assertThat(replica.count("(select distinct xmin::text from bumps) as transactions"))
                    .isEqualTo(4);
            ParkedEvent parked = replica.parked
                    .find(replica.parked.list(null, null, 1).getFirst().id())
                    .orElseThrow();
            assertThat(parked.payload()).hasSize(1024);
            assertThat(parked.reason())
                    .contains(
                            "10485760 bytes", "limit is 1048576", HexFormat.of().formatHex(Sha256.of(huge)));
            assertThat(replica.parked.redrive(parked.id()).outcome()).isEqualTo(Outcome.STILL_PARKED);
        }
    }

    /** Puts all records of a partition into one batch. */
    private static KafkaProducer<byte[], byte[]> producer(String codec, Map<String, Object> further) {
        var settings = new HashMap<>(further);
        settings.putAll(Map.of(
                "bootstrap.servers",
                BROKER.bootstrapServers(),
                "compression.type",
                codec,
                "linger.ms",
                60_000,
                "batch.size",
                16 * MIB,
                "max.request.size",
                64 * MIB,
                "buffer.memory",
                64 * MIB));
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }
}
