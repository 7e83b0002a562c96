package dev.paysaga.saga.recovery;

import dev.paysaga.saga.KafkaSettings;
import dev.paysaga.saga.SagaAutoConfiguration;
import dev.paysaga.saga.SagaDatabase;
import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.SagaSwitch;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.outbox.OutboxAutoConfiguration;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventCatalog;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Set;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Recovers the database after a failover or a restore. */
@AutoConfiguration(
        after = {SagaAutoConfiguration.class, OutboxAutoConfiguration.class, KafkaAutoConfiguration.class},
        afterName = "org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration")
@ConditionalOnBean({Outbox.class, ConsumerFactory.class})
@EnableConfigurationProperties(RecoveryProperties.class)
@Conditional(SagaSwitch.On.class)
public final class RecoveryAutoConfiguration {

    @Bean
    RecoveryWorkOrders recoveryWorkOrders(
            SagaProperties saga, WorkOrders workOrders, EventCatalog catalog, Outbox outbox, SagaDatabase database) {
        return new RecoveryWorkOrders(
                saga.serviceName(),
                new WorkOrderAnnouncer(saga.serviceName(), workOrders, catalog.operations(), outbox),
                database.jdbc());
    }

    @Bean
    Recovery sagaRecovery(
            ApplicationContext context,
            SagaProperties saga,
            RecoveryProperties properties,
            ConfluentWire wire,
            EventCatalog catalog,
            SagaDatabase database,
            PlatformTransactionManager transactions,
            RecoveryWorkOrders workOrders) {
        MeterRegistry meters = context.getBeanProvider(MeterRegistry.class).getIfAvailable(SimpleMeterRegistry::new);
        var outbox = new MissingOutboxRows(database.jdbc(), catalog);
        var published = new PublishedLog(
                KafkaSettings.ofConsumers(context),
                saga.serviceName(),
                Set.copyOf(saga.produces()),
                outbox,
                database.jdbc());
        var restoration = new Restoration(
                context.getBeanProvider(StateRecovery.class).getIfAvailable(),
                context.getBeanProvider(DecisionRecovery.class).getIfAvailable(),
                context.getBeanProvider(ConsumedLog.class).getIfAvailable(),
                published,
                outbox,
                wire,
                workOrders,
                Counter.builder("paysaga.recovered.aggregates")
                        .description("Aggregates restored from published events that the database did not know")
                        .register(meters));
        var recovery = new Recovery(
                new Fence(database.jdbc(), new TransactionTemplate(transactions)),
                published,
                restoration,
                context,
                properties);
        Gauge.builder("paysaga.recovering", recovery, any -> any.isRecovering() ? 1 : 0)
                .description("1 while requests are refused because the database was replaced")
                .register(meters);
        return recovery;
    }

    /** The name is part of {@code /actuator/health}. */
    @Bean
    HealthIndicator recoveryHealthIndicator(Recovery recovery) {
        return recovery::health;
    }
}
