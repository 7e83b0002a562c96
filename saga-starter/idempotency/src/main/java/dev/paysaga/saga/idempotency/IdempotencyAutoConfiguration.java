package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.IntegrationProperties;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.PeriodicTask.FirstRun;
import dev.paysaga.saga.RemovedSettings;
import dev.paysaga.saga.SagaDatabase;
import dev.paysaga.saga.SagaDatabaseConfiguration;
import dev.paysaga.saga.SagaSwitch;
import dev.paysaga.saga.SagaSwitchAutoConfiguration;
import dev.paysaga.saga.web.ProblemWriter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.persistence.EntityManager;
import java.util.List;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import tools.jackson.databind.json.JsonMapper;

/** Makes POST requests with an Idempotency-Key take effect once. */
@AutoConfiguration(
        after = {
            SagaSwitchAutoConfiguration.class,
            JdbcClientAutoConfiguration.class,
            DataSourceTransactionManagerAutoConfiguration.class
        },
        afterName = {
            "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration",
            "dev.paysaga.saga.web.WebAutoConfiguration"
        })
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnBean({JdbcClient.class, PlatformTransactionManager.class})
@ConditionalOnBooleanProperty(name = "saga.idempotency.enabled", matchIfMissing = true)
@EnableConfigurationProperties({IdempotencyProperties.class, RequestProperties.class})
@Import(SagaDatabaseConfiguration.class)
@Conditional(SagaSwitch.On.class)
public class IdempotencyAutoConfiguration {

    @Bean
    KeyStore sagaIdempotencyKeys(SagaDatabase database, IdempotencyProperties properties) {
        return new KeyStore(
                JdbcClient.create(database.jdbc()), database.jdbc(), properties.lease(), properties.retention());
    }

    @Bean
    KeyRetention idempotencyRetention(KeyStore keys) {
        return new KeyRetention(keys);
    }

    @Bean
    PeriodicTask idempotencyCleanUp(KeyRetention retention, IdempotencyProperties properties) {
        return new PeriodicTask(
                "idempotency-retention", properties.cleanUpInterval(), FirstRun.AFTER_INTERVAL, retention::cleanUp);
    }

    /** Lets the {@link Execution} see the application's commits, or its joined transactions. */
    @Bean
    static BeanPostProcessor sagaTransactionWatch(Environment environment) {
        RequestProperties properties =
                Binder.get(environment).bindOrCreate("saga.idempotency", RequestProperties.class);
        if (properties.leavesTransactionsAlone(IntegrationProperties.isStandalone(environment))) {
            return new WatchedDataSources(properties.otherDataSources());
        }
        RemovedSettings.refuse(
                environment,
                "saga.idempotency.explicit-saves",
                "Set saga.idempotency.transactions=application, or JPA saves every change to a loaded entity.",
                "false",
                "off",
                "no",
                "0");
        return new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                return JoinedTransactions.reporting(bean);
            }
        };
    }

    @Bean
    KeyConnections sagaKeyConnections(KeyStore keys, PlatformTransactionManager transactions, Environment environment) {
        return new KeyConnections(
                keys, IntegrationProperties.isStandalone(environment) ? keys.access() : null, transactions);
    }

    @Bean
    Execution sagaExecution(
            ListableBeanFactory beans,
            KeyStore keys,
            KeyConnections connections,
            SagaDatabase database,
            RequestProperties properties,
            PlatformTransactionManager transactions) {
        if (beans.getBean("sagaTransactionWatch") instanceof WatchedDataSources sources) {
            sources.requireOne(beans, transactions, database.jdbc());
            return new ApplicationTransactions(keys, keys.access(), connections);
        }
        boolean reports = transactions instanceof JoinedTransactions.Reporting;
        Assert.state(
                properties.transactions() != null || (reports && transactions instanceof DataSourceTransactionManager),
                "With JPA or a transaction manager of your own, set saga.idempotency.transactions. With application, an"
                        + " Idempotency-Key leaves your transactions alone. With request, they join one transaction, in"
                        + " which JPA saves every change to a loaded entity, even without save()");
        if (!reports) {
            LoggerFactory.getLogger(getClass())
                    .warn(
                            "In a request with an Idempotency-Key, {} ignores the isolation levels of your transactions."
                                    + " Set saga.idempotency.transactions=application if you use any",
                            transactions.getClass().getName());
        }
        return new RequestTransaction(keys, connections, transactions);
    }

    @Bean
    ControllerOutcome sagaControllerOutcome() {
        return new ControllerOutcome();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({EntityManagerHolder.class, EntityManager.class})
    static final class Jpa {
        @Bean
        EntityForms sagaEntityForms() {
            return new EntityForms();
        }
    }

    @Bean
    WebMvcConfigurer idempotencyFlush(ControllerOutcome outcome) {
        return new WebMvcConfigurer() {
            @Override
            public void addInterceptors(InterceptorRegistry interceptors) {
                interceptors.addInterceptor(outcome);
            }
        };
    }

    @Bean
    HandlerMapping sagaLastInterceptor() {
        return new LastInterceptor();
    }

    @Bean
    IdempotentPost idempotentPost(
            ListableBeanFactory beans,
            RequestProperties requests,
            Environment environment,
            ObjectProvider<RequestReader> readerOfStarter,
            ObjectProvider<KeyOwner> owner,
            KeyStore keys,
            KeyConnections connections,
            SagaDatabase database,
            ObjectProvider<SharedCommit<?, ?>> shared,
            PlatformTransactionManager transactions,
            Execution execution,
            ObjectProvider<ProblemWriter> problems,
            ObjectProvider<JsonMapper> json,
            ObjectProvider<MeterRegistry> registry) {
        boolean standalone = IntegrationProperties.isStandalone(environment);
        KeyOwner declared = owner.getIfAvailable();
        Assert.state(
                declared != null || !standalone || !hasTenantResolver(beans),
                "Users of different tenants could have one name, and get each other's stored responses."
                        + " Declare a KeyOwner bean whose name includes the tenant");
        RequestReader reader = standalone
                ? new StandaloneRequests((int) requests.maxBody().toBytes())
                : readerOfStarter.getIfAvailable(() -> {
                    throw new IllegalStateException("saga.standalone=false needs the web layer of saga-starter");
                });
        MeterRegistry meters = registry.getIfAvailable(SimpleMeterRegistry::new);
        var transaction = new TransactionTemplate(transactions);
        // Only the starter's reader authorizes a request without its controller.
        List<PostGroups<?, ?>> groups = shared.stream()
                .filter(route -> !standalone)
                .<PostGroups<?, ?>>map(
                        route -> new PostGroups<>(route, keys, database.jdbc(), transaction, json.getObject(), meters))
                .toList();
        ProblemWriter writer = problems.getIfAvailable(() -> new ProblemWriter(JsonMapper.shared()));
        return new IdempotentPost(
                requests.covered(standalone),
                reader,
                new KeyScopes(reader.defaultOwner(), declared, requests.isPublic()),
                standalone,
                groups,
                new KeyClaims(connections, execution, writer, new KeyMetrics(meters)));
    }

    private static boolean hasTenantResolver(ListableBeanFactory beans) {
        return RequestTransaction.HAS_HIBERNATE
                && beans.getBeanNamesForType(CurrentTenantIdentifierResolver.class).length > 0;
    }
}
