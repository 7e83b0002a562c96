package dev.paysaga.saga.inbox;

import dev.paysaga.saga.IntegrationProperties;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.PeriodicTask.FirstRun;
import dev.paysaga.saga.RemovedSettings;
import dev.paysaga.saga.SagaAutoConfiguration;
import dev.paysaga.saga.SagaDatabase;
import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.SagaSwitch;
import dev.paysaga.saga.StartupStep;
import dev.paysaga.saga.inbox.kafka.ConsumerConfiguration;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.outbox.OutboxAutoConfiguration;
import dev.paysaga.saga.parking.LanguageAnnouncer;
import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.saga.parking.ParkingAnnouncer;
import dev.paysaga.saga.parking.ParkingLot;
import dev.paysaga.saga.recovery.RecoveryAutoConfiguration;
import dev.paysaga.saga.trace.Traces;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventCatalog;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Processes events by the service's {@link Participant}, however they arrive: from Kafka, redriven, or as a command. */
@AutoConfiguration(
        after = {
            SagaAutoConfiguration.class,
            OutboxAutoConfiguration.class,
            KafkaAutoConfiguration.class,
            RecoveryAutoConfiguration.class,
            TransactionAutoConfiguration.class,
            // Listeners of the same order are called in the order of their beans, and the starter's must be called
            // last.
            ApplicationAvailabilityAutoConfiguration.class
        },
        afterName = {
            "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration",
            "org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration"
        })
@EnableConfigurationProperties({AdmissionProperties.class, HandlerProperties.class})
@Import(ConsumerConfiguration.class)
@Conditional(SagaSwitch.On.class)
public final class InboxAutoConfiguration {

    private static final Duration HOUSEKEEPING_INTERVAL = Duration.ofMinutes(10);

    /** A key that is held for a handler continues within this time, once a replica has it. */
    private static final Duration LONGEST_HOLD_PAUSE = Duration.ofSeconds(5);

    /** Before anything that writes into the inbox. */
    private static final int EARLY = -1_000;

    @Bean
    PeriodicTask inboxHousekeeping(
            SagaProperties properties, SagaDatabase database, PlatformTransactionManager transactions) {
        var partitions = new InboxPartitions(
                database.jdbc(),
                new TransactionTemplate(transactions),
                properties.inbox().retention());
        return new PeriodicTask(
                "inbox-housekeeping", HOUSEKEEPING_INTERVAL, FirstRun.DURING_START, EARLY, partitions::maintain);
    }

    @Bean
    PeriodicTask parkedEventRetention(SagaProperties properties, ObjectProvider<ParkedEvents> parked) {
        return new PeriodicTask(
                "parked-event-retention",
                HOUSEKEEPING_INTERVAL,
                FirstRun.AFTER_START,
                () -> parked.ifAvailable(
                        events -> events.purge(properties.parking().retention())));
    }

