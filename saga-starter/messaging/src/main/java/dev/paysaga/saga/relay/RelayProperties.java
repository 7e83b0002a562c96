package dev.paysaga.saga.relay;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of the relay, which sends the outbox to Kafka.
 *
 * @param enabled Whether this process can relay.
 * @param username Database role with REPLICATION that reads the outbox and nothing else. Without it, the relay is off.
 * @param password Password of saga.relay.username.
 * @param slotName Name of the replication slot. If another database of the server has it, this database's oid is appended.
 * @param streamTimeout How long the replication connection may deliver nothing before it is replaced. Doubles with each
 *     consecutive time-out, and for the first connection after a start.
 * @param url Direct JDBC URL of the database, for the relay and migrations. Set it only if spring.datasource.url points to a
 *     pooler such as PgBouncer.
 */
@ConfigurationProperties("saga.relay")
public record RelayProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String username,
        @DefaultValue("") String password,
        @DefaultValue("paysaga_outbox") String slotName,
        @DefaultValue("30s") Duration streamTimeout,
        @Nullable String url) {

    /** How often a busy leader checks its lock and records how far the outbox is in Kafka. */
    static final Duration WATERMARK_INTERVAL = Duration.ofMillis(500);

    private static final Duration SHORTEST_QUIET_INTERVAL = Duration.ofSeconds(2);

    public RelayProperties {
        require(
                slotName.matches("[a-z0-9_]{1,63}"),
                "saga.relay.slot-name must be 1 to 63 lowercase letters, digits or underscores");
        require(
                streamTimeout.compareTo(WATERMARK_INTERVAL.plus(SHORTEST_QUIET_INTERVAL)) > 0,
                "saga.relay.stream-timeout must be longer than 2500ms");
    }

    /**
     * The time between two marks while no rows come. Marks are most of an idle relay's work, but they keep its lock, and prove that the
     * stream is alive.
     */
    Duration quietInterval() {
        Duration usual = SHORTEST_QUIET_INTERVAL.multipliedBy(2);
        boolean fits = streamTimeout.compareTo(WATERMARK_INTERVAL.plus(usual).multipliedBy(2)) > 0;
        return fits ? usual : SHORTEST_QUIET_INTERVAL;
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
