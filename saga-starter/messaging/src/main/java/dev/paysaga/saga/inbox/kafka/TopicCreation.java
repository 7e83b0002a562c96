package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.inbox.FailureClassifier;
import dev.paysaga.wire.AdminClients;
import dev.paysaga.wire.internal.SafeTopics;
import dev.paysaga.wire.internal.TopicRetention;
import dev.paysaga.wire.internal.TopicStates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the topics that a service writes to and consumes, with the configured number of partitions. If the broker created them
 * with the first record, it would use its own default, and a later correction would move keys to other partitions.
 *
 * <p>They get {@linkplain SafeTopics settings that lose no event}. So do the existing topics that the service writes to.
 *
 * <p>Topics to which others write get {@code message.timestamp.type=LogAppendTime}. Kafka deletes records by their timestamp, and
 * one from a sender that writes seconds instead of milliseconds would be deleted within minutes.
 *
 * @param topics those that must exist
 * @param owned those of them that this service writes to, and may configure
 * @param open tells whether others write to a topic, too
 */
record TopicCreation(
        Map<String, Object> adminSettings,
        Set<String> topics,
        Collection<String> owned,
        Predicate<String> open,
        int partitions,
        short replicationFactor,
        Duration outboxRetention,
        TopicStates states) {

    private static final int TIMEOUT_SECONDS = 10;

    private static final String TIMESTAMP_TYPE = TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG;
    private static final String LOG_APPEND_TIME = "LogAppendTime";

    private static final Logger log = LoggerFactory.getLogger(TopicCreation.class);

    /** @throws KafkaException if the broker cannot be reached or refuses */
    void run() throws InterruptedException {
        try (Admin admin = AdminClients.create(adminSettings)) {
            Set<String> existing = admin.listTopics().names().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            for (var creation :
                    admin.createTopics(missing(admin, existing)).values().entrySet()) {
                create(creation.getKey(), creation.getValue());
            }
            correct(admin, false);
            for (String topic : owned) {
                if (existing.contains(topic) && open.test(topic)) {
                    useLogAppendTime(admin, topic);
                }
            }
        } catch (ExecutionException | TimeoutException e) {
            throw new KafkaException("could not create topics: " + e.getMessage(), e);
        }
    }

    /** Creates topics that were deleted while the service runs, as when Kafka has lost its data. */
    void runIfAnyIsMissing() {
        try {
            if (!states.missing(topics).isEmpty()) {
                run();
            }
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /** Logs in, and asks whether the missing topics may be created and the unsafe ones corrected. It changes none. */
    void checkAccess() throws InterruptedException, ExecutionException {
        try (var clients = new AdminClients(adminSettings)) {
            Admin admin = clients.shared();
            List<NewTopic> missing = missing(admin, admin.listTopics().names().get());
            var validations = admin.createTopics(missing, new CreateTopicsOptions().validateOnly(true))
                    .values();
            var denied = new TreeSet<String>();
            for (var validation : validations.entrySet()) {
                try {
                    validation.getValue().get();
                } catch (ExecutionException e) {
                    if (e.getCause() instanceof AuthorizationException) {
                        denied.add(validation.getKey());
                    } else if (!(e.getCause() instanceof TopicExistsException)) {
                        throw e;
                    }
                }
            }
            if (!denied.isEmpty()) {
                throw new AuthorizationException(
                        "the topics " + denied + " are missing or hidden, and no ACL allows CREATE on them");
            }
            correct(admin, true);
        }
    }

    private List<NewTopic> missing(Admin admin, Set<String> existing) throws InterruptedException {
        var missing = new ArrayList<NewTopic>();
        for (String topic : topics) {
            if (!existing.contains(topic)) {
                Map<String, String> settings = open.test(topic) ? Map.of(TIMESTAMP_TYPE, LOG_APPEND_TIME) : Map.of();
                missing.add(SafeTopics.of(
                        admin, new NewTopic(topic, partitions, replicationFactor).configs(settings), outboxRetention));
            }
        }
        return missing;
    }

    /**
     * Compaction is never turned off: Kafka would then delete the old records that it has kept.
     *
     * @throws AuthorizationException if a topic stays unsafe
     */
    private void correct(Admin admin, boolean trial) throws InterruptedException, ExecutionException {
        for (TopicRetention topic : states.retentions(owned)) {
            String problem = topic.problem(outboxRetention).orElse(null);
            if (problem == null) {
                continue;
            }
            if (topic.compacted()) {
                throw new AuthorizationException(problem);
            }
            Map<String, String> corrections = topic.corrections(outboxRetention);
            Collection<AlterConfigOp> changes = corrections.entrySet().stream()
                    .map(setting -> new AlterConfigOp(
                            new ConfigEntry(setting.getKey(), setting.getValue()), AlterConfigOp.OpType.SET))
                    .toList();
            try {
                admin.incrementalAlterConfigs(
                                Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic.topic()), changes),
                                new AlterConfigsOptions().validateOnly(trial).timeoutMs(TIMEOUT_SECONDS * 1_000))
                        .all()
                        .get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof PolicyViolationException
                        || e.getCause() instanceof InvalidConfigurationException
                        || e.getCause() instanceof AuthorizationException) {
                    throw new AuthorizationException(
                            "Kafka refuses the correction, which needs ALTER_CONFIGS. " + problem);
                }
                throw e;
            }
            if (!trial) {
                log.info("Set {} on topic {}, so that it loses no event", corrections, topic.topic());
            }
        }
    }

    /** Only warns if the broker refuses: the service works without it. */
    private static void useLogAppendTime(Admin admin, String topic) throws InterruptedException {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try {
            Config settings = Objects.requireNonNull(admin.describeConfigs(List.of(resource))
                    .all()
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .get(resource));
            ConfigEntry present = settings.get(TIMESTAMP_TYPE);
            if (present == null || !LOG_APPEND_TIME.equals(present.value())) {
                var change =
                        new AlterConfigOp(new ConfigEntry(TIMESTAMP_TYPE, LOG_APPEND_TIME), AlterConfigOp.OpType.SET);
                admin.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                        .all()
                        .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
                log.info("Set {}={} on topic {}", TIMESTAMP_TYPE, LOG_APPEND_TIME, topic);
            }
        } catch (ExecutionException | TimeoutException e) {
            log.warn(
                    "Could not set {}={} on topic {}. Kafka deletes its records by the clocks of their senders; set it by hand: {}",
                    TIMESTAMP_TYPE,
                    LOG_APPEND_TIME,
                    topic,
                    FailureClassifier.withCause(e));
        }
    }

    private void create(String topic, KafkaFuture<Void> creation)
            throws InterruptedException, ExecutionException, TimeoutException {
        try {
            creation.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            log.info("Created topic {} with {} partitions", topic, partitions);
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
    }

    /** The settings can contain passwords. */
    @Override
    public String toString() {
        return "TopicCreation" + topics;
    }
}
