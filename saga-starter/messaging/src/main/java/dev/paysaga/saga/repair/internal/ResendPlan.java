package dev.paysaga.saga.repair.internal;

import dev.paysaga.saga.outbox.internal.RunningTime;
import dev.paysaga.wire.internal.TopicState;
import java.time.Instant;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Selects and marks the rows of one topic's resend. */
public final class ResendPlan {

    final String topic;
    final Scope scope;
    final TopicState before;
    final RunningTime time;

    @Nullable
    Instant oldest;

    ResendPlan(String topic, Scope scope, TopicState before, RunningTime time) {
        this.topic = topic;
        this.scope = scope;
        this.before = before;
        this.time = time;
    }

    public String topic() {
        return topic;
    }

    /** For the table {@code outbox}. The name of an existing topic needs no escaping. */
    public String condition() {
        Object until = scope.until().equals(Instant.MAX) ? "infinity" : scope.until();
        return "topic = '%s' and tx >= '%s' and created_at <= '%s'".formatted(topic, scope.fromTx(), until);
    }

    /** Whether Kafka's default partitioner sends this key to a partition that has lost records. */
    public boolean includes(@Nullable String key) {
        return key == null
                || scope.partitions() == null
                || scope.partitions().contains(Utils.toPositive(Utils.murmur2(Utils.utf8(key))) % before.partitions());
    }

    /** Notes that a row is sent, and returns its additional headers. */
    public Map<String, String> add(Instant created) {
        oldest = oldest == null || created.isBefore(oldest) ? created : oldest;
        return time.sentBy(created) instanceof Instant sent
                ? Map.of(Resend.RESENT, "true", Resend.FIRST_SENT_BY, sent.toString())
                : Map.of(Resend.RESENT, "true");
    }
}
