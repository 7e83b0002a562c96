package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.relay.internal.Resend;
import dev.paysaga.saga.relay.internal.TopicState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Records that Kafka has lost before a consumer group read them, with the rules that find and judge such a loss.
 *
 * @param since the group had processed all that was published before this time
 * @param request its id in the repair topic
 */
record Gap(UUID id, String topic, Cause cause, Instant since, Instant foundAt, UUID request, State state) {

    enum Cause {
        DELETED("Kafka deleted records before they were read"),
        TRUNCATED("Kafka lost its latest records"),
        RECREATED("The topic was deleted and created again");

        final String text;

        Cause(String text) {
            this.text = text;
        }
    }

    enum State {
        /** Its partitions are held. */
        WAITING,
        /** No publisher responded in time. It is reported, and can still be repaired. */
        UNANSWERED,
        REPAIRED,
        /** Reported: no outbox has all its events. */
        LOST
    }

    record Finding(Cause cause, Set<Integer> partitions) {}

    /**
     * Compares a group's positions in one topic with the broker's offsets.
     *
     * @param positions by partition; read before the topic, or a position could have passed its end since
     */
    static Optional<Finding> find(Map<Integer, Position> positions, TopicState topic) {
        BiPredicate<Integer, Position> beyondEnd =
                (partition, at) -> at.next() > topic.ends().getOrDefault(partition, Long.MAX_VALUE);
        BiPredicate<Integer, Position> ofOtherTopic = (partition, at) -> at.topicId() == null
                ? partition >= topic.partitions() || beyondEnd.test(partition, at)
                : !at.topicId().equals(topic.id());
        if (positions.entrySet().stream().anyMatch(at -> ofOtherTopic.test(at.getKey(), at.getValue()))) {
            return Optional.of(new Finding(
                    Cause.RECREATED,
                    IntStream.range(0, topic.partitions()).boxed().collect(Collectors.toSet())));
        }
        return finding(Cause.TRUNCATED, positions, beyondEnd)
                .or(() -> finding(
                        Cause.DELETED,
                        positions,
                        (partition, at) -> at.next() < topic.firsts().getOrDefault(partition, 0L)));
    }

    private static Optional<Finding> finding(
            Cause cause, Map<Integer, Position> positions, BiPredicate<Integer, Position> affected) {
        Set<Integer> partitions = positions.entrySet().stream()
                .filter(at -> !at.getValue().held() && affected.test(at.getKey(), at.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return partitions.isEmpty() ? Optional.empty() : Optional.of(new Finding(cause, partitions));
    }

    /** The state after these responses, once the partitions go on. A topic with several publishers gets several. */
    State after(List<Resend> responses) {
        if (state == State.LOST || lostUntil(responses).isPresent()) {
            return State.LOST;
        }
        return responses.isEmpty() && state != State.REPAIRED ? State.UNANSWERED : State.REPAIRED;
    }

    /** The end of the period that an outbox no longer has; empty if these responses cover the gap. */
    Optional<Instant> lostUntil(List<Resend> responses) {
        return responses.stream()
                .map(Resend::completeSince)
                .filter(since::isBefore)
                .max(Instant::compareTo);
    }

    /** Whether an event that stands before a resend is part of it, and so must not overtake the lost events of its key. */
    static boolean isPartOf(Resend resend, @Nullable String source, @Nullable Instant time) {
        return Objects.equals(source, resend.source())
                && time != null
                && resend.oldest() != null
                && !time.isBefore(resend.oldest());
    }
}
