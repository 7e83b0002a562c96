package dev.paysaga.saga.datasource;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * Applies a connection's isolation level to each of its transactions. The driver applies it to the session, which a pooler then gives
 * to other clients (pgjdbc issue 1880).
 */
final class PoolerIsolation implements InvocationHandler {

    private static final Map<Integer, String> LEVELS = Map.of(
            Connection.TRANSACTION_READ_UNCOMMITTED, "read uncommitted",
            Connection.TRANSACTION_READ_COMMITTED, "read committed",
            Connection.TRANSACTION_REPEATABLE_READ, "repeatable read",
            Connection.TRANSACTION_SERIALIZABLE, "serializable");

    private final Connection connection;
    private @Nullable Integer level;
    private boolean inTransaction;

    private PoolerIsolation(Connection connection, @Nullable Integer level) {
        this.connection = connection;
        this.level = level;
    }

    /** @param readCommitted whether a transaction without a level of its own gets READ COMMITTED instead of the session's default */
    static Connection perTransaction(Connection connection, boolean readCommitted) {
        return (Connection) Proxy.newProxyInstance(
                PoolerIsolation.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                new PoolerIsolation(connection, readCommitted ? Connection.TRANSACTION_READ_COMMITTED : null));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // equals() of the proxy would call this handler again
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        switch (method.getName()) {
            case "equals" -> {
                return proxy == arguments[0];
            }
            case "setTransactionIsolation" -> {
                if (!LEVELS.containsKey((Integer) arguments[0])) {
                    throw new SQLException("PostgreSQL has no isolation level " + arguments[0]);
                }
                level = (Integer) arguments[0];
                return null;
            }
            case "getTransactionIsolation" -> {
                return level == null ? connection.getTransactionIsolation() : level;
            }
            case "createStatement", "prepareStatement", "prepareCall", "setSavepoint" -> begin();
            // With an argument, a rollback goes to a savepoint.
            case "commit", "rollback" -> inTransaction &= method.getParameterCount() > 0;
            case "setAutoCommit" -> inTransaction &= !(Boolean) arguments[0];
            default -> {}
        }
        Object result = forward(connection, method, arguments);
        return result instanceof Statement statement ? beginning(method.getReturnType(), statement) : result;
    }

    /** A statement can run in a later transaction than the one that created it. */
    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private Object beginning(Class<?> type, Statement statement) {
        return Proxy.newProxyInstance(
                PoolerIsolation.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return proxy == arguments[0];
                    }
                    if (method.getName().startsWith("execute")) {
                        begin();
                    }
                    return forward(statement, method, arguments);
                });
    }

    private static @Nullable Object forward(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    private void begin() throws SQLException {
        if (level != null && !connection.getAutoCommit() && (!inTransaction || endedBySql())) {
            inTransaction = true;
            try (Statement sql = connection.createStatement()) {
                sql.execute("set transaction isolation level " + LEVELS.get(level));
            }
        }
    }

    private boolean endedBySql() throws SQLException {
        return connection.isWrapperFor(BaseConnection.class)
                && connection.unwrap(BaseConnection.class).getTransactionState() == TransactionState.IDLE;
    }
}
