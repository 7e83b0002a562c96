package dev.paysaga.saga.datasource;

import com.zaxxer.hikari.HikariDataSource;
import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.idempotency.IdempotencyProperties;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Properties;
import javax.sql.DataSource;
import org.flywaydb.core.api.callback.Callback;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Connection pools behind one {@link DataSource}, with the settings {@code spring.datasource} and
 * {@code spring.datasource.hikari}. Backs off if the service has a data source of its own.
 */
@AutoConfiguration(before = DataSourceAutoConfiguration.class)
@ConditionalOnMissingBean(DataSource.class)
@EnableConfigurationProperties(DataSourceProperties.class)
public final class LaneDataSourceAutoConfiguration {

    /** The socket time-out, as a multiple of {@link #idleTransactionTimeout}. */
    private static final int SOCKET_TIMEOUT_FACTOR = 3;

    /** The driver's property for session settings. */
    private static final String OPTIONS = PGProperty.OPTIONS.getName();

    /** Requests fail after this time while the database is away. Hikari's default is 30 s. */
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(5);

    /** Spring Boot's own bean of this type backs off together with its pool. What connects beside the pool needs one. */
    @Bean
    @ConditionalOnMissingBean
    JdbcConnectionDetails jdbcConnectionDetails(DataSourceProperties properties) {
        return new Configured(properties);
    }

    @Bean
    PoolRoutingDataSource dataSource(SagaProperties saga, JdbcConnectionDetails details, Environment environment) {
        HikariDataSource compensation = pool(details, environment);
        compensation.setMaximumPoolSize(saga.consumer().compensationPool());
        compensation.setMinimumIdle(1);
        compensation.setPoolName(saga.serviceName() + "-compensation");
        HikariDataSource main = pool(details, environment);
        if (main.getPoolName() == null) {
            main.setPoolName(saga.serviceName());
        }
        return new PoolRoutingDataSource(main, compensation);
    }

    private static HikariDataSource pool(JdbcConnectionDetails details, Environment environment) {
        HikariDataSource pool = new ReplicatedCommitPool();
        pool.setJdbcUrl(details.getJdbcUrl());
        pool.setUsername(details.getUsername());
        pool.setPassword(details.getPassword());
        pool.setDriverClassName(details.getDriverClassName());
        pool.setExceptionOverride(new ReadOnlyEviction());
        pool.setConnectionTimeout(CONNECTION_TIMEOUT.toMillis());
        Binder.get(environment).bind("spring.datasource.hikari", Bindable.ofInstance(pool));
        Duration idle = idleTransactionTimeout(environment);
        addOption(pool, "-c idle_in_transaction_session_timeout=" + idle.toMillis());
        Properties connection = pool.getDataSourceProperties();
        // Without it the driver would wait without end for a server whose machine is gone. It must be longer than a
        // statement waits for the locks of an idle transaction.
        connection.putIfAbsent("socketTimeout", Long.toString(SOCKET_TIMEOUT_FACTOR * Math.max(1, idle.toSeconds())));
        connection.putIfAbsent("tcpKeepAlive", "true");
        // The driver's default accepts a standby, such as the former primary after a failover.
        connection.putIfAbsent("targetServerType", "primary");
        return pool;
    }

    /**
     * After this time the server ends an idle transaction, and with it the locks of a replica that was paused. It is the lease of
     * an idempotency key, so that a request that takes over the key gets the locks soon after.
     */
    private static Duration idleTransactionTimeout(Environment environment) {
        return Binder.get(environment)
                .bindOrCreate("saga.idempotency", IdempotencyProperties.class)
                .lease();
    }

    /**
     * Puts the option before those that the service sets, since the server uses the last of two. Options in the URL take
     * precedence over the properties, and the last one in the URL counts.
     */
    private static void addOption(HikariDataSource pool, String option) {
        Properties connection = pool.getDataSourceProperties();
        String url = pool.getJdbcUrl();
        @Nullable Properties parts = url == null ? null : Driver.parseURL(url, connection);
        String own = parts == null ? connection.getProperty(OPTIONS) : parts.getProperty(OPTIONS);
        String all = own == null ? option : option + " " + own;
        connection.setProperty(OPTIONS, all);
        if (parts != null && url.contains(OPTIONS + "=")) {
            pool.setJdbcUrl(url + "&" + OPTIONS + "=" + URLEncoder.encode(all, StandardCharsets.UTF_8));
        }
    }

    @Bean
    Callback migrationTimeout() {
        return new MigrationTimeout();
    }

    /** Connection details from {@code spring.datasource}. */
    private record Configured(DataSourceProperties properties) implements JdbcConnectionDetails {

        @Override
        public String getJdbcUrl() {
            return properties.determineUrl();
        }

        @Override
        public @Nullable String getUsername() {
            return properties.determineUsername();
        }

        @Override
        public @Nullable String getPassword() {
            return properties.determinePassword();
        }

        @Override
        public String getDriverClassName() {
            return properties.determineDriverClassName();
        }
    }
}
