package dev.paysaga.saga.deadline;

import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.SagaDatabase;
import dev.paysaga.saga.SagaSwitch;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.saga.inbox.DirectDelivery;
import dev.paysaga.saga.inbox.HandlerMethodsAutoConfiguration;
import dev.paysaga.saga.outbox.EventPublisher;
import dev.paysaga.saga.outbox.PreparedEvent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The deadlines of an application with {@code @EventHandler} methods. */
@AutoConfiguration(after = HandlerMethodsAutoConfiguration.class)
public final class DeadlineAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean(name = "sagaHandlerMethods")
    @EnableConfigurationProperties(DeadlineProperties.class)
    static final class Stored {
        @Bean
        DeadlineTable sagaDeadlineTable(SagaDatabase database, DeadlineProperties properties) {
            return new DeadlineTable(database.jdbc(), properties.maxGrace());
        }

        @Bean
        Deadlines sagaDeadlines(EventPublisher publisher, DeadlineTable table, ConfigurableApplicationContext context) {
            var handlers = new DirectDelivery(context);
            var known = new ConcurrentHashMap<List<String>, Boolean>();
            return new Deadlines(
                    publisher,
                    table,
                    (topic, type) ->
                            known.computeIfAbsent(List.of(topic, type), any -> handlers.hasHandler(topic, type)));
        }

        @Bean
        PendingDeadlines sagaPendingDeadlines(SagaDatabase database, PlatformTransactionManager transactions) {
            return new PendingDeadlines(database.jdbc(), new TransactionTemplate(transactions));
        }

        /** A replica that consumes nothing cannot tell whether events wait unread. */
        @Bean
        @ConditionalOnProperty(name = "saga.consumer.enabled", havingValue = "true", matchIfMissing = true)
        PeriodicTask sagaDeadlineTask(PendingDeadlines pending, ObjectProvider<Delivery> delivery) {
            return PeriodicTask.polling("saga-deadlines", Duration.ofSeconds(1), () -> {
                boolean more = true;
                while (more && !Thread.currentThread().isInterrupted()) {
                    more = pending.fireOverdue(delivery::getObject);
                }
            });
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
