package dev.paysaga.wire.internal;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.TopicConfig;

/**
 * The settings by which Kafka removes a topic's records.
 *
 * @param bytes for each partition; negative for no limit
 * @param millis negative for no limit
 * @param uncleanElection whether a replica that lacks records can become the leader, after which the others drop them, too
 */
public record TopicRetention(String topic, boolean compacted, long bytes, long millis, boolean uncleanElection) {

    private static final Duration KAFKA_DEFAULT = Duration.ofDays(7);

    /** @param replicated whether a partition has several replicas; only asked if that matters */
    static TopicRetention of(String topic, Config config, BooleanSupplier replicated) {
        return new TopicRetention(
                topic,
                value(config, TopicConfig.CLEANUP_POLICY_CONFIG, "").contains(TopicConfig.CLEANUP_POLICY_COMPACT),
                Long.parseLong(value(config, TopicConfig.RETENTION_BYTES_CONFIG, "-1")),
                Long.parseLong(value(config, TopicConfig.RETENTION_MS_CONFIG, "-1")),
                Boolean.parseBoolean(value(config, TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, "false"))
                        && replicated.getAsBoolean());
    }

    private static String value(Config config, String name, String otherwise) {
        ConfigEntry entry = config.get(name);
        return entry == null || entry.value() == null ? otherwise : entry.value();
    }

    /** Whether Kafka's own cleanup spares every record of this age. */
    public boolean keeps(Duration age) {
        return !compacted && bytes < 0 && !expiresWithin(age);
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
        if (expiresWithin(outboxRetention)) {
            corrections.put(
                    "keeps records no longer than the outbox does (retention.ms=" + millis + ")",
                    "retention.ms="
                            + Math.max(
                                    KAFKA_DEFAULT.toMillis(),
                                    outboxRetention.plusDays(1).toMillis()));
        }
        if (uncleanElection) {
            corrections.put("allows unclean leader election", "unclean.leader.election.enable=false");
        }
        if (corrections.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("The topic " + topic + " " + String.join(" and ", corrections.keySet())
                + ", so Kafka can lose unread events. Run: " + command(String.join(",", corrections.values())));
    }

    private boolean expiresWithin(Duration age) {
        return millis >= 0 && millis <= age.toMillis();
    }

    private String command(String settings) {
        return "kafka-configs.sh --bootstrap-server BROKER --alter --topic " + topic + " --add-config " + settings;
    }
}
