package dev.paysaga.saga.inbox;

import dev.paysaga.saga.IntegrationProperties;
import dev.paysaga.saga.SagaDatabase;
import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.SagaSwitch;
import dev.paysaga.saga.SagaSwitchAutoConfiguration;
import dev.paysaga.saga.inbox.keys.HandlerThreads;
import dev.paysaga.saga.inbox.keys.Handlers;
import dev.paysaga.saga.outbox.EventPublisher;
import dev.paysaga.saga.outbox.OutboxAutoConfiguration;
import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.saga.parking.ParkedEventsEndpoint;
import dev.paysaga.saga.parking.ParkedEventsWebExtension;
import dev.paysaga.wire.EventCatalog;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.transaction.PlatformTransactionManager;

/** Connects {@link EventHandler} methods to the inbox. An application with JSON events needs no catalog and no participant. */
@AutoConfiguration(
        after = SagaSwitchAutoConfiguration.class,
        before = {OutboxAutoConfiguration.class, InboxAutoConfiguration.class})
@Conditional(SagaSwitch.On.class)
@EnableConfigurationProperties(HandlerProperties.class)
public final class HandlerMethodsAutoConfiguration {

    /** Assumed for a pool that does not tell its size. */
    private static final int USUAL_POOL_SIZE = 10;

    @Bean
    @Conditional(InUse.class)
    @ConditionalOnMissingBean
    EventCatalog sagaEmptyCatalog() {
        return new EmptyCatalog();
    }

    @Bean
    @Conditional(InUse.class)
    StalledEvents sagaStalledEvents() {
        return new StalledEvents();
    }

    @Bean
    @Conditional(InUse.class)
    SlowHandlers sagaSlowHandlers(SagaDatabase database, HandlerProperties properties) {
        return new SlowHandlers(database.jdbc(), properties.timeout());
    }

    @Bean
    @Conditional(HasHandlers.class)
    static BeanPostProcessor sagaLockWatch() {
        return new LockWatch();
    }

    @Bean
    @Conditional(InUse.class)
    HandlerMethods sagaHandlerMethods(
            ConfigurableListableBeanFactory beans,
            Environment environment,
            EventCatalog catalog,
            EventPublisher publisher,
            SagaDatabase database,
            PlatformTransactionManager transactions,
            HandlerProperties properties,
            StalledEvents stalled,
            SlowHandlers slow,
            HandlerGuard guard) {
        var isolation = new HandlerIsolation(database.jdbc());
        return new HandlerMethods(
                HandlerMethod.findAll(beans, environment),
                catalog,
                new HandlerInvoker(beans, publisher, database.jdbc(), transactions, slow, guard, isolation),
                new HandlerRetries(properties, stalled, slow, isolation));
    }

    @Bean
    @Conditional(InUse.class)
    Handlers sagaHandlers(
            HandlerMethods methods,
            SlowHandlers slow,
            InboxProcessor processor,
            HandlerProperties properties,
            SagaProperties saga,
            DataSource dataSource,
            ObjectProvider<DataSourcePoolMetadataProvider> pools) {
        DataSourcePoolMetadata pool = new CompositeDataSourcePoolMetadataProvider(
                        pools.orderedStream().toList())
                .getDataSourcePoolMetadata(dataSource);
        int connections = pool != null && pool.getMax() instanceof Integer most && most > 0 ? most : USUAL_POOL_SIZE;
        var threads = new HandlerThreads(
                (record, position, ended) -> Lane.FORWARD.run(() -> processor.attempt(record, position, ended)),
                properties.concurrencyFor(connections),
                saga.consumer().firstBackOff(),
                saga.consumer().maxBackOff());
        return new Handlers(methods.topics().getOrDefault(Lane.FORWARD, Set.of()), threads, slow::hanging);
    }

    /** Runs when the actual classes of all beans are known. */
    @Bean
    SmartInitializingSingleton sagaHandlerMethodsCheck(
            ConfigurableListableBeanFactory beans,
            Environment environment,
            ObjectProvider<HandlerMethods> connected,
            ObjectProvider<Participant<?>> participants) {
        return () -> {
            for (HandlerMethod method : HandlerMethod.findAll(beans, environment)) {
                method.require(
                        connected.stream().anyMatch(methods -> methods.contains(method)),
                        "was found too late: declare its class as the return type of the @Bean method");
                method.require(
                        participants.stream()
                                .filter(participant -> !(participant instanceof HandlerMethods))
                                .flatMap(participant -> participant.topics().values().stream())
                                .noneMatch(topics -> topics.contains(method.topic())),
                        "shares its topic with a Participant: handle each topic in one way");
            }
        };
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Endpoint.class)
    static final class Actuator {
        @Bean
        @Conditional(InUse.class)
        ParkedEventsEndpoint parkedEventsEndpoint(ParkedEvents parked) {
            return new ParkedEventsEndpoint(parked);
        }

        @Bean
        @Conditional(InUse.class)
        ParkedEventsWebExtension sagaParkedEventsWebExtension(ParkedEventsEndpoint endpoint) {
            return new ParkedEventsWebExtension(endpoint);
        }

        @Bean
        @Conditional(InUse.class)
        StalledEventsEndpoint sagaStalledEventsEndpoint(StalledEvents stalled) {
            return new StalledEventsEndpoint(stalled);
        }
    }

    static final class InUse implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return IntegrationProperties.isStandalone(context.getEnvironment())
                    || new HasHandlers().matches(context, metadata);
        }
    }

    static final class HasHandlers implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !HandlerMethod.findAll(Objects.requireNonNull(context.getBeanFactory()), context.getEnvironment())
                    .isEmpty();
        }
    }
}
