package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.jdbc.RoundTrip.RowsAreMissing;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.SmartDataSource;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Leaves transactions to the application. The request's first commit that writes also stores
 * {@link StoredResponse#ALREADY_EXECUTED}, or fails if a retry has taken over. From then on, the key can be neither released nor
 * taken over, and the real response replaces the stored one.
 *
 * <pre>
 * committed   response                                               a retry
 * something   below 500                                              gets it
 * something   5xx, an unhandled exception, or none after a crash     gets already-executed
 * nothing     decided                                                gets it
 * nothing     not decided, a form with errors, 5xx, or none          runs
 * </pre>
 */
record ApplicationTransactions(KeyStore store, KeyStore.Access access, PlatformTransactionManager transactions)
        implements Execution {

    private static final Logger log = LoggerFactory.getLogger(ApplicationTransactions.class);

    /** If every request waited for a second connection while it holds one, a full pool would never give any. */
    @Override
    public KeyStore keys() {
        Connection held = RequestTransaction.HAS_HIBERNATE ? OpenView.connection(transactions) : null;
        return held == null ? store : store.on(new Borrowed(held));
    }

    @Override
    public Outcome run(
            SynchronousRequest request, BufferedResponse response, FilterChain chain, IdempotencyKey key, UUID token)
            throws ServletException, IOException {
        var commit = new FirstCommit(transaction -> store.markExecuted(transaction, access, key, token));
        try (commit) {
            chain.doFilter(request, response);
        } catch (ServletException | IOException | RuntimeException e) {
            if (commit.hasHappened()) {
                replaceMark(key, token, StoredResponse.ALREADY_EXECUTED);
            }
            if (!commit.wasRefused()) {
                throw e;
            }
        }
        if (commit.wasRefused()) {
            return Outcome.FENCED;
        }
        if (commit.hasHappened()) {
            // A stored 503 would ask for one retry after another.
            replaceMark(key, token, response.getStatus() < 500 ? response.stored() : StoredResponse.ALREADY_EXECUTED);
            return Outcome.STORED;
        }
        if (!Execution.isDecided(response) || ControllerOutcome.refusedForm(request)) {
            return Outcome.NOT_STORED;
        }
        try {
            keys().complete(key, token, response.stored());
        } catch (RowsAreMissing overtaken) {
            return Outcome.FENCED;
        } catch (DataAccessException e) {
            log.warn("The response to a request that wrote nothing is sent, but could not be stored: {}", e.toString());
        }
        return Outcome.STORED;
    }

    private void replaceMark(IdempotencyKey key, UUID token, StoredResponse response) {
        try {
            keys().replaceMark(key, token, response);
        } catch (DataAccessException e) {
            log.warn("A response is sent, but could not be stored, so a retry gets already-executed: {}", e.toString());
        }
    }

    /** Lends a connection for statements that each commit. Spring's templates return it through {@link #shouldClose}. */
    private static final class Borrowed extends AbstractDataSource implements SmartDataSource {
        private final Connection connection;
        private boolean autoCommit;

        Borrowed(Connection connection) {
            this.connection = connection;
        }

        @Override
        public Connection getConnection() throws SQLException {
            autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(true);
            return connection;
        }

        @Override
        public Connection getConnection(String username, String password) throws SQLException {
            return getConnection();
        }

        @Override
        public boolean shouldClose(Connection returned) {
            try {
                connection.setAutoCommit(autoCommit);
            } catch (SQLException e) {
                log.debug("The connection is broken", e);
            }
            return false;
        }
    }

    /** A class of its own, because JPA is optional. */
    private static final class OpenView {

        /** The connection that an open-in-view filter keeps between transactions; null if it has none. */
        static @Nullable Connection connection(PlatformTransactionManager transactions) {
            if (transactions instanceof JpaTransactionManager jpa
                    && jpa.getEntityManagerFactory() instanceof Object factory
                    && !TransactionSynchronizationManager.isActualTransactionActive()
                    && TransactionSynchronizationManager.getResource(factory) instanceof EntityManagerHolder holder
                    && holder.getEntityManager().isOpen()
                    && holder.getEntityManager().getDelegate() instanceof SessionImplementor session
                    && !session.isTransactionInProgress()) {
                var connection = session.getJdbcCoordinator().getLogicalConnection();
                return connection.isPhysicallyConnected() ? connection.getPhysicalConnection() : null;
            }
            return null;
        }
    }
}
