package dev.paysaga.saga.repair.internal;

import dev.paysaga.wire.internal.TopicState;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A service has published outbox rows of a topic again, in the order of each key.
 *
 * @param source {@code ce_source} of the service's events
 * @param topicId of the topic that got them
 * @param begins by partition, the offset from which they stand
 * @param completeSince the outbox has all events that were first published after this time
 * @param oldest {@code ce_time} of the oldest of them; null if there were none
 */
record Resend(
        String source,
        String topicId,
        Map<Integer, Long> begins,
        Instant completeSince,
        @Nullable Instant oldest) {

    /** Header of each event of a resend. */
    static final String RESENT = "paysaga_resent";

    /** Header of an older one: a time by which it had been published before, in RFC 3339. */
    static final String FIRST_SENT_BY = "paysaga_first_sent_by";

    /** A partition that was added later has them from its beginning. */
    long begin(int partition) {
        return begins.getOrDefault(partition, 0L);
    }

    /** Whether the topic still has all of them, as far as its offsets are known. */
    boolean isRetainedIn(TopicState topic) {
        return !topic.differsFrom(topicId)
                && topic.firsts().entrySet().stream().allMatch(first -> first.getValue() <= begin(first.getKey()))
                && topic.ends().entrySet().stream().allMatch(end -> end.getValue() >= begin(end.getKey()));
    }
}
