package dev.paysaga.saga.idempotency;

import static java.util.Objects.requireNonNull;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewFilter;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Sets up {@link RequestEntities} for the deprecated {@code saga.idempotency.explicit-saves}. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({JpaTransactionManager.class, EntityManager.class})
final class ExplicitSavesConfiguration {
    private static final String PROPERTY = "saga.idempotency.explicit-saves";
    private static final String NEEDS = PROPERTY + " needs Hibernate and Spring's own JpaTransactionManager";

    /** Replaces JPA's transaction manager. */
    static Object reporting(Object bean) {
        if (!(bean instanceof JpaTransactionManager manager)) {
            return JoinedTransactions.reporting(bean);
        }
        Assert.state(
                bean.getClass() == JpaTransactionManager.class,
                () -> NEEDS + ", not " + bean.getClass().getName());
        return new JoinReportingTransactions(manager);
    }

    @Bean
    @Nullable
    ExplicitSaves sagaExplicitSaves(
            RequestProperties properties, PlatformTransactionManager transactions, ListableBeanFactory beans) {
        Boolean explicit = properties.explicitSaves();
        if (properties.leavesTransactionsAlone()
                || Boolean.FALSE.equals(explicit)
                || (explicit == null && properties.transactions() != null)
                || beans.getBeanNamesForType(EntityManagerFactory.class).length == 0) {
            return null;
        }
        if (explicit == null) {
            LoggerFactory.getLogger(getClass())
                    .warn("In a request with an Idempotency-Key, JPA saves every change to a loaded entity, even"
                            + " without save(). Set saga.idempotency.transactions=application to leave your"
                            + " transactions alone, or request if you rely on this");
            return null;
        }
        if (!(transactions instanceof JoinReportingTransactions manager)
                || !ClassUtils.isPresent("org.hibernate.Session", null)) {
            throw new IllegalStateException(NEEDS);
        }
        EntityManagerFactory factory = requireNonNull(manager.getEntityManagerFactory());
        // Lazy, because the filters are still being created.
        var filtered = SingletonSupplier.of(() -> hasOpenInViewFilter(beans));
        String intercepted = factory + OpenEntityManagerInViewInterceptor.PARTICIPATE_SUFFIX;
        return request ->
                RequestEntities.begin(factory, () -> request.getAttribute(intercepted) != null || filtered.obtain());
    }

    private static boolean hasOpenInViewFilter(ListableBeanFactory beans) {
        return beans.getBeanNamesForType(OpenEntityManagerInViewFilter.class).length > 0
                || beans.getBeanProvider(FilterRegistrationBean.class).stream()
                        .anyMatch(registration -> registration.getFilter() instanceof OpenEntityManagerInViewFilter);
    }
}
