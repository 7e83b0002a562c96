package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.internal.Resend;
import dev.paysaga.wire.CloudEventHeaders;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Recognizes resent events that a group has processed although its inbox has forgotten them. A publisher that was stopped for weeks
 * still has them, and so does any publisher for a late event of an old saga.
 *
 * @param inboxSince the inbox has the ids of all sagas that began after this time
 * @param processedUpTo by topic: the group has processed all that was published before this time
 */
record ForgottenRepeats(Instant inboxSince, Map<String, Instant> processedUpTo) {

    static final ForgottenRepeats NONE = new ForgottenRepeats(Instant.EPOCH, Map.of());

    /** @param gaps count even if they are repaired, because another publisher of their topic may respond later */
    static ForgottenRepeats of(Instant inboxSince, Map<TopicPartition, Position> positions, List<Gap> gaps) {
        var processed = new HashMap<String, Instant>();
        positions.forEach(
                (partition, at) -> processed.merge(partition.topic(), at.readUpTo(), ForgottenRepeats::earlier));
        gaps.forEach(gap -> processed.merge(gap.topic(), gap.since(), ForgottenRepeats::earlier));
        return new ForgottenRepeats(inboxSince, processed);
    }

    List<ConsumerRecord<byte[], byte[]>> removeFrom(List<ConsumerRecord<byte[], byte[]>> records) {
        return records.stream().filter(record -> !contains(record)).toList();
    }

    private boolean contains(ConsumerRecord<?, ?> record) {
        Instant firstSentBy = RecordHeaders.time(record, Resend.FIRST_SENT_BY);
        if (firstSentBy == null || firstSentBy.isAfter(processedUpTo.getOrDefault(record.topic(), Instant.EPOCH))) {
            return false;
        }
        try {
            UUID id = UUID.fromString(String.valueOf(RecordHeaders.text(record, CloudEventHeaders.ID)));
            return EventIds.time(id) < inboxSince.toEpochMilli();
        } catch (IllegalArgumentException notFromAnOutbox) {
            return false;
        }
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
