package dev.paysaga.saga.repair.internal;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.internal.Position;
import dev.paysaga.saga.repair.internal.Gap.Cause;
import dev.paysaga.saga.repair.internal.Gap.Finding;
import dev.paysaga.saga.repair.internal.Gap.Loss;
import dev.paysaga.saga.repair.internal.Gap.Refusal;
import dev.paysaga.saga.repair.internal.PositionChanges.End;
import dev.paysaga.wire.internal.TopicState;
import dev.paysaga.wire.internal.TopicStates;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Keeps the stored positions of a consumer group true to its topics. Each partition gets a position with the topic's id. A position that
 * no longer fits opens a {@link Gap}, and its partition is held until {@link GapRepair} releases it.
 */
final class GroupPositions {

    private static final Logger log = LoggerFactory.getLogger(GroupPositions.class);

    final String group;
    final Set<String> topics;
    private final Consumer<String> topicReplaced;
    private final TopicStates states;
    private final TransactionOperations transaction;
    final PositionChanges changes;
    final GapTable gaps;

    private final Map<TopicPartition, Refusal> refusals = new ConcurrentHashMap<>();
    private final Object reading = new Object();
    volatile Map<TopicPartition, Position> known = Map.of();
    volatile List<End> ends = List.of();

    /** @param topicReplaced called when a topic begins to use its offsets again, in the transaction that notes it */
    GroupPositions(String group, Set<String> topics, Consumer<String> topicReplaced, GapWatch service) {
        this.group = group;
        this.topics = Set.copyOf(topics);
        this.topicReplaced = topicReplaced;
        this.states = service.states;
        this.transaction = service.transaction;
        this.changes = new PositionChanges(service.jdbc, group);
        this.gaps = new GapTable(service.jdbc, group);
    }

    Map<TopicPartition, Position> read() {
        synchronized (reading) {
            Map<TopicPartition, Position> stored = changes.stored();
            stored.keySet().removeIf(partition -> !topics.contains(partition.topic()));
            known = Map.copyOf(stored);
            return known;
        }
    }

    synchronized Map<TopicPartition, Position> inspect() {
        var refused = Map.copyOf(refusals);
        Map<TopicPartition, Position> before = read();
        Map<String, TopicState> present = states.read(topics);
        boolean changed = false;
        for (var topic : present.entrySet()) {
            changed |=
                    inspect(topic.getKey(), of(topic.getKey(), before), of(topic.getKey(), refused), topic.getValue());
        }
        noteEnds(before, present);
        // A new position may have a gap at once, and a topic may have gaps of two kinds.
        return changed ? inspect() : before;
    }

    /**
     * Asks the broker only if the positions do not fit these topics. They were read before the positions, so they prove no gap.
     *
     * @param observed a moment ago, for all groups of the service
     */
    synchronized Map<TopicPartition, Position> inspectUnlessFitting(Map<String, TopicState> observed) {
        if (observed.keySet().containsAll(topics)) {
            Map<TopicPartition, Position> stored = read();
            if (topics.stream().allMatch(topic -> fits(topic, of(topic, stored), observed.get(topic)))) {
                noteEnds(stored, observed);
                return stored;
            }
        }
        return inspect();
    }

    private boolean fits(String topic, Map<Integer, Position> positions, @Nullable TopicState state) {
        return state != null
                && Gap.find(positions, of(topic, refusals), state).isEmpty()
                && missing(positions, state).isEmpty()
                && haveIds(positions, state)
                && positions.values().stream().noneMatch(Position::held);
    }

    private void noteEnds(Map<TopicPartition, Position> positions, Map<String, TopicState> present) {
        var reached = new ArrayList<End>();
        positions.forEach((partition, position) -> {
            if (present.get(partition.topic()) instanceof TopicState topic
                    && topic.ends().get(partition.partition()) instanceof Long end) {
                reached.add(new End(partition, position.generation(), end));
            }
        });
        ends = List.copyOf(reached);
    }

    void refused(TopicPartition partition, long generation, long offset) {
        refusals.put(partition, new Refusal(generation, offset));
    }

    /** Returns whether positions have changed. */
    private boolean inspect(
            String topic, Map<Integer, Position> positions, Map<Integer, Refusal> refused, TopicState state) {
        Finding finding = Gap.find(positions, refused, state).orElse(null);
        if (finding != null) {
            // The offsets may be those of a topic that was created after its id was read.
            if (finding.cause() != Cause.TRUNCATED || hasId(topic, state.id())) {
                open(topic, finding, positions, state);
            }
            return true;
        }
        List<Integer> missing = missing(positions, state);
        if (missing.isEmpty() && haveIds(positions, state)) {
            return false;
        }
        complete(topic, missing, positions, state);
        return true;
    }

    private static List<Integer> missing(Map<Integer, Position> positions, TopicState state) {
        return IntStream.range(0, state.partitions())
                .filter(partition -> !positions.containsKey(partition))
                .boxed()
                .toList();
    }

    private static boolean haveIds(Map<Integer, Position> positions, TopicState state) {
        return positions.values().stream()
                .allMatch(at -> TopicState.isKnown(at.topicId()) || state.id().equals(at.topicId()));
    }

    private boolean hasId(String topic, String id) {
        return states.read(List.of(topic)).get(topic) instanceof TopicState state
                && state.id().equals(id);
    }

