package dev.paysaga.saga.idempotency;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.postgresql.jdbc.AutoSave;

/**
 * Adds a mark to this thread's first commit that has written something, on any {@link #watched} connection.
 *
 * <p>A JDBC proxy library would replace only the forwarding of calls, and add a dependency to every application.
 */
final class FirstCommit implements AutoCloseable {

    private static final ThreadLocal<@Nullable FirstCommit> AWAITED = new ThreadLocal<>();

    /** A transaction that was read-only from its start can have an id, too. */
    private static final String HAS_WRITTEN =
            "select pg_current_xact_id_if_assigned() is not null and not (? and current_setting('transaction_read_only')::boolean)";

    /** The SQLSTATEs of a statement that cannot run in a transaction, and of a procedure that commits. */
    private static final Set<String> NEEDS_AUTO_COMMIT = Set.of("25001", "2D000");

    private static final Pattern BEGIN = Pattern.compile("(?im)(^|;|\\*/)\\h*(begin|start\\s+transaction)\\b");
    private static final Pattern COMMIT = Pattern.compile("(?i)\\s*(commit|end)(\\s+(work|transaction))?[\\s;]*");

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
            return awaited != null && result != null && isPart(method.getReturnType())
                    ? watched(result, method.getReturnType(), sqlIn(arguments, ""), connection, proxy)
                    : result;
        });
    }

    private static boolean isPart(Class<?> type) {
        return Statement.class.isAssignableFrom(type) || type == DatabaseMetaData.class;
    }

    /** @param part a statement, or the connection's metadata */
    private static Object watched(
            Object part, Class<?> type, String prepared, Connection connection, Object watchedConnection) {
        return proxy(type, (proxy, method, arguments) -> {
            FirstCommit awaited = AWAITED.get();
            if (awaited != null
                    && part instanceof Statement statement
                    && method.getName().startsWith("execute")) {
                String sql = sqlIn(arguments, prepared);
                if (!connection.getAutoCommit()) {
                    if (COMMIT.matcher(sql).matches() && isOpen(connection)) {
                        awaited.commit(connection);
                    }
                } else {
                    return awaited.autoCommit(connection, statement, sql, method, arguments);
                }
            }
            return method.getName().equals("getConnection")
                    ? watchedConnection
                    : forward(proxy, part, method, arguments);
        });
    }

    private static String sqlIn(Object @Nullable [] arguments, String otherwise) {
        return arguments != null && arguments[0] instanceof String sql ? sql : otherwise;
    }

    /** Turning auto-commit on commits, too. */
    private static boolean commits(Connection connection, Method method, Object @Nullable [] arguments)
            throws SQLException {
        boolean ends = method.getName().equals("commit")
                || (method.getName().equals("setAutoCommit") && arguments != null && (Boolean) arguments[0]);
        return ends && !connection.getAutoCommit() && isOpen(connection);
    }

    /** False also for a transaction that has failed: it commits nothing. */
    private static boolean isOpen(Connection connection) throws SQLException {
        return connection.unwrap(BaseConnection.class).getTransactionState() == TransactionState.OPEN;
    }

    private void commit(Connection connection) throws SQLException {
        boolean hasWritten;
        try (PreparedStatement query = connection.prepareStatement(HAS_WRITTEN)) {
            query.setBoolean(1, connection.isReadOnly());
            try (ResultSet row = query.executeQuery()) {
                hasWritten = row.next() && row.getBoolean(1);
            }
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

    /** A statement in auto-commit mode is a transaction, too. If its commits cannot be seen, the mark is committed before it runs. */
    private @Nullable Object autoCommit(
            Connection connection, Statement statement, String sql, Method method, Object @Nullable [] arguments)
            throws Throwable {
        boolean commitsUnseen =
                BEGIN.matcher(sql).find() || statement.getResultSetConcurrency() == ResultSet.CONCUR_UPDATABLE;
        int fetchSize = statement.getFetchSize();
        // Auto-commit ignores it. Here it would open a cursor, which ends with the commit.
        statement.setFetchSize(0);
        // Only with a savepoint can the driver still repeat a statement whose plan a migration has outdated.
        var driver = connection.unwrap(BaseConnection.class);
        AutoSave autosave = driver.getAutosave();
        driver.setAutosave(AutoSave.CONSERVATIVE);
        try {
            connection.setAutoCommit(false);
            if (!commitsUnseen) {
                try {
                    Object result = forward(statement, statement, method, arguments);
                    driver.setAutosave(autosave);
                    commit(connection);
                    return result;
                } catch (SQLException e) {
                    // A batch is empty after its failure.
                    if (!NEEDS_AUTO_COMMIT.contains(String.valueOf(e.getSQLState()))
                            || method.getName().endsWith("Batch")) {
                        throw e;
                    }
                    connection.rollback();
                }
            }
            commitWithMark(connection);
        } finally {
            driver.setAutosave(autosave);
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
