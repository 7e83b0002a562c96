package dev.paysaga.saga.relay;

import io.debezium.config.Configuration;
import io.debezium.connector.common.CdcSourceTaskContext;
import io.debezium.connector.postgresql.PostgresConnectorConfig;
import io.debezium.connector.postgresql.PostgresConnectorTask;
import io.debezium.connector.postgresql.PostgresSchema;
import io.debezium.connector.postgresql.connection.PostgresConnection;
import io.debezium.connector.postgresql.connection.ReplicationConnection;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Debezium's task for PostgreSQL on an {@link OutboxReplicationConnection}. Public only because Debezium creates it by reflection; not
 * for applications.
 */
public final class OutboxTask extends PostgresConnectorTask {

    private @Nullable Configuration configuration;

    /** For Debezium. */
    public OutboxTask() {}

    @Override
    public CdcSourceTaskContext<PostgresConnectorConfig> preStart(Configuration config) {
        configuration = config;
        return super.preStart(config);
    }

    @Override
    protected ReplicationConnection buildReplicationConnection(
            PostgresConnection jdbc, PostgresSchema schema, PostgresConnectorConfig config) throws SQLException {
        Configuration settings = Objects.requireNonNull(configuration);
        ChangeStream stream = ChangeStream.running(settings.getString(ChangeStream.NAME));
        PostgresConnectorConfig waitable = config;
        if (!settings.hasKey("database.socketFactory")) {
            // Only for this connection. Debezium opens others, which need no special sockets.
            waitable = new PostgresConnectorConfig(settings.edit()
                    .with("driver.socketFactory", WaitableSocketFactory.class.getName())
                    .with("driver.socketFactoryArg", stream.name)
                    .build());
        }
        return new OutboxReplicationConnection(super.buildReplicationConnection(jdbc, schema, waitable), stream);
    }
}
