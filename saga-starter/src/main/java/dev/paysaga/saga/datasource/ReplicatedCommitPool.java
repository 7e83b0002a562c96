package dev.paysaga.saga.datasource;

import com.zaxxer.hikari.HikariDataSource;
import dev.paysaga.saga.jdbc.SynchronousCommit;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A pool whose commits wait again if their wait for a synchronous standby was canceled. PostgreSQL reports those as successful. */
final class ReplicatedCommitPool extends HikariDataSource {

    private UnaryOperator<Connection> adapter = UnaryOperator.identity();

    /** @param adapter applied to each connection that is taken from the pool; set before the first one */
    void adaptConnections(UnaryOperator<Connection> adapter) {
        this.adapter = adapter;
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection pooled = adapter.apply(super.getConnection());
        return intercept(Connection.class, pooled, (method, result) -> {
            if (result instanceof Statement statement) {
                return checked(method.getReturnType(), statement, pooled);
            }
            if (method.getName().equals("commit") && SynchronousCommit.wasCanceled(pooled.getWarnings())) {
                SynchronousCommit.await(pooled);
            }
            return result;
        });
    }

    /** A statement commits in auto-commit mode, or if its SQL ends with {@code commit}. */
    private static Object checked(Class<?> type, Statement statement, Connection connection) {
        return intercept(type, statement, (method, result) -> {
            if (method.getName().startsWith("execute") && SynchronousCommit.wasCanceled(statement.getWarnings())) {
                SynchronousCommit.await(connection);
            }
            return result;
        });
    }

    @SuppressWarnings("ReferenceEquality") // equals() of the proxy would call this handler again
    private static <T> T intercept(Class<T> type, Object target, AfterCall after) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("equals")) {
                return proxy == arguments[0];
            }
            try {
                return after.apply(method, method.invoke(target, arguments));
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        };
        return type.cast(
                Proxy.newProxyInstance(ReplicatedCommitPool.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @FunctionalInterface
    private interface AfterCall {

        @Nullable
        Object apply(Method method, @Nullable Object result) throws SQLException;
    }
}