    @Bean
    PeriodicTask parkedEventResumption(ObjectProvider<ParkedEvents> parked) {
        return new PeriodicTask(
                "parked-event-resumption",
                HOUSEKEEPING_INTERVAL,
                FirstRun.AFTER_START,
                () -> parked.ifAvailable(ParkedEvents::resume));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(InfoContributor.class)
    static final class Info {

        /** The small artifacts leave the application's endpoint alone. */
        @Bean
        InfoContributor sagaSendersInfo(ObjectProvider<Senders> senders, Environment environment) {
            return IntegrationProperties.isStandalone(environment)
                    ? info -> {}
                    : info -> senders.ifAvailable(rule -> info.withDetail("senders", rule.info()));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean(Participant.class)
    static final class Processing {

        @Bean
        Senders sagaSenders(EventCatalog catalog, AdmissionProperties admission, Environment environment) {
            RemovedSettings.refuse(
                    environment,
                    "saga.admission.other-senders",
                    "Records of other senders are always parked. List the ce_source of those that you admit in saga.admission.senders.",
                    "park");
            return new Senders(catalog, admission);
        }

        @Bean
        HandledTypes sagaHandledTypes(
                SagaDatabase database,
                ObjectProvider<Participant<?>> participant,
                EventCatalog catalog,
                HandlerProperties handlers) {
            return new HandledTypes(database.jdbc(), Participants.of(participant), catalog, handlers.removed());
        }

        @Bean
        StartupStep sagaHandlerRegistration(HandledTypes types) {
            return new StartupStep(EARLY, types::register);
        }

        @Bean
        @ConditionalOnProperty(name = "saga.consumer.enabled", havingValue = "true", matchIfMissing = true)
        PeriodicTask sagaHeldEvents(ParkedEvents parked) {
            return PeriodicTask.backingOff(
                    "saga-held-events", Duration.ofSeconds(1), LONGEST_HOLD_PAUSE, parked::continueHeld);
        }

        @Bean
        InboxProcessor inboxProcessor(
                SagaProperties properties,
                HandledTypes types,
                ObjectProvider<Participant<?>> participant,
                EventCatalog catalog,
                ConfluentWire wire,
                Senders senders,
                AdmissionProperties admission,
                ObjectProvider<PlainRecordDecoder> plainRecords,
                ObjectProvider<HandlerMethods> methods,
                SagaDatabase database,
                PlatformTransactionManager transactions,
                ParkingLot parkingLot,
                Outbox outbox,
                Traces traces,
                ObjectProvider<MeterRegistry> meters) {
            return new InboxProcessor(
                    properties.serviceName(),
                    Participants.combine(Participants.of(participant)),
                    types,
                    new RecordReader(
                            properties.serviceName(),
                            catalog,
                            new ValueDecoder(
                                    wire,
                                    catalog,
                                    senders,
                                    admission.unknownTypes(),
                                    types,
                                    plainRecords.getIfAvailable(),
                                    methods.getIfAvailable())),
                    database.jdbc(),
                    new TransactionTemplate(transactions),
                    parkingLot,
                    outbox,
                    traces,
                    meters.getIfAvailable(SimpleMeterRegistry::new));
        }

        @Bean
        CommandExecutor sagaCommandExecutor(ObjectProvider<Participant<?>> participant, Outbox outbox) {
            return new CommandExecutor(Participants.of(participant), outbox);
        }

        @Bean
        WorkOrderAnnouncer workOrderAnnouncer(
                SagaProperties properties, WorkOrders workOrders, EventCatalog catalog, Outbox outbox) {
            return new WorkOrderAnnouncer(properties.serviceName(), workOrders, catalog.operations(), outbox);
        }

        @Bean
        ParkingLot sagaParkingLot(
                SagaProperties properties,
                SagaDatabase database,
                WorkOrders workOrders,
                Outbox outbox,
                EventCatalog catalog,
                ObjectProvider<ParkingAnnouncer> announcer) {
            return new ParkingLot(
                    properties.serviceName(),
                    database.jdbc(),
                    workOrders,
                    outbox,
                    announcer.getIfAvailable(() -> new LanguageAnnouncer(catalog.operations())));
        }

        /**
         * Each step has a transaction of its own, also in a request whose answer is stored in one: processed events stay processed
         * if the next one fails.
         */
        @Bean
        @ConditionalOnMissingBean
        ParkedEvents parkedEvents(
                SagaProperties properties,
                SagaDatabase database,
                PlatformTransactionManager transactions,
                InboxProcessor processor,
                ObjectProvider<SlowHandlers> slowHandlers,
                ParkingLot parkingLot) {
            var step = new TransactionTemplate(transactions);
            step.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            SlowHandlers slow = slowHandlers.getIfAvailable();
            return new ParkedEvents(
                    properties.serviceName(),
                    database.jdbc(),
                    slow == null ? step : slow.watching(step),
                    processor,
                    parkingLot);
        }
    }
}
