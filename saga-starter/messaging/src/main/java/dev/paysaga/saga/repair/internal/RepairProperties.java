package dev.paysaga.saga.repair.internal;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/**
 * Properties of the repair of events that Kafka has lost.
 *
 * @param topic Topic in which consumers ask for lost events and publishers respond; the same in all services. It is created with the
 *     first request.
 * @param timeout How long a partition waits for its lost events. After that a work order opens, and its later events are processed.
 */
@ConfigurationProperties("saga.repair")
public record RepairProperties(
        @DefaultValue("paysaga.repairs") String topic,
        @DefaultValue("10m") Duration timeout) {

    public RepairProperties {
        Assert.isTrue(
                topic.matches("[A-Za-z0-9._-]{1,249}"),
                "saga.repair.topic must be 1 to 249 letters, digits, dots, hyphens or underscores");
        Assert.isTrue(!timeout.isNegative(), "saga.repair.timeout must not be negative");
    }
}
