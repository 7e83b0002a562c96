package dev.paysaga.saga.outbox;

import dev.paysaga.saga.IntegrationProperties;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.PeriodicTask.FirstRun;
import dev.paysaga.saga.SagaAutoConfiguration;
import dev.paysaga.saga.SagaDatabase;
import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.SagaSwitch;
import dev.paysaga.saga.trace.Traces;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventCatalog;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

/** The outbox of a service that declares an {@link EventCatalog}, and the maintenance of its partitions. */
@AutoConfiguration(
        after = {SagaAutoConfiguration.class, JdbcClientAutoConfiguration.class, TransactionAutoConfiguration.class},
        afterName = "org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration")
@Conditional(SagaSwitch.On.class)
public final class OutboxAutoConfiguration {

    /** A partition is needed once a day. The short interval makes up for rounds that gave up. */
    private static final Duration HOUSEKEEPING_INTERVAL = Duration.ofMinutes(10);

    /** Before everything that writes: Kafka listeners and the web server start in late phases. */
    private static final int EARLY = -1_000;

    @Bean
    @ConditionalOnMissingBean
    ConfluentWire confluentWire(SagaProperties properties, Environment environment) {
        try {
            return ConfluentWire.of(
                    properties.schemaRegistryUrl(),
                    SchemaRegistryProperties.of(environment).properties());
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "Check saga.schema-registry-url and saga.schema-registry.properties: " + e.getMessage(), e);
        }
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnBean(EventCatalog.class)
    Outbox sagaOutbox(
            SagaProperties properties,
            SagaDatabase database,
            EventCatalog catalog,
            ConfluentWire wire,
            ObjectProvider<CurrentTrace> currentTrace,
            Traces traces) {
        return new Outbox(
                properties.serviceName(),
                database.jdbc(),
                catalog,
                wire,
                currentTrace.getIfAvailable(() -> () -> null),
                traces);
    }

    @Bean
    @ConditionalOnBean(Outbox.class)
    EventPublisher sagaEventPublisher(
            Outbox outbox,
            SagaProperties properties,
            PlatformTransactionManager transactions,
            Environment environment) {
        boolean needsRelay = IntegrationProperties.isStandalone(environment)
                && !properties.produces().isEmpty()
                && environment.getProperty("saga.relay.enabled", Boolean.class, true);
        Assert.state(
                !needsRelay || properties.relay().username() != null,
                "Events would stay in the outbox: set saga.relay.username to a database role with REPLICATION,"
                        + " or saga.relay.enabled=false if another process relays them");
        return new EventPublisher(outbox, properties.produces(), transactions);
    }

    @Bean
    PeriodicTask outboxHousekeeping(
            SagaProperties properties, SagaDatabase database, PlatformTransactionManager transactions) {
        var partitions = new OutboxPartitions(
                database.jdbc(),
                new TransactionTemplate(transactions),
                properties.outbox().retention());
        return new PeriodicTask(
                "outbox-housekeeping", HOUSEKEEPING_INTERVAL, FirstRun.DURING_START, EARLY, partitions::maintain);
    }
}
