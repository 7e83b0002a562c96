package dev.paysaga.wire.internal;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.TopicConfig;

/**
 * The settings by which Kafka removes a topic's records.
 *
 * @param bytes for each partition; negative for no limit
 * @param millis negative for no limit
 */
public record TopicRetention(String topic, boolean compacted, long bytes, long millis) {

    private static final Duration KAFKA_DEFAULT = Duration.ofDays(7);

    static TopicRetention of(String topic, Config config) {
        return new TopicRetention(
                topic,
                value(config, TopicConfig.CLEANUP_POLICY_CONFIG, "").contains(TopicConfig.CLEANUP_POLICY_COMPACT),
                Long.parseLong(value(config, TopicConfig.RETENTION_BYTES_CONFIG, "-1")),
                Long.parseLong(value(config, TopicConfig.RETENTION_MS_CONFIG, "-1")));
    }

    private static String value(Config config, String name, String otherwise) {
        ConfigEntry entry = config.get(name);
        return entry == null || entry.value() == null ? otherwise : entry.value();
    }

    /** Whether Kafka keeps every record of this age. */
    public boolean keeps(Duration age) {
        return problem(age).isEmpty();
    }

    /** Why the topic can lose events that an outbox still has, with the command that corrects it. */
    public Optional<String> problem(Duration outboxRetention) {
        var corrections = new LinkedHashMap<String, String>();
        if (compacted) {
            corrections.put("is compacted", "cleanup.policy=delete");
        }
        if (bytes >= 0) {
            corrections.put("is limited to " + bytes + " bytes per partition", "retention.bytes=-1");
        }
        if (millis >= 0 && millis <= outboxRetention.toMillis()) {
            corrections.put(
                    "keeps records no longer than the outbox does (retention.ms=" + millis + ")",
                    "retention.ms="
                            + Math.max(
                                    KAFKA_DEFAULT.toMillis(),
                                    outboxRetention.plusDays(1).toMillis()));
        }
        if (corrections.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("The topic " + topic + " " + String.join(" and ", corrections.keySet())
                + ", so Kafka can delete unread events. Run: kafka-configs.sh --bootstrap-server BROKER --alter --topic "
                + topic
                + " --add-config " + String.join(",", corrections.values()));
    }
}
