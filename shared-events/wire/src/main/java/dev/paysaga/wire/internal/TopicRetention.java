package dev.paysaga.wire.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.TopicConfig;

/**
 * The settings by which Kafka removes, loses or refuses a topic's records.
 *
 * @param bytes for each partition; negative for no limit
 * @param millis negative for no limit
 * @param uncleanElection whether a replica that lacks records can become the leader, after which the others drop them, too
 * @param singleCopy whether one of three or more replicas is enough to acknowledge a record
 * @param largestBatch in bytes
 */
public record TopicRetention(
        String topic,
        boolean compacted,
        long bytes,
        long millis,
        boolean uncleanElection,
        boolean singleCopy,
        int largestBatch) {

    private static final Duration KAFKA_DEFAULT = Duration.ofDays(7);

    /** @param replicas of each partition */
    public static TopicRetention of(String topic, Config config, int replicas) {
        return new TopicRetention(
                topic,
                value(config, TopicConfig.CLEANUP_POLICY_CONFIG, "").contains(TopicConfig.CLEANUP_POLICY_COMPACT),
                Long.parseLong(value(config, TopicConfig.RETENTION_BYTES_CONFIG, "-1")),
                Long.parseLong(value(config, TopicConfig.RETENTION_MS_CONFIG, "-1")),
                Boolean.parseBoolean(value(config, TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, "false"))
                        && replicas > 1,
                replicas >= 3 && Integer.parseInt(value(config, TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "1")) < 2,
                Integer.parseInt(value(config, TopicConfig.MAX_MESSAGE_BYTES_CONFIG, "1048588")));
    }

    private static String value(Config config, String name, String otherwise) {
        ConfigEntry entry = config.get(name);
        return entry == null || entry.value() == null ? otherwise : entry.value();
    }

    /** Whether Kafka's own cleanup spares every record of this age. */
    public boolean keeps(Duration age) {
        return !compacted && bytes < 0 && !expiresWithin(age);
    }

    private record Fault(String description, String setting, String correctValue) {}

    private List<Fault> faults(Duration outboxRetention) {
        var faults = new ArrayList<Fault>();
        if (compacted) {
            faults.add(new Fault("is compacted", TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE));
        }
        if (bytes >= 0) {
            faults.add(new Fault(
                    "is limited to " + bytes + " bytes per partition", TopicConfig.RETENTION_BYTES_CONFIG, "-1"));
        }
        if (expiresWithin(outboxRetention)) {
            faults.add(new Fault(
                    "keeps records no longer than the outbox does (retention.ms=" + millis + ")",
                    TopicConfig.RETENTION_MS_CONFIG,
                    Long.toString(Math.max(
                            KAFKA_DEFAULT.toMillis(),
                            outboxRetention.plusDays(1).toMillis()))));
        }
        if (uncleanElection) {
            faults.add(new Fault(
                    "allows unclean leader election", TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, "false"));
        }
        if (singleCopy) {
            faults.add(new Fault(
                    "acknowledges a record that has only one copy", TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "2"));
        }
        return faults;
    }

    /** The settings with which the topic would lose no event that an outbox still has; empty if it needs none. */
    public Map<String, String> corrections(Duration outboxRetention) {
        var settings = new LinkedHashMap<String, String>();
        faults(outboxRetention).forEach(fault -> settings.put(fault.setting(), fault.correctValue()));
        return settings;
    }

    /** Why the topic can lose events that an outbox still has, with the command that corrects it. */
    public Optional<String> problem(Duration outboxRetention) {
        List<Fault> faults = faults(outboxRetention);
        if (faults.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("The topic " + topic + " "
                + faults.stream().map(Fault::description).collect(Collectors.joining(" and "))
                + ", so Kafka can lose unread events. Run: "
                + command(faults.stream()
                        .map(fault -> fault.setting() + "=" + fault.correctValue())
                        .collect(Collectors.joining(","))));
    }

    private boolean expiresWithin(Duration age) {
        return millis >= 0 && millis <= age.toMillis();
    }

    private String command(String settings) {
        return "kafka-configs.sh --bootstrap-server BROKER --alter --topic " + topic + " --add-config " + settings;
    }
}
