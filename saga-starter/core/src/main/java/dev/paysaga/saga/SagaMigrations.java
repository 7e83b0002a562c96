package dev.paysaga.saga;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.Location;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.pattern.ValidatePattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.Assert;

/**
 * The library's Flyway migrations; each artifact brings those that it needs. They have a history table of their own, or share
 * the application's: then the library has the versions 1 to 99, and the application those from 100.
 *
 * @param relayRole the database role that reads the outbox; placeholder {@code relay_role} in the migrations
 */
record SagaMigrations(String relayRole) {

    /** The constructor is deprecated, but the Flyway of Spring Boot 4.0 has no other. */
    @SuppressWarnings("deprecation")
    private static final Location LOCATION = new Location("classpath:db/saga");

    private static final String SEPARATE_HISTORY = "saga_schema_history";

    private static final Logger log = LoggerFactory.getLogger(SagaMigrations.class);

    static SagaMigrations of(Environment environment) {
        return new SagaMigrations(environment.getProperty("saga.relay.username", "current_user"));
    }

    void migrateSeparately(DataSource database) {
        List<String> tables = tables(database);
        Assert.state(
                tables.contains(SEPARATE_HISTORY) || !tables.contains("relay_state"),
                "saga-starter has recorded its migrations in the application's Flyway history."
                        + " Keep saga-starter for this database, without saga.standalone=true");
        FluentConfiguration flyway = Flyway.configure()
                .dataSource(database)
                .locations(LOCATION)
                .table(SEPARATE_HISTORY)
                .baselineOnMigrate(true)
                .baselineVersion("0");
        configure(flyway);
        // Flyway warns of this mode at each start. It is needed only after an artifact with lower versions was added.
        boolean outOfOrder = tables.contains(SEPARATE_HISTORY)
                && Stream.of(flyway.load().info().pending()).findAny().isPresent();
        flyway.outOfOrder(outOfOrder).load().migrate();
    }

    /** Flyway scans subfolders, too. */
    static void requireAbsentFrom(FluentConfiguration application) {
        for (Location location : application.getLocations()) {
            Assert.state(
                    !(LOCATION + "/").startsWith(location + "/"),
                    "spring.flyway.locations has " + location + ", which includes the library's " + LOCATION
                            + ". Move your migrations to a folder such as db/migration");
        }
    }

    void addTo(FluentConfiguration application) {
        try {
            Assert.state(
                    !tables(application.getDataSource()).contains(SEPARATE_HISTORY),
                    "This database was set up by saga-messaging or saga-idempotency."
                            + " Set saga.standalone=true to keep its migration history and idempotency keys");
        } catch (DataAccessException e) {
            log.debug("Could not look for {}; Flyway retries or reports the failure", SEPARATE_HISTORY, e);
        }
        configure(application);
    }

    private static List<String> tables(DataSource database) {
        return new JdbcTemplate(database)
                .query(
                        "select tablename from pg_tables where schemaname = current_schema",
                        (row, number) -> row.getString(1));
    }

    private void configure(FluentConfiguration flyway) {
        var placeholders = new HashMap<>(flyway.getPlaceholders());
        placeholders.putIfAbsent("relay_role", relayRole);
        flyway.placeholders(placeholders)
                .callbacks(with(new PublicationPerSchema(), flyway.getCallbacks()))
                .locations(with(LOCATION, flyway.getLocations()))
                // A new release of the starter can add version 3 to a database that has version 100.
                .outOfOrder(true)
                // During an update or after a rollback, a replica of the older release must start although it does not
                // know version 3.
                .ignoreMigrationPatterns(
                        with(ValidatePattern.fromPattern("versioned:missing"), flyway.getIgnoreMigrationPatterns()));
    }

    private static <T> T[] with(T added, T[] present) {
        return Stream.concat(Arrays.stream(present), Stream.of(added))
                .distinct()
                .toArray(length -> Arrays.copyOf(present, length));
    }
}
