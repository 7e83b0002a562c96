package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.internal.Gaps;
import dev.paysaga.saga.inbox.internal.Position;
import dev.paysaga.wire.CloudEventHeaders;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognizes records that a lane reads again, as after a reset of its group's offsets, although the inbox may have purged their ids. The
 * stored position proves that they were processed. Younger ones are left to the inbox, so that a reset can deliver ignored events.
 *
 * @param generation of the position that a partition was placed by
 * @param inboxSince the inbox has the events of all sagas that began after this time
 */
record ForgottenRecords(Gaps.Watch positions, ToLongFunction<TopicPartition> generation, Supplier<Instant> inboxSince) {

    /** For a purge while the poll is processed, and for the producer's clock. */
    private static final Duration MARGIN = Duration.ofHours(1);

    /** A UUID of version 7 or 8, which the inbox purges by its time. */
    private static final Pattern DATED_ID =
            Pattern.compile("\\p{XDigit}{8}-\\p{XDigit}{4}-[78]\\p{XDigit}{3}-\\p{XDigit}{4}-\\p{XDigit}{12}");

    private static final Logger log = LoggerFactory.getLogger(ForgottenRecords.class);

    /** Asks the database only if the poll seems to repeat records. */
    List<ConsumerRecord<byte[], byte[]>> removeFrom(List<ConsumerRecord<byte[], byte[]>> poll) {
        Map<TopicPartition, Position> known = positions.known();
        if (poll.stream().noneMatch(record -> wasProcessed(record, known))) {
            return poll;
        }

        // The database may have gone back in time since the last read.
        Map<TopicPartition, Position> stored = positions.read();
        Instant since = inboxSince.get();
        Instant now = Instant.now();
        List<ConsumerRecord<byte[], byte[]>> left = poll.stream()
                .filter(record -> !wasProcessed(record, stored) || isRemembered(record, since, now))
                .toList();
        if (left.size() < poll.size()) {
            log.info(
                    "Passed over {} records that were processed before and are older than the inbox",
                    poll.size() - left.size());
        }
        return left;
    }

    /** Another generation means that the offsets may now be those of other records, as in a recreated topic. */
    private boolean wasProcessed(ConsumerRecord<?, ?> record, Map<TopicPartition, Position> stored) {
        var partition = new TopicPartition(record.topic(), record.partition());
        return stored.get(partition) instanceof Position position
                && record.offset() < position.next()
                && position.generation() == generation.applyAsLong(partition);
    }

    /** Whether the inbox would still have the record's id. A time in the future does not tell its age. */
    static boolean isRemembered(ConsumerRecord<?, ?> record, Instant inboxSince, Instant now) {
        Header header = record.headers().lastHeader(CloudEventHeaders.ID);
        String id = header == null || header.value() == null ? "" : new String(header.value(), StandardCharsets.UTF_8);
        Instant began = Instant.ofEpochMilli(
                DATED_ID.matcher(id).matches()
                        ? Math.min(EventIds.time(UUID.fromString(id)), record.timestamp())
                        : record.timestamp());
        return began.isAfter(inboxSince.plus(MARGIN)) && began.isBefore(now.plus(MARGIN));
    }
}