    /**
     * A partition that was added to a known topic is read from its beginning: the group's offset may be from after the backup that this
     * database was restored from. Other partitions without a position begin where the group is.
     */
    private void complete(String topic, List<Integer> missing, Map<Integer, Position> positions, TopicState state) {
        int highest = positions.keySet().stream().max(Integer::compare).orElse(Integer.MAX_VALUE);
        Map<Integer, Start> starts = starts(
                topic, missing.stream().filter(number -> number <= highest).toList(), state);
        transaction.executeWithoutResult(status -> {
            changes.lock(topic);
            changes.adopt(topic, state.id());
            for (int number : missing) {
                Start start = starts.getOrDefault(number, new Start(0, readUpTo(positions.values())));
                changes.add(new TopicPartition(topic, number), state.id(), start.next(), start.readUpTo());
            }
            if (!missing.isEmpty() && missing.getLast() > highest) {
                // Keys have moved between partitions, so only their times give the order of unread events.
                changes.catchUpTo(topic, state);
                log.info("Topic {} has {} partitions now; {} reads the new ones too", topic, state.partitions(), group);
            }
        });
    }

    private record Start(long next, Instant readUpTo) {}

    /** At the group's offset, or else at the first record. With records to read, the group is known to be only as far as the oldest. */
    private Map<Integer, Start> starts(String topic, List<Integer> numbers, TopicState state) {
        if (numbers.isEmpty()) {
            return Map.of();
        }
        Map<TopicPartition, Long> committed = states.committed(group);
        var oldest = states.firstSince(
                topic,
                numbers.stream()
                        .filter(number -> state.ends().getOrDefault(number, 0L) > 0)
                        .toList(),
                Instant.EPOCH);
        var starts = new HashMap<Integer, Start>();
        for (int number : numbers) {
            var partition = new TopicPartition(topic, number);
            long first = state.firsts().getOrDefault(number, 0L);
            long next = committed.getOrDefault(partition, first);
            Instant readUpTo = Instant.EPOCH;
            if (next >= state.ends().getOrDefault(number, 0L)) {
                readUpTo = Instant.now();
            } else if (next >= first && oldest.get(number) instanceof ListOffsetsResultInfo record) {
                readUpTo = Instant.ofEpochMilli(record.timestamp());
            }
            starts.put(number, new Start(next, readUpTo));
        }
        return starts;
    }

    private void open(String topic, Finding finding, Map<Integer, Position> positions, TopicState state) {
        Cause cause = finding.cause();
        Instant since = readUpTo(
                cause != Cause.DELETED
                        ? positions.values()
                        : finding.partitions().stream().map(positions::get).toList());
        var from = new TreeMap<Integer, Long>();
        finding.partitions()
                .forEach(number -> from.put(
                        number,
                        switch (cause) {
                            case RECREATED -> 0L;
                            case DELETED ->
                                Objects.requireNonNull(positions.get(number)).next();
                            case TRUNCATED -> state.ends().getOrDefault(number, 0L);
                        }));
        if (cause == Cause.TRUNCATED) {
            states.firstSince(topic, from.keySet(), since.minus(Gap.CLOCK_DIFFERENCE))
                    .forEach((number, first) -> from.put(number, first.offset()));
        }
        var loss = new Loss(cause == Cause.RECREATED ? null : from, 0, Map.of());
        Instant now = Instant.now();
        var found = new Gap(
                EventIds.next(now.toEpochMilli()),
                topic,
                cause,
                since,
                now,
                UUID.randomUUID(),
                Gap.State.WAITING,
                loss);

        transaction.executeWithoutResult(status -> {
            if (cause != Cause.DELETED) {
                topicReplaced.accept(topic);
            }
            if (hasMoved(cause, positions, changes.lock(topic), finding.partitions())) {
                status.setRollbackOnly();
                return;
            }
            UUID gap = gaps.open(found);
            if (cause == Cause.RECREATED) {
                changes.delete(topic);
            }
            from.forEach((number, offset) -> {
                var partition = new TopicPartition(topic, number);
                changes.add(partition, state.id(), 0, since);
                changes.set(partition, Math.max(offset, state.firsts().getOrDefault(number, 0L)), gap);
            });
            log.warn(
                    "{}: {} may lack events of topic {} since {}. Its partitions {} wait until they are published again",
                    cause.text,
                    group,
                    topic,
                    since,
                    finding.partitions());
        });
    }

    /** Whether another replica has acted on the positions, or a lane has passed records that seemed to be unread. */
    private static boolean hasMoved(
            Cause cause, Map<Integer, Position> read, Map<Integer, Position> locked, Set<Integer> affected) {
        return read.entrySet().stream()
                .anyMatch(before -> !(locked.get(before.getKey()) instanceof Position now)
                        || now.generation() != before.getValue().generation()
                        || (cause == Cause.DELETED
                                && affected.contains(before.getKey())
                                && now.next() != before.getValue().next()));
    }

    private static Instant readUpTo(Collection<? extends @Nullable Position> positions) {
        return positions.stream()
                .map(position -> position == null ? Instant.EPOCH : position.readUpTo())
                .min(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    private static <T> Map<Integer, T> of(String topic, Map<TopicPartition, T> positions) {
        var ofTopic = new HashMap<Integer, T>();
        positions.forEach((partition, position) -> {
            if (partition.topic().equals(topic)) {
                ofTopic.put(partition.partition(), position);
            }
        });
        return ofTopic;
    }
}
