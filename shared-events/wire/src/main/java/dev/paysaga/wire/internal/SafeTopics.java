package dev.paysaga.wire.internal;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.TopicConfig;

/** Gives new topics settings that lose no event, regardless of the broker's defaults. */
public final class SafeTopics {

    /** Assumed of a broker that does not show its defaults. */
    private static final Config WORST_DEFAULTS = new Config(List.of(
            new ConfigEntry(TopicConfig.RETENTION_BYTES_CONFIG, "0"),
            new ConfigEntry(TopicConfig.RETENTION_MS_CONFIG, "0"),
            new ConfigEntry(TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, "true")));

    private SafeTopics() {}

    /** Adds only the settings whose defaults are unsafe, because hosted brokers refuse some. A trial creation shows the defaults. */
    public static NewTopic of(Admin admin, NewTopic topic, Duration outboxRetention) throws InterruptedException {
        var settings = new HashMap<>(Objects.requireNonNullElse(topic.configs(), Map.<String, String>of()));
        settings.put(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE);
        var safe = new NewTopic(topic.name(), topic.numPartitions(), topic.replicationFactor()).configs(settings);

        CreateTopicsResult trial = admin.createTopics(
                List.of(safe), new CreateTopicsOptions().validateOnly(true).timeoutMs(10_000));
        TopicRetention inherited;
        try {
            inherited = TopicRetention.of(
                    topic.name(),
                    trial.config(topic.name()).get(),
                    trial.replicationFactor(topic.name()).get());
        } catch (ExecutionException hidden) {
            // The creation itself reports any other cause.
            inherited = TopicRetention.of(
                    topic.name(), WORST_DEFAULTS, topic.replicationFactor() > 0 ? topic.replicationFactor() : 2);
        }
        settings.putAll(inherited.corrections(outboxRetention));
        return safe.configs(settings);
    }
}
