package dev.paysaga.saga.inbox.kafka;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of the takeover of a killed replica's partitions.
 *
 * @param quick Whether to use a session timeout of 2 seconds instead of 10, if the broker's group.min.session.timeout.ms allows it. Your
 *     own session.timeout.ms, heartbeat.interval.ms or group.protocol=consumer takes precedence.
 * @param singleReplica Whether this is the service's only replica. The quick session then lasts 3 seconds, with fewer heartbeats.
 */
@ConfigurationProperties("saga.takeover")
record TakeoverProperties(
        @DefaultValue("false") boolean quick,
        @DefaultValue("false") boolean singleReplica) {

    /** Whether the consumers should be quick to read another replica's partitions. */
    boolean expectsTakeover() {
        return quick && !singleReplica;
    }
}
