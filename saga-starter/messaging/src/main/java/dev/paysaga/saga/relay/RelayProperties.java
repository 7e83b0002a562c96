package dev.paysaga.saga.relay;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of the relay, which sends the outbox to Kafka.
 *
 * @param enabled Whether this process can relay.
 * @param username Database role with REPLICATION that reads the outbox and nothing else. Without it, the relay is off.
 * @param password Password of saga.relay.username.
 * @param slotName Name of the replication slot; unique on the database server.
 * @param pollInterval Has no effect: the relay waits for the write-ahead log without polling.
 * @param maxBatch Has no effect: the relay sends each row as soon as its transaction is visible.
 * @param watermarkInterval How often the leader checks its lock and records how far the outbox is in Kafka; every
 *     four seconds while the outbox is idle.
 * @param alarmAfter Lag at which the health of the relay becomes DOWN.
 * @param streamTimeout How long the replication connection may deliver nothing before it is replaced. Doubles with each
 *     consecutive time-out.
 * @param url Direct JDBC URL of the database, for the relay and migrations. Set it only if spring.datasource.url points to a
 *     pooler such as PgBouncer.
 */
@ConfigurationProperties("saga.relay")
public record RelayProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String username,
        @DefaultValue("") String password,
        @DefaultValue("paysaga_outbox") String slotName,
        @DefaultValue("10ms") Duration pollInterval,
        @DefaultValue("1") int maxBatch,
        @DefaultValue("500ms") Duration watermarkInterval,
        @DefaultValue("10s") Duration alarmAfter,
        @DefaultValue("30s") Duration streamTimeout,
        @Nullable String url) {

    private static final Duration SHORTEST_QUIET_INTERVAL = Duration.ofSeconds(2);

    @ConstructorBinding
    public RelayProperties {
        require(
                slotName.matches("[a-z0-9_]{1,63}"),
                "saga.relay.slot-name must be 1 to 63 lowercase letters, digits or underscores");
        require(
                watermarkInterval.isPositive() && watermarkInterval.compareTo(RelayLock.TIMEOUT) < 0,
                "saga.relay.watermark-interval must be above 0 and below 10s, after which an idle leader loses its lock");
        require(
                streamTimeout.compareTo(watermarkInterval.plus(SHORTEST_QUIET_INTERVAL)) > 0,
                "saga.relay.stream-timeout must be more than 2s longer than saga.relay.watermark-interval");
    }

    /** With the default stream time-out and without a pooler. */
    public RelayProperties(
            boolean enabled,
            @Nullable String username,
            String password,
            String slotName,
            Duration pollInterval,
            int maxBatch,
            Duration watermarkInterval,
            Duration alarmAfter) {
        this(
                enabled,
                username,
                password,
                slotName,
                pollInterval,
                maxBatch,
                watermarkInterval,
                alarmAfter,
                Duration.ofSeconds(30),
                null);
    }

    /**
     * The time between two marks while no rows come. Marks are most of an idle relay's work, but they keep its lock, and prove that the
     * stream is alive.
     */
    Duration quietInterval() {
        Duration usual = SHORTEST_QUIET_INTERVAL.multipliedBy(2);
        boolean fits = streamTimeout.compareTo(watermarkInterval.plus(usual).multipliedBy(2)) > 0;
        return fits ? usual : SHORTEST_QUIET_INTERVAL;
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
