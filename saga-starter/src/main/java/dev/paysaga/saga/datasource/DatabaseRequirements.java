package dev.paysaga.saga.datasource;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.Assert;

/** Refuses, at start, a database or pooler with which the service would run but not keep its guarantees. */
final class DatabaseRequirements {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseRequirements.class);

    /** The outbox's publication has a column list. */
    private static final int OLDEST_VERSION = 15;

    private static final String NEEDS_DIRECT_URL = "A pooler such as PgBouncer refused or dropped session options."
            + " Behind a pooler, set saga.relay.url to the direct address of PostgreSQL,"
            + " and move options and currentSchema from the pooled URL to the role";

    private static final String SESSION = """
            select concat_ws(' ', extract(epoch from pg_postmaster_start_time()), current_database(), current_schema),
                   source in ('client', 'session') or exists (
                       select from pg_settings where source = 'client' and lower(name) not in
                           ('application_name', 'client_encoding', 'datestyle', 'timezone', 'extra_float_digits')),
                   setting <> '0',
                   current_setting('synchronous_commit') = 'off'
                       or current_setting('synchronous_commit') = 'local' and current_setting('synchronous_standby_names') <> '',
                   upper(current_setting('transaction_isolation'))
              from pg_settings where name = 'idle_in_transaction_session_timeout'
            """;

    /** @param location identifies server, database and schema */
    private record Session(String location, boolean gotOptions, boolean limitsIdleTransactions, String isolation) {}

    private DatabaseRequirements() {}

    static void checkDirect(DataSource pool, boolean needsReadCommitted) {
        Session session = inspect(pool);
        Assert.state(session == null || session.gotOptions(), NEEDS_DIRECT_URL);
        checkIsolation(session, needsReadCommitted);
    }

    static void checkPooled(DataSource pool, DataSource direct, Duration idleTimeout, boolean needsReadCommitted) {
        Session unpooled = inspect(direct);
        Session pooled = inspect(pool);
        checkIsolation(pooled, needsReadCommitted);
        if (pooled == null || unpooled == null) {
            return;
        }
        Assert.state(unpooled.gotOptions(), NEEDS_DIRECT_URL);
        Assert.state(
                pooled.location().equals(unpooled.location()),
                "saga.relay.url and spring.datasource.url must lead to the same database and schema");
        Assert.state(
                pooled.limitsIdleTransactions(),
                "Behind a pooler, the service's role needs a time-out, or a paused replica keeps its locks. As that role, run"
                        + " \"alter role current_user set idle_in_transaction_session_timeout = "
                        + idleTimeout.toMillis() + "\", then reconnect the pooler");
    }

    /** At a stricter level, a transaction that has waited for an advisory lock does not see what the lock's last holder wrote. */
    private static void checkIsolation(@Nullable Session session, boolean needsReadCommitted) {
        if (session == null || session.isolation().endsWith("COMMITTED")) {
            return;
        }
        String advice = "Transactions default to " + session.isolation() + ", but Paysaga's locks need READ COMMITTED."
                + " Remove the level from spring.datasource. As the service's role, run"
                + " \"alter role current_user set default_transaction_isolation = 'read committed'\", then reconnect any pooler";
        Assert.state(!needsReadCommitted, advice);
        LOG.warn(advice);
    }

    /** Null if the database is unavailable, which Flyway then retries or reports. */
    private static @Nullable Session inspect(DataSource source) {
        try (Connection connection = source.getConnection();
                Statement sql = connection.createStatement();
                ResultSet row = sql.executeQuery(SESSION)) {
            int version = connection.getMetaData().getDatabaseMajorVersion();
            Assert.state(
                    version >= OLDEST_VERSION,
                    "spring.datasource.url leads to PostgreSQL " + version + "; the oldest supported version is "
                            + OLDEST_VERSION);
            row.next();
            if (row.getBoolean(4)) {
                LOG.warn("Set synchronous_commit = on: otherwise a crash or failover can lose accepted requests");
            }
            return new Session(row.getString(1), row.getBoolean(2), row.getBoolean(3), row.getString(5));
        } catch (SQLException e) {
            if (String.valueOf(e.getMessage()).contains("unsupported startup parameter")) {
                throw new IllegalStateException(NEEDS_DIRECT_URL, e);
            }
            LOG.warn("Could not check the database's settings: {}", e.getMessage());
            return null;
        }
    }
}
