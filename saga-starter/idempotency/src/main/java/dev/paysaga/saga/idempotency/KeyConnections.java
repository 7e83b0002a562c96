package dev.paysaga.saga.idempotency;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.SmartDataSource;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Reaches the keys before and after a request's transactions, while the state of its filters and interceptors is in effect. */
final class KeyConnections {
    private final KeyStore store;
    private final KeyStore.@Nullable Access access;
    private final PlatformTransactionManager transactions;

    /** Whether requests get connections with a tenant's role or schema. Only then are further round trips needed. */
    private volatile boolean hasTenants;

    /** @param access null if all connections have the same settings */
    KeyConnections(KeyStore store, KeyStore.@Nullable Access access, PlatformTransactionManager transactions) {
        this.store = store;
        this.access = access;
        this.transactions = transactions;
    }

    <T> T query(Function<KeyStore, T> work) {
        // If every request waited for a second connection while it holds one, a full pool would never give any.
        Connection held = RequestTransaction.HAS_HIBERNATE ? OpenView.connection(transactions) : null;
        KeyStore keys = held == null ? store : store.on(new Borrowed(held));
        if (access == null || TransactionSynchronizationManager.isActualTransactionActive()) {
            return work.apply(keys);
        }
        if (!hasTenants) {
            try {
                return work.apply(keys);
            } catch (BadSqlGrammarException invisible) {
                hasTenants = true;
            }
        }
        return keys.with(access, work);
    }

    void update(Consumer<KeyStore> work) {
        query(keys -> {
            work.accept(keys);
            return true;
        });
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
                LoggerFactory.getLogger(KeyConnections.class).debug("The connection is broken", e);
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
