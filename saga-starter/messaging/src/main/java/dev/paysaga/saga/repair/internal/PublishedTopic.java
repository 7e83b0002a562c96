package dev.paysaga.saga.repair.internal;

import dev.paysaga.saga.repair.internal.RepairTopic.Message;
import dev.paysaga.saga.repair.internal.Scope.Checkpoint;
import dev.paysaga.wire.internal.TopicState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The publisher's decisions about one topic. It is idle, or a resend is due. The state is in memory only: a loss is marked as repaired,
 * and a request is answered, after Kafka has acknowledged all rows, so the next leader continues or repeats an interrupted resend.
 *
 * @param job the resend that is due, or else the latest one
 * @param done null until Kafka has all rows of the job
 * @param deletions in a row, each soon after the one before
 */
record PublishedTopic(@Nullable Job job, @Nullable Resend done, int deletions, Instant deletedAt) {

    static final PublishedTopic IDLE = new PublishedTopic(null, null, 0, Instant.EPOCH);

    /** Three of Kafka's default intervals between checks of the retention. */
    private static final Duration SAME_LOSS = Duration.ofMinutes(15);

    /** @param found the topic when its loss was found */
    record Job(Scope scope, Set<UUID> requests, TopicState found) {}

    /**
     * A row of {@code outbox_topics}.
     *
     * @param keptFrom by partition, the offset of the first record that the topic should still have
     * @param age of the row
     */
    record Expected(String topicId, List<Long> keptFrom, Duration age) {

        /** The first deleted offsets of the partitions that lack records. */
        Map<Integer, Long> deletedFrom(TopicState topic) {
            var from = new HashMap<>(topic.firsts());
            from.replaceAll((partition, first) -> partition < keptFrom.size() ? keptFrom.get(partition) : 0);
            from.entrySet().removeIf(kept -> kept.getValue() >= topic.firsts().getOrDefault(kept.getKey(), 0L));
            return from;
        }
    }

    /**
     * @param deleted the first offsets of records that were deleted, and not by the topic's retention
     * @param requests those without a response
     */
    record Facts(
            TopicState topic,
            boolean recreated,
            Map<Integer, Long> deleted,
            List<Message> requests,
            List<Checkpoint> checkpoints,
            Instant now) {}

    record Step(PublishedTopic next, List<Message> responses) {}

    @Nullable
    Job due() {
        return done == null ? job : null;
    }

    /** The job may be one of an earlier leader. */
    PublishedTopic sending(Job begun) {
        return new PublishedTopic(begun, null, deletions, deletedAt);
    }

    PublishedTopic sent(Resend resend) {
        return new PublishedTopic(job, resend, deletions, deletedAt);
    }

    /** To be called while no resend is due. */
    Step on(Facts facts) {
        TopicState topic = facts.topic();
        Scope wanted = facts.recreated() ? Scope.ALL : null;
        int count = deletions;
        Instant at = deletedAt;
        if (!facts.recreated() && !facts.deleted().isEmpty()) {
            count = facts.now().isAfter(deletedAt.plus(SAME_LOSS)) ? 1 : deletions + 1;
            at = facts.now();
            if (count <= Gap.MOST_RESENDS) {
                wanted = Scope.from(facts.deleted(), Instant.MAX, facts.checkpoints(), topic.partitions())
                        .upTo(topic.firsts(), facts.checkpoints());
            }
        }

        var responses = new ArrayList<Message>();
        var waiting = new HashSet<UUID>();
        for (Message request : facts.requests()) {
            Instant before = Objects.requireNonNullElse(request.before(), Instant.MAX);
            Scope needed = request.from() == null
                    ? Scope.ALL
                    : Scope.from(request.from(), before, facts.checkpoints(), topic.partitions());
            if (job != null && done != null && serves(job, done, request, needed, topic)) {
                responses.add(request.answeredBy(done));
            } else {
                wanted = needed.and(wanted);
                waiting.add(request.request());
            }
        }
        Job next = wanted == null ? job : new Job(wanted, waiting, topic);
        return new Step(new PublishedTopic(next, wanted == null ? done : null, count, at), responses);
    }

    /** A request gets its own resend as the response even if Kafka has lost it: the consumer counts the attempts. */
    private static boolean serves(Job job, Resend done, Message request, Scope needed, TopicState topic) {
        return job.requests().contains(request.request())
                || (!request.truncated()
                        && done.isRetainedIn(topic)
                        && job.scope().and(needed).equals(job.scope()));
    }
}
