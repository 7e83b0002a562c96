package dev.paysaga.saga.repair.internal;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.internal.Position;
import dev.paysaga.wire.CloudEventHeaders;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Recognizes resent events that a group has processed although its inbox has forgotten them. A publisher that was stopped for weeks
 * still has them, and so does any publisher for a late event of an old saga.
 *
 * @param inboxSince the inbox has the ids of all sagas that began after this time
 * @param processedUpTo by topic: the group has processed all that was published before this time
 * @param gaps are exceptions to that even if they are repaired, because another publisher of their topic may respond later
 */
record ForgottenRepeats(Instant inboxSince, Map<String, Instant> processedUpTo, List<Gap> gaps) {

    /** Between the databases of two services. */
    private static final Duration CLOCK_DIFFERENCE = Duration.ofMinutes(1);

    static final ForgottenRepeats NONE = new ForgottenRepeats(Instant.EPOCH, Map.of(), List.of());

    static ForgottenRepeats of(Instant inboxSince, Map<TopicPartition, Position> positions, List<Gap> gaps) {
        var processed = new HashMap<String, Instant>();
        positions.forEach(
                (partition, at) -> processed.merge(partition.topic(), at.readUpTo(), ForgottenRepeats::earlier));
        return new ForgottenRepeats(inboxSince, processed, gaps);
    }

    List<ConsumerRecord<byte[], byte[]>> removeFrom(List<ConsumerRecord<byte[], byte[]>> records) {
        return records.stream().filter(record -> !contains(record)).toList();
    }

    private boolean contains(ConsumerRecord<?, ?> record) {
        Instant firstSentBy = RecordHeaders.time(record, Resend.FIRST_SENT_BY);
        if (firstSentBy == null || firstSentBy.isAfter(processedUpTo.getOrDefault(record.topic(), Instant.EPOCH))) {
            return false;
        }
        Instant created = Objects.requireNonNullElse(RecordHeaders.time(record, CloudEventHeaders.TIME), Instant.EPOCH);
        if (gaps.stream()
                .anyMatch(gap -> gap.topic().equals(record.topic())
                        && firstSentBy.isAfter(gap.since())
                        && created.isBefore(gap.foundAt().plus(CLOCK_DIFFERENCE)))) {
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
