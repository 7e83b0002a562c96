package dev.paysaga.saga.inbox.kafka;

import static java.util.Objects.requireNonNull;

import dev.paysaga.saga.inbox.DatabaseBehind;
import dev.paysaga.saga.inbox.PollPosition;
import dev.paysaga.saga.inbox.kafka.LanePositions.Step;
import dev.paysaga.saga.inbox.keys.HandlerThreads;
import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The partitions whose events go to {@link HandlerThreads}, and finish in any order after their poll.
 *
 * <p>A position is stored later than the events that it passes. A failover in between could lose them, and leave the position. So each
 * partition belongs to one <em>run</em> of the database, between two of its starts: in another run, no event is handled and no position
 * is stored until the partition is read again from its stored position.
 */
final class HandlerPartitions implements LaneProgress.Unfinished {

    /** A rebalance or a shutdown waits for an event until it has run so long. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(3);

    private static final Logger log = LoggerFactory.getLogger(HandlerPartitions.class);

    private final Set<String> topics;
    private final HandlerThreads threads;
    private final LanePositions positions;
    private final Map<TopicPartition, Reading> readings = new ConcurrentHashMap<>();

    /** @param run is set by the first transaction */
    private record Reading(long from, AtomicReference<@Nullable String> run) {

        boolean belongsTo(String present) {
            return run.compareAndSet(null, present) || present.equals(run.get());
        }
    }

    HandlerPartitions(Set<String> topics, HandlerThreads threads, LanePositions positions) {
        this.topics = topics;
        this.threads = threads;
        this.positions = positions;
    }

    HandlerThreads threads() {
        return threads;
    }

    boolean contains(String topic) {
        return topics.contains(topic);
    }

    /**
     * Passes the records of these partitions to the threads, and returns the others.
     *
     * @param steps of the poll that has these records
     */
    List<ConsumerRecord<byte[], byte[]>> take(List<ConsumerRecord<byte[], byte[]>> records, List<Step> steps) {
        var guards = new HashMap<TopicPartition, PollPosition>();
        for (Step step : steps) {
            if (contains(step.partition().topic())) {
                Reading reading = readings.computeIfAbsent(
                        step.partition(), any -> new Reading(step.confirmed(), new AtomicReference<>()));
                guards.put(step.partition(), guard(step, reading));
            }
        }
        threads.add(
                records.stream().filter(record -> contains(record.topic())).toList(),
                record -> requireNonNull(guards.get(new TopicPartition(record.topic(), record.partition()))));
        return records.stream().filter(record -> !contains(record.topic())).toList();
    }

    private PollPosition guard(Step step, Reading reading) {
        return new PollPosition() {
            @Override
            public void compare() {
                new RoundTrip(positions.jdbc()).write(this::compare);
            }

            @Override
            public void compare(RoundTrip trip) {
                Pending<List<String>> run = positions.runUnlessBehind(step, trip);
                trip.afterwards(() -> {
                    if (run.get().stream().noneMatch(reading::belongsTo)) {
                        throw new DatabaseBehind(Map.of(step.partition(), step.confirmed()), Instant.now());
                    }
                });
            }

            @Override
            public void store(RoundTrip trip) {}
        };
    }

    /** The offset that the database had when the partition's present reading began; null if there is none. */
    @Nullable
    Long readFrom(TopicPartition partition) {
        return readings.get(partition) instanceof Reading reading ? reading.from() : null;
    }

    @Override
    public Step limit(Step step) {
        // In this order, so that the run covers all events that the position passes.
        long next = Math.min(step.next(), threads.firstUnfinished(step.partition()));
        String run = readings.get(step.partition()) instanceof Reading reading
                ? reading.run().get()
                : null;
        return new Step(step.partition(), step.generation(), Math.min(step.confirmed(), next), next, run);
    }

    @Override
    public void inOtherRun(TopicPartition partition) {
        threads.displace(partition);
    }

    @Override
    public void stop(Collection<TopicPartition> partitions) {
        threads.stop(partitions, PATIENCE);
    }

    @Override
    public void handOver(Consumer<?, ?> consumer, Map<TopicPartition, OffsetAndMetadata> stored) {
        try {
            consumer.commitSync(stored, COMMIT_TIMEOUT);
        } catch (KafkaException e) {
            log.debug("Could not commit the offsets {}; the next consumer reads a few events again", stored, e);
        }
    }

    @Override
    public void drop(Collection<TopicPartition> partitions) {
        threads.drop(partitions);
        partitions.forEach(readings::remove);
    }
}
