package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.saga.inbox.Participant;
import dev.paysaga.saga.recovery.ConsumedLog;
import dev.paysaga.saga.relay.internal.TopicStates;
import dev.paysaga.wire.CloudEventHeaders;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionOperations;

/** Gives a recovery access to the topics, positions and inbox of the lanes. */
final class LaneRecovery implements ConsumedLog {

    private final Set<String> topics = new HashSet<>();
    private final List<LanePositions> positions = new ArrayList<>();
    private final InboxProcessor processor;
    private final JdbcOperations jdbc;
    private final TopicStates states;
    private final @Nullable CatchUp catchUp;

    /** @param catchUp null if this replica's consumers are disabled */
    LaneRecovery(
            SagaProperties properties,
            Participant<?> participant,
            InboxProcessor processor,
            JdbcOperations jdbc,
            TopicStates states,
            @Nullable CatchUp catchUp) {
        participant.topics().forEach((lane, ofLane) -> {
            topics.addAll(ofLane);
            positions.add(new LanePositions(jdbc, LaneContainers.group(properties, lane)));
        });
        this.processor = processor;
        this.jdbc = jdbc;
        this.states = states;
        this.catchUp = catchUp;
    }

    @Override
    public Set<String> topics() {
        return topics;
    }

    /** Leaves out positions that Kafka's present records do not belong to. The consumers may be disabled, and not have noticed that. */
    @Override
    public Map<TopicPartition, Long> positions() {
        var stored = new HashMap<TopicPartition, Position>();
        positions.forEach(lane -> stored.putAll(lane.stored()));
        var next = new HashMap<TopicPartition, Long>();
        stored.forEach((partition, position) -> next.put(partition, position.next()));
        states.read(topics)
                .forEach((topic, state) -> Gap.find(GroupPositions.of(topic, stored), state)
                        .ifPresent(gap ->
                                gap.partitions().forEach(number -> next.remove(new TopicPartition(topic, number)))));
        return next;
    }

    @Override
    public List<ConsumerRecord<byte[], byte[]>> parked(Collection<String> keys) {
        return jdbc.query(
                """
                select topic, partition, "offset", convert_to(key, 'UTF8'), payload, convert_to(event_id::text, 'UTF8')
                from parked_events where closed_at is null and key = any(?)
                """,
                (row, number) -> {
                    var record = new ConsumerRecord<>(
                            row.getString(1), row.getInt(2), row.getLong(3), row.getBytes(4), row.getBytes(5));
                    record.headers().add(CloudEventHeaders.ID, row.getBytes(6));
                    return record;
                },
                (Object) keys.toArray(String[]::new));
    }

    @Override
    public Map<UUID, SpecificRecord> decode(List<ConsumerRecord<byte[], byte[]>> records) {
        return processor.decode(records);
    }

    @Override
    public void markProcessed(List<ConsumerRecord<byte[], byte[]>> records, Set<UUID> causes) {
        processor.markProcessed(records, causes);
    }

    @Override
    public void catchUp(TransactionOperations transaction) {
        if (catchUp != null) {
            catchUp.toEnds(transaction);
        }
    }
}
