package dev.paysaga.saga.repair.internal;

import dev.paysaga.saga.outbox.internal.RunningTime;
import dev.paysaga.saga.relay.internal.Resends;
import dev.paysaga.saga.repair.internal.PublishedTopic.Job;
import dev.paysaga.wire.internal.TopicState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Selects and marks the rows that one back-fill resends. It is used by the back-fill's thread only. */
final class ResendPlan implements Resends.Plan {

    /** A back-fill of more rows delays new events as a repair does, and so is reported as one. */
    private static final int LONG_BACK_FILL = 1_000;

    private static final JsonMapper JSON = JsonMapper.shared();

    /**
     * The resend of one topic. Its JSON is read by other releases, so components can only be added.
     *
     * @param before the topic before the first row was sent
     * @param oldest when the oldest of the rows sent so far was created
     */
    record Topic(
            String name,
            Job job,
            Scope scope,
            TopicState before,
            @Nullable Instant oldest) {

        /** Whether a topic in this state still has the rows sent so far, and puts their keys into the same partitions. */
        boolean canContinueIn(TopicState now) {
            return now.partitions() == before.partitions()
                    && resend("", Instant.EPOCH).isRetainedIn(now);
        }

        Resend resend(String source, Instant completeSince) {
            return new Resend(source, before.id(), before.ends(), completeSince, oldest);
        }
    }

    private final Map<String, Topic> topics = new HashMap<>();
    private final boolean continues;
    private final RunningTime time;
    private final Runnable delays;
    private final Consumer<Topic> resent;
    private long rows;

    /**
     * @param delays is called repeatedly while the back-fill is long
     * @param resent is called for each topic when Kafka has all rows
     */
    ResendPlan(List<Topic> topics, boolean continues, RunningTime time, Runnable delays, Consumer<Topic> resent) {
        topics.forEach(topic -> this.topics.put(topic.name, topic));
        this.continues = continues;
        this.time = time;
        this.delays = delays;
        this.resent = resent;
    }

    /** The topics of a {@link #description}; null if it cannot be read. */
    static @Nullable List<Topic> parse(String description) {
        try {
            return List.of(JSON.readValue(description, Topic[].class));
        } catch (JacksonException e) {
            return null;
        }
    }

    @Override
    public String description() {
        return JSON.writeValueAsString(topics.values());
    }

    @Override
    public boolean continues() {
        return continues;
    }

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

    /** Consumers write notices while they work through rows with the header {@link Resend#RESENT}. */
    @Override
    public Map<String, String> add(String topic, Instant created) {
        boolean isLong = ++rows > LONG_BACK_FILL;
        if (isLong) {
            delays.run();
        }
        if (!(topics.get(topic) instanceof Topic lost)) {
            return isLong ? Map.of(Resend.RESENT, "true") : Map.of();
        }
        if (lost.oldest == null || created.isBefore(lost.oldest)) {
            topics.put(topic, new Topic(topic, lost.job, lost.scope, lost.before, created));
        }
        return time.sentBy(created) instanceof Instant sent
                ? Map.of(Resend.RESENT, "true", Resend.FIRST_SENT_BY, sent.toString())
                : Map.of(Resend.RESENT, "true");
    }

    @Override
    public void done() {
        topics.values().forEach(resent);
    }
}
