package dev.paysaga.saga.idempotency;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/**
 * The application's transactions that join a {@link RequestTransaction}. Spring would drop their isolation levels, and reports them
 * only to subclasses of its transaction managers.
 */
final class JoinedTransactions implements AutoCloseable {

    private static final String NAME = "request with an Idempotency-Key";

    private static final ThreadLocal<@Nullable JoinedTransactions> CURRENT = new ThreadLocal<>();

    /** By the binary logarithm of JDBC's constants. */
    private static final List<String> LEVELS =
            List.of("read uncommitted", "read committed", "repeatable read", "serializable");

    /** The application's latest transaction that would have been a new one. */
    private @Nullable DefaultTransactionStatus outermost;

    private boolean readWrite;
    private boolean serializable;

    JoinedTransactions() {
        CURRENT.set(this);
    }

    /** Its name tells the request's transaction from those that suspend it. */
    static TransactionDefinition ofRequest() {
        var definition = new DefaultTransactionDefinition();
        definition.setName(NAME);
        return definition;
    }

    boolean anyWasReadWrite() {
        return readWrite;
    }

    boolean anyWasSerializable() {
        return serializable;
    }

    @Override
    public void close() {
        CURRENT.remove();
    }

    static void report(@Nullable DataSource source, DefaultTransactionStatus status, TransactionDefinition definition) {
        JoinedTransactions joined = CURRENT.get();
        if (joined == null
                || source == null
                || status.isNewTransaction()
                || !status.hasTransaction()
                || !NAME.equals(TransactionSynchronizationManager.getCurrentTransactionName())
                || definition.getPropagationBehavior() == TransactionDefinition.PROPAGATION_SUPPORTS) {
            return;
        }
        joined.readWrite |= !definition.isReadOnly();
        boolean inner = joined.outermost != null && !joined.outermost.isCompleted();
        if (!inner) {
            joined.outermost = status;
        }
        int wanted = Integer.numberOfTrailingZeros(definition.getIsolationLevel());
        if (definition.getIsolationLevel() <= TransactionDefinition.ISOLATION_READ_COMMITTED
                || LEVELS.indexOf(new JdbcTemplate(source).queryForObject("show transaction_isolation", String.class))
                        >= wanted) {
            return;
        }
        String request = Objects.requireNonNullElse(definition.getName(), "A transaction") + " asks for "
                + LEVELS.get(wanted).toUpperCase(Locale.ROOT);
        if (inner) {
            LoggerFactory.getLogger(JoinedTransactions.class)
                    .warn(
                            "{} inside a transaction with a weaker level. Spring ignores that, with or without a key",
                            request);
        } else {
            raiseIsolation(source, LEVELS.get(wanted), request);
            joined.serializable |= definition.getIsolationLevel() == TransactionDefinition.ISOLATION_SERIALIZABLE;
        }
    }

    /** PostgreSQL allows this until the transaction's first query. */
    private static void raiseIsolation(DataSource source, String level, String request) {
        try {
            new JdbcTemplate(source).execute("set transaction isolation level " + level);
        } catch (DataAccessException e) {
            throw new IllegalTransactionStateException(
                    request + " after the first query of a request with an Idempotency-Key, which was rolled back."
                            + " Set saga.idempotency.transactions=application",
                    e);
        }
    }

    /** A transaction manager that calls {@link #report}. */
    interface Reporting {}

    /** Replaces one of Spring's own transaction managers with a copy that reports. JPA is optional, so it goes by the name. */
    static Object reporting(Object bean) {
        return switch (bean.getClass().getName()) {
            case "org.springframework.jdbc.support.JdbcTransactionManager" -> copy(bean, new Jdbc());
            case "org.springframework.jdbc.datasource.DataSourceTransactionManager" -> copy(bean, new Plain());
            case "org.springframework.orm.jpa.JpaTransactionManager" -> new Jpa(bean);
            default -> bean;
        };
    }

    private static Object copy(Object settings, Object manager) {
        ReflectionUtils.shallowCopyFieldState(settings, manager);
        return manager;
    }

    static class Jdbc extends JdbcTransactionManager implements Reporting {
        @Override
        protected void prepareSynchronization(DefaultTransactionStatus status, TransactionDefinition definition) {
            super.prepareSynchronization(status, definition);
            report(getDataSource(), status, definition);
        }
    }

    static class Plain extends DataSourceTransactionManager implements Reporting {
        @Override
        protected void prepareSynchronization(DefaultTransactionStatus status, TransactionDefinition definition) {
            super.prepareSynchronization(status, definition);
            report(getDataSource(), status, definition);
        }
    }

    static class Jpa extends JpaTransactionManager implements Reporting {
        Jpa(Object settings) {
            ReflectionUtils.shallowCopyFieldState(settings, this);
            setJpaPropertyMap(
                    ((JpaTransactionManager) settings).getJpaPropertyMap()); // final, and therefore not copied
        }

        @Override
        protected void prepareSynchronization(DefaultTransactionStatus status, TransactionDefinition definition) {
            super.prepareSynchronization(status, definition);
            report(getDataSource(), status, definition);
        }
    }
}
