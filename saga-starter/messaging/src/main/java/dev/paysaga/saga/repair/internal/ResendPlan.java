package dev.paysaga.saga.repair.internal;

import dev.paysaga.saga.outbox.internal.RunningTime;
import dev.paysaga.saga.relay.internal.Resends;
import dev.paysaga.wire.internal.TopicState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Selects and marks the rows that one back-fill resends.
 *
 * @param resent is called for each topic when Kafka has all rows
 */
record ResendPlan(Map<String, Topic> topics, Consumer<Topic> resent) implements Resends.Plan {

    /** @param oldest when the oldest of the rows sent so far was created */
    record Topic(
            String name, Scope scope, TopicState before, RunningTime time, AtomicReference<@Nullable Instant> oldest) {}

    @Override
    public List<String> conditions() {
        return topics.values().stream().map(ResendPlan::condition).toList();
    }

    /** The name of an existing topic needs no escaping. */
    private static String condition(Topic lost) {
        Object until = lost.scope.until().equals(Instant.MAX) ? "infinity" : lost.scope.until();
        return "topic = '%s' and tx >= '%s' and created_at <= '%s'".formatted(lost.name, lost.scope.fromTx(), until);
    }

    /** Whether Kafka's default partitioner sends this key to a partition that has lost records. */
    @Override
    public boolean includes(String topic, @Nullable String key) {
        if (key != null
                && topics.get(topic) instanceof Topic lost
                && lost.scope.partitions() instanceof Set<Integer> only) {
            return only.contains(Utils.toPositive(Utils.murmur2(Utils.utf8(key))) % lost.before.partitions());
        }
        return true;
    }

    @Override
    public Map<String, String> add(String topic, Instant created) {
        if (!(topics.get(topic) instanceof Topic lost)) {
            return Map.of();
        }
        lost.oldest.updateAndGet(oldest -> oldest == null || created.isBefore(oldest) ? created : oldest);
        return lost.time.sentBy(created) instanceof Instant sent
                ? Map.of(Resend.RESENT, "true", Resend.FIRST_SENT_BY, sent.toString())
                : Map.of(Resend.RESENT, "true");
    }

    @Override
    public void done() {
        topics.values().forEach(resent);
    }
}
