package dev.paysaga.saga.inbox.kafka;

import static org.apache.kafka.clients.consumer.ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG;

import java.util.Collections;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.common.errors.InvalidSessionTimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.MessageListenerContainer;

/**
 * Gives a lane's consumers a short session timeout, until a broker refuses it. Only the attempt can tell: reading a broker's minimum
 * needs a cluster ACL, and the brokers differ during a rolling change.
 */
final class ShortSession {

    /** Kafka's default of 45 s would delay orders too long. */
    private static final String USUAL_TIMEOUT_MS = "10000";

    private static final Map<String, Object> SHORT =
            Map.of(SESSION_TIMEOUT_MS_CONFIG, "2000", HEARTBEAT_INTERVAL_MS_CONFIG, "400");

    /** Ends before a killed replica has started again, and tolerates the same pause of 1.6 s. */
    private static final Map<String, Object> OF_SINGLE_REPLICA =
            Map.of(SESSION_TIMEOUT_MS_CONFIG, "3000", HEARTBEAT_INTERVAL_MS_CONFIG, "1400");

    private static final Logger log = LoggerFactory.getLogger(ShortSession.class);

    private final ConsumerFactory<?, ?> consumers;
    private volatile boolean inUse;
    private volatile boolean refused;

    /** @param ofApplication its own consumer settings, which take precedence */
    ShortSession(ConsumerFactory<?, ?> consumers, TakeoverProperties takeover, Map<String, Object> ofApplication) {
        this.consumers = consumers;
        inUse = takeover.quick()
                && !isSetByBroker(ofApplication)
                && Collections.disjoint(ofApplication.keySet(), SHORT.keySet());
        if (inUse) {
            consumers.updateConfigs(takeover.singleReplica() ? OF_SINGLE_REPLICA : SHORT);
        }
    }

    static void addUsualTimeout(Map<String, Object> settings) {
        String heartbeat = String.valueOf(settings.getOrDefault(HEARTBEAT_INTERVAL_MS_CONFIG, 0))
                .strip();
        // Kafka refuses a session that is not longer than the heartbeat's interval.
        if (!isSetByBroker(settings) && Integer.parseInt(heartbeat) < Integer.parseInt(USUAL_TIMEOUT_MS)) {
            settings.putIfAbsent(SESSION_TIMEOUT_MS_CONFIG, USUAL_TIMEOUT_MS);
        }
    }

    /** Returns whether this failure of a poll is a refusal that {@link #fallBack} will end. */
    boolean recordRefusal(Exception failure) {
        boolean ours = inUse && failure instanceof InvalidSessionTimeoutException;
        if (ours) {
            refused = true;
        }
        return ours;
    }

    /** After a refusal, stops the container and returns true. Its next start uses the usual timeout. */
    boolean fallBack(MessageListenerContainer container) {
        if (!inUse || !refused) {
            return false;
        }
        log.warn(
                "Kafka refuses the short session of {}, so a dead replica is noticed after 10 s instead of 2."
                        + " Set group.min.session.timeout.ms=2000 on the brokers and restart this service, or remove saga.takeover.quick",
                container.getGroupId());
        container.stop();
        inUse = false;
        consumers.removeConfig(HEARTBEAT_INTERVAL_MS_CONFIG);
        consumers.updateConfigs(Map.of(SESSION_TIMEOUT_MS_CONFIG, USUAL_TIMEOUT_MS));
        return true;
    }

    /** With the group protocol {@code consumer} the broker sets the session time-out, and refuses clients that do. */
    private static boolean isSetByBroker(Map<String, Object> settings) {
        return GroupProtocol.CONSUMER
                .name()
                .equalsIgnoreCase(String.valueOf(settings.get(ConsumerConfig.GROUP_PROTOCOL_CONFIG))
                        .strip());
    }
}
