package dev.paysaga.saga.inbox;

import dev.paysaga.saga.outbox.internal.BeforeCommitListeners;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** Reports the statements that ask for a lock. PostgreSQL's own views cannot tell such a lock from that of a foreign key. */
final class LockWatch implements BeanPostProcessor {

    private static final Pattern LOCKS = Pattern.compile(
            "(?i)\\bfor\\s+((no\\s+)?key\\s+)?(update|share)\\b|\\bpg_(try_)?advisory|(^|;)\\s*lock\\s|\\block\\s+table\\b");

    private static final ThreadLocal<@Nullable Listener> LISTENER = new ThreadLocal<>();

    private static final MethodInterceptor WATCH_CONNECTIONS = call -> {
        Object result = call.proceed();
        return result instanceof Connection connection ? watched(Connection.class, connection, connection) : result;
    };

    interface Listener {
        void beforeLock(Connection connection) throws SQLException;
    }

    /** Reports the statements of this thread. */
    static void during(Runnable work, Listener listener) {
        Listener outer = LISTENER.get();
        LISTENER.set(listener);
        try {
            work.run();
        } finally {
            LISTENER.set(outer);
        }
    }

    /** Reports those of the transaction's BEFORE_COMMIT listeners. */
    static void beforeCommit(Listener listener) {
        BeforeCommitListeners.runWith(LISTENER, listener);
    }

    static boolean locks(String sql) {
        return LOCKS.matcher(sql).find();
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof DataSource)) {
            return bean;
        }
        // The idempotency library knows its proxy by identity.
        if (bean instanceof Advised proxy && !proxy.isFrozen()) {
            proxy.addAdvice(WATCH_CONNECTIONS);
            return bean;
        }
        var factory = new ProxyFactory(bean);
        // The application may inject the pool by its class.
        factory.setProxyTargetClass(!Modifier.isFinal(bean.getClass().getModifiers()));
        factory.addAdvice(WATCH_CONNECTIONS);
        return factory.getProxy();
    }

    /** @param target the connection, or one of its plain statements */
    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private static Object watched(Class<?> type, Object target, Connection connection) {
        return Proxy.newProxyInstance(
                LockWatch.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    Listener listener = LISTENER.get();
                    if (listener != null && arguments != null && arguments[0] instanceof String sql && locks(sql)) {
                        listener.beforeLock(connection);
                    }
                    if (method.getName().equals("equals")) {
                        return arguments != null && proxy == arguments[0];
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return listener != null && method.getReturnType() == Statement.class
                                ? watched(Statement.class, result, connection)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }
}
