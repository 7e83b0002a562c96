package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.saga.inbox.Participant;
import dev.paysaga.saga.inbox.internal.Gaps;
import dev.paysaga.saga.recovery.ConsumedLog;
import dev.paysaga.wire.CloudEventHeaders;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Gives a recovery access to the topics, positions and inbox of the lanes.
 *
 * @param catchUp null if this replica's consumers are disabled
 */
record LaneRecovery(
        SagaProperties properties,
        Participant<?> participant,
        InboxProcessor processor,
        JdbcOperations jdbc,
        Gaps gaps,
        @Nullable CatchUp catchUp)
        implements ConsumedLog {

    @Override
    public Set<String> topics() {
        return participant.topics().values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    @Override
    public Map<TopicPartition, Long> positions() {
        var next = new HashMap<TopicPartition, Long>();
        participant
                .topics()
                .forEach((lane, topics) ->
                        next.putAll(gaps.validOffsets(LaneContainers.group(properties, lane), topics)));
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
