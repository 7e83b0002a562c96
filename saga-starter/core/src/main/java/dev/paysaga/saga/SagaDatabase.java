package dev.paysaga.saga;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.core.InfrastructureProxy;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

/**
 * The library's access to the database. Its tables exist once this bean does.
 *
 * @param jdbc joins the application's transactions; outside them, each statement commits
 */
public record SagaDatabase(JdbcOperations jdbc) {
    static final String POSTGRESQL = "PostgreSQL";

    static String productOf(DataSource dataSource) {
        return String.valueOf(new JdbcTemplate(dataSource)
                .execute((Connection connection) -> connection.getMetaData().getDatabaseProductName()));
    }
    /** Shares the application's pool and transactions, but not the settings of its {@code JdbcTemplate}. */
    static SagaDatabase standalone(DataSource dataSource, PlatformTransactionManager transactions) {
        DataSource pool = dataSource instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource())
                : dataSource;
        var database = new SagaDatabase(new JdbcTemplate(new AutoCommit(pool)));
        new TransactionTemplate(transactions).executeWithoutResult(status -> {
            String first = database.transactionId();
            Assert.state(
                    first.equals(database.transactionId()),
                    "The primary transaction manager, a "
                            + transactions.getClass().getSimpleName()
                            + ", does not manage the primary DataSource. Mark the one that does with @Primary");
        });
        return database;
    }

    private String transactionId() {
        return Objects.requireNonNull(jdbc.queryForObject("select pg_current_xact_id()::text", String.class));
    }

    /**
     * For pools with auto-commit off. Spring finds the connection of a transaction by the wrapped pool, so it asks this class only
     * outside transactions. The pool restores its setting when the connection is returned.
     */
    private static final class AutoCommit extends DelegatingDataSource implements InfrastructureProxy {
        AutoCommit(DataSource pool) {
            super(pool);
        }

        @Override
        public Object getWrappedObject() {
            return obtainTargetDataSource();
        }

        @Override
        public Connection getConnection() throws SQLException {
            Connection connection = super.getConnection();
            try {
                connection.setAutoCommit(true);
                return connection;
            } catch (SQLException e) {
                connection.close();
                throw e;
            }
        }
    }
}
