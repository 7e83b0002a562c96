package dev.paysaga.saga.idempotency;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of the Idempotency-Key layer.
 *
 * @param enabled Whether POST requests need an Idempotency-Key. Without it, only the unique indexes of business numbers prevent
 *     a second effect.
 * @param lease How long a request can hold its key before a retry can take over. Also how long PostgreSQL
 *     lets a transaction of this service be idle.
 * @param retention How long a response is kept after the request was completed.
 * @param cleanUpInterval How often expired keys are deleted.
 */
@ConfigurationProperties("saga.idempotency")
public record IdempotencyProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("30s") Duration lease,
        @DefaultValue("24h") Duration retention,
        @DefaultValue("1m") Duration cleanUpInterval) {

    public IdempotencyProperties {
        if (lease.toSeconds() < 1) {
            throw new IllegalArgumentException("saga.idempotency.lease must be at least 1s");
        }
        if (retention.compareTo(lease) <= 0) {
            throw new IllegalArgumentException("saga.idempotency.retention must be longer than saga.idempotency.lease");
        }
    }
}
