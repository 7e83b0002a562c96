package dev.paysaga.saga.deadline;

import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.SagaDatabase;
import dev.paysaga.saga.SagaSwitch;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.saga.inbox.DirectDelivery;
import dev.paysaga.saga.inbox.HandlerMethodsAutoConfiguration;
import dev.paysaga.saga.outbox.EventPublisher;
import dev.paysaga.saga.outbox.PreparedEvent;
import dev.paysaga.saga.parking.MissingHandler;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.SingletonSupplier;

/** The deadlines of an application with {@code @EventHandler} methods. */
@AutoConfiguration(after = HandlerMethodsAutoConfiguration.class)
public final class DeadlineAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean(name = "sagaHandlerMethods")
    @EnableConfigurationProperties(DeadlineProperties.class)
    static final class Stored {
        @Bean
        DeadlineTable sagaDeadlineTable(
                SagaDatabase database,
                DeadlineProperties properties,
                @Qualifier("sagaDeadlineTask") Optional<PeriodicTask> task) {
            return new DeadlineTable(database.jdbc(), properties.maxGrace(), () -> task.ifPresent(PeriodicTask::wake));
        }

        @Bean
        Deadlines sagaDeadlines(EventPublisher publisher, DeadlineTable table, ConfigurableApplicationContext context) {
            Set<String> handlers = new DirectDelivery(context).handlers();
            return new Deadlines(
                    publisher, table, (topic, type) -> handlers.contains(MissingHandler.name(topic, type)));
        }

        @Bean
        PendingDeadlines sagaPendingDeadlines(SagaDatabase database, PlatformTransactionManager transactions) {
            return new PendingDeadlines(database.jdbc(), new TransactionTemplate(transactions));
        }

        /** A replica that consumes nothing cannot tell whether events wait unread. */
        @Bean
        @ConditionalOnProperty(name = "saga.consumer.enabled", havingValue = "true", matchIfMissing = true)
        PeriodicTask sagaDeadlineTask(
                SagaDatabase database,
                PlatformTransactionManager transactions,
                ObjectProvider<Delivery> delivery,
                ObjectProvider<MeterRegistry> meters,
                ConfigurableApplicationContext context) {
            var job = new DeadlineJob(
                    database.jdbc(),
                    new TransactionTemplate(transactions),
                    SingletonSupplier.of(delivery::getObject),
                    new DirectDelivery(context).handlers(),
                    Binder.get(context.getEnvironment())
                            .bind("saga.handlers.removed", Bindable.listOf(String.class))
                            .orElseGet(List::of));
            meters.ifAvailable(registry -> Gauge.builder("paysaga.deadlines.overdue", job, DeadlineJob::overdueSeconds)
                    .description("How long ago the earliest deadline that has not fired was due")
                    .baseUnit("seconds")
                    .register(registry));
            return PeriodicTask.backingOff("saga-deadlines", Duration.ofSeconds(1), Duration.ofSeconds(5), job::run);
        }
    }

    /** While the library is off, deadlines are dropped like events, unless a test has a store. */
    @Bean
    @Conditional(SagaSwitch.Off.class)
    @ConditionalOnMissingBean
    Deadlines sagaDeadlinesWithoutOutbox(ApplicationContext context, ObjectProvider<DeadlineStore> store) {
        return Deadlines.withoutOutbox(context, store.getIfAvailable(Dropped::new));
    }

    private static final class Dropped implements DeadlineStore {
        @Override
        public void put(Deadline deadline, PreparedEvent event) {}

        @Override
        public boolean remove(String topic, String key, String name) {
            return false;
        }
    }
}
