package dev.paysaga.saga.datasource;

import com.zaxxer.hikari.HikariDataSource;
import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.idempotency.IdempotencyProperties;
import dev.paysaga.saga.jdbc.MultiHostDriver;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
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
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.util.Assert;

/**
 * Connection pools behind one {@link DataSource}, with the settings {@code spring.datasource} and
 * {@code spring.datasource.hikari}. Backs off if the service has a data source of its own.
 */
@AutoConfiguration(before = DataSourceAutoConfiguration.class)
@ConditionalOnMissingBean(DataSource.class)
@EnableConfigurationProperties({DataSourceProperties.class, DatabaseProperties.class})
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
    StartGrace sagaStartGrace(Environment environment) {
        boolean ownTimeout = Binder.get(environment)
                .bind("spring.datasource.hikari.connection-timeout", String.class)
                .isBound();
        return new StartGrace(InstantSource.system(), !ownTimeout);
    }

    @Bean
    PoolRoutingDataSource dataSource(
            SagaProperties saga, JdbcConnectionDetails details, Environment environment, StartGrace grace) {
        HikariDataSource compensation = pool(details, environment);
        compensation.setMaximumPoolSize(saga.consumer().compensationPool());
        compensation.setMinimumIdle(1);
        compensation.setPoolName(saga.serviceName() + "-compensation");
        HikariDataSource main = pool(details, environment);
        if (main.getPoolName() == null) {
            main.setPoolName(saga.serviceName());
        }
        return new PoolRoutingDataSource(main, compensation, grace);
    }

    private static HikariDataSource pool(JdbcConnectionDetails details, Environment environment) {
        var pool = new ReplicatedCommitPool();
        pool.setJdbcUrl(details.getJdbcUrl());
        pool.setUsername(details.getUsername());
        pool.setPassword(details.getPassword());
        pool.setDriverClassName(details.getDriverClassName());
        pool.setExceptionOverride(new ReadOnlyEviction());
        pool.setConnectionTimeout(CONNECTION_TIMEOUT.toMillis());
        Binder.get(environment).bind("spring.datasource.hikari", Bindable.ofInstance(pool));
        if (Driver.class.getName().equals(pool.getDriverClassName()) && hasSeveralHosts(pool)) {
            pool.setDriverClassName(MultiHostDriver.class.getName());
        }
        boolean direct = directUrl(environment).isEmpty();
        boolean readCommitted = needsReadCommitted(environment);
        if (!direct || (readCommitted && maySetIsolation(pool))) {
            pool.adaptConnections(taken -> PoolerIsolation.perTransaction(taken, readCommitted));
        }
        Duration idle = idleTransactionTimeout(environment);
        if (direct) {
            addOption(pool, "-c idle_in_transaction_session_timeout=" + idle.toMillis());
            if (readCommitted) {
                addOption(pool, "-c default_transaction_isolation=read\\ committed");
            }
        } else {
            // A pooler refuses session options, and may use another session for each transaction.
            pool.getDataSourceProperties().putIfAbsent("prepareThreshold", "0");
        }
        Properties connection = pool.getDataSourceProperties();
        // Without it the driver would wait without end for a server whose machine is gone. It must be longer than a
        // statement waits for the locks of an idle transaction.
        connection.putIfAbsent("socketTimeout", Long.toString(SOCKET_TIMEOUT_FACTOR * Math.max(1, idle.toSeconds())));
        connection.putIfAbsent("tcpKeepAlive", "true");
        // The driver's default accepts a standby, such as the former primary after a failover.
        connection.putIfAbsent("targetServerType", "primary");
        requireUsable(pool, directUrl(environment));
        return pool;
    }

    private static boolean hasSeveralHosts(HikariDataSource pool) {
        Properties driver = Driver.parseURL(pool.getJdbcUrl(), pool.getDataSourceProperties());
        return driver != null
                && driver.getProperty(PGProperty.PG_HOST.getName(), "").contains(",");
    }

    /** Whether the pool has a setting that could take precedence over the session option for READ COMMITTED. */
    private static boolean maySetIsolation(HikariDataSource pool) {
        Properties driver = Driver.parseURL(pool.getJdbcUrl(), pool.getDataSourceProperties());
        return pool.getTransactionIsolation() != null
                || pool.getConnectionInitSql() != null
                || driver == null
                || driver.getProperty(OPTIONS, "").toLowerCase(Locale.ROOT).contains("isolation");
    }

    private static boolean needsReadCommitted(Environment environment) {
        return Binder.get(environment)
                .bindOrCreate("saga.database", DatabaseProperties.class)
                .readCommitted();
    }

    /** Empty unless the pools connect through a pooler. */
    private static String directUrl(Environment environment) {
        return environment.getProperty("saga.relay.url", "").strip();
    }

    private static void requireUsable(HikariDataSource pool, String directUrl) {
        Assert.isTrue(
                pool.isAutoCommit(),
                "spring.datasource.hikari.auto-commit must be true: idempotency keys are claimed outside transactions");
        Assert.isTrue(!pool.isReadOnly(), "spring.datasource.hikari.read-only must be false");
        Properties driver = Driver.parseURL(pool.getJdbcUrl(), pool.getDataSourceProperties());
        Assert.isTrue(
                driver == null || !driver.getProperty("targetServerType", "").matches("(?i).*(secondary|slave)"),
                "targetServerType of spring.datasource must not select a standby: remove it");
        if (!directUrl.isEmpty()) {
            Assert.isTrue(
                    directUrl.startsWith("jdbc:postgresql:"),
                    "saga.relay.url must be a JDBC URL, such as jdbc:postgresql://host:5432/database");
            PoolerSettings.check(pool);
        }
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

    /** Checks the database before migrations run. They bypass a pooler, because Flyway changes settings of its session. */
    @Bean
    FlywayConfigurationCustomizer databaseRequirements(DataSource dataSource, Environment environment)
            throws SQLException {
        HikariDataSource pool = dataSource.unwrap(HikariDataSource.class);
        return flyway -> {
            // Spring Boot creates this kind for spring.flyway.url.
            if (flyway.getDataSource() instanceof SimpleDriverDataSource own && own.getDriver() instanceof Driver) {
                own.setDriver(new MultiHostDriver());
            }
            String url = directUrl(environment);
            if (url.isEmpty()) {
                DatabaseRequirements.checkDirect(pool, needsReadCommitted(environment));
                return;
            }
            var direct = new SimpleDriverDataSource(new MultiHostDriver(), url, pool.getUsername(), pool.getPassword());
            var driver = new Properties();
            driver.putAll(pool.getDataSourceProperties());
            // The check recognizes a direct connection by this option.
            driver.setProperty(OPTIONS, "-c idle_in_transaction_session_timeout=0");
            direct.setConnectionProperties(driver);
            DatabaseRequirements.checkPooled(
                    pool, direct, idleTransactionTimeout(environment), needsReadCommitted(environment));
            if (!environment.containsProperty("spring.flyway.url")) {
                if (environment.containsProperty("spring.flyway.user")) {
                    direct.setUsername(environment.getProperty("spring.flyway.user"));
                    direct.setPassword(environment.getProperty("spring.flyway.password"));
                }
                flyway.dataSource(direct);
            }
        };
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
