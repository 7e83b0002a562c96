package dev.paysaga.saga.repair.internal;

import dev.paysaga.saga.inbox.internal.Position;
import dev.paysaga.saga.repair.internal.RepairTopic.Message;
import dev.paysaga.wire.internal.TopicState;
import java.time.Duration;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records that Kafka has lost before a consumer group read them, with all of the consumer's decisions about them.
 *
 * @param since the group had processed all that was published before this time
 * @param request its id in the repair topic
 */
record Gap(UUID id, String topic, Cause cause, Instant since, Instant foundAt, UUID request, State state, Loss loss) {

    static final int MOST_RESENDS = 2;

    /** Between two services. It matters only after a truncation, when offsets are ambiguous. */
    static final Duration CLOCK_DIFFERENCE = Duration.ofMinutes(5);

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
        /** Reported: no outbox has all its events, or Kafka keeps losing them. */
        LOST
    }

    /** Why the wait has ended. */
    enum Outcome {
        ANSWERED,
        NO_OUTBOX,
        DENIED,
        SILENCE,
        REPEATED
    }

    /**
     * @param from the first lost offset of each affected partition; null for the whole topic
     * @param ends of the topic when the group continued. Unread records before them that are deleted belong to the same loss
     */
    record Loss(@Nullable Map<Integer, Long> from, int resends, Map<Integer, Long> ends) {}

    record Finding(Cause cause, Set<Integer> partitions) {}

    /** Kafka has refused a consumer's fetch at this offset, while its position had this generation. */
    record Refusal(long generation, long offset) {}

    /**
     * @param isOpen whether systems without an outbox write to the topic
     * @param responses null if the service may not ask
     * @param topic null while one of its offsets is unknown
     */
    record Facts(
            boolean isOpen,
            @Nullable List<Resend> responses,
            boolean overdue,
            @Nullable TopicState topic) {}

    /**
     * @param outcome null if there is nothing to release or report
     * @param resend at which the partitions continue
     */
    record Step(
            Gap gap, @Nullable Outcome outcome, @Nullable Resend resend) {}

    /**
     * Compares a group's positions in one topic with the broker's offsets. An end below a position proves no truncation: an admin client
     * may have it from a deposed leader (KAFKA-17663).
     *
     * @param positions by partition; read before the topic, like the refusals
     */
    static Optional<Finding> find(Map<Integer, Position> positions, Map<Integer, Refusal> refusals, TopicState topic) {
        BiPredicate<Integer, Position> ofOtherTopic = (partition, at) -> topic.differsFrom(at.topicId())
                || (!TopicState.isKnown(at.topicId()) && partition >= topic.partitions())
                || (at.topicId() == null && at.next() > topic.ends().getOrDefault(partition, Long.MAX_VALUE));
        if (positions.entrySet().stream().anyMatch(at -> ofOtherTopic.test(at.getKey(), at.getValue()))) {
            return Optional.of(new Finding(
                    Cause.RECREATED,
                    IntStream.range(0, topic.partitions()).boxed().collect(Collectors.toSet())));
        }
        BiPredicate<Integer, Position> truncated = (partition, at) -> refusals.get(partition) instanceof Refusal refusal
                && refusal.generation() == at.generation()
                && refusal.offset() >= topic.firsts().getOrDefault(partition, Long.MAX_VALUE);
        BiPredicate<Integer, Position> deleted =
                (partition, at) -> at.next() < topic.firsts().getOrDefault(partition, 0L);
        return finding(Cause.TRUNCATED, positions, truncated).or(() -> finding(Cause.DELETED, positions, deleted));
    }

    private static Optional<Finding> finding(
            Cause cause, Map<Integer, Position> positions, BiPredicate<Integer, Position> affected) {
        Set<Integer> partitions = positions.entrySet().stream()
                .filter(at -> !at.getValue().held() && affected.test(at.getKey(), at.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return partitions.isEmpty() ? Optional.empty() : Optional.of(new Finding(cause, partitions));
    }

    /** Joins this new gap to the topic's latest one, if that still waits or is the same loss. */
    Gap following(Gap latest) {
        Map<Integer, Long> from = loss.from();
        Loss before = latest.loss;
        boolean sameLoss = cause == Cause.DELETED
                && from != null
                && from.entrySet().stream()
                        .anyMatch(at -> at.getValue() < before.ends().getOrDefault(at.getKey(), 0L));
        if (latest.state != State.WAITING && !sameLoss) {
            return this;
        }
        Map<Integer, Long> both = from == null || before.from() == null
                ? null
                : Stream.concat(from.entrySet().stream(), before.from().entrySet().stream())
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::min));
        boolean newPartition = both != null
                && before.from() != null
                && both.size() > before.from().size();
        var joined = new Loss(both, cause == Cause.DELETED && !newPartition ? before.resends() : 0, Map.of());
        Instant earlier = since.isBefore(latest.since) ? since : latest.since;
        return new Gap(
                latest.id,
                topic,
                cause == Cause.DELETED ? latest.cause : cause,
                earlier,
                foundAt,
                request,
                state,
                joined);
    }

    /** What the repair topic should have for this gap. */
    Optional<Message> requestOf(String group) {
        boolean truncated = cause == Cause.TRUNCATED;
        Instant before = truncated ? since.minus(CLOCK_DIFFERENCE) : null;
        return (state == State.WAITING || state == State.UNANSWERED) && loss.resends() < MOST_RESENDS
                ? Optional.of(new Message(request, group, topic, truncated, null, loss.from(), before))
                : Optional.empty();
    }

    /** @param newRequest used if the gap asks again */
    Step on(Facts facts, UUID newRequest) {
        List<Resend> responses = Objects.requireNonNullElse(facts.responses(), List.of());
        var unchanged = new Step(this, null, null);
        if (state != State.WAITING) {
            return after(responses) == state ? unchanged : end(after(responses), loss, Outcome.ANSWERED, null);
        }
        if (facts.isOpen()) {
            return end(State.LOST, loss, Outcome.NO_OUTBOX, null);
        }
        if (responses.isEmpty() && loss.resends() < MOST_RESENDS) {
            Outcome outcome = facts.responses() == null ? Outcome.DENIED : Outcome.SILENCE;
            return outcome == Outcome.DENIED || facts.overdue()
                    ? end(State.UNANSWERED, loss, outcome, null)
                    : unchanged;
        }
        if (!(facts.topic() instanceof TopicState present)) {
            return unchanged;
        }

        var counted = new Loss(loss.from(), Math.min(loss.resends() + 1, MOST_RESENDS), present.ends());
        for (Resend resend : responses) {
            if (resend.isRetainedIn(
                    loss.from() == null ? present : present.only(loss.from().keySet()))) {
                return end(after(responses), counted, Outcome.ANSWERED, resend);
            }
        }
        var again = new Loss(loss.from(), counted.resends(), Map.of());
        return counted.resends() < MOST_RESENDS
                ? new Step(new Gap(id, topic, cause, since, foundAt, newRequest, state, again), null, null)
                : end(State.LOST, counted, Outcome.REPEATED, null);
    }

    private Step end(State next, Loss known, Outcome outcome, @Nullable Resend resend) {
        return new Step(new Gap(id, topic, cause, since, foundAt, request, next, known), outcome, resend);
    }

    /** The state after these responses, once the partitions go on. A topic with several publishers gets several. */
    private State after(List<Resend> responses) {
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
