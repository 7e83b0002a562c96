package dev.paysaga.saga.relay;

import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Default log levels that hide repeated output of Debezium and Kafka, so that the relay's own log lines can be found. The service's
 * {@code logging.level} settings override them.
 */
public final class RelayLogging implements EnvironmentPostProcessor {

    private static final String LEVEL = "logging.level.";

    /** They log all their settings at each start, in hundreds of lines. */
    private static final String[] VERBOSE = {
        "io.debezium",
        "org.apache.kafka.connect",
        "org.apache.kafka.common.config",
        "org.apache.kafka.common.utils.AppInfoParser",
        "org.apache.kafka.common.utils.internals.AppInfoParser",
        "org.apache.kafka.common.telemetry"
    };

    /** They log the end of a stream with a stack trace each. The relay logs the reason in one line. */
    private static final String[] REDUNDANT = {
        "io.debezium.metrics.stats.MeasurementCollector",
        "io.debezium.pipeline.ErrorHandler",
        "io.debezium.embedded.async.AsyncEmbeddedEngine",
        "io.debezium.connector.postgresql.connection.PostgresReplicationConnection",
        "io.debezium.util.Threads"
    };

    /** They warn at each start that the connector is a subclass of Debezium's. */
    private static final String[] MISLEADING = {
        "io.debezium.snapshot.SnapshotLockProvider", "io.debezium.snapshot.SnapshotQueryProvider"
    };

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        Map<String, Object> levels = new TreeMap<>();
        for (String logger : VERBOSE) {
            levels.put(LEVEL + logger, "warn");
        }
        for (String logger : MISLEADING) {
            levels.put(LEVEL + logger, "error");
        }
        for (String logger : REDUNDANT) {
            levels.put(LEVEL + logger, "off");
        }
        environment.getPropertySources().addLast(new MapPropertySource("paysagaRelayLogging", levels));
    }
}
