package dev.paysaga.saga.idempotency;

import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

/** Lets {@link FirstCommit} see the connections of the application's pool. */
final class WatchedDataSources implements BeanPostProcessor {

    private final List<String> others;

    /** The proxies, with the names of their beans. */
    private final Map<DataSource, String> watched = Collections.synchronizedMap(new IdentityHashMap<>());

    /** @param others the names of beans to leave alone */
    WatchedDataSources(List<String> others) {
        this.others = others;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean instanceof DataSource source && !others.contains(name) ? watch(source, name) : bean;
    }

    /** Watches the pool inside a wrapper, because Spring's transaction managers look through some wrappers. */
    private DataSource watch(DataSource source, String name) {
        if (watched.containsKey(source)) {
            return source;
        }
        if (source instanceof DelegatingDataSource wrapper
                && wrapper.getTargetDataSource() instanceof DataSource pool) {
            wrapper.setTargetDataSource(watch(pool, name));
            return wrapper;
        }
        var factory = new ProxyFactory(source);
        // The application may inject the pool by its class.
        factory.setProxyTargetClass(!Modifier.isFinal(source.getClass().getModifiers()));
        factory.addAdvice((MethodInterceptor) call -> {
            Object result = call.proceed();
            return result instanceof Connection connection ? FirstCommit.watched(connection) : result;
        });
        var proxy = (DataSource) factory.getProxy();
        watched.put(proxy, name);
        return proxy;
    }

    /** Stops the start unless all commits go to the database that has the keys, and are seen. */
    void requireOne(ListableBeanFactory beans, PlatformTransactionManager transactions, JdbcOperations jdbc) {
        beans.getBeansOfType(DataSource.class); // creates the lazy ones
        Assert.state(
                watched.size() <= 1,
                () -> "An Idempotency-Key protects only the primary DataSource, and there are several: "
                        + watched.values().stream().sorted().toList()
                        + ". Name all but the primary one in saga.idempotency.other-data-sources. A retry can repeat writes to those");
        try (var probe = new FirstCommit(transaction -> true)) {
            new TransactionTemplate(transactions)
                    .executeWithoutResult(status -> jdbc.execute("select pg_current_xact_id()"));
            Assert.state(
                    probe.hasHappened(),
                    "saga.idempotency.transactions=application cannot see the commits of the primary transaction manager."
                            + " It must use the primary DataSource bean, and saga.idempotency.other-data-sources must not name that");
        }
    }
}
