package dev.paysaga.saga.idempotency;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/** Adds a mark to this thread's first commit that has written something, on any {@link #watched} connection. */
final class FirstCommit implements AutoCloseable {

    private static final ThreadLocal<@Nullable FirstCommit> AWAITED = new ThreadLocal<>();

    /** Has a row if the transaction has written or locked one. A mark that scanned its table would make SERIALIZABLE ones conflict. */
    private static final String HAS_WRITTEN =
            "select set_config('enable_seqscan', 'off', true) where pg_current_xact_id_if_assigned() is not null";

    /** The SQLSTATEs of a statement that cannot run in a transaction, and of a procedure that commits. */
    private static final Set<String> NEEDS_AUTO_COMMIT = Set.of("25001", "2D000");

    interface Mark {
        /** @return false if the transaction must not commit */
        boolean writeTo(Connection transaction) throws SQLException;
    }

    private final Mark mark;
    private boolean happened;
    private boolean refused;

    FirstCommit(Mark mark) {
        this.mark = mark;
        AWAITED.set(this);
    }

    /** False also if the commit's result is unknown. */
    boolean hasHappened() {
        return happened;
    }

    boolean wasRefused() {
        return refused;
    }

    @Override
    public void close() {
        AWAITED.remove();
    }

    /** Every connection is watched, because a filter can take one before the request's key is read. */
    static Connection watched(Connection connection) {
        return proxy(Connection.class, (proxy, method, arguments) -> {
            FirstCommit awaited = AWAITED.get();
            if (awaited != null && commits(connection, method, arguments)) {
                awaited.commit(connection);
            }
            Object result = forward(proxy, connection, method, arguments);
            return awaited != null
                            && result instanceof Statement statement
                            && !method.getName().equals("unwrap")
                    ? watched(statement, method.getReturnType(), connection, proxy)
                    : result;
        });
    }

    private static Object watched(Statement statement, Class<?> type, Connection connection, Object watchedConnection) {
        return proxy(type, (proxy, method, arguments) -> {
            FirstCommit awaited = AWAITED.get();
            if (awaited != null && method.getName().startsWith("execute") && connection.getAutoCommit()) {
                return awaited.executeAndCommit(connection, statement, method, arguments);
            }
            return method.getName().equals("getConnection")
                    ? watchedConnection
                    : forward(proxy, statement, method, arguments);
        });
    }

    /** Turning auto-commit on commits, too. A transaction that has failed commits nothing. */
    private static boolean commits(Connection connection, Method method, Object @Nullable [] arguments)
            throws SQLException {
        boolean ends = method.getName().equals("commit")
                || (method.getName().equals("setAutoCommit") && arguments != null && (Boolean) arguments[0]);
        return ends
                && !connection.getAutoCommit()
                && connection.unwrap(BaseConnection.class).getTransactionState() == TransactionState.OPEN;
    }

    private void commit(Connection connection) throws SQLException {
        boolean hasWritten;
        try (PreparedStatement query = connection.prepareStatement(HAS_WRITTEN);
                ResultSet row = query.executeQuery()) {
            hasWritten = row.next();
        }
        if (hasWritten) {
            commitWithMark(connection);
        } else {
            connection.commit();
        }
    }

    private void commitWithMark(Connection connection) throws SQLException {
        if (!mark.writeTo(connection)) {
            refused = true;
            connection.rollback();
            throw new SQLException("Rolled back, because this request no longer holds its Idempotency-Key");
        }
        connection.commit();
        happened = true;
        close();
    }

    /** A statement in auto-commit mode is a transaction, too. One that commits by itself is marked before it runs. */
    private @Nullable Object executeAndCommit(
            Connection connection, Statement statement, Method method, Object @Nullable [] arguments) throws Throwable {
        int fetchSize = statement.getFetchSize();
        // Auto-commit ignores it. Here it would open a cursor, which ends with the commit.
        statement.setFetchSize(0);
        connection.setAutoCommit(false);
        try {
            try {
                Object result = forward(statement, statement, method, arguments);
                commit(connection);
                return result;
            } catch (SQLException e) {
                // A batch is empty after its failure.
                if (!NEEDS_AUTO_COMMIT.contains(String.valueOf(e.getSQLState()))
                        || method.getName().endsWith("Batch")) {
                    throw e;
                }
                connection.rollback();
                commitWithMark(connection);
            }
        } finally {
            if (!connection.isClosed()) {
                connection.rollback();
                connection.setAutoCommit(true);
                statement.setFetchSize(fetchSize);
            }
        }
        return forward(statement, statement, method, arguments);
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private static @Nullable Object forward(Object proxy, Object target, Method method, Object @Nullable [] arguments)
            throws Throwable {
        if (arguments != null && method.getName().equals("equals")) {
            return proxy == arguments[0];
        }
        if (arguments != null && method.getName().equals("unwrap") && ((Class<?>) arguments[0]).isInstance(proxy)) {
            return proxy;
        }
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(FirstCommit.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
