package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.KafkaSettings;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.PeriodicTask.FirstRun;
import dev.paysaga.saga.SagaDatabase;
import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.relay.internal.RepairConfiguration;
import dev.paysaga.saga.relay.internal.RepairProperties;
import dev.paysaga.saga.relay.internal.RepairTopic;
import dev.paysaga.saga.relay.internal.TopicStates;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.wire.EventCatalog;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The beans with which consumers notice and repair events that Kafka has lost. */
@Configuration(proxyBeanMethods = false)
@Import(RepairConfiguration.class)
final class GapConfiguration {

    @Bean
    GapWatch sagaGapWatch(
            SagaProperties saga,
            RepairProperties properties,
            RepairTopic repairs,
            TopicStates states,
            SagaDatabase database,
            PlatformTransactionManager transactions,
            ApplicationContext context) {
        // Looked up when needed, so that a service without a catalog gets the message about that.
        var catalog = context.getBeanProvider(EventCatalog.class);
        return new GapWatch(
                saga.serviceName(),
                new GapRepair.Means(
                        repairs,
                        states,
                        topic -> catalog.getObject().isOpen(topic),
                        KafkaSettings.ofConsumers(context),
                        properties.timeout(),
                        database.jdbc(),
                        new TransactionTemplate(transactions)),
                saga.inbox().retention(),
                () -> new WorkOrderAnnouncer(
                        saga.serviceName(),
                        context.getBean(WorkOrders.class),
                        catalog.getObject().operations(),
                        context.getBean(Outbox.class)),
                context.getBeanProvider(MeterRegistry.class).getIfAvailable(SimpleMeterRegistry::new));
    }

    @Bean
    RecordingConsumers sagaRecordingConsumers(GapWatch gaps, SagaProperties saga) {
        return new RecordingConsumers(gaps, saga.consumer());
    }

    /** Lanes get no repair before the rest of their database has caught up. */
    @Bean
    PeriodicTask sagaGapCheck(GapWatch gaps, TopicCreation creation, TopicStates states, ConsumerLifecycle consumers) {
        return new PeriodicTask("saga-gap-check", Duration.ofSeconds(1), FirstRun.AFTER_INTERVAL, () -> {
            if (consumers.isListening() || consumers.lanes().isEmpty()) {
                gaps.check(() -> creation.runIfAnyIsMissing(states));
            }
        });
    }
}
